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
   * The outcome of the writes that were uncommitted when a leader was lost: `kept`, `lost` or `split` (some of each).
   * `open`: undecided, because the run ends without a leader. `none`: there were no such writes. `outside`: the
   * protocol only elects and does not manage data. `committed-lost`: committed writes were lost; this overrides the
   * other values.
   */
  readonly write: "kept" | "lost" | "split" | "committed-lost" | "open" | "none" | "outside";
  /**
   * Time after a failure in which no leader could serve requests, in virtual ms. Null if the run ends that way. Absent
   * if only the election is simulated. `compare` then uses the time without a leader instead.
   */
  readonly withoutServiceMs?: number | null;
  /**
   * The scenario step (numbered from 1) that ended an outage from which the cluster could not recover by itself.
   * `withoutServiceMs` then covers only the time until the cluster went idle. Null if the outage ended by itself or
   * never ended.
   */
  readonly withoutServiceUntil?: number | null;
}
