import type { Entry, LoggedVote, LogRecord } from "../../../logs/model/record.ts";
import type { ThreadAwareEntry } from "../../../logs/patterns/define-log-pattern.ts";
import { sortUnique } from "../../../trace/cluster/sids.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import { epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";
import type { DiskProblem, FollowCause } from "../../model/findings/replication.ts";
import { countOccurrence, type Occurrence } from "../../model/repeated-log-message.ts";
import { classifyDiskError, classifyFollowError, leaderHostOf } from "../../parse/java-errors.ts";
import { DroppedFollowers } from "./dropped-followers.ts";
import { LearnerAddresses } from "./learner-addresses.ts";

/** A period in which a server led or followed. */
interface RolePeriod {
  /** When the period began, in ms since 1970. */
  readonly fromMs: number;
  /**
   * Whether synchronization has finished. A follower is then in sync with its leader, and a leader has a quorum of
   * synchronized followers.
   */
  done: boolean;
  /**
   * Whether the follower is still receiving a snapshot. Used only for logs without "Peer state changed" lines (before
   * 3.6).
   */
  loads: boolean;
  /** Whether the failure that ended this period has been recorded, so that a second line about it is ignored. */
  counted: boolean;
}

/** Returns a new period of leading or following, or undefined if the state is LOOKING. */
function newRolePeriod(state: PeerState | undefined, fromMs: number): RolePeriod | undefined {
  return state === "LOOKING" ? undefined : { fromMs, done: false, loads: false, counted: false };
}

/** Brief attempts to follow a leader belong to one series if they are at most this many ms apart. */
const maxVisitGapMs = 600_000;

/** An attempt to follow a leader counts as brief if it lasts less than this many ms. */
const briefMs = 5000;

/** A server that has followed for this long, in ms, is synchronized even if the log does not say so. */
const longSyncMs = 600_000;

function isBrief({ fromMs }: RolePeriod, { ms }: Evidence): boolean {
  return (ms ?? 0) - fromMs < briefMs;
}

/** Repeated attempts in which a server followed the same leader and left it at once. */
export interface BriefFollows {
  readonly seen: Occurrence;
  readonly leader: number;
  /** The round in which the leader was elected. */
  readonly round: number;
  readonly reason: string;
}

/**
 * Used to identify an unnamed leader. If an election connection broke within this many ms of losing the leader, that
 * peer is assumed to be the leader.
 */
const brokenMs = 2000;
/** If a leader loses its quorum within this many ms of dropping a slow follower, slow followers are blamed. */
const lateMs = 30_000;

/** A server's failed attempts to follow a leader, since its last successful attempt. */
export interface FailedFollow {
  seen: Occurrence;
  reason: string;
  leader: number | null;
  /** All leaders that the server failed to follow for this reason. */
  readonly leaders: ReadonlySet<number>;
  /**
   * Whether the leader's quorum port seems to be blocked: connections to that port timed out, but the leader's votes
   * still arrived.
   */
  isBlocked: boolean;
  /** The address of the leader, or undefined if no attempt names it. */
  address: string | undefined;
}

/** A period in which a server led with a quorum. `to` is undefined while it still leads. */
export interface LeaderTerm {
  readonly from: Evidence;
  /** The servers in the quorum, if the log names them. */
  readonly sids: readonly number[];
  /** The new epoch, if the log names it. */
  readonly epoch: number | undefined;
  to: number | undefined;
}

/** A follower is reported as reconnecting repeatedly if it connects this many times within `connectWindowMs`. */
const manyConnects = 5;
const connectWindowMs = 3_600_000;
const sameMs = 1000;
/**
 * If a follower times out within this many ms of connecting, it is assumed to have been synchronizing. The value
 * approximates initLimit.
 */
const loadingMs = 60_000;

/** Maximum number of leader terms that are kept, which limits the memory used for a damaged log. */
const maxTerms = 1000;
/** Maximum number of followers that are tracked. */
const maxFollowers = 1000;

/** The kinds of log record after which a server is no longer the leader. */
const endsLeadership: ReadonlySet<string> = new Set(["start", "state", "left", "exit", "look"]);

