/** What there is of a protocol beside its part of a cluster description, as one thing. */

import type { Message, Protocol, UntimedEvent } from "../../simulation/actors/protocol.ts";
import type { OwnEvent } from "../../trace/format/protocol-events.ts";
import type { Fact, Presenter } from "./presenter.ts";

/** A protocol and how it is told. The types within it are its own affair. */
export interface ProtocolModule {
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly protocol: Protocol<any, any, any, any>;
  // biome-ignore lint/suspicious/noExplicitAny: the same
  readonly presenter: Presenter<any, any>;
}

/** Holds the parts of one protocol together by type; what comes out no longer shows them. */
export function defineProtocolModule<
  S,
  M extends Message,
  E extends UntimedEvent & Omit<OwnEvent, "t">,
  O,
  F extends Fact,
>(protocol: Protocol<S, M, E, O>, telling: Presenter<E & { readonly t: number }, F>): ProtocolModule {
  return { protocol, presenter: telling };
}
