/** The language-independent results of each protocol, from which tables, sentences, CSV and JSON are rendered. */

import type { Summary } from "./run-measurement-types.ts";
import type { TwoLeadersUntil } from "./time-with-and-without-leader.ts";

/** The measurements of one run of one protocol. */
export interface Run extends Summary {
  /** The leader at the end, or null if there is none. */
  readonly leader: number | null;
  /** The servers that consider themselves leader at the end, in sid order. */
  readonly leading: readonly number[];
  /**
   * The servers that could have been elected the last time there was no leader. Null if there always was one. A paused
   * or unreachable leader counts as leader until it steps down or another is elected.
   */
  readonly eligible: readonly number[] | null;
  readonly messages: number;
  /** Virtual time without a leader, in ms. Null if the run ends without one. */
  readonly withoutLeaderMs: number | null;
  /**
   * Length of the outage after a failure, in virtual ms. An outage is a time in which no leader can reach a majority or
   * its ZooKeeper service. The value is 0 if there was no outage, and null if the run ends during one.
   */
  readonly withoutServiceMs: number | null;
  /**
   * The scenario step (from 1) that ended an outage, such as a restart that restored the quorum. The length of that
   * outage depends only on the scenario. Null if no outage needed a step to end.
   */
  readonly withoutServiceUntil: number | null;
  /** Virtual time with two or more leaders, in ms. Null if this lasted until a later step or to the end. */
  readonly twoLeadersMs: number | null;
  /**
   * The scenario step that ended the period with two leaders, or `end` if no step did. Set only if `twoLeadersMs` is
   * null.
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

/** The measurements that vary between seeds. */
export interface Numbers {
  /**
   * Time without a leader, in ms. Null if the run ends without a leader. For the median and the worst case, null counts
   * as infinite.
   */
  readonly withoutLeaderMs: number | null;
  readonly withoutServiceMs: number | null;
  /**
   * The scenario step that ended an outage, or null. For the median and the worst case, that outage counts as longer
   * than any time in ms.
   */
  readonly withoutServiceUntil: number | null;
  readonly messages: number;
  /** Number of election attempts, or null if the protocol has no such concept. */
  readonly attempts: number | null;
  /**
   * Time with two or more leaders, in ms. Null if they remained until a later scenario step or the end of the run. For
   * the median and the worst case, null counts as longer than any time in ms.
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
  /** Number of runs with each outcome for uncommitted writes, most frequent first. */
  readonly writes: readonly { readonly write: Run["write"]; readonly runs: number }[];
}

export interface Row extends Run {
  readonly protocol: string;
  /** Statistics over all runs. Present only if several runs were requested. */
  readonly runs?: Runs;
}
