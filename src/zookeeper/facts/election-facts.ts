/** The types of the facts about an election: what servers did, received and decided, and why they lacked a quorum. */

import type { GroupSupport, Support } from "../../trace/cluster/quorum.ts";
import type { PeerState, Reason, Rule, ServerState, StateReason, Vote } from "../../trace/format/events.ts";
import type { OfServer, Proven } from "./evidence.ts";
import type { ZabFact } from "./zab-facts.ts";

/**
 * A comparison of two votes. Each pair has the value from the received vote first, then the value that it was compared
 * with.
 */
export interface Comparison {
  /** The rule that decided the comparison. */
  readonly rule: Rule;
  readonly peerEpoch: readonly [number, number];
  readonly zxid: readonly [bigint, bigint];
  /** The sids that the votes propose. */
  readonly sid: readonly [number, number];
}

/** A server became LOOKING, which starts an election. */
export interface LookingFact extends OfServer {
  readonly kind: "looking";
  readonly t: number;
  readonly from: ServerState;
  readonly reason: StateReason;
  /** The leader that the server lost; null if it had none, or if the trace does not show which. */
  readonly lost: number | null;
  readonly electionEpoch: number;
  /** The reason as written in the log, if the trace format has no name for it. */
  readonly detail?: string;
}

/** The server was already LOOKING when this part began. */
export interface StillLookingFact extends OfServer {
  readonly kind: "still-looking";
  readonly electionEpoch: number;
  /** The server's current vote. */
  readonly vote: Vote | null;
}

export interface CrashedFact extends OfServer {
  readonly kind: "crashed";
  readonly t: number;
  /** The server's state before the crash. */
  readonly from: ServerState;
}

interface InRound extends OfServer {
  readonly t: number;
  /** The round in which the `--messages` tables show this fact. */
  readonly round: number;
}

export interface InitialVoteFact extends InRound {
  readonly kind: "initial-vote";
  readonly electionEpoch: number;
  readonly vote: Vote;
}

/** A notification made the server change its vote. */
export interface VoteChangedFact extends InRound {
  readonly kind: "vote-changed";
  /** The sender of the notification; null if the trace does not show it. */
  readonly from: number | null;
  /** The server's new vote. `was` is its previous vote. */
  readonly vote: Vote;
  readonly was: Vote | null;
  /** The comparison of the new vote with the previous one; absent if there was no previous vote. */
  readonly comparison: Comparison | undefined;
}

/**
 * The server received a vote from a newer election. It joins that election, discards the votes that it had counted, and
 * adopts the better of the received vote and its own initial vote.
 */
