import type { GroupSupport, Support } from "../../trace/cluster/quorum.ts";
import type {
  PeerState,
  Reason,
  Rule,
  ServerState,
  StateReason,
  SyncReason,
  Vote,
  ZxidRange,
} from "../../trace/format/events.ts";
import type { PossibleConfirmation } from "../rounds/initial-zxids.ts";

/** The evidence for one statement of an explanation: the trace lines that prove it. */
export interface Proven {
  /**
   * The numbers of the trace lines that prove this statement, in ascending order. The header is line 1. The list can be
   * empty, for example if the header is the only proof.
   */
  readonly events: readonly number[];
}

export interface OfServer extends Proven {
  readonly sid: number;
}

/**
 * A comparison of two votes, field by field.
 *
 * If a server received a vote, each pair is `[received vote, own vote]`. If the comparison explains why a server did
 * not win, each pair is `[that server's vote, winner's vote]`.
 */
export interface Comparison {
  /** What decided the comparison, such as "zxid" or "sid". */
  readonly rule: Rule;
  readonly peerEpoch: readonly [number, number];
  readonly zxid: readonly [bigint, bigint];
  /** The sids of the leaders that the two compared votes propose. */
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
  /**
   * The log's own text on why the server stopped following or leading. Present only if zk-elect does not recognize the
   * cause; `reason` is then "left".
   */
  readonly detail?: string;
}

/** The server was already LOOKING when this scenario step or election began. */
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
  /**
   * The number of the voting round. Servers cast their initial votes in round 1, and react to those votes in round 2.
   */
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

/** The server chose a leader because it had a quorum of votes, and no better vote arrived during finalizeWait. */
export interface DecidedFact extends OfServer {
  readonly kind: "decided";
  readonly t: number;
  readonly electionEpoch: number;
  /** The voting round in which the server cast its final vote. */
  readonly round: number;
  readonly leader: number;
  readonly vote: Vote;
  /** The supporters that the server had counted when it decided. More servers may have voted the same way. */
  readonly supporters: readonly number[];
  readonly support: Support;
  /**
   * How long the server waited for a better vote before it chose its leader, in ms. The time is measured from when it
   * reached a quorum, or from the last vote that it received after that. Absent if the trace does not show the wait.
   */
  readonly waited: number | undefined;
  /**
   * The state of the server that was chosen as leader. It is normally LEADING. It can differ: for example, it is DOWN
   * if that server had already crashed.
   */
  readonly leaderState: ServerState;
}

/**
 * A LOOKING server joined an existing leader. A quorum of servers, including the leader itself, had told it who leads.
 */
export interface JoinedFact extends OfServer {
  readonly kind: "joined";
  readonly t: number;
  readonly electionEpoch: number;
  readonly leader: number;
  /** The servers that told the joining server who the leader is. */
  readonly told: readonly number[];
  /**
   * The vote that the server cast for itself before it learned that a leader already exists. Null for an observer, or
   * if the trace does not show the vote.
   */
  readonly own: Vote | null;
  /** The vote with which the leader was elected; null if the trace does not show it. */
  readonly elected: Vote | null;
  /** Whether the server's initial vote would have beaten the leader's; absent if either vote is unknown. */
  readonly wouldHaveWon: boolean | undefined;
}

/**
 * The server's wait for a notification timed out. After each timeout, the server doubles the wait, up to a maximum. It
 * normally also resends its vote.
 */
export interface WaitedFact extends OfServer {
  readonly kind: "waited";
  /** The length of each timeout that expired while the server waited for notifications, in ms. */
  readonly waits: readonly number[];
}

/** A quorum follows the leader, so its epoch is established. */
export interface EstablishedFact extends OfServer {
  readonly kind: "established";
  readonly t: number;
  readonly epoch: number;
  /** The servers that began to serve clients in this epoch during this scenario step or election. */
  readonly sids: readonly number[];
}

export interface CommittedFact extends OfServer {
  readonly kind: "committed";
  readonly t: number;
  readonly count: number;
  readonly zxid: bigint;
  readonly sids: readonly number[];
}

/**
 * An unfinished election: some servers agree on a candidate, but are still LOOKING. This is usually because they are
 * too few for a quorum.
 */