/** Tracks one server's periods as leader or follower, and the failures that ended them. */
export class RoleTracker {
  readonly failedFollows = new Map<FollowCause, FailedFollow>();
  /** Disk errors while the server was becoming a leader or a follower, by problem. */
  readonly unwritten = new Map<DiskProblem, Occurrence & { readonly reason: string }>();
  /** The number of failed attempts to follow, since the server last followed or led successfully. */
  failures = 0;
  /** Failed connections to the leader in the current attempt to follow. */
  refused: (Occurrence & { reason: string; address: string | undefined }) | undefined;
  /** Whether votes from the leader arrived while connections to its quorum port were failing. */
  #isHeard = false;
  /**
   * The times that this server was elected but failed to synchronize a quorum. `reason` and `came` describe the last
   * such failure; `came` lists the followers that connected.
   */
  neverSynchronised:
    | (Occurrence & { reason: string; came: readonly number[]; deserters: ReadonlyMap<number, number> })
    | undefined;
  /**
   * The times that this server, as leader, lost its quorum. `late` is true if the server had just dropped followers for
   * acknowledging writes too slowly.
   */
  quorumLost: (Occurrence & { reason: string; late: boolean }) | undefined;
  leaderSilent: (Occurrence & { leader: number | null }) | undefined;
  /** The times that the leader closed its connection to this follower. Set only if the log has no state lines. */
  leaderLost: (Occurrence & { leader: number | null }) | undefined;
  visits: BriefFollows | undefined;
  /** The times that followers of this leader timed out. The followers in `loading` were still synchronizing. */
  followerSilent:
    | (Occurrence & { followers: ReadonlySet<number>; loading: ReadonlySet<number>; late: boolean })
    | undefined;
  /** Connections to the quorum port that ended before the other side sent its id. */
  strangers: (Occurrence & { readonly areSure: boolean }) | undefined;
  pause: (Occurrence & { longestMs: number }) | undefined;
  slowDisk: (Occurrence & { longestMs: number }) | undefined;
  /** Followers that kept reconnecting to this leader, with the number of connections. */
  readonly restless = new Map<number, Occurrence>();
  readonly terms: LeaderTerm[] = [];
  #period: RolePeriod | undefined;
  /** The candidate that this server last voted for. */
  #vote: number | null = null;
  #told: number | null = null;
  /** The peer that reported itself as LEADING while this server was LOOKING. */
  #presented: number | null = null;
  /** The election round of the peer that reported itself as LEADING. */
  #round = 0;
  #hasPhases = false;
  /**
   * Whether the log has state lines such as "FOLLOWING". A log at level WARN, or one that starts after the election,
   * has none.
   */
  #hasStates = false;
  /** The followers that have connected since this server was elected. */
  readonly #came = new Set<number>();
  /** The followers that are still connected. */
  readonly present = new Set<number>();
  /** The followers that have disconnected while this server still leads. */
  readonly departed = new Map<number, Occurrence>();
  /** The followers that have acknowledged their synchronization since this server was elected. */
  readonly synchronised = new Set<number>();
  /** The most recent connections of each follower. */
  readonly #connects = new Map<number, Evidence[]>();
  /** The peer and the time of the last election connection that broke. */
  #broken: { readonly to: number; readonly ms: number } | undefined;
  /** When the leader last dropped a follower for a transaction timeout, in ms since 1970. */
  #lateMs = Number.NEGATIVE_INFINITY;
  /** Whether the last line was about a follower that timed out. The next line identifies the follower. */
  #isDropping = false;
  /** The connections to followers that this server closed as leader. */
  readonly lost = new DroppedFollowers();
  readonly #learners = new LearnerAddresses();
  /**
   * The log line in which the server rejected the leader's data because transactions were missing. It is cleared when
   * the server leaves that leader.
   */
  #gap: Evidence | undefined;
  /** The last vote of each LOOKING peer. */
  readonly #votes = new Map<number, LoggedVote>();
  /**
   * The peers that voted for this server but changed their vote just after its election. Maps each peer to its new
   * candidate.
   */
  #deserters = new Map<number, number>();
  readonly #sid: number;

