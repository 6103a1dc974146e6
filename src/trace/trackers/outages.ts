import { isQuorum, supportOf } from "../cluster/quorum.ts";
import { applyMembershipToCluster } from "../cluster/servers.ts";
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
import { parseStep } from "../parse-step.ts";
import { ActiveTimeClock } from "./active-time.ts";
import { Reachability } from "./reachability.ts";

/** A period from a failure until a leader serves clients again. Its durations are measured by `ActiveTimeClock`. */
export interface Outage {
  /** The leader that serves clients after the outage. */
  readonly leader: number;
  /** The timestamp of the election that restored service. Undefined if the old leader resumed without one. */
  readonly decided: number | undefined;
  /** A trace timestamp, like `ended`. */
  readonly began: number;
  readonly ended: number;
  readonly ms: number;
  /** True if some server had not noticed the failure at once, and so may have answered reads for part of the time. */
  readonly hadReads: boolean;
  /** The number (from 1) of the scenario step that ended the outage. Null if the cluster recovered by itself. */
  readonly endedBy: number | null;
  /**
   * That step, and the ms from it until clients were served. Omitted if the outage included a `wait` step, because the
   * scenario then sets its length on purpose.
   */
  readonly revival?: RecoveryStep;
  /** Until some server started an election. With `revival`, all phases are measured from that step. */
  readonly noticedMs: number;
  /** Of the first change to LOOKING. */
  readonly reason: StateEvent["reason"] | undefined;
  /** Until enough servers for a quorum were running and connected. */
  readonly tooFewMs: number;
  /** Wasted on leaders that were elected but never served clients. */
  readonly vainMs: number;
  /** Until the new leader had a quorum of votes. */
  readonly votesMs: number;
  readonly waitMs: number;
  readonly servingMs: number;
}

export interface RecoveryStep {
  readonly action: StepAction;
  readonly ms: number;
}

/** When a server's vote got a quorum, and when it became the leader, on the `ActiveTimeClock`. */
interface ElectionProgress {
  readonly quorum?: number;
  readonly decided?: number;
  /** `decided` as a trace timestamp. */
  readonly decidedAt?: number;
}

/** For ZooKeeper traces. A scenario with `until: elected` has no outages, because no leader gets to serve clients. */
export class OutageTracker {
  #cluster: TraceCluster;
  readonly #clock = new ActiveTimeClock();
  readonly #reachability: Reachability;
  readonly #following = new Map<number, number>();
  readonly #serving = new Set<number>();
  readonly #electionProgress = new Map<number, ElectionProgress>();
  /** The leader that each server elected during this outage. "3 5" means S3, in electionEpoch 5. */
  readonly #choices = new Map<number, string>();
  readonly #failedChoices = new Set<string>();
  /** When elected leaders failed before serving clients, during this outage. */
  #failureTimes: number[] = [];
  #noticed: { readonly at: number; readonly reason: StateEvent["reason"] } | undefined;
  #quorumPossibleAt: number | undefined;
  #isQuorumPossible = true;
  readonly #outages: Outage[] = [];
  #servingLeader: number | undefined;
  /** `at` is on `#clock`, and `t` is the trace timestamp. */
  #outageStart: { readonly at: number; readonly t: number } | undefined;
  /** Of the latest event. Events with the same timestamp are evaluated together. */
  #t = Number.NEGATIVE_INFINITY;
  #step: { readonly number: number; readonly action: StepAction; readonly at: number } | undefined;
  /** True if a scenario step ended while the outage was still going on. */
  #needsScenarioStep = false;
  #hadWaitStep = false;
  #hadReads = false;
  #changed = true;
  #reachChanged = false;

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

  /** Removes the outages that it returns. */
  take(): Outage[] {
    return this.#outages.splice(0);
  }

  /** A leader has served before, but none does now. */
  get isInOutage(): boolean {
    return this.#outageStart !== undefined;
  }

  get isServed(): boolean {
    return this.#servingLeader !== undefined;
  }

  add(event: TraceEvent): void {
    // Some traces omit these events, and must still give the same outages.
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
      if (this.isInOutage && parseStep(action).waitMs !== undefined) this.#hadWaitStep = true;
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

  silence(sid: number): void {
    this.#reachability.silence(sid);
    this.#reachChanged = true;
  }

  /** Call this before reading the outages, because the latest events may still begin or end one. */
  finish(): void {
    this.#updateOutage();
  }

  #handleState({ sid, to, reason }: StateEvent): void {
    if (to === "LEADING" && reason === "reconfigured") {
      // The followers move to the new leader without an election.
      for (const follower of [sid, ...this.#following.keys()]) this.#following.set(follower, sid);
    }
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
    // Several servers give up on the same leader, so record only the first. The leader's own timeout ("quorum-never")
    // can come much later, so it is recorded too.
    if (this.#failedChoices.has(choice) && reason !== "quorum-never") return;
    this.#failedChoices.add(choice);
    this.#failureTimes.push(now);
  }

  #handleTally({ sid, quorum }: TallyEvent): void {
    if (quorum) this.#electionProgress.set(sid, { quorum: this.#clock.now });
  }

  #handleDecision({ sid, leader, via, t, electionEpoch }: DecideEvent): void {
    // The choice may give that leader a quorum, and so end the outage.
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

  #updateOutage(): void {
    const { now } = this.#clock;
    if (this.#changed || this.#reachChanged) {
      const before = this.#servingLeader;
      this.#servingLeader = [...this.#serving].find((sid) => this.#serves(sid));
      const isNew = before !== undefined && this.#servingLeader === undefined;
      if (isNew) {
        this.#outageStart = { at: now, t: this.#t };
        this.#hadReads = this.#following.size > 0;
      }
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
    return isQuorum(supportOf(this.#cluster, sids));
  }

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
    // Each phase begins where the previous one ended.
    let { at } = recoveryStep ?? outageStart;
    const [noticedMs = 0, tooFewMs = 0, vainMs = 0, votesMs = 0, waitMs = 0] = phaseEndTimes.map((moment = at) => {
      const begun = at;
      at = Math.min(Math.max(at, moment), now);
      return at - begun;
    });
    const reason = this.#noticed?.reason;
    this.#outages.push({
      leader,
      decided: decidedAt,
      began: outageStart.t,
      ended: this.#t,
      ms: now - outageStart.at,
      // Logs show only the timeout, and the servers answered reads until then.
      hadReads: this.#hadReads || reason === "leader-silent" || reason === "quorum-lost",
      endedBy: step?.number ?? null,
      ...(recoveryStep && { revival: { action: recoveryStep.action, ms: now - recoveryStep.at } }),
      reason,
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
