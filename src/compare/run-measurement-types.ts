/**
 * The measurements of a run that each protocol computes for itself. Leadership times and message counts are not
 * included, because shared code measures them for all protocols.
 */
export interface Summary {
  /** Number of watches that fired, or null if the protocol has no watches. */
  readonly watches: number | null;
  /** Number of election attempts, in the protocol's own unit. Null if the protocol has no such concept. */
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
   * Time after a failure in which no leader could serve requests, in simulated ms. Null if the run ends during that
   * outage. If absent, `compare` uses the time without a leader.
   */
  readonly withoutServiceMs?: number | null;
  /**
   * The scenario step (from 1) that ended an outage, such as a restart that restored the quorum. The idle wait for that
   * step is not part of `withoutServiceMs`. Null if the outage ended by itself or never ended.
   */
  readonly withoutServiceUntil?: number | null;
}
