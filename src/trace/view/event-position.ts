import type { AnyEvent } from "../format/protocol-events.ts";

/** A trace event and its position. */
export interface Occurrence<E extends AnyEvent = AnyEvent> {
  readonly event: E;
  /** The index in the trace's events. */
  readonly index: number;
  /** The 1-based line number. The header is line 1. */
  readonly line: number;
}
