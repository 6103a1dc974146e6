import type { StateReason } from "../../trace/format/events.ts";
import type { Link } from "./leader-follower-network.ts";
import type { Node } from "./simulated-server.ts";

/** One side of a connection between a leader and a learner. */
export interface ConnectionSide {
  readonly link: Link;
  /**
   * The virtual time at which the other end of this connection went silent, in ms. Undefined while packets still
   * arrive.
   */
  silentSince: number | undefined;
  /**
   * The deadline for the learner to acknowledge a proposal, in virtual ms. Set only on the leader's side of a
   * connection.
   */
  ackUntil?: number | undefined;
}

/** A learner's side of its connection to the leader. */
export interface ConnectionToLeader extends ConnectionSide {
  /** The virtual time in ms of the last packet from the leader. */
  heardAt: number;
}

/** The connection state of a server that has decided to lead or to follow. */
export interface RoleConnections {
  /**
   * The virtual time in ms at which the server decided to lead or follow. A leader resets it at the start of each Zab
   * stage.
   */
  since: number;
  /** If this server is a learner, its end of the connection to the leader. Null until it has connected. */
  leader: ConnectionToLeader | null;
  /** If this server is a leader, its end of the connection to each learner. */
  readonly learners: Map<Node, ConnectionSide>;
  /**
   * True for the initial leader. If Zab's phases are not simulated, also true for any leader that has had a quorum of
   * followers. Use `isEstablished`, which covers all cases.
   */
  established: boolean;
  /**
   * A leader that loses its quorum steps down only at its next periodic check. This is the time of that check, in
   * virtual ms. Infinity unless the leader has lost its quorum.
   */
  givesUpAt: number;
  /** If set, the server must start a new election for this reason, regardless of its connections. */
  leaveReason: StateReason | undefined;
}

export function newRoleConnections(since: number): RoleConnections {
  return {
    since,
    leader: null,
    learners: new Map(),
    established: false,
    givesUpAt: Number.POSITIVE_INFINITY,
    leaveReason: undefined,
  };
}

/** Checks whether a quorum has ever followed this leader. */
export function isEstablished(node: Node, leadership: RoleConnections): boolean {
  return leadership.established || node.leader?.stage === "broadcast";
}
