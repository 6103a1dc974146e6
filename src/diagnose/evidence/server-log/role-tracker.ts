import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { Entry, LoggedVote, LogRecord } from "../../../logs/records.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import { sortUnique } from "../../../trace/lists.ts";
import { epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";
import type { DiskProblem, FollowCause } from "../../model/finding-types/replication-problems.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";
import { classifyDiskError, classifyFollowError, leaderHostOf } from "../../parse/java-errors.ts";
import { DroppedFollowers } from "./dropped-followers.ts";
import { LearnerAddresses } from "./learner-addresses.ts";

/** A period in which a server led or followed. */
interface RolePeriod {
  /** When the server began to lead or follow, in ms since 1970. */
  readonly fromMs: number;
  /** For a follower, whether it is in sync with its leader. For a leader, whether a quorum is in sync with it. */
  isSynchronised: boolean;
  /**
   * True while the follower is receiving the leader's snapshot. Tracked only for logs from before ZooKeeper 3.6, which
   * lack "Peer state changed" lines.
   */
  isLoadingSnapshot: boolean;
  /**
   * True if the error that ended this period of leading or following was already counted. A server can log the same
   * error in several lines.
   */
  isFailureRecorded: boolean;
}

function newRolePeriod(state: PeerState | undefined, fromMs: number): RolePeriod | undefined {
  return state === "LOOKING"
    ? undefined
    : { fromMs, isSynchronised: false, isLoadingSnapshot: false, isFailureRecorded: false };
}

/**
 * A follower may join its leader and drop out again within seconds, over and over. Two such attempts belong to the same
 * series if they are less than this many ms apart.
 */
const maxBriefFollowGapMs = 600_000;

/** An attempt to follow a leader counts as brief if it lasts less than this many ms. */
const briefMs = 5000;

/** After following a leader for this many ms, a server is assumed to be in sync, even if the log does not say so. */
const longSyncMs = 600_000;

function isBrief({ fromMs }: RolePeriod, { ms }: Evidence): boolean {
  return (ms ?? 0) - fromMs < briefMs;
}

/** Describes a server that repeatedly joined the same leader and left again within seconds. */
export interface BriefFollows {
  readonly seen: Occurrence;
  readonly leader: number;
  /** The election round (electionEpoch) in which the server's leader was elected. */
  readonly round: number;
  readonly reason: string;
}

/**
 * A follower's log may not say which server was its leader. If a connection to a peer broke when the leader was lost,
 * that peer is assumed to be the leader. This is the maximum time between the two events, in ms.
 */
const brokenConnectionWindowMs = 2000;
/**
 * A leader may drop a slow follower, and then lose its quorum. The slow follower is reported as the cause if the two
 * events are less than this many ms apart.
 */
const slowFollowerWindowMs = 30_000;

/** The failed attempts of a server to follow a leader. All of them have the same cause. */
export interface FailedFollow {
  seen: Occurrence;
  reason: string;
  leader: number | null;
  /** The ids of the leaders that the server tried and failed to follow. */
  readonly leaders: ReadonlySet<number>;
  /**
   * Whether the leader's quorum port seems to be blocked: connections to that port timed out, but the leader's votes
   * still arrived.
   */
  isBlocked: boolean;
  address: string | undefined;
}

/** A period in which a server led with a quorum. `to` is undefined while it still leads. */
export interface LeaderTerm {
  readonly from: Evidence;
  /** The ids of the servers that formed the leader's quorum, if its log lists them. */
  readonly sids: readonly number[];
  /** The epoch that the leader started, or undefined if its log does not show it. */
  readonly epoch: number | undefined;
  to: number | undefined;
}

/** A follower is reported as reconnecting repeatedly if it connects this many times within `connectWindowMs`. */
const minReconnects = 5;
const connectWindowMs = 3_600_000;
const sameEventMs = 1000;
/**
 * How long a follower is assumed to need for copying the leader's data, in ms. This is a rough stand-in for initLimit.
 * A timeout within this time after connecting is blamed on the copying.
 */
const maxSyncMs = 60_000;

/** Maximum number of leader terms that are kept, which limits the memory used for a damaged log. */
const maxTerms = 1000;
const maxFollowers = 1000;

/** The kinds of log record after which a server is no longer the leader. The state line "LEADING" is an exception. */
const endsLeadership: ReadonlySet<string> = new Set(["start", "state", "left", "exit", "look"]);

/** Tracks one server's periods as leader or follower, and the failures that ended them. */
export class RoleTracker {
  readonly failedFollows = new Map<FollowCause, FailedFollow>();
  /**
   * The disk errors that disrupted leading or following, by type of error. Cleared whenever the server gets in sync
   * with its leader or its followers.
   */
  readonly diskErrors = new Map<DiskProblem, Occurrence & { readonly reason: string }>();
  /** How often the server has failed to follow a leader since it last followed or led successfully. */
  failures = 0;
  /** The server's failed connections to its leader, counted since it began its current attempt to follow. */
  failedLeaderConnections: (Occurrence & { reason: string; address: string | undefined }) | undefined;
  /** Whether votes from the leader arrived while connections to its quorum port were failing. */
  #hasVotesFromLeader = false;
  /**
   * The elections that this server won without then getting a quorum of followers. `came` has the ids of the followers
   * that did connect in the last attempt.
   */
  neverSynchronised:
    | (Occurrence & { reason: string; came: readonly number[]; deserters: ReadonlyMap<number, number> })
    | undefined;
  /**
   * The times that this server lost its quorum while it was the leader. `late` is true if one of the losses came right
   * after the leader dropped a follower for being too slow.
   */
  quorumLost: (Occurrence & { reason: string; late: boolean }) | undefined;
  leaderTimeouts: (Occurrence & { leader: number | null }) | undefined;
  /**
   * The times that this follower lost the connection to its leader. Counted only if the log has no state lines such as
   * "FOLLOWING". With state lines, the losses are classified in more detail instead.
   */
  leaderLost: (Occurrence & { leader: number | null }) | undefined;
  briefFollows: BriefFollows | undefined;
  /**
   * Counts how often a follower of this leader timed out. `loading` lists the followers that were still copying the
   * leader's data.
   */
  followerTimeouts:
    | (Occurrence & { followers: ReadonlySet<number>; loading: ReadonlySet<number>; late: boolean })
    | undefined;
  /** Counts the connections to this leader's quorum port that ended before the other side sent its server id. */
  unidentifiedConnections: (Occurrence & { readonly areSure: boolean }) | undefined;
  pause: (Occurrence & { longestMs: number }) | undefined;
  slowDisk: (Occurrence & { longestMs: number }) | undefined;
  /** Followers that kept reconnecting to this leader, with the number of connections. */
  readonly reconnectingFollowers = new Map<number, Occurrence>();
  readonly terms: LeaderTerm[] = [];
  #period: RolePeriod | undefined;
  /** The candidate that this server last voted for. */
  #vote: number | null = null;
  #reportedLeader: number | null = null;
  /**
   * The id of the peer whose vote said that it is LEADING, received while this server was LOOKING. A "Suggested leader"
   * log line also sets this id.
   */
  #selfDeclaredLeader: number | null = null;
  /** The election round (electionEpoch) of the current leader, taken from the leader's own LEADING notification. */
  #selfDeclaredLeaderRound = 0;
  #hasPhases = false;
  /** Whether the log has state lines such as "FOLLOWING". A log at level WARN has none. */
  #hasStates = false;
  /** The followers that have connected since this server was elected. */
  readonly #connectedSinceElection = new Set<number>();
  readonly connectedFollowers = new Set<number>();
  /** The followers that have disconnected while this server still leads. */
  readonly departed = new Map<number, Occurrence>();
  /** The followers that have acknowledged their synchronization since this server was elected. */
  readonly synchronised = new Set<number>();
  /** The log lines of each follower's most recent connections to this leader, by server id. */
  readonly #recentConnections = new Map<number, Evidence[]>();
  /** The peer and the time of the last election connection that broke. */
  #broken: { readonly to: number; readonly ms: number } | undefined;
  /** When this leader last dropped a follower for acknowledging a write too slowly, in ms since 1970. */
  #slowFollowerDroppedMs = Number.NEGATIVE_INFINITY;
  /** True between the leader's "timed out" error and the later log line that says which follower timed out. */
  #hasUnassignedTimeout = false;
  readonly droppedFollowers = new DroppedFollowers();
  readonly #learners = new LearnerAddresses();
  /**
   * The log line in which this follower rejected the leader's data because some transactions were missing. Cleared when
   * the follower disconnects.
   */
  #missingTransactionsLine: Evidence | undefined;
  /** The last vote of each LOOKING peer. */
  readonly #votes = new Map<number, LoggedVote>();
  /**
   * The peers that helped to elect this server and then voted for another server. Maps each peer's id to its new
   * candidate.
   */
  #deserters = new Map<number, number>();
  readonly #sid: number;

  /**
   * Starts tracking when server `sid` leads or follows.
   *
   * @param before the tracker of the server's previous log file. Pass it if the server did not restart between the
   *   files.
   */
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

  /** Returns the id of the follower at `host` that this leader lost, or undefined if the log does not show the id. */
  learnerAt(host: string): number | undefined {
    return this.#learners.sidAt(this.droppedFollowers.addressOf(host));
  }

  /** Whether the server leads with a quorum, or is synchronized with its leader. */
  get isSynchronised(): boolean {
    return this.#period?.isSynchronised === true;
  }

  /**
   * The id of the leader that this server follows, or null if unknown. Taken from the first of these that exists:
   * 1. A peer that reported itself as LEADING.
   * 2. This server's last vote.
   * 3. The leader that other peers named, which may be outdated.
   */
  get leader(): number | null {
    return (
      this.#selfDeclaredLeader ??
      (this.#vote === this.#sid ? this.#reportedLeader : (this.#vote ?? this.#reportedLeader))
    );
  }

  add(record: LogRecord, evidence: Evidence): void {
    const { entry, cause = "", ms } = record;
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
        if (this.failedLeaderConnections && entry.from === this.leader) this.#hasVotesFromLeader = true;
        if (entry.from === this.#sid) this.#vote = entry.vote.leader;
        else if (entry.state !== "LOOKING") this.#reportedLeader = entry.vote.leader;
        if (entry.state === "LEADING" && entry.myState === "LOOKING") {
          this.#selfDeclaredLeader = entry.from;
          this.#selfDeclaredLeaderRound = entry.vote.electionEpoch;
        }
        if (entry.state === "LOOKING") this.#recordVote(entry);
        break;
      case "look":
        this.#reportedLeader = null;
        this.#selfDeclaredLeader = null;
        break;
      case "state":
        // Remember whether the log shows state changes, such as "FOLLOWING".
        this.#hasStates ||= !entry.isInferred || entry.state === "LOOKING" || this.#vote !== null;
        this.#period = newRolePeriod(entry.state, ms);
        if (entry.state === "LEADING") {
          this.#connectedSinceElection.clear();
          this.#deserters = new Map();
          // This server has become the leader, so its earlier trouble with staying connected as a follower is over.
          this.briefFollows = undefined;
        }
        // The server's state has changed, so forget the followers that it had. The size check saves time: clearing an
        // empty Set or Map costs as much as creating a new one.
        for (const all of [this.#recentConnections, this.connectedFollowers, this.departed, this.synchronised])
          if (all.size > 0) all.clear();
        break;
      case "learner":
        if (this.#connectedSinceElection.size < maxFollowers) this.#connectedSinceElection.add(entry.sid);
        if (this.connectedFollowers.size < maxFollowers) this.connectedFollowers.add(entry.sid);
        this.departed.delete(entry.sid);
        this.#recordConnect(entry.sid, evidence);
        break;
      case "phase":
        this.#hasPhases = true;
        if (!this.#hasStates && (!this.#period || entry.state === "LOOKING"))
          this.#period = newRolePeriod(entry.state, ms);
        // The follower has reached its leader, so forget the failed connection attempts.
        if (entry.phase === "synchronization") this.failedLeaderConnections = undefined;
        if (entry.phase === "broadcast") this.#markSynchronised();
        break;
      case "sync":
        // Skip DIFF, TRUNC and SNAP lines if "Peer state changed" lines (since 3.6) already show when the follower is
        // in sync.
        if (this.#hasPhases) break;
        if (entry.mode === "SNAP" && this.#period) this.#period.isSynchronised = this.#period.isLoadingSnapshot = true;
        else this.#markSynchronised();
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

  /** Records a peer's vote, and detects whether the peer has stopped voting for this leader. */
  #recordVote({ from, vote, myState }: Extract<Entry, { kind: "notification" }>): void {
    const before = this.#votes.get(from);
    const isSame = before?.electionEpoch === vote.electionEpoch && before.leader === this.#sid;
    if (myState === "LEADING" && !this.isSynchronised && isSame && vote.leader !== null && vote.leader !== this.#sid)
      this.#deserters.set(from, vote.leader);
    if (this.#votes.size < maxFollowers || before) this.#votes.set(from, vote);
  }

  /**
   * Records that a connection to this leader's quorum port broke.
   *
   * @param isUnnamed whether the stack trace shows that the other side had not sent its server id yet
   */
  #recordLostConnection(handler: string | undefined, isUnnamed: boolean, cause: string, evidence: Evidence): void {
    this.#identifyDropped(this.#learners.sidAt(handler ?? ""));
    if (!/EOFException|Connection reset/.test(cause)) return;
    // Count only connections that ended before the other side sent its server id. If the address of the connection is
    // known, look up whether an id came from it. Otherwise rely on the stack trace, which can be wrong about this up to
    // ZooKeeper 3.4.3.
    if (handler === undefined ? !isUnnamed : this.#learners.hasSentId(handler)) return;
    const areSure = isUnnamed && (this.unidentifiedConnections?.areSure ?? true);
    this.unidentifiedConnections = { ...countOccurrence(this.unidentifiedConnections, evidence), areSure };
  }

  #recordConnect(sid: number, evidence: Evidence): void {
    if (this.#recentConnections.size >= maxFollowers && !this.#recentConnections.has(sid)) return;
    const before = this.#recentConnections.get(sid) ?? [];
    // A leader logs two lines for each new connection, so skip the second line.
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
    // When servers start one by one, it is normal for a new leader to get too few followers once. The server now works,
    // so forget that failure unless it happened repeatedly.
    if (this.neverSynchronised?.count === 1) this.neverSynchronised = undefined;
    // The server is now in sync, so forget one-off failures to follow a leader. Keep the repeated ones.
    for (const [cause, { seen }] of this.failedFollows) if (seen.count < 2) this.failedFollows.delete(cause);
  }

  /**
   * Records the exception `cause` if it is a disk error, such as a failure to save the epoch (Leader.getEpochToPropose,
   * Learner.registerWithLeader).
   */
  #recordDiskError(cause: string, evidence: Evidence): void {
    const disk = classifyDiskError(cause);
    if (disk) this.diskErrors.set(disk, { ...countOccurrence(this.diskErrors.get(disk), evidence), reason: cause });
  }

  #recordLeaderShutdown(reason: string, evidence: Evidence): void {
    if (this.#period?.isFailureRecorded) return;
    // A leader logs two lines when it steps down. Count lines less than a second apart as one event.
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
    // This is not a failure. A follower or observer disconnects on purpose if a reconfiguration changes its role or its
    // leader.
    if (reason.includes("changes proposed in reconfig")) return;
    if (period && (evidence.ms ?? 0) - period.fromMs > longSyncMs)
      [period.isSynchronised, period.isLoadingSnapshot] = [true, false];
    const gap = this.#missingTransactionsLine;
    const cause = gap ? "gap" : classifyFollowError(reason);
    this.#missingTransactionsLine = undefined;
    const { leader } = this;
    // True if the follower's error suggests that its leader is gone: a read timeout, a closed connection, or an
    // exception without details.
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
      const before = this.failedFollows.get(cause);
      const shown = gap ?? evidence;
      const seen = countOccurrence(before?.seen, shown);
      // The server may have failed to follow several leaders in turn. If the leader has changed, the report should
      // quote an error about the latest leader.
      const hasLeaderChanged = before !== undefined && leaderHostOf(before.reason) !== leaderHostOf(reason);
      const leaders = new Set([...(before?.leaders ?? []), ...(leader === null ? [] : [leader])]);
      this.failedFollows.set(cause, {
        seen: hasLeaderChanged ? { ...seen, first: shown } : seen,
        reason,
        leader,
        leaders,
        isBlocked,
        address,
      });
      this.failures++;
    } else if (cause === "read-timeout") {
      this.leaderTimeouts = { ...countOccurrence(this.leaderTimeouts, evidence), leader };
    } else this.#recordBriefFollow(period, reason, evidence);
  }

  #recordBriefFollow(period: RolePeriod, reason: string, evidence: Evidence): void {
    const [leader, round, before] = [this.#selfDeclaredLeader, this.#selfDeclaredLeaderRound, this.briefFollows];
    const isNear = (evidence.ms ?? 0) - (before?.seen.last.ms ?? 0) < maxBriefFollowGapMs;
    const isSame = before !== undefined && isNear && before.leader === leader && before.round === round;
    if (leader === null || !isBrief(period, evidence)) this.briefFollows = undefined;
    else
      this.briefFollows = { seen: countOccurrence(isSame ? before.seen : undefined, evidence), leader, round, reason };
  }

  /** Returns the peer whose election connection broke at about the time `ms`, or null if there is none. */
  #brokenAt(ms: number): number | null {
    return this.#broken && Math.abs(ms - this.#broken.ms) < brokenConnectionWindowMs ? this.#broken.to : null;
  }

  #recordFailure(signature: string, args: Readonly<Record<string, string>>, cause: string, evidence: Evidence): void {
    // A follower is in sync once it logs that it is up to date, or saves the snapshot that it received from the leader.
    if (signature === "up-to-date" || (signature === "snapshot" && this.#period?.isLoadingSnapshot)) {
      if (this.#period) this.#period.isLoadingSnapshot = false;
      this.#markSynchronised();
    }
    // If the log lacks lines such as "FOLLOWING", use "LEADER ELECTION TOOK" as the start of leading or following.
    if (signature === "in-office" && !this.#hasStates) this.#period = newRolePeriod(undefined, evidence.ms ?? 0);
    // A reconfiguration has made another server the leader, so this leader will lose its followers. That is expected.
    // Mark the failure as already recorded, so that it is not reported.
    if (signature === "handed-over" && this.#period) this.#period.isFailureRecorded = true;
    if (signature === "suggested-leader") this.#selfDeclaredLeader = Number(args["leader"]);
    if (signature === "synchronised" && this.synchronised.size < maxFollowers)
      this.synchronised.add(Number(args["id"]));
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

  #recordDeparture(follower: number, evidence: Evidence): void {
    if (this.connectedFollowers.delete(follower)) this.departed.set(follower, countOccurrence(undefined, evidence));
  }

  /**
   * Adds the follower's id to the last timeout that this leader logged. The timeout message does not name the follower,
   * so the id comes from another log line. Does nothing if `follower` is undefined.
   */
  #identifyDropped(follower: number | undefined): void {
    const silent = this.followerTimeouts;
    if (!this.#hasUnassignedTimeout || !silent || follower === undefined) return;
    this.#hasUnassignedTimeout = false;
    const followers = new Set([...silent.followers, follower]);
    const loading = this.#isLoading(follower, silent.last) ? new Set([...silent.loading, follower]) : silent.loading;
    this.followerTimeouts = { ...silent, followers, loading };
  }

  /** Returns whether a follower was still copying the leader's data at the time `ms`. */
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
