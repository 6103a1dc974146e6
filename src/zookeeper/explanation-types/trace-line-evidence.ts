/** The evidence for one statement of an explanation: the trace lines that prove it. */
export interface Proven {
  /**
   * The trace lines of the events that prove this statement, in ascending order. The header is line 1, so `sed -n 12p
   * trace.ndjson` prints line 12. Empty if the header is the only proof.
   */
  readonly events: readonly number[];
}

export interface OfServer extends Proven {
  readonly sid: number;
}
