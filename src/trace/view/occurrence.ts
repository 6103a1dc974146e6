import type { AnyEvent } from "../format/protocol-events.ts";

/** An event of a trace, and where it stands. */
export interface Occurrence<E extends AnyEvent = AnyEvent> {
  readonly event: E;
  /** Into the events of the trace. */
  readonly index: number;
  /** 1-based; the header is line 1. */
  readonly line: number;
}
