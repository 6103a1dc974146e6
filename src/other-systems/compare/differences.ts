import type { LostWriteCounts } from "../../core/messages/election-table.en.ts";
import type { Support } from "../../core/trace/cluster/quorum.ts";
import type { Header } from "../../core/trace/format/events.ts";
import type { TwoLeadersUntil } from "./leader-time.ts";
import type { Row, Runs } from "./results.ts";

export interface Comparison {
  /** The header of the scenario's ZooKeeper trace. It describes the cluster. */
  readonly header: Header;
  readonly rows: readonly Row[];
  readonly differences: readonly Difference[];
  /** The runs requested per protocol. A protocol whose first run uses no random numbers is not repeated. */
  readonly count: number;
  /** The seeds of the first and last run. */
  readonly seeds: readonly [number, number];
  readonly losses: readonly WriteLoss[];
  /** The numbers of the steps whose writes these protocols refused in their first run. */
  readonly refusals: readonly Group<readonly number[]>[];
  /** Each step that, in the first run, stops the leader of only these protocols. */
  readonly unevenStops: readonly Group<number>[];
  /** For several runs: the histograms of the time without service, by the name of the protocol or preset. */
  readonly outageHistograms: ReadonlyMap<string, Runs["histogram"] | undefined>;
}

/** A protocol's first run that lost writes which were acknowledged, or may have been. */
export interface WriteLoss {
  readonly protocol: string;
  readonly counts: LostWriteCounts;
  /** Set if the protocol ran with several seeds. */
  readonly seed?: number;
}

export type Span = readonly [least: number, most: number];

/**
 * A group of election protocols that gave the same result in `zk-elect compare`. Example: `{ protocols: ["zookeeper",
 * "raft"], is: 3 }` if both elected server 3.
 */
export interface Group<T> {
  readonly protocols: readonly string[];
  readonly is: T;
}

/** A notable difference between the protocols, based on the measurements of this scenario. */
export type Difference =
  /** All protocols end with the same leader, or all end without one. */
  | { readonly kind: "same"; readonly leader: number | null }
  /**
   * The compared protocols did not all elect the same server. Each group has one leader's sid and the protocols that
   * elected it.
   */
  | { readonly kind: "leaders"; readonly groups: readonly Group<number>[] }
  /**
   * At least one of the compared protocols ended the run without a leader.
   *
   * - `without`: the names of those protocols.
   * - `short`: the available and required votes, if too few servers are up for a quorum. Otherwise null.
   */
  | {
      readonly kind: "nobody";
      readonly without: readonly string[];
      readonly short: Support | null;
      /**
       * True if a network partition prevents an election: enough servers are running, but no side of the partition has
       * a quorum.
       */
      readonly split: boolean;
      /**
       * A run can end with no working leader, while some server still believes that it leads. Each group has the sids
       * of such servers, and the protocols in which this happened.
       */
      readonly believing: readonly Group<readonly number[]>[];
      /**
       * The protocols that still ended with a leader, and that hold their election in an external ZooKeeper service.
       * Such a protocol needs no quorum of its own servers.
       */
      readonly elsewhere: readonly string[];
    }
  /**
   * A `compare` result: some protocols could not elect a leader until a ZooKeeper session expired. The session belonged
   * to a crashed or paused server.
   *
   * The protocols that ended with a leader are split into three groups:
   *
   * - `waiting`: these waited for a session to expire.
   * - `shorter`: these did not wait, and were faster than every protocol in `waiting`.
   * - `longer`: the rest.
   *
   * Each group gives its shortest and longest time without a leader, in ms.
   */
  | {
      readonly kind: "sessions";
      readonly waiting: Group<Span>;
      readonly shorter: Group<Span> | null;
      readonly longer: Group<Span> | null;
      /**
       * The protocols that elect through an external ZooKeeper service, but whose leader was never lost or replaced in
       * this run.
       */
      readonly spared: readonly string[];
    }
  /**
   * The compared protocols were without a leader for different lengths of time.
   *
   * - `shortest`, `longest`: the fastest and the slowest protocols, with their time in ms.
   * - `all`: false if some protocols were left out because they ended without a leader.
   */
  | {
      readonly kind: "times";
      readonly shortest: Group<number>;
      readonly longest: Group<number>;
      readonly all: boolean;
    }
  /**
   * In this scenario, at least one of the compared protocols had two servers that believed they were leader at the same
   * time.
   */
  | {
      readonly kind: "two";
      readonly groups: readonly Group<Two>[];
      readonly never: readonly string[];
      /** The protocols in which nothing stops the old leader from writing to other systems, such as a database. */
      readonly unguarded: readonly string[];
      /**
       * The protocols that had two leaders at once, but in which the other servers reject the old leader's messages.
       */
      readonly refused: readonly string[];
      /**
       * The protocols at risk of split brain, in which two leaders both keep working. Each has a quorum size that can
       * be set to less than a majority. Each also kept two leaders until a later scenario step or the end of the run.
       */
      readonly both: readonly string[];
    }
  /**
   * A `compare` result: whether each protocol kept or lost the uncommitted writes. Protocols that store no data are
   * listed in `outside`.
   */
  | {
      readonly kind: "writes";
      readonly fates: readonly Group<"kept" | "lost" | "split" | "committed-lost" | "open">[];
      readonly outside: readonly string[];
    }
  /**
   * In at least one of the compared protocols, the final leader depends on the random seed. `protocols` lists each such
   * protocol, and how many of the `count` runs ended with each leader or with none.
   */
  | {
      readonly kind: "chance";
      readonly count: number;
      readonly protocols: readonly { readonly protocol: string; readonly leaders: Runs["leaders"] }[];
    }
  /**
   * The compared protocols differ in how many servers could have won the election. `one` lists the protocols with a
   * single possible winner, and `several` lists those with more.
   */
  | {
      readonly kind: "choice";
      readonly one: readonly Group<number>[];
      readonly several: readonly Group<readonly number[]>[];
    }
  /**
   * The compared protocols triggered different numbers of ZooKeeper watches. Each group has a number of watches and the
   * protocols with that number. The highest number comes first.
   */
  | { readonly kind: "watches"; readonly groups: readonly Group<number>[] };

/**
 * How long two leaders existed at once: either a duration in ms, or until a later scenario step or the end of the run.
 */
export type Two = { readonly ms: number } | { readonly until: Exclude<TwoLeadersUntil, null> };

const kindsInTables = ["same", "leaders", "times", "choice"] as const;

/** A difference that the tables of `compare` do not show. */
export type NarratedDifference = Exclude<Difference, { readonly kind: (typeof kindsInTables)[number] }>;

export function needsSentence(difference: Difference): difference is NarratedDifference {
  return !(kindsInTables as readonly string[]).includes(difference.kind);
}

export function groupRows<T>(rows: readonly Row[], resultOf: (row: Row) => T): Group<T>[] {
  const groups = new Map<string, { protocols: string[]; is: T }>();
  for (const row of rows) {
    const is = resultOf(row);
    const key = JSON.stringify(is);
    const group = groups.get(key) ?? { protocols: [], is };
    group.protocols.push(row.protocol);
    groups.set(key, group);
  }
  return [...groups.values()];
}
