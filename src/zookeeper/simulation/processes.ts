import { InputError } from "../../errors/input-error.ts";
import type { StateReason } from "../../trace/format/events.ts";
import { stepElection } from "../election/fast-leader-election.ts";
import type { ElectionEffect, ElectionInput } from "../election/inputs-and-effects.ts";
import type { Notification } from "../election/notification.ts";
import { pollMs, proposalNotification, type ServerState } from "../election/server-state.ts";
import type { Network } from "./network.ts";
import { killProcess, type Node } from "./node.ts";
import { isSettled } from "./settled.ts";
import type { TraceReporter } from "./trace-reporter.ts";

/** Inputs that one step may take: beyond what waiting long needs, and what many servers tell each other. */
export const inputsPerStep = 2_000_000;
export const inputsPerPair = 50;

/** Virtual time, in ms, shared by all that happens in one simulation. */
export interface Clock {
  now: number;
}

/** The servers' processes: gives their elections what happens to them, and does what they want done. */
export class Processes {
  readonly #nodes: readonly Node[];
  readonly #bySid: ReadonlyMap<number, Node>;
  readonly #network: Network;
  readonly #clock: Clock;
  readonly #report: TraceReporter | undefined;
  readonly #onDecided: (node: Node) => void;
  /** Notifications handled, those of servers to themselves among them. */
  notifications = 0;
  /** Notifications of servers to themselves, which never leave the process. */
  #loopback: Notification[] = [];
  /** Maximum number of inputs in one step. */
  readonly maxInputs: number;
  /** When a server last started an election, decided, or lengthened its timeout, in virtual ms. */
  lastNews = 0;
  #inputs = 0;
  /** Counts what changes what anybody knows or may come to know. */
  #changes = 0;
  /** By node: the count of changes when it last sent its vote again. */
  readonly #sentAgainAt: number[];
  /** By node and the sender's sid: what it heard last; kept only where votes may be lost. */
  readonly #heard = new Map<Node, Map<number, Notification>>();
  readonly #rounds = new Map<number, number>();

  /** @param onDecided told when a server has decided on a leader */
  constructor(
    nodes: readonly Node[],
    network: Network,
    clock: Clock,
    report: TraceReporter | undefined,
    onDecided: (node: Node) => void,
  ) {
    this.#nodes = nodes;
    this.#bySid = new Map(nodes.map((node) => [node.sid, node]));
    this.#network = network;
    this.#clock = clock;
    this.#report = report;
    this.#onDecided = onDecided;
    this.maxInputs = inputsPerStep + inputsPerPair * nodes.length ** 2;
    this.#sentAgainAt = new Array(nodes.length).fill(-1);
  }

  /** @param changes whether the step changes what servers may come to know */
  beginStep(changes: boolean): void {
    this.#inputs = 0;
    if (changes) this.#changes++;
  }

  /** Number of inputs handled in this step. */
  get inputs(): number {
    return this.#inputs;
  }

  /** Highest round of the votes cast in that election; 0 when there were none. */
  highestRound(electionEpoch: number): number {
    return this.#rounds.get(electionEpoch) ?? 0;
  }

  /** Whether servers have told themselves something that they have not read yet. */
  get hasOwnMail(): boolean {
    return this.#loopback.length > 0;
  }

  crash(node: Node): void {
    const { peerState, logicalClock } = this.#running(node);
    const { failedWith } = node;
    this.#network.close(node.index);
    killProcess(node);
    this.#report?.state(this.#clock.now, node, logicalClock, peerState, "crash", failedWith ?? undefined);
  }

  pause(node: Node): void {
    node.paused = true;
    this.#network.pause(node.index);
  }

  /** It goes on, and reads what came meanwhile. */
  resume(node: Node): void {
    node.paused = false;
    this.#network.resume(node.index);
    const { inbox } = node;
    node.inbox = [];
    for (const notification of inbox) this.#deliver(node, notification);
  }

  /** The server looks for a leader, from what it has logged. */
  look(node: Node, reason: StateReason): void {
    const from = reason === "start" || reason === "restart" ? "DOWN" : (node.fle?.peerState ?? "DOWN");
    this.lastNews = this.#clock.now;
    this.#heard.delete(node);
    this.#report?.forget(node);
    const input: ElectionInput = { kind: "look", zxid: node.history.zxid, currentEpoch: node.history.currentEpoch };
    const before = this.#running(node);
    const effects = this.#step(node, input);
    this.#report?.state(this.#clock.now, node, this.#running(node).logicalClock, from, reason);
    this.#perform(node, before, effects);
  }

  /** The server serves in that epoch: its vote takes it on. */
  establish(node: Node, epoch: number): void {
    this.#step(node, { kind: "established", epoch });
  }

