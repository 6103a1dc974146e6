import type { StateReason } from "../../trace/format/events.ts";
import type { Link } from "./quorum-network.ts";
import type { Node } from "./simulated-server.ts";

/** One side of a connection between a leader and a learner. */
export interface ConnectionSide {
  readonly link: Link;
  /** The virtual time in ms since which this side has received nothing from the other. */
  silentSince: number | undefined;
  /** Leader only: the virtual time in ms at which it disconnects a learner that has not acknowledged a proposal. */
  ackUntil?: number | undefined;
}

/** A learner's side of its connection to the leader. */
export interface LeaderSide extends ConnectionSide {
  /** The virtual time in ms of the last packet from the leader. */
  heardAt: number;
}

/** The connection state of a server that has decided to lead or to follow. */
export interface Leadership {
  /** The virtual time in ms of the decision. For a leader, it is reset at each new Zab stage. */
  since: number;
  /** A learner's side of its connection to the leader, once there is one. */
  leader: LeaderSide | null;
  /** A leader's sides of the connections to its learners. */
  readonly learners: Map<Node, ConnectionSide>;
  /** Leader only: true once a quorum has followed it. */
  established: boolean;
  /** Leader only: the virtual time in ms at which it will notice that it lost its quorum. Infinity if it has one. */
  givesUpAt: number;
  /** If set, the server must start a new election for this reason, regardless of its connections. */
  leaving: StateReason | undefined;
}

/** @param since the virtual time of the decision, in ms */
export function newLeadership(since: number): Leadership {
  return {
    since,
    leader: null,
    learners: new Map(),
    established: false,
    givesUpAt: Number.POSITIVE_INFINITY,
    leaving: undefined,
  };
}

/** Checks whether a quorum has ever followed this leader. */
export function isEstablished(node: Node, leadership: Leadership): boolean {
  return leadership.established || node.leader?.stage === "broadcast";
}
