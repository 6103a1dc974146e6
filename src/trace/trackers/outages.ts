/** When nobody could commit a write, in a trace of ZooKeeper's own protocol. */

import { applyMembershipToCluster } from "../cluster/members.ts";
import { supportOf } from "../cluster/quorum.ts";
import type {
  DecideEvent,
  PhaseEvent,
  ServerState,
  StateEvent,
  StepAction,
  TallyEvent,
  TraceCluster,
  TraceEvent,
} from "../format/events.ts";
import { ActiveTimeClock } from "./active-time.ts";
import { Reachability } from "./reachability.ts";

/**
 * A time in which nobody could commit a write: from the failure to the moment when a leader serves. Lengths are in ms,
 * without the quiet end of a step. The parts follow each other, and add up to the whole, or to what came after `revival`.
 */
export interface Outage {
  /** Who serves after it. */
  readonly leader: number;
  /** When that one was elected, in the trace's own time; undefined when it was the leader still. */
  readonly decided: number | undefined;
  /** From when to when it was, in the trace's own time. */
  readonly began: number;
  readonly ended: number;
  readonly ms: number;
  /** The step that ended it, the first is 1, where nothing more would have happened before; null: it ended by itself. */
  readonly endedBy: number | null;
  /**
   * That step, and how long it took from there: nothing says how long it was in coming. Absent where a `wait` says how much
   * time passes.
   */
  readonly revival?: Revival;
  /** Until the first server looked for a leader. */
  readonly noticedMs: number;
  /** Why it did. */
  readonly reason: StateEvent["reason"] | undefined;
  /** Until enough servers ran, and reached each other, for a quorum. */
  readonly tooFewMs: number;
  /** For those who were elected and did not come to serve. */
  readonly vainMs: number;
  /** Until the new leader had a quorum of votes, then until it decided, and until it served. */
  readonly votesMs: number;
  readonly waitMs: number;
  readonly servingMs: number;
}

export interface Revival {
  readonly action: StepAction;
  readonly ms: number;
}

/** What one server did last, by the clock that leaves out quiet time. */
interface Candidacy {
  /** Its votes had a quorum. */
  readonly quorum?: number;
  readonly decided?: number;
  /** The same in the trace's own time. */
  readonly decidedAt?: number;
}

/**
 * Finds the times without service while the events of a trace go by. A leader serves from its `broadcast` phase on, for as
 * long as a quorum follows it that it reaches, itself among them, and none of them is paused. Where elections are followed
 * no further than to the decisions nobody comes to serve, and there are none.
 */
export class OutageTracker {
  #cluster: TraceCluster;
  readonly #clock = new ActiveTimeClock();
  readonly #reachability: Reachability;
  readonly #following = new Map<number, number>();
  readonly #serving = new Set<number>();
  readonly #candidacies = new Map<number, Candidacy>();
  /** Whom servers decided on while there was no service, and in which election. */
  readonly #choices = new Map<number, string>();
  readonly #failed = new Set<string>();
  /** When those who were elected failed, each once. */
  #failures: number[] = [];
  #noticed: { readonly at: number; readonly reason: StateEvent["reason"] } | undefined;
  #enoughAt: number | undefined;
  #isEnough = true;
  readonly #outages: Outage[] = [];
  #served: number | undefined;
  /** When service was lost, by the clock and in the trace's own time. */
  #lost: { readonly at: number; readonly t: number } | undefined;
  /** The moment whose events are coming in; what happens at one moment counts together. */
  #t = Number.NEGATIVE_INFINITY;
  /** The step that goes on, its number from 1, and when it began. */
  #step: { readonly number: number; readonly action: StepAction; readonly at: number } | undefined;
  /** The step before it ended without service, and nothing more would have happened. */
  #isStuck = false;
  /** There was a `wait` while nobody served. */
  #isTimed = false;
  #changed = true;
  #reachChanged = false;

