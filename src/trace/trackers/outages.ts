/** Finds the periods in a ZooKeeper trace in which no write could be committed. */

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
import { ActiveTimeClock } from "./non-idle-time.ts";
import { Reachability } from "./reachability.ts";

/**
 * A period in which no write could be committed, from a failure until a leader serves clients again. Durations are in
 * ms and exclude the idle time at the end of each scenario step. The fields `noticedMs` to `servingMs` are consecutive
 * phases. They add up to `ms`, or to `revival.ms` if that is set.
 */
export interface Outage {
  /** The leader that serves clients after the outage. */
  readonly leader: number;
  /**
   * The trace timestamp at which the leader that ends the outage was elected. Undefined if it was already the leader.
   */
  readonly decided: number | undefined;
  /** The trace timestamp at which the outage began, in ms. */
  readonly began: number;
  readonly ended: number;
  readonly ms: number;
  /**
   * The 1-based number of the scenario step, such as a restart, that ended the outage. Null if the cluster recovered by
   * itself.
   */
  readonly endedBy: number | null;
  /**
   * Set if the outage ended only because of a scenario step, such as a restart. Holds the step's action, and the time
   * from that step to the end of the outage.
   *
   * The outage's full length is then unknown, because the scenario does not say when the step happened. If a `wait`
   * step does specify the timing, this field is absent.
   */
  readonly revival?: Revival;
  /** The first phase of the outage: the ms until some server noticed the failure and started an election. */
  readonly noticedMs: number;
  /** The reason for the first change to LOOKING in this outage, such as "leader-lost". */
  readonly reason: StateEvent["reason"] | undefined;
  /** How long the outage was prolonged, in ms, because too few servers for a quorum were running and connected. */
  readonly tooFewMs: number;
  /** How long the outage was prolonged, in ms, by leaders that were elected but never served clients. */
  readonly vainMs: number;
  /**
   * The time in ms that the new leader needed to collect a quorum of votes. The next phase, `waitMs`, lasts until the
   * leader's decision. The last phase, `servingMs`, lasts until the leader serves clients.
   */
  readonly votesMs: number;
  readonly waitMs: number;
  readonly servingMs: number;
}

export interface Revival {
  readonly action: StepAction;
  readonly ms: number;
}

/** A server's progress in its latest election, in active time (see `ActiveTimeClock`). */
interface Candidacy {
  /** The time at which the server's vote reached a quorum, on the `ActiveTimeClock`. */
  readonly quorum?: number;
  readonly decided?: number;
  /** The trace timestamp at which the server decided that it is the leader. */
  readonly decidedAt?: number;
}

/**
 * Finds the outages in a stream of trace events. A leader serves from its `broadcast` phase for as long as it and its
 * reachable, unpaused followers form a quorum. If Zab is not simulated, no leader ever serves, so there are no outages.
 */
export class OutageTracker {
  #cluster: TraceCluster;
  readonly #clock = new ActiveTimeClock();
  readonly #reachability: Reachability;
  readonly #following = new Map<number, number>();
  readonly #serving = new Set<number>();
  readonly #candidacies = new Map<number, Candidacy>();
  /** The leader that each server elected during the outage, by sid, as the string "leader electionEpoch". */
  readonly #choices = new Map<number, string>();
  readonly #failed = new Set<string>();
  /** The times at which a leader that was elected during the current outage failed before serving clients. */
  #failures: number[] = [];
  #noticed: { readonly at: number; readonly reason: StateEvent["reason"] } | undefined;
  #enoughAt: number | undefined;
  #isEnough = true;
  readonly #outages: Outage[] = [];
  #served: number | undefined;
  /** When the current outage began: `at` is the time on the `ActiveTimeClock`, and `t` is the trace timestamp. */
  #lost: { readonly at: number; readonly t: number } | undefined;
  /**
   * The timestamp of the latest trace event. The tracker checks for an outage only after it has seen all events with
   * the same timestamp.
   */
  #t = Number.NEGATIVE_INFINITY;
  /** The current scenario step, with its 1-based number and its start time. */
  #step: { readonly number: number; readonly action: StepAction; readonly at: number } | undefined;
  /** True if the outage was still going on when the previous scenario step ended, so only a later step can end it. */
  #isStuck = false;
  /** True if the scenario had a `wait` step during the current outage, which makes the outage's length known. */
  #isTimed = false;
  #changed = true;
  #reachChanged = false;

