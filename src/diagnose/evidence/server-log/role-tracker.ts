import type { ThreadAwareEntry } from "../../../logs/messages/define-message.ts";
import type { Entry, LoggedVote, LogRecord } from "../../../logs/model/record.ts";
import { sortUnique } from "../../../trace/cluster/sids.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import { epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";
import type { DiskProblem, FollowCause } from "../../model/findings/replication.ts";
import { countOccurrence, type Occurrence } from "../../model/occurrence.ts";
import { classifyDiskError, classifyFollowError, leaderHostOf } from "../../parse/java-errors.ts";
import { DroppedFollowers } from "./dropped-followers.ts";
import { LearnerAddresses } from "./learner-addresses.ts";

/** A time for which a server led or followed. */
interface Spell {
  /** When it began, in ms since 1970. */
  readonly fromMs: number;
  /** Whether it was synchronised, or a quorum with it. */
  done: boolean;
  /** Whether it takes a whole snapshot, for which it may take initLimit ticks; known where the log has no phases. */
  loads: boolean;
  /** Why it ended has been counted. */
  counted: boolean;
}

/** Of a server that looks for a leader there is none. */
function newSpell(state: PeerState | undefined, fromMs: number): Spell | undefined {
  return state === "LOOKING" ? undefined : { fromMs, done: false, loads: false, counted: false };
}

/** Visits that are further apart, in ms, have nothing to do with each other. */
const againMs = 600_000;

/** Who leaves its leader so soon, in ms, has not taken over a snapshot, and served nobody. */
const briefMs = 5000;

/** No server takes so long, in ms, to be synchronised: whoever follows for longer is, whatever the log says. */
const longSyncMs = 600_000;

function isBrief({ fromMs }: Spell, { ms }: Evidence): boolean {
  return (ms ?? 0) - fromMs < briefMs;
}

/** Times that a server followed one leader that stayed, and left it at once. */
export interface BriefFollows {
  readonly seen: Occurrence;
  readonly leader: number;
  /** The round in which that one was elected. */
  readonly round: number;
  readonly reason: string;
}

/** A connection that broke so near, in ms, is the one to the leader that is lost. */
const brokenMs = 2000;
/** A quorum is lost because of followers that were dropped so long before, in ms. */
const lateMs = 30_000;

/** Attempts to follow that came to nothing, since the last that succeeded. */
export interface FailedFollow {
  seen: Occurrence;
  reason: string;
  leader: number | null;
  /** All that it failed to follow so. */
  readonly leaders: ReadonlySet<number>;
  /** Whether nothing answered at the port of a leader that was heard meanwhile at another. */
  isBlocked: boolean;
  /** Where it was sought; undefined where no attempt says that. */
  address: string | undefined;
}

/** A time for which a server led with a quorum; `to` is undefined while it does. */
export interface LeaderTerm {
  readonly from: Evidence;
  /** Who followed, where the log says. */
  readonly sids: readonly number[];
  /** The epoch that began with it, where the log says. */
  readonly epoch: number | undefined;
  to: number | undefined;
}

/** So many times within that time, in ms, a follower does not come by accident. */
const manyComings = 5;
const comingsMs = 3_600_000;
const sameMs = 1000;
/** initLimit ticks, about: who falls silent so soon after it came takes over the data. */
const loadingMs = 60_000;

/** A broken log may have any number of leaders; more than this are not kept. */
const maxTerms = 1000;
/** Nor more followers. */
const maxCame = 1000;

/** After lines of these kinds a server that led does so no longer. */
const ending: ReadonlySet<string> = new Set(["start", "state", "left", "exit", "look"]);