  /** @param states what the servers are before the first event, by sid */
  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#cluster = cluster;
    this.#reachability = new Reachability(cluster, states);
    const leader = [...states].find(([, state]) => state === "LEADING")?.[0];
    if (leader === undefined || cluster["until"] === "elected") return;
    this.#serving.add(leader);
    for (const [sid, state] of states) if (state !== "DOWN" && state !== "LOOKING") this.#following.set(sid, leader);
    this.#review();
  }

  /** Those that are over, in their order. */
  get outages(): readonly Outage[] {
    return this.#outages;
  }

  /** The same, which are then kept no longer. */
  take(): Outage[] {
    return this.#outages.splice(0);
  }

  /** Whether nobody serves now, though somebody did. */
  get isLost(): boolean {
    return this.#lost !== undefined;
  }

  /** Whether somebody serves now. */
  get isServed(): boolean {
    return this.#served !== undefined;
  }

  add(event: TraceEvent): void {
    // Votes that are sent again while nobody can be elected are no news, and some who show a trace leave them out.
    const { type } = event;
    if (type === "send" || type === "receive" || type === "timeout") return;
    const { t } = event;
    if (t > this.#t || type === "step" || type === "settled") {
      this.#review();
      this.#t = t;
    }
    this.#clock.add(event);
    if (type === "step") {
      const { index, action } = event;
      this.#step = { number: index + 1, action, at: this.#clock.now };
      if (this.isLost && action["wait"] !== undefined) this.#isTimed = true;
    } else if (type === "settled") this.#isStuck = this.isLost;
    if (this.#reachability.add(event)) this.#reachChanged = true;
    switch (type) {
      case "state":
        this.#became(event);
        break;
      case "tally":
        this.#counted(event);
        break;
      case "decide":
        this.#decided(event);
        break;
      case "phase":
        this.#entered(event);
        break;
      case "members":
        this.#cluster = applyMembershipToCluster(this.#cluster, event);
        this.#changed = true;
    }
  }

  /** From the last event on the others hear nothing from a server, until it changes its state. */
  silence(sid: number): void {
    this.#reachability.silence(sid);
    this.#reachChanged = true;
  }

  /** The trace is at its end: what the last events changed counts. */
  finish(): void {
    this.#review();
  }

  #became({ sid, to, reason }: StateEvent): void {
    if (to !== "LOOKING" && to !== "DOWN") return;
    this.#changed = true;
    this.#following.delete(sid);
    this.#serving.delete(sid);
    this.#candidacies.delete(sid);
    // In a trace of one election among several, whoever leads at first may never have come to serve.
    if (reason === "quorum-never" && sid === this.#served) this.#served = undefined;
    const { now } = this.#clock;
    if (to === "LOOKING") this.#noticed ??= { at: now, reason };
    const choice = this.#choices.get(sid);
    if (choice === undefined) return;
    this.#choices.delete(sid);
    if (this.#failed.has(choice)) return;
    this.#failed.add(choice);
    this.#failures.push(now);
  }

  #counted({ sid, quorum }: TallyEvent): void {
    if (quorum) this.#candidacies.set(sid, { quorum: this.#clock.now });
  }

  #decided({ sid, leader, via, t, electionEpoch }: DecideEvent): void {
    // One more who follows ends no service.
    if (this.#served === undefined) this.#changed = true;
    this.#following.set(sid, leader);
    if (via !== "quorum") return;
    this.#choices.set(sid, `${leader} ${electionEpoch}`);
    if (sid !== leader) return;
    this.#candidacies.set(sid, { ...this.#candidacies.get(sid), decided: this.#clock.now, decidedAt: t });
  }

  #entered({ sid, phase, detail }: PhaseEvent): void {
    if (phase !== "broadcast" || sid !== detail.leader) return;
    this.#changed = true;
    this.#serving.add(sid);
  }

  /** Sees what the events of a moment have come to. */
  #review(): void {
    const { now } = this.#clock;
    if (this.#changed || this.#reachChanged) {
      const before = this.#served;
      this.#served = [...this.#serving].find((sid) => this.#serves(sid));
      const isNew = before !== undefined && this.#served === undefined;
      if (isNew) this.#lost = { at: now, t: this.#t };
      if (this.#lost !== undefined && (isNew || this.#reachChanged)) this.#countServers(now, isNew);
      if (this.#lost !== undefined && this.#served !== undefined) this.#end(this.#lost, this.#served, now);
    }
    if (this.#served !== undefined) this.#forget();
    this.#changed = false;
    this.#reachChanged = false;
  }

  #serves(leader: number): boolean {
    return this.#isQuorum(this.#reachability.reachedBy(leader).filter((sid) => this.#following.get(sid) === leader));
  }

  #isQuorum(sids: readonly number[]): boolean {
    const { have, need } = supportOf(this.#cluster, sids);
    return have >= need;
  }

  /** Whether those who run could elect a leader, and since when. */
  #countServers(now: number, isNew: boolean): void {
    const isEnough = this.#reachability.sides.some((sids) => this.#isQuorum(sids));
    if (isNew) this.#enoughAt = undefined;
    else if (isEnough && !this.#isEnough) this.#enoughAt = now;
    this.#isEnough = isEnough;
  }

  #end(lost: { readonly at: number; readonly t: number }, leader: number, now: number): void {
    const { quorum, decided, decidedAt } = this.#candidacies.get(leader) ?? {};
    const until = decided ?? now;
    const moments = [
      ...[this.#noticed?.at, this.#enoughAt, this.#failures.findLast((at) => at <= until)],
      ...(decided === undefined ? [] : [quorum, decided]),
    ];
    const step = this.#isStuck ? this.#step : undefined;
    const revived = this.#isTimed ? undefined : step;
    // Each part begins where the one before it ends; what did not happen takes no time.
    let { at } = revived ?? lost;
    const [noticedMs = 0, tooFewMs = 0, vainMs = 0, votesMs = 0, waitMs = 0] = moments.map((moment = at) => {
      const begun = at;
      at = Math.min(Math.max(at, moment), now);
      return at - begun;
    });
    this.#outages.push({
      leader,
      decided: decidedAt,
      began: lost.t,
      ended: this.#t,
      ms: now - lost.at,
      endedBy: step?.number ?? null,
      ...(revived && { revival: { action: revived.action, ms: now - revived.at } }),
      reason: this.#noticed?.reason,
      noticedMs,
      tooFewMs,
      vainMs,
      votesMs,
      waitMs,
      servingMs: now - at,
    });
    this.#lost = undefined;
    this.#isStuck = false;
    this.#isTimed = false;
  }

  /** Of the time before a failure nothing counts. */
  #forget(): void {
    this.#noticed = undefined;
    this.#enoughAt = undefined;
    if (this.#candidacies.size + this.#choices.size + this.#failed.size === 0) return;
    this.#candidacies.clear();
    this.#choices.clear();
    this.#failed.clear();
    this.#failures = [];
  }
}
