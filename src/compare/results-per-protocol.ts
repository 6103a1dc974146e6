/** The results of `compare` for each protocol, as plain data. All output formats are rendered from them. */

import type { Summary } from "./simulation-metrics-types.ts";
import type { TwoLeadersUntil } from "./time-with-and-without-leader.ts";

/** The measurements of one run of one protocol. */
export interface Run extends Summary {
  /** The leader at the end, or null if there is none. */
  readonly leader: number | null;
  /** The servers that consider themselves leader at the end, in sid order. */
  readonly leading: readonly number[];
  /**
   * The servers that could have won the most recent election. Null if the cluster always had a leader. A paused or
   * unreachable leader counts as leader until it steps down or is replaced.
   */
  readonly eligible: readonly number[] | null;
  readonly messages: number;
  /** Virtual time without a leader, in ms. Null if the run ends without one. */
  readonly withoutLeaderMs: number | null;
  /**
   * How long the cluster could not serve requests after a failure, in virtual ms. To serve, a leader must reach a
   * majority or its ZooKeeper service. Null if the cluster had not recovered by the end of the run.
   */
  readonly withoutServiceMs: number | null;
  /**
   * The number of the scenario step (from 1) that let the cluster serve requests again, such as a restart. Null if the
   * cluster did not need such a step, or never recovered.
   */
  readonly withoutServiceUntil: number | null;
  /** How long there were two or more leaders at once, in virtual ms. Null if `twoLeadersUntil` is set. */
  readonly twoLeadersMs: number | null;
  /**
   * When a period with two leaders ended: the number of a scenario step, or `end` for the end of the run. Null if
   * `twoLeadersMs` is set.
   */
  readonly twoLeadersUntil: TwoLeadersUntil;
  /** Whether the protocol uses an external ZooKeeper service. */
  readonly service: boolean;
  /** Whether the election had to wait for the session of a crashed or paused server to expire. */
  readonly waitedForSession: boolean;
  /** Whether a leader was lost or replaced during the run. */
  readonly lostLeader: boolean;
  /** The servers that are up at the end. */
  readonly up: readonly number[];
}

/** A protocol's measurements, summarized over many simulation runs: either all medians or all worst values. */
export interface Numbers {
  /** Time without a leader, in ms. Null means that the run ended without a leader, which ranks as the longest time. */
  readonly withoutLeaderMs: number | null;
  readonly withoutServiceMs: number | null;
  /**
   * The number of the scenario step, such as a restart, that ended the outage, or null. Such a run ranks as slower than
   * any that recovered by itself.
   */
  readonly withoutServiceUntil: number | null;
  readonly messages: number;
  /** Number of election attempts, or null if the protocol has no such concept. */
  readonly attempts: number | null;
  /**
   * Time with two or more leaders, in ms. Null if this lasted until a later scenario step or the end of the run. Null
   * ranks as the longest time.
   */
  readonly twoLeadersMs: number | null;
  readonly twoLeadersUntil: TwoLeadersUntil;
}

/** A histogram bucket: the number of runs whose time without a leader was at least `fromMs` and less than `toMs`. */
export interface Bucket {
  readonly fromMs: number;
  readonly toMs: number;
  readonly runs: number;
}

/** Statistics over many runs, each with a different seed. */
export interface Runs {
  readonly count: number;
  /** Whether the runs used randomness. Without randomness, all runs are identical, so a single run is sufficient. */
  readonly chance: boolean;
  readonly median: Numbers;
  readonly worst: Numbers;
  /** Number of runs that ended with each leader, most frequent first. */
  readonly leaders: readonly { readonly leader: number | null; readonly runs: number }[];
  readonly histogram: {
    readonly buckets: readonly Bucket[];
    /** Number of runs that ended without a leader. */
    readonly none: number;
  };
  /** How many runs kept the uncommitted writes, how many lost them, and so on. The most frequent outcome is first. */
  readonly writes: readonly { readonly write: Run["write"]; readonly runs: number }[];
}

export interface Row extends Run {
  readonly protocol: string;
  /** Statistics over all runs. Present only if several runs were requested. */
  readonly runs?: Runs;
}
