import type { ActorState } from "../protocol-runner/protocol.ts";

export type Reason =
  | "start"
  | "restart"
  | "elected"
  | "joined"
  /** The node's connection to its master broke (MasterFaultDetection). */
  | "master-crashed"
  | "master-silent"
  | "no-longer-master"
  | "not-in-cluster"
  /** The master stepped down. A separate `stepped-down` event gives the details. */
  | "stepped-down";

export interface StateEvent {
  readonly type: "state";
  readonly sid: number;
  readonly from: ActorState;
  readonly to: ActorState;
  readonly reason: Reason;
  /** The master that the node joined or lost. */
  readonly master?: number;
}

/** The result of a ping round (ZenDiscovery.findMaster). */
export interface PingRoundEvent {
  readonly type: "pinged";
  readonly sid: number;
  /**
   * The candidates for master that this Elasticsearch node found by pinging the others, best first. The list includes
   * the node itself if it is allowed to become master.
   */
  readonly sees: readonly number[];
  /** For each candidate listed in `sees`, the version number of its Elasticsearch cluster state. */
  readonly versions: readonly number[];
  /** The nodes that were named as the current master in the replies to this Elasticsearch node's pings. */
  readonly masters: readonly number[];
  /** Number of master-eligible nodes needed to elect a master (the minimumMasterNodes setting). */
  readonly need: number;
  readonly chosen: number | null;
  /**
   * The reason for the node's choice of master (`chosen`).
   *
   * - `named`: other nodes reported `chosen` as their master.
   * - `unreachable`: other nodes reported `chosen` as their master, but it did not answer the ping.
   * - `first`: `chosen` is the best candidate.
   * - `too-few`: there are too few candidates, so no master was chosen.
   */
  readonly why: "named" | "unreachable" | "first" | "too-few";
}

/** A node that wants to become master has counted its votes. Each join request is a vote (NodeJoinController). */
export interface JoinsEvent {
  readonly type: "joins";
  readonly sid: number;
  readonly from: readonly number[];
  /** Number of master-eligible nodes that have joined so far, including this node. */
  readonly have: number;
  readonly need: number;
}

/**
 * A trace event: an Elasticsearch node failed to join a master or to become one. The node starts its search for a
 * master again.
 */
export interface RetryEvent {
  readonly type: "again";
  readonly sid: number;
  /** The master that the node had chosen, which may be the node itself. */
  readonly chosen: number;
  readonly why: "refused" | "no-answer" | "crashed" | "too-few-joins" | "failed-to-publish";
}

export interface NodesEvent {
  readonly type: "nodes";
  readonly sid: number;
  readonly version: number;
  readonly nodes: readonly number[];
}

/** Node `from` did not answer a health check ping in time. */
export interface UnansweredPingEvent {
  readonly type: "unanswered";
  readonly sid: number;
  readonly from: number;
  readonly attempt: number;
  readonly of: number;
}

/** A master removed a node from its cluster. */
export interface NodeRemovedEvent {
  readonly type: "removed";
  readonly sid: number;
  readonly node: number;
  readonly why: "crashed" | "silent";
}

/** A master discovered another master (ZenDiscovery.handleAnotherMaster). */
export interface AnotherMasterEvent {
  readonly type: "another-master";
  readonly sid: number;
  readonly other: number;
  readonly version: number;
  readonly otherVersion: number;
  /**
   * Two Elasticsearch masters have found each other, and this is the sid of the one that must step down. It is the one
   * with the lower cluster state version. If the versions are equal, it is `other`.
   */
  readonly yields: number;
}

export interface SteppedDownEvent {
  readonly type: "stepped-down";
  readonly sid: number;
  readonly why: "not-enough-nodes" | "failed-to-publish" | "older-state" | "told-to";
  /**
   * How many master-eligible nodes still supported the Elasticsearch master when it stepped down, including itself.
   *
   * Normally, all such nodes in its cluster count. For `failed-to-publish`, only those that acknowledged its last
   * update count.
   */
  readonly have: number;
  readonly need: number;
}

export type ZenEvent =
  | StateEvent
  | PingRoundEvent
  | JoinsEvent
  | RetryEvent
  | NodesEvent
  | UnansweredPingEvent
  | NodeRemovedEvent
  | AnotherMasterEvent
  | SteppedDownEvent;