/** What is kept of how one server led and followed. */
export class RoleTracker {
  readonly failedFollows = new Map<FollowCause, FailedFollow>();
  /** What it could not write on its way to lead or to follow, by what was wrong with its disk. */
  readonly unwritten = new Map<DiskProblem, Occurrence & { readonly reason: string }>();
  /** How often it has failed to follow a leader since it last did, or led. */
  failures = 0;
  /** Attempts to connect to its leader, since one came to an end. */
  refused: (Occurrence & { reason: string; address: string | undefined }) | undefined;
  /** Whether the leader was heard while they went on. */
  #isHeard = false;
  /** Leader elected, but no quorum synchronised; the reason of the last time, and who had come to follow it then. */
  neverSynchronised:
    | (Occurrence & { reason: string; came: readonly number[]; deserters: ReadonlyMap<number, number> })
    | undefined;
  /** `late`: it had dropped followers that did not acknowledge writes in time. */
  quorumLost: (Occurrence & { reason: string; late: boolean }) | undefined;
  leaderSilent: (Occurrence & { leader: number | null }) | undefined;
  /** Leaders that went away while it followed them, where the log has no states. */
  leaderLost: (Occurrence & { leader: number | null }) | undefined;
  visits: BriefFollows | undefined;
  /** `loading`: those of them that had just come, and had not taken over the data. */
  followerSilent:
    | (Occurrence & { followers: ReadonlySet<number>; loading: ReadonlySet<number>; late: boolean })
    | undefined;
  /** Connections to its quorum port that ended before anybody said who they were. */
  strangers: (Occurrence & { readonly areSure: boolean }) | undefined;
  pause: (Occurrence & { longestMs: number }) | undefined;
  slowDisk: (Occurrence & { longestMs: number }) | undefined;
  /** Followers that came again and again to one leader: how often in all. */
  readonly restless = new Map<number, Occurrence>();
  readonly terms: LeaderTerm[] = [];
  #spell: Spell | undefined;
  /** Its own last vote, and the leader of which others told it. */
  #vote: number | null = null;
  #told: number | null = null;
  /** The one that said itself that it leads, while this one looked for a leader. */
  #presented: number | null = null;
  /** The round in which that one was elected. */
  #round = 0;
  #hasPhases = false;
  /** Whether the log says in which state it is: one that begins later, or has warnings alone, does not. */
  #hasStates = false;
  /** Who came to follow it, since it was elected. */
  readonly #came = new Set<number>();
  /** Those of them that have not gone again. */
  readonly present = new Set<number>();
  /** Those that have, while it leads on. */
  readonly departed = new Map<number, Occurrence>();
  /** Those that have said, since it was elected, that they have all that it has. */
  readonly synchronised = new Set<number>();
  /** When each of them came, the last times. */
  readonly #comings = new Map<number, Evidence[]>();
  /** The last connection that broke. */
  #broken: { readonly to: number; readonly ms: number } | undefined;
  /** When it last dropped a follower for that, in ms since 1970. */
  #lateMs = Number.NEGATIVE_INFINITY;
  /** Its last line was of a follower that it heard nothing from: the next says which one. */
  #isDropping = false;
  /** Connections to followers that it closed. */
  readonly lost = new DroppedFollowers();
  readonly #learners = new LearnerAddresses();
  /** Where it has just refused what a leader sent, since some of it was missing. */
  #gap: Evidence | undefined;
  /** The last votes of others that look for a leader. */
  readonly #votes = new Map<number, LoggedVote>();
  /** Who had voted for it and went over to another as it was elected, and to whom. */
  #deserters = new Map<number, number>();
  readonly #sid: number;

  /** @param before what is known of the same process by the log before */
  constructor(sid: number, before?: RoleTracker) {
    this.#sid = sid;
    if (!before) return;
    this.#spell = before.#spell;
    this.#vote = before.#vote;
    this.#told = before.#told;
    this.#presented = before.#presented;
    this.#hasPhases = before.#hasPhases;
    this.#hasStates = before.#hasStates;
    const term = before.terms.at(-1);
    if (term && term.to === undefined) this.terms.push(...before.terms.splice(-1));
  }

  /** Which of the followers that it lost connected from a host, undefined where the log does not tell. */
  learnerAt(host: string): number | undefined {
    return this.#learners.at(this.lost.addressOf(host));
  }

  /** Whether it leads with a quorum, or is synchronised with its leader. */
  get isDone(): boolean {
    return this.#spell?.done === true;
  }

  /**
   * Whom it follows: the one that said so itself, or for whom it voted last; others may still speak of the leader before.
   * Null where its last vote was for itself, and nothing tells whom it found.
   */
  get leader(): number | null {
    return this.#presented ?? (this.#vote === this.#sid ? this.#told : (this.#vote ?? this.#told));
  }

