import type { Vote } from "./vote.ts";

/** States of a running server (QuorumPeer.ServerState). */
export type PeerState = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING";

/** A vote on the wire, with the sender's state. */
export interface Notification {
  /** Sid of the sender. */
  readonly from: number;
  readonly vote: Vote;
  /** Which election the vote belongs to; ZooKeeper's logs print it as n.round. */
  readonly electionEpoch: number;
  readonly state: PeerState;
  /** Causal depth of the vote within its election: 1 for an initial vote. Not on the real wire. */
  readonly round: number;
}
