/** Finds the periods in a ZooKeeper trace in which no write could be committed. */

import { applyMembershipToCluster } from "../cluster/apply-membership-change.ts";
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
 * A period in which the ensemble could commit no writes. It lasts from a failure until a leader serves clients again.
 *
 * After each scenario step, the simulation runs on to confirm that nothing more changes. The durations here exclude
 * that time.
 */
export interface Outage {
  /** The leader that serves clients after the outage. */
  readonly leader: number;
  /**
   * The trace timestamp of the election that restored service. Undefined if the old leader resumed serving without a
   * new election.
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
   * Set if the cluster recovered only after a scenario step, such as a restart. Holds that step, and the ms from the
   * step until clients were served again.
   *
   * It is omitted if the outage included a `wait` step, because the scenario then sets the outage's length on purpose.
   */
  readonly revival?: RecoveryStep;
  /**
   * The first phase of the outage: the ms until some server noticed the failure and started an election.
   *
   * Some outages end only after a scenario step such as a restart (see `revival`). For those, all phases are measured
   * from that step, not from the failure.
   */
  readonly noticedMs: number;
  /** The reason for the first change to LOOKING in this outage, such as "leader-lost". */
  readonly reason: StateEvent["reason"] | undefined;
  /** The ms spent waiting until enough servers for a quorum were running and connected. */
  readonly tooFewMs: number;
  /** The ms wasted on leaders that were elected but never served clients. */
  readonly vainMs: number;
  /** The voting phase of a ZooKeeper outage: the ms that the new leader needed to collect a quorum of votes. */
  readonly votesMs: number;
  readonly waitMs: number;
  readonly servingMs: number;
}

export interface RecoveryStep {
  readonly action: StepAction;
  readonly ms: number;
}

/** Two moments in a server's latest election: when its vote got a quorum, and when it became the leader. */
interface ElectionProgress {
  /**
   * The time at which the server's vote reached a quorum. It is a reading of `ActiveTimeClock` in ms, not a trace
   * timestamp.
   */
  readonly quorum?: number;
  readonly decided?: number;
  /** The trace timestamp at which the server decided that it is the leader. */
  readonly decidedAt?: number;
}

/**
 * Finds the outages in a ZooKeeper trace. An outage is a period in which no leader can serve clients.
 *
 * A scenario with `until: elected` has no outages, because its simulation stops before any leader serves clients.
 */
