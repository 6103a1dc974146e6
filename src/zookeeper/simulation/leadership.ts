import type { StateReason } from "../../trace/format/events.ts";
import type { Link } from "./quorum-network.ts";
import type { Node } from "./simulated-server.ts";

/** One side of a connection between a leader and a learner. */
export interface ConnectionSide {
  readonly link: Link;
  /**
   * The virtual time in ms since which this end of a leader-learner connection has received nothing. Undefined if it
   * works.
   */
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
  /**
   * The virtual time in ms at which the server decided to lead or to follow. A leader resets it at each new Zab stage.
   */
  since: number;
  /** If this server is a learner, its end of the connection to the leader. Null until it has connected. */
  leader: LeaderSide | null;
  /** If this server is a leader, its end of the connection to each learner. */
  readonly learners: Map<Node, ConnectionSide>;
  /** Leader only: true once a quorum has followed it. */
  established: boolean;
  /** Leader only: the virtual time in ms at which it will notice that it lost its quorum. Infinity if it has one. */
  givesUpAt: number;
  /** If set, the server must start a new election for this reason, regardless of its connections. */
  leaving: StateReason | undefined;
}

/** Creates the connection state of a server that decided to lead or to follow at virtual time `since`, in ms. */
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
