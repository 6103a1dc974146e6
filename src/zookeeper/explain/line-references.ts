/** The evidence for one statement of an explanation: the trace lines that prove it. */
export interface Proven {
  /**
   * The numbers of the trace lines that prove this statement, in ascending order. The header is line 1. The list can be
   * empty, for example if the header is the only proof.
   */
  readonly events: readonly number[];
}

export interface OfServer extends Proven {
  readonly sid: number;
}
