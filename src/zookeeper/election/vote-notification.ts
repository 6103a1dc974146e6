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
   * 1 for an initial vote, 2 for a vote caused by an initial vote, and so on. Only for display; ZooKeeper does not send
   * it.
   */
  readonly round: number;
}
