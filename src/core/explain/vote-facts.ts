/** The facts about one round of an election: the votes that a server casts and receives. */

import type { Support } from "../trace/cluster/quorum.ts";
import type { PeerState, Reason, Vote } from "../trace/format/events.ts";
import type { Comparison, MayBeInferred, OfServer } from "./facts.ts";

interface InRound extends OfServer {
  readonly t: number;
  /**
   * The number of the voting round. Servers cast their initial votes in round 1, and react to those votes in round 2.
   */
  readonly round: number;
}

/** The server voted for itself. */
export interface InitialVoteFact extends InRound, MayBeInferred {
  readonly kind: "initial-vote";
  readonly electionEpoch: number;
  readonly vote: Vote;
}

/** A notification made the server change its vote. */
export interface VoteChangedFact extends InRound, MayBeInferred {
  readonly kind: "vote-changed";
  /** The server whose notification caused the vote change; null if the trace does not show it. */
  readonly from: number | null;
  /** The server's new vote. `was` is its previous vote. */
  readonly vote: Vote;
  readonly was: Vote | null;
  /** The comparison of the new vote with the previous one; absent if there was no previous vote. */
  readonly comparison: Comparison | undefined;
}

/**
 * The server received a vote from a newer election and joined that election. It discards the votes counted so far. Then
 * it proposes the received vote or its own initial vote, whichever is better.
 */
export interface ElectionJoinedFact extends InRound {
  readonly kind: "election-joined";
  readonly from: number;
  /** The electionEpoch of the newer election that the server joined. */
  readonly electionEpoch: number;
  /** The vote that arrived from a server with a higher electionEpoch. */
  readonly received: Vote;
  /** The vote that the server cast after joining the newer election; null if the trace does not show it. */
  readonly vote: Vote | null;
  /**
   * A vote with a higher electionEpoch is compared with the receiver's initial vote. This is the result of that
   * comparison. Absent if the initial vote is unknown.
   */
  readonly comparison: Comparison | undefined;
}

/** A received vote lost against the receiver's own vote. */
export interface VoteLostFact extends InRound {
  readonly kind: "vote-lost";
  readonly from: number;
  readonly vote: Vote;
  readonly against: Vote | null;
  readonly comparison: Comparison | undefined;
}

/**
 * A server received a vote equal to its own. The vote counts towards a quorum, unless the server already has a quorum.
 */
export interface AgreedFact extends InRound {
  readonly kind: "agreed";
  readonly from: number;
  readonly vote: Vote;
}

/** A server received a vote from an older election (a lower electionEpoch), and ignored it. */
export interface OlderElectionFact extends InRound {
  readonly kind: "older-election";
  readonly from: number;
  readonly vote: Vote;
  /** The sender's election epoch. */
  readonly electionEpoch: number;
  /** Whether the receiver replied with its own vote. */
  readonly answered: boolean;
}

/**
 * A server received a notification, but did not count it as a vote. The `reason` is one of:
 * - `observer`: the sender or the receiver cannot vote.
 * - `member`: the proposed leader is not a voting member.
 * - `zxid-unknown`: the sender's or the receiver's zxid is -1.
 */
export interface NotCountedFact extends InRound {
  readonly kind: "not-counted";
  readonly from: number;
  readonly reason: "observer" | "member" | "zxid-unknown";
  /** True if the receiver sent a reply. For example, a server replies to an observer without counting its vote. */
  readonly answered: boolean;
}

/** A LOOKING server received a notification from a FOLLOWING or LEADING server, which reports the current leader. */
export interface ReportedFact extends InRound {
  readonly kind: "reported";
  readonly from: number;
  readonly state: PeerState;
  readonly leader: number | null;
  readonly peerEpoch: number;
  /** Whether the receiver joined the reported leader because of this notification. */
  readonly joined: boolean;
  /**
   * Why a LOOKING server did or did not join a leader that another server told it about. The usual values are:
   * - `quorum`: too few servers have named this leader so far.
   * - `leader`: the leader itself has not yet confirmed that it leads.
   * - `established`: a quorum has named this leader and the leader has confirmed it, so the server joins.
   */
  readonly reason: Reason;
}

/** The server counted a quorum for its current vote. */
export interface QuorumReachedFact extends InRound {
  readonly kind: "quorum-reached";
  readonly vote: Vote;
  readonly supporters: readonly number[];
  readonly support: Support;
}

/** The server had a quorum, but a better vote arrived before finalizeWait ended. */
export interface WaitBrokenFact extends InRound {
  readonly kind: "wait-broken";
  /** The sender of the better vote; null if the trace does not show it. */
  readonly from: number | null;
  /** The vote that had a quorum before a better vote replaced it. */
  readonly vote: Vote;
  /** The vote that the server switched to, although its previous vote already had a quorum. */
  readonly better: Vote;
  /** The time from when the server's vote reached a quorum until the server switched to a better vote, in ms. */
  readonly waited: number;
}
