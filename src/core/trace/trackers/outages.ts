import { initialServerStates } from "../cluster/servers.ts";
import type {
  DecideEvent,
  Header,
  ServerState,
  StateEvent,
  StepAction,
  StepEvent,
  TraceEvent,
} from "../format/events.ts";
import { parseStep } from "../parse-step.ts";
import { ActiveTimeClock } from "./active-time.ts";
import { OutageEvidence } from "./outage-evidence.ts";
import { ServingTracker } from "./serving.ts";

/** A period from a failure until a leader serves clients again. */
export interface Outage {
  /** The leader that serves clients after the outage. */
  readonly leader: number;
  /** False if the old leader resumed without an election. */
  readonly hasElection: boolean;
  /** A trace timestamp, like `ended`. */
  readonly began: number;
  readonly ended: number;
  /** Without the time that a simulation idles between steps, so it can be less than `ended - began`. */
  readonly ms: number;
  /** True if the failure itself was earlier than its first sign, such as a timeout. */
  readonly isLowerBound: boolean;
  /** True if a running server had not noticed the failure yet, and so answered reads for part of the time. */
  readonly hadReads: boolean;
  /** The number (from 1) of the scenario step that ended the outage. Null if the cluster recovered by itself. */
  readonly endedBy: number | null;
  /**
   * That step, and the ms from it until clients were served. Omitted if the outage included a `wait` step, because the
   * scenario then sets its length on purpose.
   */
  readonly revival?: Revival;
}

interface Revival {
  readonly action: StepAction;
  readonly ms: number;
  /** Whether a server still answered reads once the servers had reacted to the failure, until this step. */
  readonly hadReadsBefore: boolean;
  /** Whether a server answered reads during `ms`, as a resumed leader does. */
  readonly hadReadsAfter: boolean;
}

/** All outages of a simulation together. */
export interface TimeWithoutService {
  /**
   * How long clients could not write after failures, in ms and in total, as in `compare`. Null if no leader serves at
   * the end. Absent for real logs, for a truncated trace, and with `until: elected`.
   */
  readonly withoutServiceMs: number | null;
  /**
   * The number (from 1) of the last step that had to end an outage, such as a restart, or null if none had to. The time
   * that the ensemble waited for such a step is not part of `withoutServiceMs`.
   */
  readonly withoutServiceUntil: number | null;
}

/** What is known about an outage that has not ended yet. */
interface OpenOutage {
  readonly began: number;
  /** `began` on the `ActiveTimeClock`. */
  readonly beganActiveMs: number;
  readonly isLowerBound: boolean;
  /** The servers that have led or followed ever since the outage began. */
  readonly unaware: Set<number>;
  /** The servers that have won an election since then. */
  readonly elected: Set<number>;
  hadReads: boolean;
  /** Like `hadReads`, but from the last `settled` event until the current step, and in the current step. */
  hadReadsBeforeStep: boolean;
  hadReadsInStep: boolean;
  /** True once a scenario step has ended, so only a later step can end the outage. */
  outlastedStep: boolean;
  hadWaitStep: boolean;
}

/** Undefined where no total is known: logs can hide outages, and with `until: elected` no server gets to serve. */
export function trackSimulatedOutages(header: Header): OutageTracker | undefined {
  if (header.source === "log" || header.cluster["until"] === "elected") return undefined;
  return new OutageTracker(header, initialServerStates(header.cluster));
}

/**
 * Finds the outages of a ZooKeeper trace, event by event. Events with the same timestamp are judged together, so a
 * state that lasts for 0 ms neither begins nor ends an outage, unless a scenario step ends in that state. For
 * real logs, it leaves out each outage whose length they do not show.
 */
export class OutageTracker {
  readonly #serving: ServingTracker;
  /** Undefined for a simulation. */
  readonly #evidence: OutageEvidence | undefined;
  readonly #clock = new ActiveTimeClock();
  readonly #outages: Outage[] = [];
  /** The leader that served clients when the events were last judged. */
  #leader: number | undefined;
  #open: OpenOutage | undefined;
  #isComplete = true;
  /** The timestamp of the events that have not been judged yet. */
  #t = Number.NEGATIVE_INFINITY;
  /** The first of those events in which a server becomes LOOKING. */
  #firstLooking: StateEvent | undefined;
  #step: { readonly number: number; readonly action: StepAction; readonly activeMs: number } | undefined;

  constructor(header: Pick<Header, "source" | "cluster">, states: ReadonlyMap<number, ServerState>) {
    this.#serving = new ServingTracker(header, states);
    if (header.source === "log") this.#evidence = new OutageEvidence(header.cluster, states);
    this.#leader = this.#serving.leader;
  }

  add(event: TraceEvent): void {
    const { type, t } = event;
    // Some traces omit these events, and must still give the same outages.
    if (type === "send" || type === "receive" || type === "timeout") return;
    if (t > this.#t || type === "step" || type === "settled") {
      this.#judge();
      this.#t = t;
    }
    this.#clock.add(event);
    this.#serving.add(event);
    this.#evidence?.add(event);
    if (type === "step") this.#onStep(event);
    else if (type === "state") this.#onState(event);
    else if (type === "settled") this.#onSettled();
    else if (type === "decide" && event.via === "quorum") this.#onElection(event);
  }

