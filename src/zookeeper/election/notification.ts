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
   * How many vote exchanges led to this vote: 1 for an initial vote, n + 1 if it was caused by a vote of round n. It is
   * used only for display; ZooKeeper does not send it.
   */
  readonly round: number;
}