  add(record: LogRecord, evidence: Evidence): void {
    const { entry, cause = "", ms } = record;
    this.#learners.note(record);
    this.lost.note(record);
    if (ending.has(entry.kind) && !(entry.kind === "state" && entry.state === "LEADING")) this.resigns(ms);
    switch (entry.kind) {
      case "start":
        this.#spell = undefined;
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
        if (entry.state === "LOOKING") this.#hears(entry);
        break;
      case "look":
        this.#told = null;
        this.#presented = null;
        break;
      case "state":
        this.#hasStates = true;
        this.#spell = newSpell(entry.state, ms);
        if (entry.state === "LEADING") {
          this.#came.clear();
          this.#deserters = new Map();
          // So the one that it left did not stay.
          this.visits = undefined;
        }
        // To clear an empty one takes as long as to make it.
        for (const all of [this.#comings, this.present, this.departed, this.synchronised])
          if (all.size > 0) all.clear();
        break;
      case "learner":
        if (this.#came.size < maxCame) this.#came.add(entry.sid);
        if (this.present.size < maxCame) this.present.add(entry.sid);
        this.departed.delete(entry.sid);
        this.#comes(entry.sid, evidence);
        break;
      case "phase":
        this.#hasPhases = true;
        if (!this.#hasStates && (!this.#spell || entry.state === "LOOKING")) this.#spell = newSpell(entry.state, ms);
        if (entry.phase === "broadcast") this.#done();
        break;
      case "sync":
        // Up to 3.5 nothing else tells that it goes on well.
        if (this.#hasPhases) break;
        if (entry.mode === "SNAP" && this.#spell) this.#spell.done = this.#spell.loads = true;
        else this.#done();
        break;
      case "quorum":
        this.#leads(entry.sids, evidence, epochOf(entry.zxid));
        break;
      case "left":
        if (entry.role === "LEADING") this.#quits(entry.reason || cause, evidence);
        else this.#gaveUp(cause || entry.reason, evidence, entry.joining === true);
        if (this.#spell) this.#spell.done = false;
        break;
      case "failure":
        this.#failed(entry.signature, entry.args, cause, evidence);
        if (entry.signature === "learner-broken")
          this.#loses((entry as ThreadAwareEntry).handler, entry.args["unnamed"] !== undefined, cause, evidence);
        break;
    }
  }

  /** Who has voted for this one and votes for another in the same election does not come to follow it. */
  #hears({ from, vote, myState }: Extract<Entry, { kind: "notification" }>): void {
    const before = this.#votes.get(from);
    const isSame = before?.electionEpoch === vote.electionEpoch && before.leader === this.#sid;
    if (myState === "LEADING" && !this.isDone && isSame && vote.leader !== null && vote.leader !== this.#sid)
      this.#deserters.set(from, vote.leader);
    if (this.#votes.size < maxCame || before) this.#votes.set(from, vote);
  }

  /** @param isUnnamed whether the stack shows that it had not said who it is */
  #loses(handler: string | undefined, isUnnamed: boolean, cause: string, evidence: Evidence): void {
    this.#dropped(this.#learners.at(handler ?? ""));
    if (!/EOFException|Connection reset/.test(cause)) return;
    // Up to 3.4.3 a stack may say it of one that is known.
    if (handler === undefined ? !isUnnamed : this.#learners.knows(handler)) return;
    const areSure = isUnnamed && (this.strangers?.areSure ?? true);
    this.strangers = { ...countOccurrence(this.strangers, evidence), areSure };
  }

  #comes(sid: number, evidence: Evidence): void {
    if (this.#comings.size >= maxCame && !this.#comings.has(sid)) return;
    const before = this.#comings.get(sid) ?? [];
    // Another line tells how it is synchronised.
    if ((evidence.ms ?? 0) - (before.at(-1)?.ms ?? Number.NEGATIVE_INFINITY) < sameMs) return;
    const last = [...before, evidence].slice(-manyComings);
    this.#comings.set(sid, last);
    const known = this.restless.get(sid);
    if (known) this.restless.set(sid, countOccurrence(known, evidence));
    else if (last.length === manyComings && (evidence.ms ?? 0) - (last[0]?.ms ?? 0) < comingsMs) {
      let seen: Occurrence | undefined;
      for (const one of last) seen = countOccurrence(seen, one);
      if (seen) this.restless.set(sid, seen);
    }
  }

  #leads(sids: readonly number[], evidence: Evidence, epoch?: number): void {
    if (this.terms.length < maxTerms) this.terms.push({ from: evidence, sids, epoch, to: undefined });
    this.#done();
  }

  /** Whatever it led is over. */
  resigns(ms: number): void {
    const term = this.terms.at(-1);
    if (term) term.to ??= ms;
  }

  #done(): void {
    if (this.#spell) this.#spell.done = true;
    this.refused = undefined;
    this.failures = 0;
    if (this.unwritten.size > 0) this.unwritten.clear();
    // Servers that start one by one may elect the first of them too early.
    if (this.neverSynchronised?.count === 1) this.neverSynchronised = undefined;
    // One attempt that failed before is nothing; a leader that could not be followed again and again is.
    for (const [cause, { seen }] of this.failedFollows) if (seen.count < 2) this.failedFollows.delete(cause);
  }

  /** The epoch must be on its own disk before it leads or follows (Leader.getEpochToPropose, Learner.registerWithLeader). */
  #writes(cause: string, evidence: Evidence): void {
    const disk = classifyDiskError(cause);
    if (disk) this.unwritten.set(disk, { ...countOccurrence(this.unwritten.get(disk), evidence), reason: cause });
  }

  #quits(reason: string, evidence: Evidence): void {
    if (this.#spell?.counted) return;
    // Two lines say it; where none says the state, their time tells that they belong together.
    const isSame = (one: Occurrence | undefined) => one && Math.abs((evidence.ms ?? 0) - (one.last.ms ?? 0)) < sameMs;
    if (!this.#spell && (isSame(this.neverSynchronised) || isSame(this.quorumLost))) return;
    if (/Waiting for a quorum of followers|Timeout while waiting for epoch/.test(reason)) {
      const came = sortUnique(this.#came);
      const deserters = this.#deserters;
      this.neverSynchronised = { ...countOccurrence(this.neverSynchronised, evidence), reason, came, deserters };
    } else if (/Not sufficient followers|Only \d+ followers/.test(reason)) {
      const late = (this.quorumLost?.late ?? false) || (evidence.ms ?? 0) - this.#lateMs < lateMs;
      this.quorumLost = { ...countOccurrence(this.quorumLost, evidence), reason, late };
    } else return;
    if (this.#spell) this.#spell.counted = true;
  }

  #gaveUp(reason: string, evidence: Evidence, isJoining: boolean): void {
    const isBlocked = this.#isHeard && /timed out/i.test(this.refused?.reason ?? "");
    const address = this.refused?.address;
    this.refused = undefined;
    const spell = this.#spell;
    if (spell?.counted || reason === "") return;
    this.#writes(reason, evidence);
    if (spell) spell.counted = true;
    if (spell && (evidence.ms ?? 0) - spell.fromMs > longSyncMs) [spell.done, spell.loads] = [true, false];
    const gap = this.#gap;
    const cause = gap ? "gap" : classifyFollowError(reason);
    this.#gap = undefined;
    const { leader } = this;
    // Where only the line is left of it, without its exception, it says no more than that.
    const isGone =
      cause === "read-timeout" || cause === "closed" || /^Exception when (?:follow|observ)ing/.test(reason);
    if (!this.#hasStates && isGone && !isJoining) {
      const lost = leader ?? this.#brokenAt(evidence.ms ?? 0);
      if (cause === "read-timeout")
        this.leaderSilent = { ...countOccurrence(this.leaderSilent, evidence), leader: lost };
      else this.leaderLost = { ...countOccurrence(this.leaderLost, evidence), leader: lost };
    } else if (
      !spell?.done ||
      cause === "gap" ||
      (spell.loads && (cause === "read-timeout" || isBrief(spell, evidence)))
    ) {
      const before = this.failedFollows.get(cause);
      const shown = gap ?? evidence;
      const seen = countOccurrence(before?.seen, shown);
      // The line that is shown is about the leader that is named.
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
    } else this.#visited(spell, reason, evidence);
  }

  #visited(spell: Spell, reason: string, evidence: Evidence): void {
    const [leader, round, before] = [this.#presented, this.#round, this.visits];
    const isNear = (evidence.ms ?? 0) - (before?.seen.last.ms ?? 0) < againMs;
    const isSame = before !== undefined && isNear && before.leader === leader && before.round === round;
    if (leader === null || !isBrief(spell, evidence)) this.visits = undefined;
    else this.visits = { seen: countOccurrence(isSame ? before.seen : undefined, evidence), leader, round, reason };
  }

  /** Whose connection broke about then. */
  #brokenAt(ms: number): number | null {
    return this.#broken && Math.abs(ms - this.#broken.ms) < brokenMs ? this.#broken.to : null;
  }

  #failed(signature: string, args: Readonly<Record<string, string>>, cause: string, evidence: Evidence): void {
    // It saves what it was sent.
    if (signature === "up-to-date" || (signature === "snapshot" && this.#spell?.loads)) {
      if (this.#spell) this.#spell.loads = false;
      this.#done();
    }
    // The line that is nothing but the state may be left out.
    if (signature === "in-office" && !this.#hasStates) this.#spell = newSpell(undefined, evidence.ms ?? 0);
    // That it loses its followers then is as it should be.
    if (signature === "handed-over" && this.#spell) this.#spell.counted = true;
    if (signature === "suggested-leader") this.#presented = Number(args["leader"]);
    if (signature === "synchronised" && this.synchronised.size < maxCame) this.synchronised.add(Number(args["id"]));
    if (signature === "learner-broken" || signature === "peer-exception") this.#writes(cause, evidence);
    if (signature === "sync-gap") this.#gap = evidence;
    else if (signature === "half-quorum") {
      this.#leads((args["sids"] ?? "").split(",").map(Number), evidence);
    } else if (signature === "leader-refused") {
      this.#isHeard &&= this.refused !== undefined;
      this.refused = { ...countOccurrence(this.refused, evidence), reason: cause, address: args["address"] };
    } else if (signature === "slow-fsync") {
      const longestMs = Math.max(Number(args["ms"]), this.slowDisk?.longestMs ?? 0);
      this.slowDisk = { ...countOccurrence(this.slowDisk, evidence), longestMs };
    } else if (signature === "learner-broken") {
      this.#isDropping = /Read timed out/.test(cause);
      if (!this.#isDropping) return;
      this.#drops(evidence, false);
    } else if (signature === "learner-closed") {
      this.#dropped(Number(args["id"]));
      this.#departs(Number(args["id"]), evidence);
    } else if (signature === "goodbye") {
      const follower = this.#learners.at(args["address"] ?? "");
      this.#dropped(follower);
      if (follower !== undefined) this.#departs(follower, evidence);
    } else if (signature === "transaction-timeout") {
      this.#isDropping = true;
      this.#lateMs = evidence.ms ?? 0;
      this.#drops(evidence, true);
    } else if (signature === "pause") {
      const longestMs = Math.max(Number(args["ms"]), this.pause?.longestMs ?? 0);
      this.pause = { ...countOccurrence(this.pause, evidence), longestMs };
    } else if (signature === "peer-exception" || signature === "epoch-timeout") {
      this.#quits(`${args["text"]} ${cause}`, evidence);
    }
  }

  #departs(follower: number, evidence: Evidence): void {
    if (this.present.delete(follower)) this.departed.set(follower, countOccurrence(undefined, evidence));
  }

  /** Which follower that was; another line may tell what this one does not. */
  #dropped(follower: number | undefined): void {
    const silent = this.followerSilent;
    if (!this.#isDropping || !silent || follower === undefined) return;
    this.#isDropping = false;
    const followers = new Set([...silent.followers, follower]);
    const loading = this.#isLoading(follower, silent.last) ? new Set([...silent.loading, follower]) : silent.loading;
    this.followerSilent = { ...silent, followers, loading };
  }

  /** Whether it is given the data still, for which it has initLimit ticks; up to 3.5 the log says when it has them. */
  #isLoading(follower: number, { ms }: Evidence): boolean {
    const came = this.#comings.get(follower)?.at(-1)?.ms ?? Number.NEGATIVE_INFINITY;
    return !this.synchronised.has(follower) && (ms ?? 0) - came < loadingMs;
  }

  #drops(evidence: Evidence, isLate: boolean): void {
    const { followers = new Set<number>(), loading = new Set<number>(), late = false } = this.followerSilent ?? {};
    const seen = countOccurrence(this.followerSilent, evidence);
    this.followerSilent = { ...seen, followers, loading, late: late || isLate };
  }
}
