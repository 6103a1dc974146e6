/** The results of a run that each protocol counts in its own way, such as election attempts and lost writes. */
export interface Summary {
  /** Number of watches that fired, or null if the protocol has no watches. */
  readonly watches: number | null;
  /**
   * The number of election attempts. `unit` is the protocol's word for one, such as "term". Null if the protocol has no
   * such concept.
   */
  readonly attempts: { readonly count: number; readonly unit: "round" | "term" | "attempt" | "turn" } | null;
  /**
   * What happened to the writes that were uncommitted when a leader was lost.
   *
   * - `kept`, `lost`: all were kept, or all were lost.
   * - `split`: some were kept and some were lost.
   * - `open`: undecided, because the run ends without a leader.
   * - `none`: there were no such writes.
   * - `outside`: the protocol only elects a leader and stores no data.
   * - `committed-lost`: even committed writes were lost. This overrides the other values.
   */
  readonly write: "kept" | "lost" | "split" | "committed-lost" | "open" | "none" | "outside";
  /**
   * How long the cluster could not serve requests after a failure, in simulated ms. Null if it never recovered.
   * Defaults to the time without a leader.
   */
  readonly withoutServiceMs?: number | null;
  /**
   * The number (from 1) of the scenario step that ended the outage, such as a restart. Null if no step ended it. The
   * idle wait for that step does not count as outage time.
   */
  readonly withoutServiceUntil?: number | null;
}
