import { InputError } from "../../core/errors/input-error.ts";
import type { Action, Cluster, Step } from "../../core/scenario/model/cluster.ts";
import { WaitForecast } from "../../core/simulation/estimate-events.ts";
import { EventQueue } from "../../core/simulation/event-queue.ts";
import { Links } from "../../core/simulation/network-links.ts";
import { createSeededRandom } from "../../core/simulation/seeded-random.ts";
import { zxidsToHex } from "../../core/trace/format/encode-as-ndjson.ts";
import type { ProtocolResult } from "../../core/trace/format/protocol-events.ts";
import type { InitialState, TimerEffect } from "./initial-state.ts";
import { Backlog, type Envelope, isAwaited, Network } from "./network.ts";
import { ProcessAvailability } from "./processes.ts";
import type { Address, ClusterView, Effect, Ensemble, Input, Message, Protocol, UntimedEvent } from "./protocol.ts";
import type { RunListener } from "./reporter.ts";
import { type Emit, Reporter } from "./reporter.ts";
import { Timers } from "./timers.ts";

/** Timers and the network need independent random numbers, so the timers' seed is XORed with this. */
const seedOfTimers = 0x7135;
const seedOfTicks = 0x71c5;
/** The most messages, timeouts and other inputs in one simulation. It stops a protocol that never ends. */
export const maxInputs = 5_000_000;
/** The most trace lines that `wait` and `for` may produce in total, if the caller keeps the trace in memory. */
export const maxKeptWaitLines = 500_000;

/**
 * A resumed server gets its missed messages and timers after this delay. Until then, a leader that was replaced during
 * its pause still answers clients. Real servers can do this too (Curator's Tech Note 10).
 */
const catchUpMs = 1;

/** Simulates a cluster in virtual time for any protocol other than ZooKeeper's own. */
export class ActorSimulation<S, M extends Message, E extends UntimedEvent, O> {
  readonly #protocol: Protocol<S, M, E, O>;
  readonly #cluster: Cluster;
  readonly #ensemble: Ensemble<O>;
  readonly #report: Reporter<M, E>;
  readonly #listener: RunListener | undefined;
  readonly #states: Map<Address, S>;
  readonly #availability: ProcessAvailability;
  readonly #timers: Timers;
  readonly #network: Network<M>;
  readonly #random: () => number;
  readonly #backlog = new Backlog<M>();
  /** The sids of the servers that have just resumed. */
  readonly #catchingUp = new EventQueue<number>();
  /** A heartbeat that was held back can still cause a timeout later, although the state looks final. */
  readonly #holdsMessages: boolean;
  /** From 0 to 1. It is drawn when a timer first needs it. */
  #tickPhase: number | undefined;
  #waitLines = 0;
  #now = 0;
  #lastChangeMs = 0;
  #inputs = 0;

  constructor(
    protocol: Protocol<S, M, E, O>,
    cluster: Cluster,
    initialState: InitialState<S, M, E, O>,
    emit?: Emit,
    listener?: RunListener,
  ) {
    this.#protocol = protocol;
    this.#cluster = cluster;
    this.#ensemble = initialState.ensemble;
    this.#report = new Reporter(emit, listener?.messages !== false);
    this.#listener = listener;
    const onDraw = listener?.onRandomNumber;
    const links = Links.of(cluster);
    this.#holdsMessages =
      links !== null || cluster.steps.some(({ action }) => ["pause", "partition"].includes(action.kind));
    this.#network = new Network(cluster.network, links, onDraw);
    this.#random = createSeededRandom((cluster.network.seed ^ seedOfTimers) >>> 0, onDraw);
    this.#states = new Map(initialState.states);
    this.#availability = new ProcessAvailability(initialState.up, links);
    this.#timers = new Timers(this.#availability.stalled);
    const fractions = new Map<string, number>();
    for (const { address, timer } of initialState.timers) {
      const { together } = timer;
      if (together !== undefined && !fractions.has(together)) fractions.set(together, this.#random());
      this.#setTimer(address, timer, together === undefined ? undefined : fractions.get(together));
    }
  }

  run(step: Step, index: number): void {
    const { action, forMs } = step;
    this.#report.step(this.#now, { ...step, action: this.#asPerformed(action) }, index);
    const begin = this.#now;
    this.#lastChangeMs = begin;
    this.#beginStep(action);
    this.#reportMissingLeader();
    this.#runDueEvents();
    if (action.kind === "wait") this.#advance(index, begin, action.ms);
    if (forMs !== undefined) this.#advance(index, begin, forMs);
    else this.#settle(this.#listener?.untilRest === true && index === this.#cluster.steps.length - 1);
  }

  /** The step's label must not name a server that cannot get the write, because it is down, paused or cut off. */
  #asPerformed(action: Action): Action {
    if (action.kind !== "write" || !action.reach) return action;
    const { runs, reachable } = this.#availability;
    const writers = this.#listWriters();
    const canReceive = (sid: number) => runs(sid) && writers.some((writer) => reachable(writer, sid));
    return writers.length === 0 ? action : { ...action, reach: action.reach.filter(canReceive) };
  }

