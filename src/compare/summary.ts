/** The protocol-specific measurements of a run. Leadership times and message counts are measured generically. */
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
   * Virtual time after a failure, in ms, in which no leader could serve. Null if the run ends without service. Absent
   * if only the election is simulated; the time without a leader is then used instead.
   */
  readonly withoutServiceMs?: number | null;
  /**
   * The step (numbered from 1) that restored service, if it would not have recovered by itself. `withoutServiceMs` then
   * covers only the time until the cluster went idle. Null if service recovered by itself, or never.
   */
  readonly withoutServiceUntil?: number | null;
}
