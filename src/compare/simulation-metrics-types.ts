/**
 * Measurements of one simulation run, such as election attempts and lost writes. Each protocol computes them itself.
 */
export interface Summary {
  /** Number of watches that fired, or null if the protocol has no watches. */
  readonly watches: number | null;
  /**
   * How many attempts it took to elect a leader. `unit` says what the protocol calls an attempt: Raft, for example,
   * counts terms. Null if the protocol does not count attempts.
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
   *
   * A protocol may omit this field. The time from losing a leader to having a new one is then used.
   */
  readonly withoutServiceMs?: number | null;
  /**
   * A cluster may recover from an outage only after a later step of the scenario, such as a restart. This is the number
   * of that step, counted from 1, or null if there was none.
   *
   * The simulation idles between steps. That idle time is not included in `withoutServiceMs`.
   */
  readonly withoutServiceUntil?: number | null;
}
