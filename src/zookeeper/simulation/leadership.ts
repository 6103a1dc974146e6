import type { StateReason } from "../../trace/format/events.ts";
import type { Node } from "./node.ts";
import type { Link } from "./quorum-network.ts";

/** One side of a connection between a leader and a learner. */
export interface ConnectionSide {
  readonly link: Link;
  /** Since when this side hears nothing of the other, in virtual ms. */
  silentSince: number | undefined;
  /** A leader's side: when it closes the connection if the learner has not acknowledged a proposal by then, in virtual ms. */
  ackUntil?: number | undefined;
}

/** A learner's side. */
export interface LeaderSide extends ConnectionSide {
  /** When something last came from the leader, in virtual ms. */
  heardAt: number;
}

/** What a server that has decided keeps of its ensemble. */
export interface Leadership {
  /** When it decided; of a leader, when it last came a step further. */
  since: number;
  /** A learner's side of its connection to the leader, once there is one. */
  leader: LeaderSide | null;
  /** A leader's sides of the connections to its learners. */
  readonly learners: Map<Node, ConnectionSide>;
  /** A leader's: whether a quorum has ever followed it. */
  established: boolean;
  /** A leader's: when it next looks at its followers, in virtual ms, since it has no quorum of them; Infinity while it has. */
  givesUpAt: number;
  /** Why it must give up, whatever its connections are. */
  leaving: StateReason | undefined;
}

/** @param since virtual ms */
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

/** Whether a leader's quorum has come to follow it. */
export function isEstablished(node: Node, leadership: Leadership): boolean {
  return leadership.established || node.leader?.stage === "broadcast";
}