  #running(node: Node): ServerState {
    if (!node.fle) throw new Error(`server ${node.sid} is down`);
    return node.fle;
  }

  /** Gives a server something and keeps what it becomes. */
  #step(node: Node, input: ElectionInput): readonly ElectionEffect[] {
    if (++this.#inputs > this.maxInputs) {
      throw new InputError([{ fault: ["unsettled", this.maxInputs, this.#clock.now] }]);
    }
    const before = this.#running(node);
    const { state, effects } = stepElection(before, input);
    node.fle = state;
    if (state !== before && input.kind !== "timeout") this.#changes++;
    return effects;
  }

  #deliver(node: Node, notification: Notification): void {
    if (!node.fle) return;
    if (node.paused) {
      node.inbox.push(notification);
      return;
    }
    if (node.pollUntil === this.#clock.now && this.#waitsLongest(node)) this.#timeOut(node);
    this.notifications++;
    if (this.#network.lossy) this.#note(node, notification);
    const before = node.fle;
    this.#perform(node, before, this.#step(node, { kind: "receive", notification }), notification);
  }

  /**
   * Waits that no longer grow can end in the same ms for ever, each put off by what the other server sends at that
   * moment. So a wait of that length that ends now is over before what arrives now is read.
   */
  #waitsLongest({ fle }: Node): boolean {
    return fle !== null && !fle.finalizing && fle.notTimeout === fle.self.maxNotificationInterval;
  }

  #note(node: Node, notification: Notification): void {
    const heard = this.#heard.get(node) ?? new Map<number, Notification>();
    heard.set(notification.from, notification);
    this.#heard.set(node, heard);
  }

  #perform(node: Node, before: ServerState, effects: readonly ElectionEffect[], notification?: Notification): void {
    this.#report?.effects(this.#clock.now, node, before, effects, notification);
    const state = this.#running(node);
    for (const effect of effects) {
      switch (effect.kind) {
        case "poll":
          node.pollUntil = this.#clock.now + pollMs(state);
          break;
        case "broadcast":
          this.#broadcast(node, proposalNotification(state));
          break;
        case "answer":
          this.#send(node, this.#named(effect.to), effect.notification);
          break;
        case "vote":
          this.#noteRound(state.logicalClock, state.round);
          break;
        case "decided":
          this.#decide(node, effect.via);
          break;
      }
    }
  }

  #broadcast(node: Node, notification: Notification): void {
    if (node.voter !== undefined) this.#loopback.push(notification);
    this.#network.broadcast(node.index, notification);
  }

  #noteRound(electionEpoch: number, round: number): void {
    if (round > (this.#rounds.get(electionEpoch) ?? 0)) this.#rounds.set(electionEpoch, round);
  }

  #decide(node: Node, via: "quorum" | "joined"): void {
    node.pollUntil = Number.POSITIVE_INFINITY;
    node.decided = node.fle?.current ?? null;
    this.lastNews = this.#clock.now;
    this.#changes++;
    const { logicalClock } = this.#running(node);
    this.#report?.state(this.#clock.now, node, logicalClock, "LOOKING", via === "quorum" ? "elected" : "joined");
    this.#onDecided(node);
  }

  #send(node: Node, to: Node, notification: Notification): void {
    if (to === node) this.#loopback.push(notification);
    else this.#network.queue(node.index, to.index, notification);
  }

  /** Hands out what arrives at this time. */
  arrive(): void {
    for (const { to, notification } of this.#network.arrivals()) {
      for (const index of to) {
        const node = this.#nodes[index];
        if (node) this.#deliver(node, notification);
      }
    }
  }

  /** Ends the waits that are over. */
  expire(): void {
    for (const node of this.#nodes) {
      if (node.pollUntil <= this.#clock.now && !node.paused) this.#timeOut(node);
    }
  }

  #timeOut(node: Node): void {
    node.pollUntil = Number.POSITIVE_INFINITY;
    this.#sentAgainAt[node.index] = this.#changes;
    const delivered = this.#network.haveDelivered(node.index);
    const before = this.#running(node);
    this.#perform(node, before, this.#step(node, { kind: "timeout", delivered }));
    if (node.fle?.notTimeout !== before.notTimeout) this.lastNews = this.#clock.now;
  }

  /** Hands servers what they told themselves. */
  loop(): void {
    const due = this.#loopback;
    if (due.length === 0) return;
    this.#loopback = [];
    for (const notification of due) this.#deliver(this.#named(notification.from), notification);
  }

  /** When the next wait is over; Infinity when nobody waits. */
  nextTimeout(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const node of this.#nodes) if (!node.paused && node.pollUntil < next) next = node.pollUntil;
    return next;
  }

  /** Whether nothing is left but doubling waits, when nothing is in flight. */
  settled(): boolean {
    return isSettled(
      this.#nodes,
      this.#network,
      (node, sender) => this.#heard.get(node)?.get(sender.sid),
      (node) => this.#sentAgainAt[node.index] === this.#changes,
    );
  }

  #named(sid: number): Node {
    const node = this.#bySid.get(sid);
    if (!node) throw new Error(`no server ${sid}`);
    return node;
  }
}
