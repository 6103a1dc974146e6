import type { ChosenLeader } from "../../../logs/chosen-leader.ts";
import type { Entry, LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import type { FollowCause } from "../../model/finding-types/replication.ts";
import { countOccurrence, msOf, type Occurrence } from "../../model/occurrence.ts";
import { classifyFollowError, leaderHostOf } from "../../parse/java-errors.ts";
import type { RolePeriod } from "./periods.ts";

/** Failed attempts to follow a leader, all with the same cause. */
export interface FailedFollow {
  seen: Occurrence;
  reason: string;
  leader: number | null;
  readonly leaders: ReadonlySet<number>;
  /** Connections to the quorum port timed out, but the leader's votes still arrived. */
  isBlocked: boolean;
  address: string | undefined;
}

/** A server repeatedly joined the same leader and left again within seconds. */
export interface BriefFollows {
  readonly seen: Occurrence;
  readonly leader: number;
  /** The electionEpoch in which the leader was elected. */
  readonly round: number;
  readonly reason: string;
}

/** A follower or an observer has left its leader. */
interface Leaving {
  readonly reason: string;
  readonly evidence: Evidence;
  /** Whether the log shows that the server was not in sync yet. */
  readonly isJoining: boolean;
  /** Undefined if the log does not show when the role began. */
  readonly period: RolePeriod | undefined;
  /** A log at level WARN has no lines such as "FOLLOWING". */
  readonly hasStates: boolean;
}

/** Brief attempts to follow that are further apart start a new series. */
const maxBriefFollowGapMs = 600_000;

const briefMs = 5000;

/** A server that follows this long is in sync, even if the log does not say so. */
const longSyncMs = 600_000;

/** If the log does not name the leader, it is the peer whose connection broke within this time of the loss. */
const brokenConnectionWindowMs = 2000;

interface LeaderLosses extends Occurrence {
  /** The leader of the last loss. Null if unknown. */
  readonly leader: number | null;
  /** Whether an earlier loss may have been of another leader. */
  readonly isMixed: boolean;
}

function countLoss(before: LeaderLosses | undefined, leader: number | null, evidence: Evidence): LeaderLosses {
  const isMixed = before !== undefined && (before.isMixed || before.leader !== leader);
  return { ...countOccurrence(before, evidence), leader, isMixed };
}

/** Why a server could not follow a leader, or stopped following one. */
export class FollowFailures {
  readonly failedFollows = new Map<FollowCause, FailedFollow>();
  /** Failed attempts to follow since the server was last in sync. */
  failures = 0;
  /** In the current attempt to follow. */
  failedLeaderConnections: (Occurrence & { reason: string; address: string | undefined }) | undefined;
  leaderTimeouts: LeaderLosses | undefined;
  /** Counted only if the log has no state lines. With them, losses are classified in more detail. */
  leaderLost: LeaderLosses | undefined;
  briefFollows: BriefFollows | undefined;
  /** Votes from the leader arrived while connections to its quorum port were failing. */
  #hasVotesFromLeader = false;
  /** This follower rejected the leader's data because of a gap. Cleared when it disconnects. */
  #missingTransactionsLine: Evidence | undefined;
  #broken: { readonly to: number; readonly ms: number } | undefined;
  readonly #leader: ChosenLeader;

  constructor(leader: ChosenLeader) {
    this.#leader = leader;
  }

  add({ entry, cause = "", ms }: LogRecord, evidence: Evidence): void {
    switch (entry.kind) {
      case "notification":
        if (this.failedLeaderConnections && entry.from === this.#leader.sid) this.#hasVotesFromLeader = true;
        break;
      case "broken":
        this.#broken = { to: entry.to, ms };
        break;
      case "state":
        // The server now leads, so its trouble as a follower is over.
        if (entry.state === "LEADING") this.briefFollows = undefined;
        break;
      case "phase":
        // The follower has reached its leader.
        if (entry.phase === "synchronization") this.failedLeaderConnections = undefined;
        break;
      case "failure":
        if (entry.signature === "sync-gap") this.#missingTransactionsLine = evidence;
        else if (entry.signature === "leader-refused") this.#recordFailedConnection(entry, cause, evidence);
        break;
    }
  }

  /** A single failure is forgotten once the server is in sync. */
  markSynchronised(): void {
    this.failedLeaderConnections = undefined;
    this.failures = 0;
    for (const [cause, { seen }] of this.failedFollows) if (seen.count < 2) this.failedFollows.delete(cause);
  }

  recordLeaving(leaving: Leaving): void {
    const { reason, evidence, period } = leaving;
    const connections = this.failedLeaderConnections;
    this.failedLeaderConnections = undefined;
    if (period?.isFailureRecorded || reason === "") return;
    if (period) period.isFailureRecorded = true;
    // A learner disconnects on purpose if a reconfiguration changes its role or its leader.
    if (reason.includes("changes proposed in reconfig")) return;
    if (period && msOf(evidence) - period.fromMs > longSyncMs) {
      period.isSynchronised = true;
      period.isLoadingSnapshot = false;
    }

    const gap = this.#missingTransactionsLine;
    this.#missingTransactionsLine = undefined;
    const cause = gap ? "gap" : classifyFollowError(reason);
    const leader = this.#leader.sid;
    if (isLossWithoutStates(leaving, cause)) {
      this.#recordLoss(cause, leader ?? this.#brokenAt(msOf(evidence)), evidence);
    } else if (!period || !hasFollowed(period, cause, evidence)) {
      const isBlocked = this.#hasVotesFromLeader && /timed out/i.test(connections?.reason ?? "");
      this.#recordFailedFollow(cause, gap ?? evidence, { reason, leader, isBlocked, address: connections?.address });
    } else if (cause === "read-timeout") {
      this.#recordLoss(cause, leader, evidence);
    } else {
      this.#recordBriefFollow(period, reason, evidence);
    }
  }

  #recordFailedConnection({ args }: Extract<Entry, { kind: "failure" }>, reason: string, evidence: Evidence): void {
    this.#hasVotesFromLeader &&= this.failedLeaderConnections !== undefined;
    const seen = countOccurrence(this.failedLeaderConnections, evidence);
    this.failedLeaderConnections = { ...seen, reason, address: args["address"] };
  }

  #recordLoss(cause: FollowCause, leader: number | null, evidence: Evidence): void {
    if (cause === "read-timeout") this.leaderTimeouts = countLoss(this.leaderTimeouts, leader, evidence);
    else this.leaderLost = countLoss(this.leaderLost, leader, evidence);
  }

  #recordFailedFollow(cause: FollowCause, shown: Evidence, attempt: Omit<FailedFollow, "seen" | "leaders">): void {
    const { reason, leader } = attempt;
    const before = this.failedFollows.get(cause);
    const seen = countOccurrence(before?.seen, shown);
    // After several leaders in turn, quote an error about the latest.
    const hasLeaderChanged = before !== undefined && leaderHostOf(before.reason) !== leaderHostOf(reason);
    const leaders = new Set([...(before?.leaders ?? []), ...(leader === null ? [] : [leader])]);
    this.failedFollows.set(cause, { ...attempt, seen: hasLeaderChanged ? { ...seen, quoted: shown } : seen, leaders });
    this.failures++;
  }

  #recordBriefFollow(period: RolePeriod, reason: string, evidence: Evidence): void {
    const leader = this.#leader.selfDeclared;
    const round = this.#leader.selfDeclaredRound;
    const before = this.briefFollows;
    const isNear = before !== undefined && msOf(evidence) - msOf(before.seen.last) < maxBriefFollowGapMs;
    const isSame = isNear && before.leader === leader && before.round === round;
    if (leader === null || !isBrief(period, evidence)) this.briefFollows = undefined;
    else
      this.briefFollows = { seen: countOccurrence(isSame ? before.seen : undefined, evidence), leader, round, reason };
  }

  #brokenAt(ms: number): number | null {
    return this.#broken && Math.abs(ms - this.#broken.ms) < brokenConnectionWindowMs ? this.#broken.to : null;
  }
}

/** Without state lines, a lost connection is taken for the loss of a leader that the server had followed. */
function isLossWithoutStates({ reason, isJoining, hasStates }: Leaving, cause: FollowCause): boolean {
  if (hasStates || isJoining) return false;
  return cause === "read-timeout" || cause === "closed" || /^Exception when (?:follow|observ)ing/.test(reason);
}

/** Whether the server had got the leader's data before it left. */
function hasFollowed(period: RolePeriod, cause: FollowCause, evidence: Evidence): boolean {
  if (!period.isSynchronised || cause === "gap") return false;
  return !period.isLoadingSnapshot || (cause !== "read-timeout" && !isBrief(period, evidence));
}

function isBrief({ fromMs }: RolePeriod, end: Evidence): boolean {
  return msOf(end) - fromMs < briefMs;
}