  /** @param states each server's state before the first event, by sid */
  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#cluster = cluster;
    this.#reachability = new Reachability(cluster, states);
    const leader = [...states].find(([, state]) => state === "LEADING")?.[0];
    if (leader === undefined || cluster["until"] === "elected") return;
    this.#serving.add(leader);
    for (const [sid, state] of states) if (state !== "DOWN" && state !== "LOOKING") this.#following.set(sid, leader);
    this.#review();
  }

  /** The finished outages, in order. */
  get outages(): readonly Outage[] {
    return this.#outages;
  }

  /** Removes and returns the finished outages. */
  take(): Outage[] {
    return this.#outages.splice(0);
  }

  /** True during an outage: a leader has served before, but none does now. */
  get isLost(): boolean {
    return this.#lost !== undefined;
  }

  /** True if a leader is serving now. */
  get isServed(): boolean {
    return this.#served !== undefined;
  }

  add(event: TraceEvent): void {
    // Skip message and timeout events. They do not affect an outage, and some callers omit them, so they must not
    // advance the clock.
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
        this.#handleState(event);
        break;
      case "tally":
        this.#handleTally(event);
        break;
      case "decide":
        this.#handleDecision(event);
        break;
      case "phase":
        this.#handlePhase(event);
        break;
      case "members":
        this.#cluster = applyMembershipToCluster(this.#cluster, event);
        this.#changed = true;
    }
  }

  /** Marks a server as unreachable, from now until its next state change. */
  silence(sid: number): void {
    this.#reachability.silence(sid);
    this.#reachChanged = true;
  }

  /** Call this at the end of the trace. It checks whether the last events started or ended an outage. */
  finish(): void {
    this.#review();
  }

  #handleState({ sid, to, reason }: StateEvent): void {
    if (to !== "LOOKING" && to !== "DOWN") return;
    this.#changed = true;
    this.#following.delete(sid);
    this.#serving.delete(sid);
    this.#candidacies.delete(sid);
    // A leader that timed out waiting for a quorum never served clients. Correct the earlier assumption that it did,
    // which can arise for the initial leader of a log excerpt.
    if (reason === "quorum-never" && sid === this.#served) this.#served = undefined;
    const { now } = this.#clock;
    if (to === "LOOKING") this.#noticed ??= { at: now, reason };
    const choice = this.#choices.get(sid);
    if (choice === undefined) return;
    this.#choices.delete(sid);
    // Several servers may give up on the same elected leader; record only the first as a failure. The leader's own
    // timeout ("quorum-never") is always recorded, because it can come much later.
    if (this.#failed.has(choice) && reason !== "quorum-never") return;
    this.#failed.add(choice);
    this.#failures.push(now);
  }

  #handleTally({ sid, quorum }: TallyEvent): void {
    if (quorum) this.#candidacies.set(sid, { quorum: this.#clock.now });
  }

  #handleDecision({ sid, leader, via, t, electionEpoch }: DecideEvent): void {
    // Gaining a follower can end an outage but cannot start one. A new check is therefore needed only if no leader is
    // serving.
    if (this.#served === undefined) this.#changed = true;
    this.#following.set(sid, leader);
    if (via !== "quorum") return;
    this.#choices.set(sid, `${leader} ${electionEpoch}`);
    if (sid !== leader) return;
    this.#candidacies.set(sid, { ...this.#candidacies.get(sid), decided: this.#clock.now, decidedAt: t });
  }

  #handlePhase({ sid, phase, detail }: PhaseEvent): void {
    if (phase !== "broadcast" || sid !== detail.leader) return;
    this.#changed = true;
    this.#serving.add(sid);
  }

  /** Works out whether a leader is serving clients, and starts or ends an outage. Runs once per trace timestamp. */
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

  /** Records whether the running servers could form a quorum, and since when. */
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
    // Convert the timestamps in `moments` into the durations of the outage's phases. A phase that did not occur has
    // length 0.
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

  /** Discards the election data while a leader is serving, so that it does not affect the next outage. */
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