  /**
   * A crash or partition takes effect before leaders send their pending writes, so some followers may never get them.
   */
  #beginStep(action: Action): void {
    // A leader cannot send its pending writes while it is paused, so it sends them now.
    if (action.kind === "pause") {
      for (const sid of action.sids) if (this.#availability.runs(sid)) this.#dispatch(sid, { kind: "release" });
    }
    if (action.kind !== "write") {
      this.#applyAction(action);
      this.#dispatchToAll({ kind: "release" });
      return;
    }
    this.#dispatchToAll({ kind: "release" });
    this.#applyAction(action);
  }

  #reportMissingLeader(): void {
    if (!this.#listener?.onNoLeader) return;
    const { leader, eligible } = this.#outcome();
    if (leader === null) this.#listener.onNoLeader(eligible);
  }

  #applyAction(action: Action): void {
    switch (action.kind) {
      case "start":
      case "restart":
        for (const sid of action.sids) this.#start(sid, action.kind);
        break;
      case "fail":
        for (const sid of action.sids) this.#crash(sid);
        for (const sid of action.sids) this.#disconnect(sid);
        break;
      case "wipe":
        for (const sid of action.sids) this.#wipe(sid);
        break;
      case "pause":
        for (const sid of action.sids) {
          this.#availability.pause(sid);
          this.#timers.pause(sid, this.#now);
        }
        break;
      case "resume":
        for (const sid of action.sids) {
          this.#availability.resume(sid);
          this.#timers.resume(sid, this.#now);
          this.#catchingUp.add(this.#now + catchUpMs, sid);
        }
        break;
      case "partition":
        this.#availability.partition(action.groups);
        break;
      case "cut":
        this.#availability.cut(action.links);
        break;
      case "heal":
        this.#availability.heal();
        this.#deliverBacklog();
        break;
      case "write":
        this.#write(action.count, action.reach);
        break;
      case "command":
        this.#dispatchToAll({ kind: "command", name: action.name, argument: action.argument });
        break;
      case "wait":
        break;
      default:
        action satisfies never;
    }
  }

  #dispatchToAll(input: Input<M>): void {
    for (const address of this.#states.keys()) if (this.#availability.runs(address)) this.#dispatch(address, input);
  }

  #start(sid: number, reason: "start" | "restart"): void {
    // After a command such as Kafka's `shut-down`, the server still counts as up.
    if (this.#availability.isUp(sid)) {
      this.#crash(sid);
      this.#disconnect(sid);
    }
    this.#availability.start(sid);
    this.#timers.invalidateCache();
    this.#dispatch(sid, { kind: "start", reason });
  }

  #wipe(sid: number): void {
    // As in `#start`, a server that shut down still counts as up.
    if (this.#availability.isUp(sid)) {
      this.#crash(sid);
      this.#disconnect(sid);
    }
    const state = this.#state(sid);
    this.#states.set(sid, this.#protocol.wipe?.(state) ?? state);
  }

  #crash(sid: number): void {
    const state = this.#state(sid);
    const { state: from } = this.#protocol.status(state);
    this.#availability.markDown(sid);
    this.#timers.clear(sid);
    this.#network.drop(sid);
    this.#backlog.drop(sid);
    this.#states.set(sid, this.#protocol.crash(state));
    if (from !== "DOWN") this.#report.crash(this.#now, sid, from);
  }

  /** Paused processes are told when they resume. */
  #disconnect(crashed: number): void {
    for (const address of this.#states.keys()) {
      if (!this.#availability.isUp(address) || !this.#availability.reachable(address, crashed)) continue;
      if (this.#availability.canHandleInput(address)) this.#dispatch(address, { kind: "disconnected", from: crashed });
      else this.#backlog.addMissedCrash(address, crashed);
    }
  }

  #catchUp(sid: number): void {
    if (!this.#availability.catchUp(sid)) return;
    this.#timers.invalidateCache();
    this.#fireDueTimers();
    for (const crashed of this.#backlog.takeMissedCrashes(sid))
      this.#dispatch(sid, { kind: "disconnected", from: crashed });
    this.#deliverBacklog();
  }

  #write(count: number, reach: readonly number[] | undefined): void {
    for (const address of this.#listWriters())
      this.#dispatch(address, { kind: "write", count, ...(reach && { reach }) });
  }

  #listWriters(): Address[] {
    const writers = [...this.#states].filter(
      ([address, state]) => this.#availability.runs(address) && this.#takesWrites(state),
    );
    return writers.map(([address]) => address);
  }

  #takesWrites(state: S): boolean {
    const protocol = this.#protocol;
    return protocol.takesWrites?.(state) ?? protocol.status(state).state === "LEADING";
  }

  #deliverBacklog(): void {
    this.#network.redeliver(
      this.#now,
      this.#backlog.take((envelope) => this.#availability.canDeliver(envelope)),
    );
  }

  #runDueEvents(): void {
    while (this.#nextTime() <= this.#now) {
      if (this.#catchingUp.next() <= this.#now) for (const sid of this.#catchingUp.take()) this.#catchUp(sid);
      if (this.#network.next() <= this.#now) for (const envelope of this.#network.take()) this.#deliver(envelope);
      this.#fireDueTimers();
    }
  }

  #deliver(envelope: Envelope<M>): void {
    if (!this.#availability.isUp(envelope.to)) return;
    if (!this.#availability.canDeliver(envelope)) {
      this.#backlog.add(envelope);
      return;
    }
    if (isAwaited(envelope)) this.#lastChangeMs = this.#now;
    this.#dispatch(envelope.to, { kind: "message", from: envelope.from, message: envelope.message });
  }

  #fireDueTimers(): void {
    for (const { address, name } of this.#timers.take(this.#now)) {
      if (this.#availability.runs(address)) this.#dispatch(address, { kind: "timer", name });
    }
  }

  #dispatch(address: Address, input: Input<M>): void {
    if (++this.#inputs > maxInputs) throw new InputError([{ fault: ["unsettled", maxInputs, this.#now] }]);
    const before = this.#state(address);
    const { state, effects } = this.#protocol.step(before, input);
    if (state !== before) this.#states.set(address, state);
    for (const effect of effects) this.#perform(address, effect);
  }

  #perform(address: Address, effect: Effect<M, E>): void {
    switch (effect.kind) {
      case "send":
        this.#send(address, effect);
        break;
      case "timer":
        this.#setTimer(address, effect);
        break;
      case "cancel":
        this.#timers.cancel(address, effect.name);
        break;
      case "event": {
        if (!effect.redundant) this.#lastChangeMs = this.#now;
        this.#report.event(this.#now, effect.event);
      }
    }
  }

  #send(from: Address, effect: Extract<Effect<M, E>, { kind: "send" }>): void {
    const { to, message } = effect;
    const heartbeat = effect.heartbeat === true;
    // The connection is refused.
    if (!this.#availability.isUp(to)) return;
    if (!heartbeat) this.#report.message(this.#now, from, effect);
    this.#network.send(this.#now, { from, to, message, heartbeat, redundant: effect.redundant === true });
  }

  /** `fraction` selects the delay from the timer's range. By default, it is random. */
  #setTimer(address: Address, timer: TimerEffect<M, E>, fraction?: number): void {
    const { ms, tickMs } = timer;
    const delay = typeof ms === "number" ? ms : ms[0] + Math.floor((fraction ?? this.#random()) * (ms[1] - ms[0] + 1));
    const due = this.#now + delay;
    this.#timers.set(address, timer, this.#now, tickMs === undefined ? due : this.#tickAfter(due, tickMs));
  }

  #tickAfter(time: number, tickMs: number): number {
    this.#tickPhase ??= createSeededRandom(this.#cluster.network.seed ^ seedOfTicks, this.#listener?.onRandomNumber)();
    return time + tickMs - ((time + Math.floor(this.#tickPhase * tickMs)) % tickMs);
  }

  #nextTime(): number {
    return Math.min(this.#network.next(), this.#timers.next(), this.#catchingUp.next());
  }

  #advance(index: number, begin: number, ms: number): void {
    const until = begin + ms;
    const quietMs = this.#protocol.quietMs(this.#ensemble);
    const inputs = new WaitForecast(this.#now, until, quietMs, maxInputs);
    const lines = new WaitForecast(this.#now, until, quietMs, maxKeptWaitLines);
    for (let next = this.#nextTime(); next <= until; next = this.#nextTime()) {
      const linesBefore = this.#report.lines;
      this.#now = next;
      this.#runDueEvents();
      // Skip the first `quietMs`: a large cluster's election may still be running, and can produce millions of lines.
      if (next > begin + quietMs) this.#waitLines += this.#report.lines - linesBefore;
      if (inputs.exceedsLimit(next, this.#inputs, this.#lastChangeMs)) {
        throw new InputError([{ fault: ["waitTooLong", index + 1, ms, maxInputs] }]);
      }
      if (!this.#listener?.keepsEvents) continue;
      if (this.#waitLines > maxKeptWaitLines || lines.exceedsLimit(next, this.#waitLines, this.#lastChangeMs)) {
        throw new InputError([{ fault: ["waitTraceTooLong", index + 1, ms, maxKeptWaitLines] }]);
      }
    }
    this.#now = Math.max(this.#now, until);
  }

  /** Runs until nothing new has happened for `quietMs`, or with `untilRest` until the state can no longer change. */
  #settle(untilRest: boolean): void {
    const quietMs = this.#protocol.quietMs(this.#ensemble);
    for (;;) {
      if (untilRest && this.#lastChangeMs === this.#now && this.#atRest()) break;
      const next = this.#nextTime();
      const quiet = this.#network.idle ? this.#lastChangeMs + quietMs : Number.POSITIVE_INFINITY;
      if (next === Number.POSITIVE_INFINITY) break;
      if (next >= quiet && !this.#timers.hasAwaitedTimer(quiet)) break;
      this.#now = next;
      this.#runDueEvents();
    }
    this.#report.settled(this.#now, this.#outcome().leader);
  }

  #state(address: Address): S {
    const state = this.#states.get(address);
    if (state === undefined) throw new Error(`no actor ${address}`);
    return state;
  }

  #atRest(): boolean {
    const { loss, latency } = this.#cluster.network;
    if (!this.#network.idle || loss > 0 || this.#holdsMessages) return false;
    return this.#protocol.atRest?.(this.#view(), this.#ensemble, latency.max) === true;
  }

  #outcome() {
    return this.#protocol.outcome(this.#view(), this.#ensemble);
  }

  #view(): ClusterView<S> {
    const { runs: running, reachable } = this.#availability;
    return { states: this.#states, running, reachable };
  }

  result(expected: { readonly leader: number | null } | undefined): ProtocolResult {
    const { leader, eligible, ...more } = this.#outcome();
    return {
      type: "result",
      leader,
      eligible,
      messages: this.#report.messages,
      ...(zxidsToHex(more) as typeof more),
      t: this.#now,
      ...(expected && { expect: expected.leader === leader ? "met" : "failed" }),
      servers: this.#cluster.servers.map(({ sid }) => {
        const status = this.#protocol.status(this.#state(sid));
        return { sid, ...(zxidsToHex(status) as typeof status) };
      }),
    };
  }
}
