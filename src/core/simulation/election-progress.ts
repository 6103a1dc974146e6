import type { ElectionEffect } from "../election/effects.ts";
import { decisionNotification, observerReply, proposalNotification } from "../election/election-state.ts";
import { type Notification, sameVote } from "../election/vote.ts";
import { InputError } from "../errors/input-error.ts";
import type { Network } from "./election-network.ts";
import { type ReplyLoop, ReplyLoopDetector } from "./reply-loop.ts";
import { type Clock, electionOf, listsAsVoter, type Node } from "./simulated-server.ts";

/**
 * How many notifications and timeouts one scenario step may handle before the simulation gives up. The limit is high
 * enough for long waits, and grows with the cluster (`inputsPerPair`).
 */
export const inputsPerStep = 2_000_000;
export const inputsPerPair = 50;

/**
 * Tells whether an election still gets anywhere. LOOKING servers resend their votes forever, so an election without a
 * winner never runs out of events. This class only watches, except that it skips the repeats of a reply loop.
 */
export class ElectionProgress {
  /** The notifications and timeouts handled in this scenario step. */
  inputs = 0;
  readonly maxInputs: number;
  /** The last time at which any server started an election, chose a leader or lengthened its timeout, in virtual ms. */
  lastProgressMs = 0;
  readonly #nodes: readonly Node[];
  readonly #network: Network;
  readonly #clock: Clock;
  /**
   * Counts changes to any election state, except by timeouts. If resending votes leaves it the same, the election is
   * stuck.
   */
  #changes = 0;
  /** If `#changes` still has this value, resending the server's vote had no effect. */
  readonly #changesAtLastTimeout = new Map<Node, number>();
  /** By receiver, then by sender. Recorded only on a lossy network. */
  readonly #lastReceived = new Map<Node, Map<number, Notification>>();
  /** Only if the member lists differ. On a lossy network, a lost reply ends a loop. */
  readonly #loops: ReplyLoopDetector | undefined;

  constructor(nodes: readonly Node[], network: Network, clock: Clock) {
    this.#nodes = nodes;
    this.#network = network;
    this.#clock = clock;
    this.maxInputs = inputsPerStep + inputsPerPair * nodes.length ** 2;
    this.#loops = nodes.some(({ members }) => members) && !network.lossy ? new ReplyLoopDetector() : undefined;
  }

  beginStep(canAffectElection: boolean): void {
    this.inputs = 0;
    if (canAffectElection) this.noteChange();
  }

  countInput(): void {
    if (++this.inputs > this.maxInputs) {
      throw new InputError([{ fault: ["unsettled", this.maxInputs, this.#clock.now] }]);
    }
  }

  noteChange(): void {
    this.#changes++;
    this.#loops?.reset();
  }

  noteProgress(): void {
    this.lastProgressMs = this.#clock.now;
  }

  noteNewElection(node: Node): void {
    this.noteProgress();
    this.#lastReceived.delete(node);
  }

  noteTimeout(node: Node): void {
    this.#changesAtLastTimeout.set(node, this.#changes);
  }

  noteReceived(node: Node, notification: Notification, effects: readonly ElectionEffect[]): void {
    this.#loops?.record(this.#clock.now, node.sid, notification, effects);
    if (!this.#network.lossy) return;
    const heard = this.#lastReceived.get(node) ?? new Map<number, Notification>();
    heard.set(notification.from, notification);
    this.#lastReceived.set(node, heard);
  }

  /** Whether the election is over, or so stuck that resending would change nothing. No notification may be in flight. */
  isSettled(): boolean {
    const looking = this.#nodes.filter(isLooking);
    if (!looking.every((node) => this.#isStuck(node))) return false;
    return !this.#network.lossy || looking.every((node) => this.#hasExchangedAllVotes(node));
  }

  #isStuck(node: Node): boolean {
    return !node.electionState?.finalizing && this.#changesAtLastTimeout.get(node) === this.#changes;
  }

  #hasExchangedAllVotes(node: Node): boolean {
    return this.#nodes.every((other) => {
      if (other === node || !other.electionState || other.paused) return true;
      return this.#hasHeard(other, node) && this.#hasHeard(node, other);
    });
  }

  #hasHeard(node: Node, sender: Node): boolean {
    const newest = newestFor(node, sender);
    if (!newest || !this.#network.isLinkIntact(sender.index, node.index)) return true;
    // A sender only replies if it has decided, or if this server is not one of its voters. If this server's votes
    // cannot reach it, no reply will come.
    const onlyReplies = sender.electionState?.peerState !== "LOOKING" || !listsAsVoter(sender, node);
    if (onlyReplies && !this.#network.isLinkIntact(node.index, sender.index)) return true;
    const last = this.#lastReceived.get(node)?.get(sender.sid);
    return (
      last?.state === newest.state && last.electionEpoch === newest.electionEpoch && sameVote(last.vote, newest.vote)
    );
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
    const isStuck = free.every((node) => this.#isStuck(node));
    if (isStuck && deadline === Number.POSITIVE_INFINITY) return loop;
    const ms = Math.min(deadline, ...free.map(({ pollUntil }) => pollUntil)) - this.#clock.now;
    if (ms <= 0) return undefined;
    for (const node of this.#nodes) if (loops.holds(node.sid)) node.pollUntil += ms;
    this.#network.delay(ms);
    this.#clock.now += ms;
    loops.reset();
    return undefined;
  }
}

function isLooking({ electionState, paused }: Node): boolean {
  return electionState?.peerState === "LOOKING" && !paused;
}

/** Returns the notification that `sender` would send to `node` now, or undefined if it would send none. */
function newestFor(node: Node, sender: Node): Notification | undefined {
  const state = electionOf(sender);
  if (sender.self.canVote && !listsAsVoter(node, sender)) return undefined;
  // An observer or unlisted server receives votes only as replies to its own. It sends those only while it is LOOKING.
  if (!listsAsVoter(sender, node)) {
    return electionOf(node).peerState === "LOOKING" && sender.self.canVote ? observerReply(state) : undefined;
  }
  if (state.peerState === "LOOKING") return proposalNotification(state);
  return sender.self.canVote ? decisionNotification(state) : undefined;
}
