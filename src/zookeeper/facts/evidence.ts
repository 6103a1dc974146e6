/** What every fact has. */
export interface Proven {
  /**
   * The events that prove it: their lines in the trace, ascending; the header is line 1 (`sed -n 12p trace.ndjson`).
   * Empty where the header alone proves it.
   */
  readonly events: readonly number[];
}

export interface OfServer extends Proven {
  readonly sid: number;
}