export interface ShortFact extends Proven {
  readonly kind: "short";
  /** The LOOKING servers that hold this vote. */
  readonly sids: readonly number[];
  readonly vote: Vote;
  /**
   * The servers that are known to vote for this candidate. Each LOOKING server counts votes separately, so this list
   * comes from the server that has counted the most.
   */
  readonly supporters: readonly number[];
  readonly support: Support;
  /** For hierarchical quorums: how much weight the vote has in each group, and how much it needs. */
  readonly groups?: readonly GroupSupport[];
  /**
   * True if the servers' shared vote already has a quorum. They are then LOOKING only until the finalizeWait timeout
   * ends.
   */
  readonly pending: boolean;
  /** The longest time that one of these servers has been LOOKING, in ms. */
  readonly ms: number;
}

/** Too few voting servers are running to form a quorum. */
export interface TooFewFact extends Proven {
  readonly kind: "too-few";
  /** The voting servers that are running. */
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

/**
 * Discovery: the leader collects the acceptedEpochs of a quorum, and proposes the highest plus one as the new epoch.
 */
export interface DiscoveredFact extends OfServer {
  readonly kind: "discovered";
  readonly t: number;
  readonly epoch: number;
  /**
   * The acceptedEpochs from which the new leader computed its epoch. It collects one per server, including its own,
   * until it has a quorum.
   */
  readonly heard: readonly { readonly sid: number; readonly epoch: number }[];
  /** The servers that reported the highest acceptedEpoch to the leader. */
  readonly highest: readonly number[];
  /**
   * The followers and observers that accepted the leader's new epoch by the end of this scenario step or election, in
   * sid order.
   */
  readonly accepted: readonly number[];
  /** Whether a quorum has acknowledged the leader's new epoch by the end of this scenario step or election. */
  readonly answered: boolean;
}

/** Discovery: the leader rejects a follower whose data is newer than its own. */
export interface RefusedFact extends OfServer {
  readonly kind: "refused";
  readonly t: number;
  readonly from: number;
  /** A leader rejects a follower that has newer data than the leader. This is that follower's currentEpoch. */
  readonly currentEpoch: number;
  /** The last zxid of the follower that the leader rejected. */
  readonly zxid: bigint;
  /** The leader's epoch and zxid when it was elected; absent if the trace does not show them. */
  readonly own: { readonly currentEpoch: number; readonly zxid: bigint } | undefined;
}

/** Synchronization: how the leader brings one learner up to date. Logs give fewer details than simulations. */
export interface SynchronizedFact extends OfServer {
  readonly kind: "synchronized";
  readonly t: number;
  readonly leader: number;
  readonly mode: "DIFF" | "TRUNC" | "SNAP";
  readonly why: SyncReason | undefined;
  /** The learner's last zxid before it synchronized with the leader. */
  readonly from: bigint | undefined;
  /** The learner's last zxid after it synchronized with the leader. */
  readonly zxid: bigint | undefined;
  /** The transactions that the learner discards. */
  readonly discarded: readonly ZxidRange[];
  /**
   * Transactions that the follower or observer has in memory after synchronizing, although they are not in its
   * transaction log. Absent if there are none.
   */
  readonly inTree?: readonly ZxidRange[];
  readonly received: readonly ZxidRange[];
  /** True if the learner has saved the leader's data and the new currentEpoch, and has acknowledged NEWLEADER. */
  readonly written: boolean;
}

/**
 * Lists the servers that have finished synchronizing with a new leader. Each has saved the new epoch and acknowledged
 * the leader's NEWLEADER packet. The leader starts serving clients once these servers form a quorum.
 */
export interface AcknowledgedFact extends OfServer {
  readonly kind: "acknowledged";
  readonly epoch: number;
  /** The servers that acknowledged NEWLEADER before the leader started serving, in sid order. Includes the leader. */
  readonly sids: readonly number[];
  readonly support: Support;
  /** Whether the leader has received a quorum of acknowledgements and is serving. */
  readonly established: boolean;
}

/** A leader proposed transactions during a scenario step, but had not committed them by the end of that step. */
export interface LoggedFact extends OfServer {
  readonly kind: "logged";
  readonly t: number;
  readonly range: ZxidRange;
  /**
   * The servers that have written the leader's proposal to their transaction log by the end of the scenario step, in
   * sid order.
   */
  readonly sids: readonly number[];
  readonly support: Support;
}

/** A change of leader can keep or lose transactions. The records for both outcomes share these fields. */
interface Settled extends OfServer {
  /** When the new leader started serving clients, in ms since the trace's first event. */
  readonly t: number;
  /** The servers that had logged a range of transactions before the leader changed, in sid order. */
  readonly sids: readonly number[];
  readonly voters: readonly number[];
  /**
   * The overlap of `sids` and `voters`: servers that had logged a range of transactions and also voted for the new
   * leader.
   */
  readonly both: readonly number[];
}

/** Uncommitted transactions that the new leader has, and commits when it starts serving. */
export interface SurvivedFact extends Settled {
  readonly kind: "survived";
  readonly range: ZxidRange;
}

/**
 * Transactions that are lost because the new leader does not have them. As far as the trace shows, they were never
 * committed.
 */
export interface LostFact extends Settled {
  readonly kind: "lost";
  readonly range: ZxidRange;
  /**
   * Lost writes may have been committed before the trace began. This names the evidence for that: for example, "quorum"
   * means that a quorum of servers had them. Absent if there is no such evidence.
   */
  readonly mayBeConfirmed?: PossibleConfirmation;
}

/** Committed transactions that were lost in a leader change, because the new leader lacked them. */
export interface UndoneFact extends Settled {
  readonly kind: "undone";
  readonly range: ZxidRange;
  /** True if the leader won against servers with a higher zxid, because it had a newer epoch. */
  readonly byEpoch?: true;
}

/**
 * Committed transactions survive a leader change. A quorum (`sids`) had logged them, and at least one of those servers
 * voted for the new leader.
 */
export interface KeptFact extends Settled {
  readonly kind: "kept";
  /** All committed transactions up to this zxid survive the change of leader. */
  readonly zxid: bigint;
}

/** Committed transactions that are lost, because the disks that held them were wiped. */
export interface CommittedLostFact extends OfServer {
  readonly kind: "committed-lost";
  readonly t: number;
  readonly range: ZxidRange;
  /** The servers that lost the transactions because their disks were wiped, in sid order. */
  readonly wiped: readonly number[];
}

/**
 * A server's vote has a zxid such as `0x200000000`, which is the start of an epoch and not a transaction. The server
 * got this zxid when a leader sent it a snapshot.
 */
export interface SnapshotVoteFact extends OfServer {
  readonly kind: "snapshot-vote";
  readonly leader: number;
  readonly zxid: bigint;
}

export type ZabFact =
  | DiscoveredFact
  | RefusedFact
  | SynchronizedFact
  | AcknowledgedFact
  | LoggedFact
  | SurvivedFact
  | LostFact
  | UndoneFact
  | KeptFact
  | CommittedLostFact
  | SnapshotVoteFact;

/**
 * The status of a range of transactions at the end of a trace, such as lost in a leader change or still uncommitted.
 */
export type Fate = Readonly<{
  /**
   * What happened to a range of transactions.
   *
   * If they were not known to be committed:
   * - `survived`: a new leader had them and committed them.
   * - `lost`: a new leader started without them.
   * - `open`: they are still waiting to be committed.
   *
   * If they were committed:
   * - `kept`: a new leader still has them.
   * - `undone`: a server without them won the election, so they are gone.
   * - `committed-lost`: they are gone because disks were wiped.
   */
  kind: "survived" | "lost" | "undone" | "open" | "kept" | "committed-lost";
  /**
   * The zxids of the first and the last transaction. If `kind` is "kept", the range covers all committed transactions
   * and starts at zxid 0.
   */
  range: ZxidRange;
  /**
   * The sid of the new leader that kept or lost the transactions. If they are still uncommitted (`kind` is "open"),
   * this is the leader that proposed them. If every copy was wiped and no leader followed, this is the last leader.
   */
  leader: number;
  /**
   * The servers that had this range of transactions when the new leader was elected.
   *
   * If `kind` is "open", these are the servers that have the range now. If `kind` is "committed-lost", these are the
   * servers whose disks were wiped.
   */
  sids: readonly number[];
  /** The servers that have already discarded their copy of a lost range of transactions. */
  dropped: readonly number[];
  /** If the transactions are lost: the servers that still have them. */
  left: readonly number[];
  /** Every server that ever had the transactions, in sid order. Present only if `kind` is "lost". */
  had?: readonly number[];
  /**
   * Lost writes may have been committed before the trace began. This names the evidence for that: for example, "quorum"
   * means that a quorum of servers had them. Absent if there is no such evidence.
   */
  mayBeConfirmed?: PossibleConfirmation;
  /**
   * The servers that removed the transactions from their log, but still have them in memory. Absent if there are none.
   */
  inTree?: readonly number[];
  /** If `kind` is "undone": true if the leader won against servers with a higher zxid, because it had a newer epoch. */
  byEpoch?: true;
  events: readonly number[];
}>;
