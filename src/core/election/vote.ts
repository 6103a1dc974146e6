/**
 * A vote: the server proposed as leader, with that server's last logged zxid and its currentEpoch.
 * `leader` is null if the sender cannot vote and so proposes no server (ZooKeeper sends Long.MIN_VALUE).
 */
export interface Vote {
  readonly leader: number | null;
  /**
   * The proposed leader's last logged zxid, unsigned. The upper 32 bits are the epoch, and the lower 32 are a counter.
   */
  readonly zxid: bigint;
  readonly peerEpoch: number;
}

/**
 * The rule that decided a vote comparison. `weight`: a candidate of weight 0 never wins. `equal`: the votes are
 * identical.
 */
export type Rule = "peerEpoch" | "zxid" | "sid" | "weight" | "equal";

export interface Comparison {
  readonly wins: boolean;
  readonly by: Rule;
}

/** An empty vote, which proposes no server and never wins a comparison. Observers cast this vote. */
export const noVote: Vote = { leader: null, zxid: 0n, peerEpoch: 0 };

/** The zxid that Java represents as -1. It means that the server has no usable history, so its votes are ignored. */
export const unknownZxid = 0xffff_ffff_ffff_ffffn;

// Build each possible comparison result only once, because every notification causes a comparison.
const outcome = (wins: boolean, by: Rule): Comparison => Object.freeze({ wins, by });
const byEpoch = [outcome(false, "peerEpoch"), outcome(true, "peerEpoch")] as const;
const byZxid = [outcome(false, "zxid"), outcome(true, "zxid")] as const;
const bySid = [outcome(false, "sid"), outcome(true, "sid")] as const;
const equal = outcome(false, "equal");
const weightless = outcome(false, "weight");

/**
 * Compares two votes (FastLeaderElection.totalOrderPredicate). The higher peerEpoch wins, then the higher zxid, then
 * the higher sid. `candidate` never wins if it proposes a server of weight 0.
 *
 * Java compares zxids as signed numbers, which gives the same result for every real zxid.
 *
 * @param candidateWeight the weight of the server that `candidate` proposes
 */
export function compareVotes(candidate: Vote, current: Vote, candidateWeight: number): Comparison {
  if (sameVote(candidate, current)) return equal;
  if (candidateWeight === 0) return weightless;
  if (candidate.leader === null) return byEpoch[0];
  if (current.leader === null) return byEpoch[1];
  if (candidate.peerEpoch !== current.peerEpoch) return byEpoch[candidate.peerEpoch > current.peerEpoch ? 1 : 0];
  if (candidate.zxid !== current.zxid) return byZxid[candidate.zxid > current.zxid ? 1 : 0];
  return bySid[candidate.leader > current.leader ? 1 : 0];
}

export function sameVote(a: Vote, b: Vote): boolean {
  return a === b || (a.leader === b.leader && a.peerEpoch === b.peerEpoch && a.zxid === b.zxid);
}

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