export class OutageTracker {
  #cluster: TraceCluster;
  readonly #clock = new ActiveTimeClock();
  readonly #reachability: Reachability;
  readonly #following = new Map<number, number>();
  readonly #serving = new Set<number>();
  readonly #electionProgress = new Map<number, ElectionProgress>();
  /**
   * Maps each sid to the leader that this server elected during the current outage. The value "3 5" means leader S3, in
   * electionEpoch 5.
   */
  readonly #choices = new Map<number, string>();
  readonly #failedChoices = new Set<string>();
  /** The times at which newly elected leaders failed before serving clients, during the current outage. */
  #failureTimes: number[] = [];
  #noticed: { readonly at: number; readonly reason: StateEvent["reason"] } | undefined;
  #quorumPossibleAt: number | undefined;
  #isQuorumPossible = true;
  readonly #outages: Outage[] = [];
  #servingLeader: number | undefined;
  /**
   * The start of the current outage, or undefined if there is no outage. `t` is the trace timestamp. `at` is the same
   * moment on `#clock`, which is used to calculate durations.
   */
  #outageStart: { readonly at: number; readonly t: number } | undefined;
  /** The timestamp of the latest event. Events with the same timestamp are evaluated together. */
  #t = Number.NEGATIVE_INFINITY;
  /** The current scenario step, with its 1-based number and its start time. */
  #step: { readonly number: number; readonly action: StepAction; readonly at: number } | undefined;
  /** True if the cluster did not recover by itself: a scenario step ended while the outage was still going on. */
  #needsScenarioStep = false;
  /**
   * True if a `wait` step ran during the current outage. In that case, the scenario's author made the outage longer on
   * purpose.
   */
  #hadWaitStep = false;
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
    this.#updateOutage();
  }

  get outages(): readonly Outage[] {
    return this.#outages;
  }

  /** Removes and returns the finished outages. */
  take(): Outage[] {
    return this.#outages.splice(0);
  }

  /** True during an outage: a leader has served before, but none does now. */
  get isInOutage(): boolean {
    return this.#outageStart !== undefined;
  }

  get isServed(): boolean {
    return this.#servingLeader !== undefined;
  }

  add(event: TraceEvent): void {
    // Ignore `send`, `receive` and `timeout` events. Some traces omit them, and must still give the same outages.
    const { type } = event;
    if (type === "send" || type === "receive" || type === "timeout") return;
    const { t } = event;
    if (t > this.#t || type === "step" || type === "settled") {
      this.#updateOutage();
      this.#t = t;
    }
    this.#clock.add(event);
    if (type === "step") {
      const { index, action } = event;
      this.#step = { number: index + 1, action, at: this.#clock.now };
      if (this.isInOutage && action["wait"] !== undefined) this.#hadWaitStep = true;
    } else if (type === "settled") this.#needsScenarioStep = this.isInOutage;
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

  /**
   * Processes the latest events, which may still begin or end an outage. Call this before reading the outages, for
   * example at the end of the trace.
   */
  finish(): void {
    this.#updateOutage();
  }

  #handleState({ sid, to, reason }: StateEvent): void {
    if (to !== "LOOKING" && to !== "DOWN") return;
    this.#changed = true;
    this.#following.delete(sid);
    this.#serving.delete(sid);
    this.#electionProgress.delete(sid);
    // A leader that timed out waiting for a quorum ("quorum-never") has never served clients.
    if (reason === "quorum-never" && sid === this.#servingLeader) this.#servingLeader = undefined;
    const { now } = this.#clock;
    if (to === "LOOKING") this.#noticed ??= { at: now, reason };
    const choice = this.#choices.get(sid);
    if (choice === undefined) return;
    this.#choices.delete(sid);
    // Several servers give up on the same failed leader, so record only the first. The exception is the leader's own
    // timeout ("quorum-never"). It can come much later than the others, so it is recorded too.
    if (this.#failedChoices.has(choice) && reason !== "quorum-never") return;
    this.#failedChoices.add(choice);
    this.#failureTimes.push(now);
  }

  #handleTally({ sid, quorum }: TallyEvent): void {
    if (quorum) this.#electionProgress.set(sid, { quorum: this.#clock.now });
  }

  #handleDecision({ sid, leader, via, t, electionEpoch }: DecideEvent): void {
    // Server `sid` has just chosen a leader, which may give that leader a quorum. So if no leader is serving clients,
    // check again whether the outage is over.
    if (this.#servingLeader === undefined) this.#changed = true;
    this.#following.set(sid, leader);
    if (via !== "quorum") return;
    this.#choices.set(sid, `${leader} ${electionEpoch}`);
    if (sid !== leader) return;
    this.#electionProgress.set(sid, { ...this.#electionProgress.get(sid), decided: this.#clock.now, decidedAt: t });
  }

  #handlePhase({ sid, phase, detail }: PhaseEvent): void {
    if (phase !== "broadcast" || sid !== detail.leader) return;
    this.#changed = true;
    this.#serving.add(sid);
  }

  /** Starts or ends an outage, depending on whether a leader is serving clients now. */
  #updateOutage(): void {
    const { now } = this.#clock;
    if (this.#changed || this.#reachChanged) {
      const before = this.#servingLeader;
      this.#servingLeader = [...this.#serving].find((sid) => this.#serves(sid));
      const isNew = before !== undefined && this.#servingLeader === undefined;
      if (isNew) this.#outageStart = { at: now, t: this.#t };
      if (this.#outageStart !== undefined && (isNew || this.#reachChanged)) this.#updateQuorumPossible(now, isNew);
      if (this.#outageStart !== undefined && this.#servingLeader !== undefined)
        this.#endOutage(this.#outageStart, this.#servingLeader, now);
    }
    if (this.#servingLeader !== undefined) this.#clearElectionData();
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
  #updateQuorumPossible(now: number, isNew: boolean): void {
    const isEnough = this.#reachability.sides.some((sids) => this.#isQuorum(sids));
    if (isNew) this.#quorumPossibleAt = undefined;
    else if (isEnough && !this.#isQuorumPossible) this.#quorumPossibleAt = now;
    this.#isQuorumPossible = isEnough;
  }

  #endOutage(outageStart: { readonly at: number; readonly t: number }, leader: number, now: number): void {
    const { quorum, decided, decidedAt } = this.#electionProgress.get(leader) ?? {};
    const until = decided ?? now;
    const phaseEndTimes = [
      ...[this.#noticed?.at, this.#quorumPossibleAt, this.#failureTimes.findLast((at) => at <= until)],
      ...(decided === undefined ? [] : [quorum, decided]),
    ];
    const step = this.#needsScenarioStep ? this.#step : undefined;
    const recoveryStep = this.#hadWaitStep ? undefined : step;
    // The start time of the outage's next phase. Each phase begins where the previous one ended.
    let { at } = recoveryStep ?? outageStart;
    const [noticedMs = 0, tooFewMs = 0, vainMs = 0, votesMs = 0, waitMs = 0] = phaseEndTimes.map((moment = at) => {
      const begun = at;
      at = Math.min(Math.max(at, moment), now);
      return at - begun;
    });
    this.#outages.push({
      leader,
      decided: decidedAt,
      began: outageStart.t,
      ended: this.#t,
      ms: now - outageStart.at,
      endedBy: step?.number ?? null,
      ...(recoveryStep && { revival: { action: recoveryStep.action, ms: now - recoveryStep.at } }),
      reason: this.#noticed?.reason,
      noticedMs,
      tooFewMs,
      vainMs,
      votesMs,
      waitMs,
      servingMs: now - at,
    });
    this.#outageStart = undefined;
    this.#needsScenarioStep = false;
    this.#hadWaitStep = false;
  }

  /** Clears what was recorded about the last election, so that it does not affect the next outage. */
  #clearElectionData(): void {
    this.#noticed = undefined;
    this.#quorumPossibleAt = undefined;
    if (this.#electionProgress.size + this.#choices.size + this.#failedChoices.size === 0) return;
    this.#electionProgress.clear();
    this.#choices.clear();
    this.#failedChoices.clear();
    this.#failureTimes = [];
  }
}
