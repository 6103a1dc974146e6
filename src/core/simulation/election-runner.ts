import type { ElectionEffect, ElectionInput } from "../election/effects.ts";
import { type ElectionState, pollMs, proposalNotification } from "../election/election-state.ts";
import { stepElection } from "../election/fast-leader-election.ts";
import type { Notification } from "../election/vote.ts";
import type { StateReason } from "../trace/format/events.ts";
import type { Network } from "./election-network.ts";
import type { ElectionProgress } from "./election-progress.ts";
import { type Clock, electionOf, killProcess, type Node } from "./simulated-server.ts";
import type { TraceReporter } from "./trace-reporter.ts";

interface Surroundings {
  readonly nodes: readonly Node[];
  readonly network: Network;
  readonly clock: Clock;
  /**
   * This class only writes to it. The event loop reads it, to notice that an election is stuck. A "change" is any new
   * state of a server, and "progress" is a new election, a decision or a longer timeout.
   */
  readonly progress: ElectionProgress;
  /** Writes the trace. */
  readonly report: TraceReporter | undefined;
  node(sid: number): Node;
}

/**
 * Runs the election algorithm for every simulated server. In an election, a server has three inputs: the start, a
 * notification and a timeout. For each, `#step` asks the algorithm what to do, and `#perform` does it.
 */
export class ElectionRunner {
  /** The number of notifications handled, including those that servers sent to themselves. */
  notifications = 0;
  readonly #ensemble: Surroundings;
  readonly #onDecided: (node: Node) => void;
  /** A server counts its own vote by receiving it. Those notifications bypass the network. */
  #loopback: Notification[] = [];
  readonly #highestRoundByElection = new Map<number, number>();

  constructor(ensemble: Surroundings, onDecided: (node: Node) => void) {
    this.#ensemble = ensemble;
    this.#onDecided = onDecided;
  }

