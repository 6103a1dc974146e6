import type { Vote } from "./vote.ts";

/** States of a running server (QuorumPeer.ServerState). */
export type PeerState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING";

/** An election message: a vote together with the sender's state. */
export interface Notification {
  readonly from: number;
  readonly vote: Vote;
  /** The election that the vote belongs to. ZooKeeper's logs print it as n.round. */
  readonly electionEpoch: number;
  readonly state: PeerState;
  /**
   * The voting round, for display only; ZooKeeper does not send it. It is 1 for an initial vote, and n + 1 for a vote
   * caused by a vote of round n.
   */
  readonly round: number;
}
