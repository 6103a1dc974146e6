import { InputError } from "../../errors/input-error.ts";
import type { StateReason } from "../../trace/format/events.ts";
import type { ElectionEffect, ElectionInput } from "../election/effects.ts";
import { stepElection } from "../election/fast-leader-election.ts";
import {
  decisionNotification,
  observerReply,
  pollMs,
  proposalNotification,
  type ServerState,
} from "../election/server-state.ts";
import { type Notification, sameVote } from "../election/vote.ts";
import type { Network } from "./election-network.ts";
import { type ReplyLoop, ReplyLoopDetector } from "./reply-loop.ts";
import { killProcess, listsAsVoter, type Node } from "./simulated-server.ts";
import type { TraceReporter } from "./trace-reporter.ts";

/**
 * How many notifications and timeouts one scenario step may handle before the simulation gives up. The limit is high
 * enough for long waits, and grows with the cluster (`inputsPerPair`).
 */
export const inputsPerStep = 2_000_000;
export const inputsPerPair = 50;

/** The virtual time in ms, shared by all parts of one simulation. */
export interface Clock {
  now: number;
}

/**
 * Runs the election algorithm for every simulated server. It passes messages and timeouts to the algorithm, then sends
 * the votes and sets the timers that the algorithm asks for.
 */
