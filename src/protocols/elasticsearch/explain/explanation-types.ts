import type { NodeRemovedEvent, PingRoundEvent, RetryEvent, SteppedDownEvent } from "../algorithm/events.ts";

/** A master and the nodes that follow it. `nodes` includes the master. */
export interface Side {
  readonly master: number;
  readonly nodes: readonly number[];
}

/** The nodes in `sids` each pinged the other nodes, and all got the same result. */
export interface RoundFact extends Pick<PingRoundEvent, "sees" | "versions" | "masters" | "need" | "chosen" | "why"> {
  readonly kind: "round";
  readonly sids: readonly number[];
  /**
   * How many times one of these nodes searched for a master and got this result. This is not a total over all nodes.
   */
  readonly times: number;
}

/** The reason why a node did not become master. */
export type NotMaster =
  | "down"
  | "paused"
  | "data-only"
  | "higher-id"
  | "older-state"
  /**
   * The node now follows the master. It was not a candidate, because the master got no ping reply from it during the
   * election.
   */
  | "late"
  /**
   * The winner of the Elasticsearch election got no ping reply from this node, so this node was not a candidate. It has
   * not joined the winner's cluster since.
   */
  | "unseen";

export type ZenFact =
  /** Node `sid` was elected master. */
  | {
      readonly kind: "master";
      readonly sid: number;
      readonly sees: readonly number[];
      /**
       * The cluster state version of the new Elasticsearch master, if having the newest state helped it win. Undefined
       * if it won just by having the lowest node id.
       */
      readonly newest: number | undefined;
      /**
       * True if the node id broke a tie, because all candidates for master had equally new cluster states. Always false
       * if the scenario ranks the candidates by id only.
       */
      readonly alike: boolean;
      readonly have: number;
      readonly need: number;
      readonly eligible: number;
    }
  | { readonly kind: "stays"; readonly sid: number; readonly nodes: readonly number[] }
  | { readonly kind: "two"; readonly sides: readonly Side[]; readonly need: number; readonly majority: number }
  | { readonly kind: "nobody"; readonly most: number; readonly need: number; readonly eligible: number }
  /** The heading of the explanation's section about one scenario step. */
  | {
      readonly kind: "step";
      readonly number: number;
      readonly of: number;
      readonly action: Readonly<Record<string, unknown>>;
    }
  | { readonly kind: "started"; readonly sids: readonly number[] }
  | {
      readonly kind: "lost";
      readonly sids: readonly number[];
      readonly master: number;
      readonly why: "master-crashed" | "master-silent" | "no-longer-master" | "not-in-cluster";
      readonly afterMs: number;
      readonly tries: number;
    }
  | {
      readonly kind: "removed";
      readonly master: number;
      readonly nodes: readonly number[];
      readonly why: NodeRemovedEvent["why"];
      readonly afterMs: number;
      readonly tries: number;
    }
  | {
      readonly kind: "stepped-down";
      readonly sid: number;
      readonly why: SteppedDownEvent["why"];
      readonly have: number;
      readonly need: number;
    }
  | RoundFact
  | {
      readonly kind: "again";
      readonly sids: readonly number[];
      readonly chosen: number;
      readonly why: RetryEvent["why"];
    }
  | {
      readonly kind: "elected";
      readonly sid: number;
      readonly have: number;
      readonly need: number;
      readonly afterMs: number;
    }
  | { readonly kind: "joined"; readonly sids: readonly number[]; readonly master: number }
  | {
      readonly kind: "another-master";
      readonly sid: number;
      readonly other: number;
      readonly version: number;
      readonly otherVersion: number;
      readonly yields: number;
    }
  | { readonly kind: "sides"; readonly sides: readonly Side[] }
  /**
   * A split brain: several Elasticsearch nodes were master at once.
   * - `from`, `to`: the period in ms; `to` is null if it lasted to the end of the trace
   * - `need`: the minimumMasterNodes setting
   */
  | {
      readonly kind: "overlap";
      readonly masters: readonly number[];
      readonly from: number;
      readonly to: number | null;
      readonly cut: boolean;
      readonly need: number;
      readonly majority: number;
      readonly eligible: number;
    }
  /** The network partition is over, but no node has noticed that there are several masters. */
  | { readonly kind: "unaware"; readonly masters: readonly number[] }
  | { readonly kind: "overlaps" }
  /** The heading of the list of reasons why the other nodes are not master. */
  | { readonly kind: "others" }
  | { readonly kind: "not"; readonly why: NotMaster; readonly sid: number; readonly than: number }
  /**
   * The notes at the end of an Elasticsearch explanation, such as how current releases differ (`today`) and what the
   * simulation omits (`left-out`).
   */
  | { readonly kind: "today" | "default" | "left-out" };
