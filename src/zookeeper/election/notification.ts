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
  /** The exchange round: 1 for an initial vote, n + 1 if caused by a vote of round n. ZooKeeper does not send it. */
  readonly round: number;
}