  /** For real logs: the other servers hear nothing from `sid`, until its next change of state. */
  silence(sid: number): void {
    this.#serving.silence(sid);
  }

  /** Call this before reading the outages, because the latest events may still begin or end one. */
  finish(): void {
    this.#judge();
  }

  /** Only those that are over. */
  get outages(): readonly Outage[] {
    return this.#outages;
  }

  /** Removes the outages that it returns. */
  take(): Outage[] {
    return this.#outages.splice(0);
  }

  /** False once an outage has been left out. */
  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** A leader has served before, but none does now. */
  get isInOutage(): boolean {
    return this.#open !== undefined;
  }

  /** Call this after the last event. */
  sumUp(): TimeWithoutService {
    this.finish();
    if (this.#leader === undefined) return { withoutServiceMs: null, withoutServiceUntil: null };
    return {
      withoutServiceMs: this.#outages.reduce((sum, { ms }) => sum + ms, 0),
      withoutServiceUntil: this.#outages.findLast(({ endedBy }) => endedBy !== null)?.endedBy ?? null,
    };
  }

  #onStep({ index, action }: StepEvent): void {
    this.#step = { number: index + 1, action, activeMs: this.#clock.now };
    const open = this.#open;
    if (!open) return;
    if (parseStep(action).waitMs !== undefined) open.hadWaitStep = true;
    open.hadReadsBeforeStep ||= open.hadReadsInStep;
    open.hadReadsInStep = false;
  }

  /** In real logs, the winner's own decision may be missing. */
  #onElection({ sid, leader }: DecideEvent): void {
    if (sid === leader || this.#evidence) this.#open?.elected.add(leader);
  }

  #onSettled(): void {
    const open = this.#open;
    if (!open) return;
    open.outlastedStep = true;
    open.hadReadsBeforeStep = this.#serving.isAnyRunning(open.unaware);
    open.hadReadsInStep = false;
  }

  #onState(event: StateEvent): void {
    const { sid, to, reason } = event;
    if (to !== "LOOKING" && to !== "DOWN") return;
    if (to === "LOOKING") this.#firstLooking ??= event;
    this.#open?.unaware.delete(sid);
    this.#open?.elected.delete(sid);
    // Logs can begin with a leader that then times out waiting for a quorum. It never served, so no outage begins.
    if (reason === "quorum-never" && sid === this.#leader) this.#leader = undefined;
  }

  /** Begins or ends an outage if the latest events call for it. */
  #judge(): void {
    const wasServed = this.#leader !== undefined;
    this.#leader = this.#serving.leader;
    if (wasServed && this.#leader === undefined) this.#open = this.#begin();
    this.#firstLooking = undefined;

    const open = this.#open;
    if (this.#leader !== undefined) {
      if (open) this.#record(this.#end(open, this.#leader));
      this.#open = undefined;
      this.#evidence?.clear();
    } else if (open) {
      const hasReads = this.#serving.isAnyRunning(open.unaware);
      open.hadReads ||= hasReads;
      open.hadReadsInStep ||= hasReads;
    }
  }

  #record(outage: Outage): void {
    const length = this.#evidence?.judge(outage) ?? "exact";
    if (length === "exact") this.#outages.push(outage);
    else if (length === "at-least") this.#outages.push({ ...outage, isLowerBound: true });
    else this.#isComplete = false;
  }

  #begin(): OpenOutage {
    const reason = this.#firstLooking?.reason;
    const beginsWithTimeout = reason === "leader-silent" || reason === "quorum-lost";
    return {
      began: this.#t,
      beganActiveMs: this.#clock.now,
      // A server that is only heard to vote has left its leader at some earlier time.
      isLowerBound: beginsWithTimeout || reason === "heard",
      unaware: new Set(this.#serving.serversWithLeader),
      elected: new Set(),
      // The server that timed out answered reads until then.
      hadReads: beginsWithTimeout,
      hadReadsBeforeStep: false,
      hadReadsInStep: false,
      outlastedStep: false,
      hadWaitStep: false,
    };
  }

  #end(open: OpenOutage, leader: number): Outage {
    const { now } = this.#clock;
    const step = open.outlastedStep ? this.#step : undefined;
    const outage: Outage = {
      leader,
      hasElection: open.elected.has(leader),
      began: open.began,
      ended: this.#t,
      ms: now - open.beganActiveMs,
      isLowerBound: open.isLowerBound,
      hadReads: open.hadReads,
      endedBy: step?.number ?? null,
    };
    if (!step || open.hadWaitStep) return outage;
    const reads = { hadReadsBefore: open.hadReadsBeforeStep, hadReadsAfter: open.hadReadsInStep };
    return { ...outage, revival: { action: step.action, ms: now - step.activeMs, ...reads } };
  }
}