  startElection(node: Node, reason: StateReason): void {
    const { clock, progress, report } = this.#ensemble;
    const before = electionOf(node);
    progress.noteNewElection(node);
    report?.resetTally(node);
    const effects = this.#step(node, {
      kind: "look",
      zxid: node.history.zxid,
      currentEpoch: node.history.currentEpoch,
    });
    const from = reason === "start" || reason === "restart" ? "DOWN" : before.peerState;
    report?.state(clock.now, node, electionOf(node).logicalClock, from, reason);
    this.#perform(node, before, effects);
  }

  /** A server that is down misses the notification. A paused one keeps it until it resumes. */
  deliver(node: Node, notification: Notification): void {
    if (!node.electionState) return;
    if (node.paused) {
      node.inbox.push(notification);
      return;
    }
    if (this.#timesOutFirst(node)) this.timeOut(node);
    this.notifications++;
    const before = node.electionState;
    const effects = this.#step(node, { kind: "receive", notification });
    this.#ensemble.progress.noteReceived(node, notification, effects);
    this.#perform(node, before, effects, notification);
  }

  /** @param delivered whether some voter has got all of the server's messages. If so, it resends its vote. If not, it reconnects. */
  timeOut(node: Node, delivered = this.#ensemble.network.haveDelivered(node.index)): void {
    const { network, progress } = this.#ensemble;
    const before = electionOf(node);
    node.pollUntil = Number.POSITIVE_INFINITY;
    progress.noteTimeout(node);
    if (!delivered && !before.finalizing) network.connectAll(node.index);
    const effects = this.#step(node, { kind: "timeout", delivered });
    this.#perform(node, before, effects);
    if (electionOf(node).notTimeout !== before.notTimeout) progress.noteProgress();
  }

  #step(node: Node, input: ElectionInput): readonly ElectionEffect[] {
    const { progress } = this.#ensemble;
    progress.countInput();
    const before = electionOf(node);
    const { state, effects } = stepElection(before, input);
    node.electionState = state;
    if (state !== before && input.kind !== "timeout") progress.noteChange();
    return effects;
  }

  /** Writes the effects to the trace, sends the votes and sets the timer. */
  #perform(node: Node, before: ElectionState, effects: readonly ElectionEffect[], notification?: Notification): void {
    const { clock, report } = this.#ensemble;
    report?.effects(clock.now, node, before, effects, notification);
    const state = electionOf(node);
    for (const effect of effects) {
      switch (effect.kind) {
        case "poll":
          node.pollUntil = clock.now + pollMs(state);
          break;
        case "broadcast":
          this.#broadcast(node, proposalNotification(state));
          break;
        case "answer":
          this.#send(node, this.#ensemble.node(effect.to), effect.notification);
          break;
        case "vote":
          this.#noteRound(state);
          break;
        case "decided":
          this.#decide(node, effect.via);
          break;
      }
    }
  }

  #broadcast(node: Node, notification: Notification): void {
    if (node.self.canVote) this.#loopback.push(notification);
    this.#ensemble.network.broadcast(node.index, notification);
  }

  #send(node: Node, to: Node, notification: Notification): void {
    if (to === node) this.#loopback.push(notification);
    else this.#ensemble.network.queue(node.index, to.index, notification);
  }

  #decide(node: Node, via: "quorum" | "joined"): void {
    const { clock, progress, report } = this.#ensemble;
    const { current, logicalClock } = electionOf(node);
    node.pollUntil = Number.POSITIVE_INFINITY;
    node.decided = current;
    progress.noteProgress();
    progress.noteChange();
    report?.state(clock.now, node, logicalClock, "LOOKING", via === "quorum" ? "elected" : "joined");
    this.#onDecided(node);
  }

  #noteRound({ logicalClock, round }: ElectionState): void {
    this.#highestRoundByElection.set(logicalClock, Math.max(round, this.highestRound(logicalClock)));
  }

  /** Returns 0 if no server voted in that election. */
  highestRound(electionEpoch: number): number {
    return this.#highestRoundByElection.get(electionEpoch) ?? 0;
  }

  /**
   * At the maximum interval, the timer wins a tie with a message in the same ms. Every message restarts the timer, so a
   * sender with the same interval could otherwise keep it from ever firing.
   */
  #timesOutFirst(node: Node): boolean {
    if (node.pollUntil !== this.#ensemble.clock.now) return false;
    const { finalizing, notTimeout, self } = electionOf(node);
    return !finalizing && notTimeout === self.maxNotificationInterval;
  }

  // The event loop calls these to find and hand over the inputs that are due.

  deliverArrivals(): void {
    const { network, nodes } = this.#ensemble;
    for (const { to, notification } of network.arrivals()) {
      for (const index of to) this.deliver(nodes[index] as Node, notification);
    }
  }

  get hasLoopback(): boolean {
    return this.#loopback.length > 0;
  }

  deliverLoopback(): void {
    const due = this.#loopback;
    this.#loopback = [];
    for (const notification of due) this.deliver(this.#ensemble.node(notification.from), notification);
  }

  nextTimeout(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const node of this.#ensemble.nodes) if (!node.paused) next = Math.min(next, node.pollUntil);
    return next;
  }

  fireTimeouts(): void {
    const { nodes, clock } = this.#ensemble;
    for (const node of nodes) if (node.pollUntil <= clock.now && !node.paused) this.timeOut(node);
  }

  // These happen to a server outside its election.

  /** When a server begins to serve clients, its stored vote takes the new leader's `epoch` as its peerEpoch. */
  establish(node: Node, epoch: number): void {
    this.#step(node, { kind: "established", epoch });
  }

  crash(node: Node): void {
    const { network, clock, report } = this.#ensemble;
    const { peerState, logicalClock } = electionOf(node);
    const { zxidAfterCrash } = node;
    network.close(node.index);
    killProcess(node);
    report?.state(clock.now, node, logicalClock, peerState, "crash", zxidAfterCrash ?? undefined);
  }

  pause(node: Node): void {
    node.paused = true;
    this.#ensemble.network.pause(node.index);
  }

  resume(node: Node): void {
    node.paused = false;
    this.#ensemble.network.resume(node.index);
    const { inbox } = node;
    node.inbox = [];
    for (const notification of inbox) this.deliver(node, notification);
  }
}
