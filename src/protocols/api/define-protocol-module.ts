/**
 * Bundles a protocol's rules (its simulation) with its presenter (its tables and explanation). The protocol's extension
 * of the scenario format is defined separately.
 */

import type { Message, Protocol, UntimedEvent } from "../../simulation/protocol-runner/protocol-interface.ts";
import type { OwnEvent } from "../../trace/format/protocol-events.ts";
import type { Fact, Presenter } from "./presenter-interface.ts";

/** A protocol's rules and presenter, with their protocol-specific types erased. */
export interface ProtocolModule {
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly protocol: Protocol<any, any, any, any>;
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly presenter: Presenter<any, any>;
}

/** Checks at compile time that the rules and the presenter use the same event type, then erases the types. */
export function defineProtocolModule<
  S,
  M extends Message,
  E extends UntimedEvent & Omit<OwnEvent, "t">,
  O,
  F extends Fact,
>(protocol: Protocol<S, M, E, O>, telling: Presenter<E & { readonly t: number }, F>): ProtocolModule {
  return { protocol, presenter: telling };
}
