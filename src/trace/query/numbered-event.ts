import type { AnyEvent } from "../format/protocol-events.ts";

export interface Occurrence<E extends AnyEvent = AnyEvent> {
  readonly event: E;
  /** In the trace's `events`. */
  readonly index: number;
  /** In the trace file, where the header is line 1. */
  readonly line: number;
}