  /** @param before the tracker of the previous log file of the same process; its state is carried over */
  constructor(sid: number, before?: RoleTracker) {
    this.#sid = sid;
    if (!before) return;
    this.#period = before.#period;
    this.#vote = before.#vote;
    this.#told = before.#told;
    this.#presented = before.#presented;
    this.#hasPhases = before.#hasPhases;
    this.#hasStates = before.#hasStates;
    const term = before.terms.at(-1);
    if (term && term.to === undefined) this.terms.push(...before.terms.splice(-1));
  }

  /** Returns the id of the dropped follower that connected from a host, or undefined if the log does not show it. */
  learnerAt(host: string): number | undefined {
    return this.#learners.at(this.lost.addressOf(host));
  }

  /** Whether the server leads with a quorum, or is synchronized with its leader. */
  get isDone(): boolean {
    return this.#period?.done === true;
  }

  /**
   * The leader that this server follows, or null if unknown. The best source is a peer that reported itself as LEADING.
   * Next is this server's last vote. The leader named by other peers is the last resort, because it may be outdated.
   */
  get leader(): number | null {
    return this.#presented ?? (this.#vote === this.#sid ? this.#told : (this.#vote ?? this.#told));
  }

  add(record: LogRecord, evidence: Evidence): void {
    const { entry, cause = "", ms } = record;
    this.#learners.note(record);
    this.lost.note(record);
    if (endsLeadership.has(entry.kind) && !(entry.kind === "state" && entry.state === "LEADING")) this.resigns(ms);
    switch (entry.kind) {
      case "start":
        this.#period = undefined;
        break;
      case "broken":
        this.#broken = { to: entry.to, ms };
        break;
      case "notification":
        if (this.refused && entry.from === this.leader) this.#isHeard = true;
        if (entry.from === this.#sid) this.#vote = entry.vote.leader;
        else if (entry.state !== "LOOKING") this.#told = entry.vote.leader;
        if (entry.state === "LEADING" && entry.myState === "LOOKING") {
          this.#presented = entry.from;
          this.#round = entry.vote.electionEpoch;
        }
        if (entry.state === "LOOKING") this.#recordVote(entry);
        break;
      case "look":
        this.#told = null;
        this.#presented = null;
        break;
      case "state":
        // A role inferred from a notification does not count as a state line. The server may have taken that role and
        // synchronized long before.
        this.#hasStates ||= !entry.isInferred || entry.state === "LOOKING" || this.#vote !== null;
        this.#period = newRolePeriod(entry.state, ms);
        if (entry.state === "LEADING") {
          this.#came.clear();
          this.#deserters = new Map();
          // The server is now the leader itself, so its brief attempts to follow another leader no longer matter.
          this.visits = undefined;
        }
        // Check the size first, because clearing an empty collection is as slow as creating a new one.
        for (const all of [this.#connects, this.present, this.departed, this.synchronised])
          if (all.size > 0) all.clear();
        break;
      case "learner":
        if (this.#came.size < maxFollowers) this.#came.add(entry.sid);
        if (this.present.size < maxFollowers) this.present.add(entry.sid);
        this.departed.delete(entry.sid);
        this.#recordConnect(entry.sid, evidence);
        break;
      case "phase":
        this.#hasPhases = true;
        if (!this.#hasStates && (!this.#period || entry.state === "LOOKING"))
          this.#period = newRolePeriod(entry.state, ms);
        // The follower has connected to its leader, so its earlier attempts no longer count as failing.
        if (entry.phase === "synchronization") this.refused = undefined;
        if (entry.phase === "broadcast") this.#markSynchronised();
        break;
      case "sync":
        // Since 3.6, a "Peer state changed" line marks the end of synchronization. Older logs have only this line, so
        // use it instead.
        if (this.#hasPhases) break;
        if (entry.mode === "SNAP" && this.#period) this.#period.done = this.#period.loads = true;
        else this.#markSynchronised();
        break;
      case "quorum":
        this.#startTerm(entry.sids, evidence, epochOf(entry.zxid));
        break;
      case "left":
        if (entry.role === "LEADING") this.#recordLeaderShutdown(entry.reason || cause, evidence);
        else this.#recordLeftLeader(cause || entry.reason, evidence, entry.joining === true);
        if (this.#period) this.#period.done = false;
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

  /**
   * Records a LOOKING peer's vote, and notes if the peer switches to another candidate after this server was elected.
   */
  #recordVote({ from, vote, myState }: Extract<Entry, { kind: "notification" }>): void {
    const before = this.#votes.get(from);
    const isSame = before?.electionEpoch === vote.electionEpoch && before.leader === this.#sid;
    if (myState === "LEADING" && !this.isDone && isSame && vote.leader !== null && vote.leader !== this.#sid)
      this.#deserters.set(from, vote.leader);
    if (this.#votes.size < maxFollowers || before) this.#votes.set(from, vote);
  }

  /**
   * Records that a connection to the leader's quorum port broke.
   *
   * @param isUnnamed whether the stack trace shows that the other side had not sent its id
   */
  #recordLostConnection(handler: string | undefined, isUnnamed: boolean, cause: string, evidence: Evidence): void {
    this.#identifyDropped(this.#learners.at(handler ?? ""));
    if (!/EOFException|Connection reset/.test(cause)) return;
    // Skip connections from known followers. Identify them by the thread name if possible, because the stack trace is
    // misleading up to 3.4.3.
    if (handler === undefined ? !isUnnamed : this.#learners.knows(handler)) return;
    const areSure = isUnnamed && (this.strangers?.areSure ?? true);
    this.strangers = { ...countOccurrence(this.strangers, evidence), areSure };
  }

  #recordConnect(sid: number, evidence: Evidence): void {
    if (this.#connects.size >= maxFollowers && !this.#connects.has(sid)) return;
    const before = this.#connects.get(sid) ?? [];
    // The leader logs two lines for each connection, so ignore a line that closely follows the previous one.
    if ((evidence.ms ?? 0) - (before.at(-1)?.ms ?? Number.NEGATIVE_INFINITY) < sameMs) return;
    const last = [...before, evidence].slice(-manyConnects);
    this.#connects.set(sid, last);
    const known = this.restless.get(sid);
    if (known) this.restless.set(sid, countOccurrence(known, evidence));
    else if (last.length === manyConnects && (evidence.ms ?? 0) - (last[0]?.ms ?? 0) < connectWindowMs) {
      let seen: Occurrence | undefined;
      for (const one of last) seen = countOccurrence(seen, one);
      if (seen) this.restless.set(sid, seen);
    }
  }

  #startTerm(sids: readonly number[], evidence: Evidence, epoch?: number): void {
    if (this.terms.length < maxTerms) this.terms.push({ from: evidence, sids, epoch, to: undefined });
    this.#markSynchronised();
  }

  /** Ends the current term as leader, if there is one. */
  resigns(ms: number): void {
    const term = this.terms.at(-1);
    if (term) term.to ??= ms;
  }

  #markSynchronised(): void {
    if (this.#period) this.#period.done = true;
    this.refused = undefined;
    this.failures = 0;
    if (this.unwritten.size > 0) this.unwritten.clear();
    // If the server failed to get a quorum only once, forget that failure. One failure is normal when servers start one
    // by one.
    if (this.neverSynchronised?.count === 1) this.neverSynchronised = undefined;
    // The server is now synchronized, so forget each kind of failure to follow that occurred only once.
    for (const [cause, { seen }] of this.failedFollows) if (seen.count < 2) this.failedFollows.delete(cause);
  }

  /**
   * Records `cause` if it is a disk error. A server writes its epoch to disk before it leads or follows, so a role
   * change can reveal such errors (Leader.getEpochToPropose, Learner.registerWithLeader).
   */
  #recordDiskError(cause: string, evidence: Evidence): void {
    const disk = classifyDiskError(cause);
    if (disk) this.unwritten.set(disk, { ...countOccurrence(this.unwritten.get(disk), evidence), reason: cause });
  }

  #recordLeaderShutdown(reason: string, evidence: Evidence): void {
    if (this.#period?.counted) return;
    // A leader logs two lines per shutdown. If the log has no state lines, treat lines within one second as one
    // shutdown.
    const isSame = (one: Occurrence | undefined) => one && Math.abs((evidence.ms ?? 0) - (one.last.ms ?? 0)) < sameMs;
    if (!this.#period && (isSame(this.neverSynchronised) || isSame(this.quorumLost))) return;
    if (/Waiting for a quorum of followers|Timeout while waiting for epoch/.test(reason)) {
      const came = sortUnique(this.#came);
      const deserters = this.#deserters;
      this.neverSynchronised = { ...countOccurrence(this.neverSynchronised, evidence), reason, came, deserters };
    } else if (/Not sufficient followers|Only \d+ followers/.test(reason)) {
      const late = (this.quorumLost?.late ?? false) || (evidence.ms ?? 0) - this.#lateMs < lateMs;
      this.quorumLost = { ...countOccurrence(this.quorumLost, evidence), reason, late };
    } else return;
    if (this.#period) this.#period.counted = true;
  }

  #recordLeftLeader(reason: string, evidence: Evidence, isJoining: boolean): void {
    const isBlocked = this.#isHeard && /timed out/i.test(this.refused?.reason ?? "");
    const address = this.refused?.address;
    this.refused = undefined;
    const period = this.#period;
    if (period?.counted || reason === "") return;
    this.#recordDiskError(reason, evidence);
    if (period) period.counted = true;
    // A learner leaves with this exception on purpose, when a reconfiguration changes its role or its leader.
    if (reason.includes("changes proposed in reconfig")) return;
    if (period && (evidence.ms ?? 0) - period.fromMs > longSyncMs) [period.done, period.loads] = [true, false];
    const gap = this.#gap;
    const cause = gap ? "gap" : classifyFollowError(reason);
    this.#gap = undefined;
    const { leader } = this;
    // A read timeout or a closed connection means that the leader is gone. If the log names no Java exception, also
    // assume that the leader is gone.
    const isGone =
      cause === "read-timeout" || cause === "closed" || /^Exception when (?:follow|observ)ing/.test(reason);
    if (!this.#hasStates && isGone && !isJoining) {
      const lost = leader ?? this.#brokenAt(evidence.ms ?? 0);
      if (cause === "read-timeout")
        this.leaderSilent = { ...countOccurrence(this.leaderSilent, evidence), leader: lost };
      else this.leaderLost = { ...countOccurrence(this.leaderLost, evidence), leader: lost };
    } else if (
      !period?.done ||
      cause === "gap" ||
      (period.loads && (cause === "read-timeout" || isBrief(period, evidence)))
    ) {
      const before = this.failedFollows.get(cause);
      const shown = gap ?? evidence;
      const seen = countOccurrence(before?.seen, shown);
      // The finding names the most recent leader. If the leader has changed since the earlier failures, quote this line
      // instead of theirs.
      const isOther = before !== undefined && leaderHostOf(before.reason) !== leaderHostOf(reason);
      const leaders = new Set([...(before?.leaders ?? []), ...(leader === null ? [] : [leader])]);
      this.failedFollows.set(cause, {
        seen: isOther ? { ...seen, first: shown } : seen,
        reason,
        leader,
        leaders,
        isBlocked,
        address,
      });
      this.failures++;
    } else if (cause === "read-timeout") {
      this.leaderSilent = { ...countOccurrence(this.leaderSilent, evidence), leader };
    } else this.#recordBriefFollow(period, reason, evidence);
  }

  #recordBriefFollow(period: RolePeriod, reason: string, evidence: Evidence): void {
    const [leader, round, before] = [this.#presented, this.#round, this.visits];
    const isNear = (evidence.ms ?? 0) - (before?.seen.last.ms ?? 0) < maxVisitGapMs;
    const isSame = before !== undefined && isNear && before.leader === leader && before.round === round;
    if (leader === null || !isBrief(period, evidence)) this.visits = undefined;
    else this.visits = { seen: countOccurrence(isSame ? before.seen : undefined, evidence), leader, round, reason };
  }

  /** Returns the peer whose connection broke at about this time. */
  #brokenAt(ms: number): number | null {
    return this.#broken && Math.abs(ms - this.#broken.ms) < brokenMs ? this.#broken.to : null;
  }

  #recordFailure(signature: string, args: Readonly<Record<string, string>>, cause: string, evidence: Evidence): void {
    // Both messages show that synchronization is complete. A follower writes a snapshot right after it has received
    // one.
    if (signature === "up-to-date" || (signature === "snapshot" && this.#period?.loads)) {
      if (this.#period) this.#period.loads = false;
      this.#markSynchronised();
    }
    // Begin a new period at "LEADER ELECTION TOOK" if the log lacks the state line that normally comes first.
    if (signature === "in-office" && !this.#hasStates) this.#period = newRolePeriod(undefined, evidence.ms ?? 0);
    // After a reconfiguration hands leadership to another server, losing the followers is expected and is not a
    // failure.
    if (signature === "handed-over" && this.#period) this.#period.counted = true;
    if (signature === "suggested-leader") this.#presented = Number(args["leader"]);
    if (signature === "synchronised" && this.synchronised.size < maxFollowers)
      this.synchronised.add(Number(args["id"]));
    if (signature === "learner-broken" || signature === "peer-exception") this.#recordDiskError(cause, evidence);
    if (signature === "sync-gap") this.#gap = evidence;
    else if (signature === "half-quorum") {
      this.#startTerm((args["sids"] ?? "").split(",").map(Number), evidence);
    } else if (signature === "leader-refused") {
      this.#isHeard &&= this.refused !== undefined;
      this.refused = { ...countOccurrence(this.refused, evidence), reason: cause, address: args["address"] };
    } else if (signature === "slow-fsync") {
      const longestMs = Math.max(Number(args["ms"]), this.slowDisk?.longestMs ?? 0);
      this.slowDisk = { ...countOccurrence(this.slowDisk, evidence), longestMs };
    } else if (signature === "learner-broken") {
      this.#isDropping = /Read timed out/.test(cause);
      if (!this.#isDropping) return;
      this.#recordTimeout(evidence, false);
    } else if (signature === "learner-closed") {
      this.#identifyDropped(Number(args["id"]));
      this.#recordDeparture(Number(args["id"]), evidence);
    } else if (signature === "goodbye") {
      const follower = this.#learners.at(args["address"] ?? "");
      this.#identifyDropped(follower);
      if (follower !== undefined) this.#recordDeparture(follower, evidence);
    } else if (signature === "transaction-timeout") {
      this.#isDropping = true;
      this.#lateMs = evidence.ms ?? 0;
      this.#recordTimeout(evidence, true);
    } else if (signature === "pause") {
      const longestMs = Math.max(Number(args["ms"]), this.pause?.longestMs ?? 0);
      this.pause = { ...countOccurrence(this.pause, evidence), longestMs };
    } else if (signature === "peer-exception" || signature === "epoch-timeout") {
      this.#recordLeaderShutdown(`${args["text"]} ${cause}`, evidence);
    }
  }

  #recordDeparture(follower: number, evidence: Evidence): void {
    if (this.present.delete(follower)) this.departed.set(follower, countOccurrence(undefined, evidence));
  }

  /**
   * Assigns the most recent timeout to `follower`. If `follower` is undefined, the timeout stays unassigned until a
   * later line names the follower.
   */
  #identifyDropped(follower: number | undefined): void {
    const silent = this.followerSilent;
    if (!this.#isDropping || !silent || follower === undefined) return;
    this.#isDropping = false;
    const followers = new Set([...silent.followers, follower]);
    const loading = this.#isLoading(follower, silent.last) ? new Set([...silent.loading, follower]) : silent.loading;
    this.followerSilent = { ...silent, followers, loading };
  }

  /**
   * Returns whether a follower was still synchronizing at this line: it connected recently, and has not acknowledged
   * the data yet.
   */
  #isLoading(follower: number, { ms }: Evidence): boolean {
    const came = this.#connects.get(follower)?.at(-1)?.ms ?? Number.NEGATIVE_INFINITY;
    return !this.synchronised.has(follower) && (ms ?? 0) - came < loadingMs;
  }

  #recordTimeout(evidence: Evidence, isLate: boolean): void {
    const { followers = new Set<number>(), loading = new Set<number>(), late = false } = this.followerSilent ?? {};
    const seen = countOccurrence(this.followerSilent, evidence);
    this.followerSilent = { ...seen, followers, loading, late: late || isLate };
  }
}
