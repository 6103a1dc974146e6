import type { Message, Protocol, UntimedEvent } from "../../simulation/protocol-runner/protocol.ts";
import type { OwnEvent } from "../../trace/format/protocol-events.ts";
import type { Fact, Presenter } from "./protocol-output-interface.ts";

export interface ProtocolModule {
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly protocol: Protocol<any, any, any, any>;
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly presenter: Presenter<any, any>;
}

export function defineProtocolModule<
  S,
  M extends Message,
  E extends UntimedEvent & Omit<OwnEvent, "t">,
  O,
  F extends Fact,
>(protocol: Protocol<S, M, E, O>, presenter: Presenter<E & { readonly t: number }, F>): ProtocolModule {
  return { protocol, presenter };
}