export interface ElectionJoinedFact extends InRound {
  readonly kind: "election-joined";
  readonly from: number;
  /** The election epoch that the server joined. */
  readonly electionEpoch: number;
  /** The received vote. */
  readonly received: Vote;
  /** The vote that the server cast; null if the trace does not show it. */
  readonly vote: Vote | null;
  /**
   * The comparison of the received vote with the server's initial vote; absent if the trace does not show the initial
   * vote.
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

/** A received vote was equal to the receiver's own vote, and was counted. */
export interface AgreedFact extends InRound {
  readonly kind: "agreed";
  readonly from: number;
  readonly vote: Vote;
}

/** A vote from an older election was received and not counted. */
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
 * A notification was not counted, because it came from an observer, involved a non-voting server, or had an unknown
 * zxid.
 */
export interface NotCountedFact extends InRound {
  readonly kind: "not-counted";
  readonly from: number;
  readonly reason: "observer" | "member" | "zxid-unknown";
  /** Whether the receiver replied. It does so for an observer. */
  readonly answered: boolean;
}

/** A server that has decided reported which leader it follows, or that it is the leader. */
export interface ReportedFact extends InRound {
  readonly kind: "reported";
  readonly from: number;
  readonly state: PeerState;
  readonly leader: number | null;
  readonly peerEpoch: number;
  /** Whether this report completed the quorum that the receiver needed to join the leader. */
  readonly joined: boolean;
  /**
   * Why the receiver has not joined yet. `quorum`: too few servers report this leader. `leader`: the leader itself has
   * not reported. Other values are copied from the trace.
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
  /** The vote that had a quorum. `better` is the vote that replaced it. */
  readonly vote: Vote;
  readonly better: Vote;
  /** How long the server had waited, in ms. */
  readonly waited: number;
}

/** The server chose a leader because it had a quorum of votes, and no better vote arrived during finalizeWait. */
export interface DecidedFact extends OfServer {
  readonly kind: "decided";
  readonly t: number;
  readonly electionEpoch: number;
  /** The round in which the server cast the deciding vote. */
  readonly round: number;
  readonly leader: number;
  readonly vote: Vote;
  /** The servers whose votes it had counted. Other servers may have cast the same vote. */
  readonly supporters: readonly number[];
  readonly support: Support;
  /**
   * The time from the quorum, or from the last vote received after it, to the decision, in ms. Absent if the trace does
   * not show it.
   */
  readonly waited: number | undefined;
  /** The state of the chosen leader. It is LEADING unless that server was unable to lead by then. */
  readonly leaderState: ServerState;
}

/** The server joined an established leader, after a quorum that includes the leader had reported it. */
export interface JoinedFact extends OfServer {
  readonly kind: "joined";
  readonly t: number;
  readonly electionEpoch: number;
  readonly leader: number;
  /** The servers that reported the leader. */
  readonly told: readonly number[];
  /** The server's initial vote, which had no effect. It is null for an observer, or if the trace does not show it. */
  readonly own: Vote | null;
  /** The vote with which the leader was elected; null if the trace does not show it. */
  readonly elected: Vote | null;
  /** Whether the server's initial vote would have beaten the leader's; absent if either vote is unknown. */
  readonly wouldHaveWon: boolean | undefined;
}

/** The server's wait for a notification timed out, so it resent its vote and doubled the wait. */
export interface WaitedFact extends OfServer {
  readonly kind: "waited";
  /** The length of each wait, in ms. */
  readonly waits: readonly number[];
}

/** A quorum follows the leader, so its epoch is established. */
export interface EstablishedFact extends OfServer {
  readonly kind: "established";
  readonly t: number;
  readonly epoch: number;
  /** The servers that serve in this epoch, including the leader. */
  readonly sids: readonly number[];
}

export interface CommittedFact extends OfServer {
  readonly kind: "committed";
  readonly t: number;
  readonly count: number;
  readonly zxid: bigint;
  readonly sids: readonly number[];
}

/** Servers are still without a leader at the end of a part. This fact gives the support for their vote. */
export interface ShortFact extends Proven {
  readonly kind: "short";
  /** The LOOKING servers that hold this vote. */
  readonly sids: readonly number[];
  readonly vote: Vote;
  /** The supporters in the largest tally among these servers. */
  readonly supporters: readonly number[];
  readonly support: Support;
  /** For hierarchical quorums: the weight that supports the vote in each group, and the weight that the group needs. */
  readonly groups?: readonly GroupSupport[];
  /** True if the supporters are a quorum, but finalizeWait had not ended when the part ended. */
  readonly pending: boolean;
  /** How long the earliest of these servers has been LOOKING, in ms. */
  readonly ms: number;
}

/** Too few participants are up to form a quorum. */
export interface TooFewFact extends Proven {
  readonly kind: "too-few";
  /** The participants that are up. */
  readonly up: readonly number[];
  readonly support: Support;
  readonly groups?: readonly GroupSupport[];
}

export type Fact =
  | LookingFact
  | StillLookingFact
  | CrashedFact
  | InitialVoteFact
  | VoteChangedFact
  | ElectionJoinedFact
  | VoteLostFact
  | AgreedFact
  | OlderElectionFact
  | NotCountedFact
  | ReportedFact
  | QuorumReachedFact
  | WaitBrokenFact
  | DecidedFact
  | JoinedFact
  | WaitedFact
  | EstablishedFact
  | CommittedFact
  | ShortFact
  | TooFewFact
  | ZabFact;
