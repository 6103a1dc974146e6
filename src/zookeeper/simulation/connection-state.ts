import type { StateReason } from "../../trace/format/events.ts";
import type { Link } from "./leader-follower-network.ts";
import type { Node } from "./simulated-server.ts";

export interface ConnectionSide {
  readonly link: Link;
  /** When the other end went silent, in virtual ms. Undefined while packets still arrive. */
  silentSince: number | undefined;
  /** Only on the leader's side: the deadline for the learner to acknowledge a proposal. */
  ackUntil?: number | undefined;
}

export interface ConnectionToLeader extends ConnectionSide {
  heardAt: number;
}

/** The connection state of a server that has decided to lead or to follow. */
export interface RoleConnections {
  /** When the server decided, in virtual ms. A leader resets it at the start of each Zab stage. */
  since: number;
  /** A learner's end of its connection. Null until it has connected. */
  leader: ConnectionToLeader | null;
  /** A leader's end of the connection to each learner. */
  readonly learners: Map<Node, ConnectionSide>;
  /**
   * Set for the initial leader and, if Zab is not simulated, any that has had a quorum. `isEstablished` covers all
   * cases.
   */
  established: boolean;
  /** A leader that has lost its quorum steps down at its next periodic check. Otherwise Infinity. */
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

/** Whether a quorum has ever followed this leader. */
export function isEstablished(node: Node, leadership: RoleConnections): boolean {
  return leadership.established || node.leader?.stage === "broadcast";
}