export class ElectionRunner {
  readonly #nodes: readonly Node[];
  readonly #bySid: ReadonlyMap<number, Node>;
  readonly #network: Network;
  readonly #clock: Clock;
  readonly #report: TraceReporter | undefined;
  readonly #onDecided: (node: Node) => void;
  /** The number of notifications handled, including those that servers sent to themselves. */
  notifications = 0;
  /** Notifications that servers sent to themselves. They bypass the network. */
  #loopback: Notification[] = [];
  /**
   * Maximum number of notifications and timeouts handled in one scenario step. It stops an election that never ends.
   */
  readonly maxInputs: number;
  /** The last time at which any server started an election, chose a leader or lengthened its timeout, in virtual ms. */
  lastProgressMs = 0;
  #inputs = 0;
  /**
   * Counts changes to any election state, except by timeouts. If resending votes leaves it the same, the election is
   * stuck.
   */
  #changes = 0;
  /** If `#changes` still has this value, resending the server's vote had no effect. */
  readonly #changesAtLastTimeout = new Map<Node, number>();
  /** By receiver, then by sender. Recorded only on a lossy network. */
  readonly #lastReceived = new Map<Node, Map<number, Notification>>();
  readonly #rounds = new Map<number, number>();
  /** Only if the member lists differ. On a lossy network, a lost reply ends a loop. */
  readonly #loops: ReplyLoopDetector | undefined;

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
    this.#loops = nodes.some(({ members }) => members) && !network.lossy ? new ReplyLoopDetector() : undefined;
  }

  /**
   * Resets the count of election inputs (notifications and timeouts) when a scenario step begins.
   *
   * @param changes whether the step can affect an election
   */
  beginStep(changes: boolean): void {
    this.#inputs = 0;
    if (changes) this.#noteChange();
  }

  #noteChange(): void {
    this.#changes++;
    this.#loops?.reset();
  }

  get inputs(): number {
    return this.#inputs;
  }

  /** Returns the number of voting rounds in an election, or 0 if no server voted in it. */
  highestRound(electionEpoch: number): number {
    return this.#rounds.get(electionEpoch) ?? 0;
  }

  get hasLoopback(): boolean {
    return this.#loopback.length > 0;
  }

  crash(node: Node): void {
    const { peerState, logicalClock } = this.#running(node);
    const { zxidAfterCrash } = node;
    this.#network.close(node.index);
    killProcess(node);
    this.#report?.state(this.#clock.now, node, logicalClock, peerState, "crash", zxidAfterCrash ?? undefined);
  }

  pause(node: Node): void {
    node.paused = true;
    this.#network.pause(node.index);
  }

  /** Resumes a paused server and delivers the notifications that arrived in the meantime. */
  resume(node: Node): void {
    node.paused = false;
    this.#network.resume(node.index);
    const { inbox } = node;
    node.inbox = [];
    for (const notification of inbox) this.deliver(node, notification);
  }

  startElection(node: Node, reason: StateReason): void {
    const from = reason === "start" || reason === "restart" ? "DOWN" : (node.fle?.peerState ?? "DOWN");
    this.lastProgressMs = this.#clock.now;
    this.#lastReceived.delete(node);
    this.#report?.forget(node);
    const input: ElectionInput = { kind: "look", zxid: node.history.zxid, currentEpoch: node.history.currentEpoch };
    const before = this.#running(node);
    const effects = this.#step(node, input);
    this.#report?.state(this.#clock.now, node, this.#running(node).logicalClock, from, reason);
    this.#perform(node, before, effects);
  }

  /**
   * Updates a server's stored vote when the server starts serving clients. The vote's peerEpoch becomes the new
   * leader's `epoch`.
   */
  establish(node: Node, epoch: number): void {
    this.#step(node, { kind: "established", epoch });
  }

  #running(node: Node): ServerState {
    if (!node.fle) throw new Error(`server ${node.sid} is down`);
    return node.fle;
  }

  #step(node: Node, input: ElectionInput): readonly ElectionEffect[] {
    if (++this.#inputs > this.maxInputs) {
      throw new InputError([{ fault: ["unsettled", this.maxInputs, this.#clock.now] }]);
    }
    const before = this.#running(node);
    const { state, effects } = stepElection(before, input);
    node.fle = state;
    if (state !== before && input.kind !== "timeout") this.#noteChange();
    return effects;
  }

  /** Hands a notification to a server. A paused server keeps it until it resumes. */
  deliver(node: Node, notification: Notification): void {
    if (!node.fle) return;
    if (node.paused) {
      node.inbox.push(notification);
      return;
    }
    if (node.pollUntil === this.#clock.now && this.#hasMaxTimeout(node)) this.timeOut(node);
    this.notifications++;
    if (this.#network.lossy) this.#recordReceived(node, notification);
    const before = node.fle;
    const effects = this.#step(node, { kind: "receive", notification });
    this.#loops?.record(this.#clock.now, node.sid, notification, effects);
    this.#perform(node, before, effects, notification);
  }

  /**
   * At the maximum interval, the timer wins a tie with a message in the same ms. Every message restarts the timer, so a
   * sender with the same interval could otherwise keep it from ever firing.
   */
  #hasMaxTimeout({ fle }: Node): boolean {
    return fle !== null && !fle.finalizing && fle.notTimeout === fle.self.maxNotificationInterval;
  }

  #recordReceived(node: Node, notification: Notification): void {
    const heard = this.#lastReceived.get(node) ?? new Map<number, Notification>();
    heard.set(notification.from, notification);
    this.#lastReceived.set(node, heard);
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
          this.#send(node, this.#nodeOf(effect.to), effect.notification);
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
    if (node.self.canVote) this.#loopback.push(notification);
    this.#network.broadcast(node.index, notification);
  }

  #noteRound(electionEpoch: number, round: number): void {
    if (round > (this.#rounds.get(electionEpoch) ?? 0)) this.#rounds.set(electionEpoch, round);
  }

  #decide(node: Node, via: "quorum" | "joined"): void {
    node.pollUntil = Number.POSITIVE_INFINITY;
    node.decided = node.fle?.current ?? null;
    this.lastProgressMs = this.#clock.now;
    this.#noteChange();
    const { logicalClock } = this.#running(node);
    this.#report?.state(this.#clock.now, node, logicalClock, "LOOKING", via === "quorum" ? "elected" : "joined");
    this.#onDecided(node);
  }

  #send(node: Node, to: Node, notification: Notification): void {
    if (to === node) this.#loopback.push(notification);
    else this.#network.queue(node.index, to.index, notification);
  }

  deliverArrivals(): void {
    for (const { to, notification } of this.#network.arrivals()) {
      for (const index of to) {
        const node = this.#nodes[index];
        if (node) this.deliver(node, notification);
      }
    }
  }

  fireTimeouts(): void {
    for (const node of this.#nodes) {
      if (node.pollUntil <= this.#clock.now && !node.paused) this.timeOut(node);
    }
  }

  /**
   * Fires a server's election timeout.
   *
   * @param delivered the result of QuorumCnxManager.haveDelivered, which decides whether the server resends its vote
   */
  timeOut(node: Node, delivered = this.#network.haveDelivered(node.index)): void {
    node.pollUntil = Number.POSITIVE_INFINITY;
    this.#changesAtLastTimeout.set(node, this.#changes);
    const before = this.#running(node);
    if (!delivered && !before.finalizing) this.#network.connectAll(node.index);
    this.#perform(node, before, this.#step(node, { kind: "timeout", delivered }));
    if (node.fle?.notTimeout !== before.notTimeout) this.lastProgressMs = this.#clock.now;
  }

  deliverLoopback(): void {
    const due = this.#loopback;
    if (due.length === 0) return;
    this.#loopback = [];
    for (const notification of due) this.deliver(this.#nodeOf(notification.from), notification);
  }

  nextTimeout(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const node of this.#nodes) if (!node.paused && node.pollUntil < next) next = node.pollUntil;
    return next;
  }

  /**
   * Returns true if the election is over or stuck. It is stuck if resending the votes would change nothing. Call this
   * only when no notification is in flight.
   */
  settled(): boolean {
    return isSettled(
      this.#nodes,
      this.#network,
      (node, sender) => this.#lastReceived.get(node)?.get(sender.sid),
      (node) => this.#hasResentVote(node),
    );
  }

  #hasResentVote(node: Node): boolean {
    return this.#changesAtLastTimeout.get(node) === this.#changes;
  }

  /**
   * Returns a loop of replies, if it is all that can still happen. If a timeout may yet end the loop, moves the clock
   * and the loop forward to that moment, because the replies until then would only repeat.
   *
   * @param deadline the next timeout of a leader or learner
   */
  followReplyLoop(deadline: number): ReplyLoop | undefined {
    const loops = this.#loops;
    if (!loops) return undefined;
    const inFlight = this.#network
      .inFlight()
      .flatMap(({ to, notification }) =>
        to.flatMap((index) => this.#nodes[index] ?? []).map(({ sid }) => ({ sid, notification })),
      );
    const loop = loops.find(this.#clock.now, inFlight);
    if (!loop) return undefined;
    const free = this.#nodes.filter((node) => isLooking(node) && !loops.holds(node.sid));
    const isStuck = free.every((node) => !node.fle?.finalizing && this.#hasResentVote(node));
    if (isStuck && deadline === Number.POSITIVE_INFINITY) return loop;
    const ms = Math.min(deadline, ...free.map(({ pollUntil }) => pollUntil)) - this.#clock.now;
    if (ms <= 0) return undefined;
    for (const node of this.#nodes) if (loops.holds(node.sid)) node.pollUntil += ms;
    this.#network.delay(ms);
    this.#clock.now += ms;
    loops.reset();
    return undefined;
  }

  #nodeOf(sid: number): Node {
    const node = this.#bySid.get(sid);
    if (!node) throw new Error(`no server ${sid}`);
    return node;
  }
}

function isLooking({ fle, paused }: Node): boolean {
  return fle?.peerState === "LOOKING" && !paused;
}

/** Whether the election is over, or so stuck that resending would change nothing. No notification may be in flight. */
function isSettled(
  nodes: readonly Node[],
  network: Network,
  lastReceived: (node: Node, sender: Node) => Notification | undefined,
  hasResentVote: (node: Node) => boolean,
): boolean {
  const looking = nodes.filter(isLooking);
  if (!looking.every((node) => !node.fle?.finalizing && hasResentVote(node))) return false;
  return !network.lossy || looking.every((node) => allHeard(node));

  function allHeard(node: Node): boolean {
    return nodes.every((other) => {
      if (other === node || !other.fle || other.paused) return true;
      return hasHeard(other, node) && hasHeard(node, other);
    });
  }

  function hasHeard(node: Node, sender: Node): boolean {
    const newest = newestFor(node, sender);
    if (!newest || !network.isLinkIntact(sender.index, node.index)) return true;
    // A sender that is no longer LOOKING only replies to votes. If this server's votes cannot reach it, no reply will
    // come.
    const onlyReplies = sender.fle?.peerState !== "LOOKING" || sender.members?.includes(node.sid) === false;
    if (onlyReplies && !network.isLinkIntact(node.index, sender.index)) return true;
    const last = lastReceived(node, sender);
    return (
      last?.state === newest.state && last.electionEpoch === newest.electionEpoch && sameVote(last.vote, newest.vote)
    );
  }
}

/** Returns the notification that `sender` would send to `node` now, or undefined if it would send none. */
function newestFor(node: Node, sender: Node): Notification | undefined {
  if (!sender.fle) return undefined;
  if (sender.self.canVote && !listsAsVoter(node, sender)) return undefined;
  // An observer or unlisted server receives votes only as replies to its own. It sends those only while it is LOOKING.
  if (!listsAsVoter(sender, node)) {
    return node.fle?.peerState === "LOOKING" && sender.self.canVote ? observerReply(sender.fle) : undefined;
  }
  if (sender.fle.peerState === "LOOKING") return proposalNotification(sender.fle);
  return sender.self.canVote ? decisionNotification(sender.fle) : undefined;
}
