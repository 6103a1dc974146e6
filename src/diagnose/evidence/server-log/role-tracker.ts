import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { Entry, LoggedVote, LogRecord } from "../../../logs/records.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import { sortUnique } from "../../../trace/lists.ts";
import { epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";
import type { DiskProblem, FollowCause } from "../../model/finding-types/replication-problems.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";
import { classifyDiskError, classifyFollowError, leaderHostOf } from "../../parse/java-errors.ts";
import { DroppedFollowers, LearnerAddresses } from "./followers.ts";

/** A period in which a server led or followed. */
interface RolePeriod {
  readonly fromMs: number;
  /** For a leader: whether a quorum is in sync with it. */
  isSynchronised: boolean;
  /** Tracked only before 3.6, when logs lack "Peer state changed". */
  isLoadingSnapshot: boolean;
  /** A server can log the error that ends the period in several lines. */
  isFailureRecorded: boolean;
}

function newRolePeriod(state: PeerState | undefined, fromMs: number): RolePeriod | undefined {
  return state === "LOOKING"
    ? undefined
    : { fromMs, isSynchronised: false, isLoadingSnapshot: false, isFailureRecorded: false };
}

/** Brief attempts to follow that are further apart start a new series. */
const maxBriefFollowGapMs = 600_000;

const briefMs = 5000;

/** A server that follows this long is in sync, even if the log does not say so. */
const longSyncMs = 600_000;

function isBrief({ fromMs }: RolePeriod, { ms }: Evidence): boolean {
  return (ms ?? 0) - fromMs < briefMs;
}

/** A server repeatedly joined the same leader and left again within seconds. */
export interface BriefFollows {
  readonly seen: Occurrence;
  readonly leader: number;
  /** The electionEpoch in which the leader was elected. */
  readonly round: number;
  readonly reason: string;
}

/** If the log does not name the leader, it is the peer whose connection broke within this time of the loss. */
const brokenConnectionWindowMs = 2000;
/** A slow follower is blamed for a lost quorum if it was dropped less than this before. */
const slowFollowerWindowMs = 30_000;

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

/** A period in which a server led with a quorum. `to` is undefined while it lasts. */
export interface LeaderTerm {
  readonly from: Evidence;
  /** The quorum, if the log lists it. */
  readonly sids: readonly number[];
  readonly epoch: number | undefined;
  to: number | undefined;
}

/** Within `connectWindowMs`. */
const minReconnects = 5;
const connectWindowMs = 3_600_000;
const sameEventMs = 1000;
/** A follower that times out this soon after connecting may still have been copying the leader's data. */
const maxSyncMs = 600_000;

/** Limits the memory used for a damaged log. */
const maxTerms = 1000;
const maxFollowers = 1000;

const endsLeadership: ReadonlySet<string> = new Set(["start", "state", "left", "exit", "look"]);

export class RoleTracker {
  readonly failedFollows = new Map<FollowCause, FailedFollow>();
  /** Cleared whenever the server gets in sync. */
  readonly diskErrors = new Map<DiskProblem, Occurrence & { readonly reason: string }>();
  /** Failed attempts to follow since the server was last in sync. */
  failures = 0;
  /** In the current attempt to follow. */
  failedLeaderConnections: (Occurrence & { reason: string; address: string | undefined }) | undefined;
  /** Votes from the leader arrived while connections to its quorum port were failing. */
  #hasVotesFromLeader = false;
  /** Elections won without then getting a quorum. `came` are the followers that connected in the last attempt. */
  neverSynchronised:
    | (Occurrence & { reason: string; came: readonly number[]; deserters: ReadonlyMap<number, number> })
    | undefined;
  /** `late` is true if a loss came right after the leader dropped a slow follower. */
  quorumLost: (Occurrence & { reason: string; late: boolean }) | undefined;
  leaderTimeouts: (Occurrence & { leader: number | null }) | undefined;
  /** Counted only if the log has no state lines. With them, losses are classified in more detail. */
  leaderLost: (Occurrence & { leader: number | null }) | undefined;
  briefFollows: BriefFollows | undefined;
  /** `loading` are the followers that were still copying the leader's data. */
  followerTimeouts:
    | (Occurrence & { followers: ReadonlySet<number>; loading: ReadonlySet<number>; late: boolean })
    | undefined;
  /** Connections to the quorum port that ended before the other side sent its id. */
  unidentifiedConnections: (Occurrence & { readonly areSure: boolean }) | undefined;
  pause: (Occurrence & { longestMs: number }) | undefined;
  slowDisk: (Occurrence & { longestMs: number }) | undefined;
  readonly reconnectingFollowers = new Map<number, Occurrence>();
  readonly terms: LeaderTerm[] = [];
  #period: RolePeriod | undefined;
  #vote: number | null = null;
  #reportedLeader: number | null = null;
  /** From a LEADING vote that arrived while this server was LOOKING, or from "Suggested leader". */
  #selfDeclaredLeader: number | null = null;
  #selfDeclaredLeaderRound = 0;
  #hasPhases = false;
  /** The log begins in the middle of the current role, so it lacks the lines of the followers that came before. */
  #beginsInRole = false;
  /** A log at level WARN has no lines such as "FOLLOWING". */
  #hasStates = false;
  readonly #connectedSinceElection = new Set<number>();
  readonly connectedFollowers = new Set<number>();
  /** The followers that disconnected while this server still leads. */
  readonly departed = new Map<number, Occurrence>();
  /** Set if the latest record names a follower that has timed out. */
  timedOutFollower: number | undefined;
  readonly synchronised = new Set<number>();
  readonly #recentConnections = new Map<number, Evidence[]>();
  #broken: { readonly to: number; readonly ms: number } | undefined;
  #slowFollowerDroppedMs = Number.NEGATIVE_INFINITY;
  /** True between a timeout and the later line that says which follower it was. */
  #hasUnassignedTimeout = false;
  readonly droppedFollowers = new DroppedFollowers();
  readonly #learners = new LearnerAddresses();
  /** This follower rejected the leader's data because of a gap. Cleared when it disconnects. */
  #missingTransactionsLine: Evidence | undefined;
  /** The last vote of each LOOKING peer. */
  readonly #votes = new Map<number, LoggedVote>();
  /** The new candidate of each peer that helped to elect this server and then voted for another. */
  #deserters = new Map<number, number>();
  readonly #sid: number;

  /** @param before the tracker of the previous log file, if the server did not restart in between */
  constructor(sid: number, before?: RoleTracker) {
    this.#sid = sid;
    if (!before) return;
    this.#period = before.#period;
    this.#vote = before.#vote;
    this.#reportedLeader = before.#reportedLeader;
    this.#selfDeclaredLeader = before.#selfDeclaredLeader;
    this.#hasPhases = before.#hasPhases;
    this.#hasStates = before.#hasStates;
    const term = before.terms.at(-1);
    if (term && term.to === undefined) this.terms.push(...before.terms.splice(-1));
  }

  learnerAt(host: string): number | undefined {
    return this.#learners.sidAt(this.droppedFollowers.addressOf(host));
  }

  get isSynchronised(): boolean {
    return this.#period?.isSynchronised === true;
  }

  /** The leader that other peers named comes last, because it may be outdated. */
  get leader(): number | null {
    return (
      this.#selfDeclaredLeader ??
      (this.#vote === this.#sid ? this.#reportedLeader : (this.#vote ?? this.#reportedLeader))
    );
  }

  add(record: LogRecord, evidence: Evidence): void {
    const { entry, cause = "", ms } = record;
    this.timedOutFollower = undefined;
    this.#learners.note(record);
    this.droppedFollowers.note(record);
    if (endsLeadership.has(entry.kind) && !(entry.kind === "state" && entry.state === "LEADING")) this.endTerm(ms);
    switch (entry.kind) {
      case "start":
        this.#period = undefined;
        break;
      case "broken":
        this.#broken = { to: entry.to, ms };
        break;
      case "notification":
        this.#recordNotification(entry);
        break;
      case "look":
        this.#reportedLeader = null;
        this.#selfDeclaredLeader = null;
        break;
      case "state":
        this.#recordState(entry, ms);
        break;
      case "learner":
        if (this.#connectedSinceElection.size < maxFollowers) this.#connectedSinceElection.add(entry.sid);
        if (this.connectedFollowers.size < maxFollowers) this.connectedFollowers.add(entry.sid);
        this.departed.delete(entry.sid);
        this.#recordConnect(entry.sid, evidence);
        break;
      case "phase":
        this.#recordPhase(entry, ms);
        break;
      case "sync":
        this.#recordSync(entry);
        break;
      case "quorum":
        this.#startTerm(entry.sids, evidence, epochOf(entry.zxid));
        break;
      case "left":
        if (entry.role === "LEADING") this.#recordLeaderShutdown(entry.reason || cause, evidence);
        else this.#recordLeftLeader(cause || entry.reason, evidence, entry.joining === true);
        if (this.#period) this.#period.isSynchronised = false;
        break;
      case "failure":
        this.#recordFailure(entry.signature, entry.args, cause, evidence);
        if (entry.signature === "learner-broken")
          this.#recordLostConnection(
            (entry as ThreadAwareEntry).handler,
            entry.args["unnamed"] !== undefined,
            cause,
            evidence,
          );
        break;
    }
  }

  #recordNotification(entry: Extract<Entry, { kind: "notification" }>): void {
    if (this.failedLeaderConnections && entry.from === this.leader) this.#hasVotesFromLeader = true;
    if (entry.from === this.#sid) this.#vote = entry.vote.leader;
    else if (entry.state !== "LOOKING") this.#reportedLeader = entry.vote.leader;
    if (entry.state === "LEADING" && entry.myState === "LOOKING") {
      this.#selfDeclaredLeader = entry.from;
      this.#selfDeclaredLeaderRound = entry.vote.electionEpoch;
    }
    if (entry.state === "LOOKING") this.#recordVote(entry);
  }

  #recordState(entry: Extract<Entry, { kind: "state" }>, ms: number): void {
    this.#hasStates ||= !entry.isInferred || entry.state === "LOOKING" || this.#vote !== null;
    this.#period = newRolePeriod(entry.state, ms);
    if (entry.state === "LEADING") {
      this.#connectedSinceElection.clear();
      this.#deserters = new Map();
      // The server now leads, so its trouble as a follower is over.
      this.briefFollows = undefined;
    }
    // Clearing an empty Set or Map costs as much as creating one.
    for (const all of [this.#recentConnections, this.connectedFollowers, this.departed, this.synchronised])
      if (all.size > 0) all.clear();
  }

  #recordPhase(entry: Extract<Entry, { kind: "phase" }>, ms: number): void {
    this.#hasPhases = true;
    this.#beginsInRole = entry.session !== undefined;
    if (!this.#hasStates && (!this.#period || entry.state === "LOOKING")) this.#period = newRolePeriod(entry.state, ms);
    // The follower has reached its leader.
    if (entry.phase === "synchronization") this.failedLeaderConnections = undefined;
    if (entry.phase === "broadcast") this.#markSynchronised();
  }

  #recordSync(entry: Extract<Entry, { kind: "sync" }>): void {
    // Since 3.6, "Peer state changed" shows when the follower is in sync.
    if (this.#hasPhases) return;
    if (entry.mode === "SNAP" && this.#period) this.#period.isSynchronised = this.#period.isLoadingSnapshot = true;
    else this.#markSynchronised();
  }

  #recordVote({ from, vote, myState }: Extract<Entry, { kind: "notification" }>): void {
    const before = this.#votes.get(from);
    const isSame = before?.electionEpoch === vote.electionEpoch && before.leader === this.#sid;
    if (myState === "LEADING" && !this.isSynchronised && isSame && vote.leader !== null && vote.leader !== this.#sid)
      this.#deserters.set(from, vote.leader);
    if (this.#votes.size < maxFollowers || before) this.#votes.set(from, vote);
  }

  /** @param isUnnamed whether the stack trace shows that the other side had not sent its id yet */
  #recordLostConnection(handler: string | undefined, isUnnamed: boolean, cause: string, evidence: Evidence): void {
    this.#identifyDropped(this.#learners.sidAt(handler ?? ""));
    if (!/EOFException|Connection reset/.test(cause)) return;
    // Prefer the address, because the stack trace can be wrong about this up to ZooKeeper 3.4.3.
    if (handler === undefined ? !isUnnamed : this.#learners.hasSentId(handler)) return;
    const areSure = isUnnamed && (this.unidentifiedConnections?.areSure ?? true);
    this.unidentifiedConnections = { ...countOccurrence(this.unidentifiedConnections, evidence), areSure };
  }

  #recordConnect(sid: number, evidence: Evidence): void {
    if (this.#recentConnections.size >= maxFollowers && !this.#recentConnections.has(sid)) return;
    const before = this.#recentConnections.get(sid) ?? [];
    // A leader logs two lines for each new connection.
    if ((evidence.ms ?? 0) - (before.at(-1)?.ms ?? Number.NEGATIVE_INFINITY) < sameEventMs) return;
    const last = [...before, evidence].slice(-minReconnects);
    this.#recentConnections.set(sid, last);
    const known = this.reconnectingFollowers.get(sid);
    if (known) this.reconnectingFollowers.set(sid, countOccurrence(known, evidence));
    else if (last.length === minReconnects && (evidence.ms ?? 0) - (last[0]?.ms ?? 0) < connectWindowMs) {
      let seen: Occurrence | undefined;
      for (const one of last) seen = countOccurrence(seen, one);
      if (seen) this.reconnectingFollowers.set(sid, seen);
    }
  }

  #startTerm(sids: readonly number[], evidence: Evidence, epoch?: number): void {
    if (this.terms.length < maxTerms) this.terms.push({ from: evidence, sids, epoch, to: undefined });
    this.#markSynchronised();
  }

  endTerm(ms: number): void {
    const term = this.terms.at(-1);
    if (term) term.to ??= ms;
  }

  #markSynchronised(): void {
    if (this.#period) this.#period.isSynchronised = true;
    this.failedLeaderConnections = undefined;
    this.failures = 0;
    if (this.diskErrors.size > 0) this.diskErrors.clear();
    // When servers start one by one, it is normal for a new leader to get too few followers once.
    if (this.neverSynchronised?.count === 1) this.neverSynchronised = undefined;
    for (const [cause, { seen }] of this.failedFollows) if (seen.count < 2) this.failedFollows.delete(cause);
  }

  /** Such as a failure to save the epoch (Leader.getEpochToPropose, Learner.registerWithLeader). */
  #recordDiskError(cause: string, evidence: Evidence): void {
    const disk = classifyDiskError(cause);
    if (disk) this.diskErrors.set(disk, { ...countOccurrence(this.diskErrors.get(disk), evidence), reason: cause });
  }

  #recordLeaderShutdown(reason: string, evidence: Evidence): void {
    if (this.#period?.isFailureRecorded) return;
    // A leader logs two lines when it steps down.
    const isSame = (one: Occurrence | undefined) =>
      one && Math.abs((evidence.ms ?? 0) - (one.last.ms ?? 0)) < sameEventMs;
    if (!this.#period && (isSame(this.neverSynchronised) || isSame(this.quorumLost))) return;
    if (/Waiting for a quorum of followers|Timeout while waiting for epoch/.test(reason)) {
      const came = sortUnique(this.#connectedSinceElection);
      const deserters = this.#deserters;
      this.neverSynchronised = { ...countOccurrence(this.neverSynchronised, evidence), reason, came, deserters };
    } else if (/Not sufficient followers|Only \d+ followers/.test(reason)) {
      const late =
        (this.quorumLost?.late ?? false) || (evidence.ms ?? 0) - this.#slowFollowerDroppedMs < slowFollowerWindowMs;
      this.quorumLost = { ...countOccurrence(this.quorumLost, evidence), reason, late };
    } else return;
    if (this.#period) this.#period.isFailureRecorded = true;
  }

  #recordLeftLeader(reason: string, evidence: Evidence, isJoining: boolean): void {
    const isBlocked = this.#hasVotesFromLeader && /timed out/i.test(this.failedLeaderConnections?.reason ?? "");
    const address = this.failedLeaderConnections?.address;
    this.failedLeaderConnections = undefined;
    const period = this.#period;
    if (period?.isFailureRecorded || reason === "") return;
    this.#recordDiskError(reason, evidence);
    if (period) period.isFailureRecorded = true;
    // A learner disconnects on purpose if a reconfiguration changes its role or its leader.
    if (reason.includes("changes proposed in reconfig")) return;
    if (period && (evidence.ms ?? 0) - period.fromMs > longSyncMs) {
      period.isSynchronised = true;
      period.isLoadingSnapshot = false;
    }
    const gap = this.#missingTransactionsLine;
    const cause = gap ? "gap" : classifyFollowError(reason);
    this.#missingTransactionsLine = undefined;
    const { leader } = this;
    const isGone =
      cause === "read-timeout" || cause === "closed" || /^Exception when (?:follow|observ)ing/.test(reason);
    if (!this.#hasStates && isGone && !isJoining) {
      const lostLeader = leader ?? this.#brokenAt(evidence.ms ?? 0);
      if (cause === "read-timeout")
        this.leaderTimeouts = { ...countOccurrence(this.leaderTimeouts, evidence), leader: lostLeader };
      else this.leaderLost = { ...countOccurrence(this.leaderLost, evidence), leader: lostLeader };
    } else if (
      !period?.isSynchronised ||
      cause === "gap" ||
      (period.isLoadingSnapshot && (cause === "read-timeout" || isBrief(period, evidence)))
    ) {
      this.#recordFailedFollow(cause, gap ?? evidence, { reason, leader, isBlocked, address });
    } else if (cause === "read-timeout") {
      this.leaderTimeouts = { ...countOccurrence(this.leaderTimeouts, evidence), leader };
    } else this.#recordBriefFollow(period, reason, evidence);
  }

  #recordFailedFollow(cause: FollowCause, shown: Evidence, attempt: Omit<FailedFollow, "seen" | "leaders">): void {
    const { reason, leader } = attempt;
    const before = this.failedFollows.get(cause);
    const seen = countOccurrence(before?.seen, shown);
    // After several leaders in turn, quote an error about the latest.
    const hasLeaderChanged = before !== undefined && leaderHostOf(before.reason) !== leaderHostOf(reason);
    const leaders = new Set([...(before?.leaders ?? []), ...(leader === null ? [] : [leader])]);
    this.failedFollows.set(cause, { ...attempt, seen: hasLeaderChanged ? { ...seen, first: shown } : seen, leaders });
    this.failures++;
  }

  #recordBriefFollow(period: RolePeriod, reason: string, evidence: Evidence): void {
    const leader = this.#selfDeclaredLeader;
    const round = this.#selfDeclaredLeaderRound;
    const before = this.briefFollows;
    const isNear = (evidence.ms ?? 0) - (before?.seen.last.ms ?? 0) < maxBriefFollowGapMs;
    const isSame = before !== undefined && isNear && before.leader === leader && before.round === round;
    if (leader === null || !isBrief(period, evidence)) this.briefFollows = undefined;
    else
      this.briefFollows = { seen: countOccurrence(isSame ? before.seen : undefined, evidence), leader, round, reason };
  }

  #brokenAt(ms: number): number | null {
    return this.#broken && Math.abs(ms - this.#broken.ms) < brokenConnectionWindowMs ? this.#broken.to : null;
  }

  #recordFailure(signature: string, args: Readonly<Record<string, string>>, cause: string, evidence: Evidence): void {
    this.#recordProgress(signature, args, evidence);
    if (signature === "learner-broken" || signature === "peer-exception") this.#recordDiskError(cause, evidence);
    if (signature === "sync-gap") this.#missingTransactionsLine = evidence;
    else if (signature === "half-quorum") {
      this.#startTerm((args["sids"] ?? "").split(",").map(Number), evidence);
    } else if (signature === "leader-refused") {
      this.#hasVotesFromLeader &&= this.failedLeaderConnections !== undefined;
      this.failedLeaderConnections = {
        ...countOccurrence(this.failedLeaderConnections, evidence),
        reason: cause,
        address: args["address"],
      };
    } else if (signature === "slow-fsync") {
      const longestMs = Math.max(Number(args["ms"]), this.slowDisk?.longestMs ?? 0);
      this.slowDisk = { ...countOccurrence(this.slowDisk, evidence), longestMs };
    } else if (signature === "learner-broken") {
      this.#hasUnassignedTimeout = /Read timed out/.test(cause);
      if (!this.#hasUnassignedTimeout) return;
      this.#recordTimeout(evidence, false);
    } else if (signature === "learner-closed") {
      this.#identifyDropped(Number(args["id"]));
      this.#recordDeparture(Number(args["id"]), evidence);
    } else if (signature === "goodbye") {
      const follower = this.#learners.sidAt(args["address"] ?? "");
      this.#identifyDropped(follower);
      if (follower !== undefined) this.#recordDeparture(follower, evidence);
    } else if (signature === "transaction-timeout") {
      this.#hasUnassignedTimeout = true;
      this.#slowFollowerDroppedMs = evidence.ms ?? 0;
      this.#recordTimeout(evidence, true);
    } else if (signature === "pause") {
      const longestMs = Math.max(Number(args["ms"]), this.pause?.longestMs ?? 0);
      this.pause = { ...countOccurrence(this.pause, evidence), longestMs };
    } else if (signature === "peer-exception" || signature === "epoch-timeout") {
      this.#recordLeaderShutdown(`${args["text"]} ${cause}`, evidence);
    }
  }

  /** For the messages that show how far a role has come, and are no failure themselves. */
  #recordProgress(signature: string, args: Readonly<Record<string, string>>, evidence: Evidence): void {
    // A follower is also in sync once it saves the leader's snapshot.
    if (signature === "up-to-date" || (signature === "snapshot" && this.#period?.isLoadingSnapshot)) {
      if (this.#period) this.#period.isLoadingSnapshot = false;
      this.#markSynchronised();
    }
    // Without state lines, the role starts at "LEADER ELECTION TOOK".
    if (signature === "in-office" && !this.#hasStates) this.#period = newRolePeriod(undefined, evidence.ms ?? 0);
    // A reconfiguration chose another leader, so losing the followers is expected and not reported.
    if (signature === "handed-over" && this.#period) this.#period.isFailureRecorded = true;
    if (signature === "suggested-leader") this.#selfDeclaredLeader = Number(args["leader"]);
    if (signature === "synchronised" && this.synchronised.size < maxFollowers)
      this.synchronised.add(Number(args["id"]));
  }

  #recordDeparture(follower: number, evidence: Evidence): void {
    // Id 0 stands for a connection that never sent its id.
    const mayBeEarlier = this.#beginsInRole && follower > 0 && !this.departed.has(follower);
    if (this.connectedFollowers.delete(follower) || (mayBeEarlier && this.departed.size < maxFollowers))
      this.departed.set(follower, countOccurrence(undefined, evidence));
  }

  /** The timeout message does not name the follower, so the id comes from another line. */
  #identifyDropped(follower: number | undefined): void {
    const silent = this.followerTimeouts;
    if (!this.#hasUnassignedTimeout || !silent || follower === undefined) return;
    this.#hasUnassignedTimeout = false;
    this.timedOutFollower = follower;
    const followers = new Set([...silent.followers, follower]);
    const loading = this.#isLoading(follower, silent.last) ? new Set([...silent.loading, follower]) : silent.loading;
    this.followerTimeouts = { ...silent, followers, loading };
  }

  #isLoading(follower: number, { ms }: Evidence): boolean {
    const came = this.#recentConnections.get(follower)?.at(-1)?.ms ?? Number.NEGATIVE_INFINITY;
    return !this.synchronised.has(follower) && (ms ?? 0) - came < maxSyncMs;
  }

  #recordTimeout(evidence: Evidence, isLate: boolean): void {
    const { followers = new Set<number>(), loading = new Set<number>(), late = false } = this.followerTimeouts ?? {};
    const seen = countOccurrence(this.followerTimeouts, evidence);
    this.followerTimeouts = { ...seen, followers, loading, late: late || isLate };
  }
}
