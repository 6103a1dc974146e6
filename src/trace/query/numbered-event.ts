import type { AnyEvent } from "../format/protocol-events.ts";

/** A trace event and its position. */
export interface Occurrence<E extends AnyEvent = AnyEvent> {
  readonly event: E;
  /** The event's 0-based index in the trace's `events` array. */
  readonly index: number;
  /** The event's 1-based line number in the trace file. The header is line 1. */
  readonly line: number;
}
