import type { Support } from "../trace/cluster/count-votes-toward-quorum.ts";
import type { Row, Runs } from "./results-per-protocol.ts";
import type { TwoLeadersUntil } from "./time-with-and-without-leader.ts";

export type Span = readonly [least: number, most: number];

/** Protocols that gave the same result in `compare`, such as the same leader. The field `is` holds that result. */
export interface Group<T> {
  readonly protocols: readonly string[];
  readonly is: T;
}

/** A notable difference between the protocols, based on the measurements of this scenario. */
export type Difference =
  /** All protocols end with the same leader, or all end without one. */
  | { readonly kind: "same"; readonly leader: number | null }
  /** The protocols end with different leaders. They are grouped by leader. */
  | { readonly kind: "leaders"; readonly groups: readonly Group<number>[] }
  /**
   * A `compare` result: the protocols listed in `without` end with no leader. `short` has the vote counts if too few
   * servers are up for a quorum.
   */
  | {
      readonly kind: "nobody";
      readonly without: readonly string[];
      readonly short: Support | null;
      /** True if enough servers are up, but the network ends partitioned and no side has a majority. */
      readonly split: boolean;
      /**
       * The protocols that end with no working leader, grouped by the servers that still consider themselves leader.
       */
      readonly believing: readonly Group<readonly number[]>[];
      /**
       * The protocols that still have a leader because their election runs elsewhere, in an external ZooKeeper service.
       */
      readonly elsewhere: readonly string[];
    }
  /**
   * Some protocols had to wait for a session to expire before they could elect a leader.
   *
   * - `waiting`: the protocols that waited.
   * - `shorter`: the protocols that did not wait, and had a leader sooner than all waiting ones.
   * - `longer`: the protocols that did not wait, but were no faster.
   */
  | {
      readonly kind: "sessions";
      readonly waiting: Group<Span>;
      readonly shorter: Group<Span> | null;
      readonly longer: Group<Span> | null;
      /**
       * The protocols that use an external ZooKeeper service but never lost their leader, so no session had to expire.
       */
      readonly spared: readonly string[];
    }
  /**
   * A `compare` result: the protocols with the shortest and the longest time without a leader. `all` is true if every
   * protocol ends with a leader.
   */
  | {
      readonly kind: "times";
      readonly shortest: Group<number>;
      readonly longest: Group<number>;
      readonly all: boolean;
    }
  /** In some protocols, two servers consider themselves leader at the same time. */
  | {
      readonly kind: "two";
      readonly groups: readonly Group<Two>[];
      readonly never: readonly string[];
      /** The protocols in which nothing stops the old leader from writing to other systems, such as a database. */
      readonly unguarded: readonly string[];
      /** The protocols in which the other servers reject a replaced leader, so only the new leader can act. */
      readonly refused: readonly string[];
      /**
       * The protocols in which both the old and the new leader keep working (split brain). This lasts until a later
       * scenario step or the end of the run.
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
  /** A `compare` result: in these protocols, the elected leader depends on the random seed. */
  | {
      readonly kind: "chance";
      readonly count: number;
      readonly protocols: readonly { readonly protocol: string; readonly leaders: Runs["leaders"] }[];
    }
  /** A `compare` result: in some protocols only `one` server could win the election, and in others `several` could. */
  | {
      readonly kind: "choice";
      readonly one: readonly Group<number>[];
      readonly several: readonly Group<readonly number[]>[];
    }
  /** A `compare` result: the protocols, grouped by how many ZooKeeper watches fired, highest first. */
  | { readonly kind: "watches"; readonly groups: readonly Group<number>[] };

/**
 * How long two leaders existed at once: either a duration in ms, or until a later scenario step or the end of the run.
 */
export type Two = { readonly ms: number } | { readonly until: Exclude<TwoLeadersUntil, null> };

/** The kinds of difference between protocols that the tables of `compare` already show. */
const kindsInTables = ["same", "leaders", "times", "choice"] as const;

/** A difference between protocols that the tables of `compare` do not show. It is printed as a sentence. */
export type NarratedDifference = Exclude<Difference, { readonly kind: (typeof kindsInTables)[number] }>;

export function needsSentence(difference: Difference): difference is NarratedDifference {
  return !(kindsInTables as readonly string[]).includes(difference.kind);
}

/** Groups protocols by one of their results, such as the leader. `resultOf` reads that result from a protocol's row. */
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
