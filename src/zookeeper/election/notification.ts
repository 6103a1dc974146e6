import type { Vote } from "./vote.ts";

/** States of a running server (QuorumPeer.ServerState). */
export type PeerState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING";

/** An election message: a vote together with the sender's state. */
export interface Notification {
  /** Sid of the sender. */
  readonly from: number;
  readonly vote: Vote;
  /** The election that the vote belongs to. ZooKeeper's logs print it as n.round. */
  readonly electionEpoch: number;
  readonly state: PeerState;
  /**
   * The length of the chain of votes that led to this vote. An initial vote has round 1, and a vote triggered by a
   * round 1 vote has round 2. Used only for display; ZooKeeper does not send it.
   */
  readonly round: number;
}
