import { counterOf, epochOf } from "../../zxid.ts";
import type { Node } from "./simulated-server.ts";

/**
 * How many times the cluster's state must repeat at equal intervals before it counts as a livelock. Applies only if
 * latency and loss are not random.
 */
const minRepeats = 3;
/**
 * How often the cluster must return to the same state to count as a livelock, if latency or loss is random. The number
 * is high because a different random delay can still break the cycle.
 */
const minRandomRepeats = 50;

/** The state of all servers at one moment. */
interface ClusterSample {
  /**
   * The state of all servers as a string, so that two moments can be compared. It leaves out the epochs, because they
   * keep rising even if the same election repeats forever.
   */
  readonly text: string;
  readonly clocks: readonly EpochCounter[];
}

interface EpochCounter {
  /**
   * Epochs are compared only within one group. The group name is the kind of epoch plus the number of the network
   * partition. For example, "election 0" holds the electionEpochs of the servers in partition 0.
   */
  readonly group: string;
  readonly value: number;
}

interface Sighting {
  readonly clocks: readonly EpochCounter[];
  readonly t: number;
  /**
   * When the cluster first reached the state that it now keeps returning to, in virtual ms. Reset if the pattern
   * breaks.
   */
  readonly first: number;
  readonly times: number;
  readonly interval: number;
}

/**
 * Detects a livelock, in which the same elections repeat forever, as when a server keeps choosing an unreachable
 * leader. It looks for a repeated cluster state, and allows for epochs and timeouts that keep growing.
 */
export class LivelockDetector {
  readonly #nodes: readonly Node[];
  /**
   * Returns the ms until a server's next timeout as a leader, follower or observer. Returns Infinity if none is
   * pending.
   */
  readonly #timeUntilTimeout: (node: Node) => number;
  readonly #componentOf: ReadonlyMap<Node, number>;
  /**
   * With random latency or loss, elections must keep repeating for at least this many ms to count as a livelock.
   * Undefined if the network is not random.
   */
  readonly #minLivelockMs: number | undefined;
  readonly #seen = new Map<string, Sighting>();

  /** @param connected checks whether two servers can communicate in at least one direction */
  constructor(
    nodes: readonly Node[],
    connected: (a: Node, b: Node) => boolean,
    timeUntilTimeout: (node: Node) => number,
    minRandomMs: number | undefined,
  ) {
    this.#nodes = nodes;
    this.#timeUntilTimeout = timeUntilTimeout;
    this.#componentOf = findComponents(nodes, connected);
    this.#minLivelockMs = minRandomMs;
  }

  /**
   * Checks whether the cluster keeps repeating the same elections. Call it after a server has given up on its leader.
   * Returns the time between repetitions in ms, or undefined if no livelock is detected.
   */
  check(now: number): number | undefined {
    const { text, clocks } = this.#sample(now);
    const before = this.#seen.get(text);
    const interval = now - (before?.t ?? now);
    const isAgain =
      before !== undefined &&
      haveGrownEvenly(before.clocks, clocks) &&
      (this.#minLivelockMs !== undefined || before.times === 0 || interval === before.interval);
    const sighting = isAgain
      ? { clocks, t: now, first: before.first, times: before.times + 1, interval }
      : { clocks, t: now, first: now, times: 0, interval };
    this.#seen.set(text, sighting);
    const { first, times } = sighting;
    if (this.#minLivelockMs === undefined) return times >= minRepeats ? interval : undefined;
    return times >= minRandomRepeats && now - first >= this.#minLivelockMs
      ? Math.round((now - first) / times)
      : undefined;
  }

  #sample(now: number): ClusterSample {
    const clocks: EpochCounter[] = [];
    const texts = this.#nodes.map((node) => {
      const { fle, history, leader, learner, paused } = node;
      if (!fle || paused) return "";
      const { peerState, proposal, finalizing, logicalClock } = fle;
      const part = this.#componentOf.get(node) ?? 0;
      clocks.push({ group: `election ${part}`, value: logicalClock });
      const epochs = [epochOf(proposal.zxid), proposal.peerEpoch, epochOf(history.zxid), history.acceptedEpoch];
      for (const value of [...epochs, history.currentEpoch]) clocks.push({ group: `epoch ${part}`, value });
      const wait = finalizing ? node.pollUntil - now : this.#timeUntilTimeout(node);
      return [
        ...[peerState, proposal.leader, counterOf(proposal.zxid), counterOf(history.zxid)],
        ...[leader?.stage, learner?.stage, finalizing, this.#minLivelockMs === undefined && wait],
      ].join();
    });
    return { text: texts.join(" "), clocks };
  }
}

/**
 * Compares the servers' epochs at two moments, to see whether the same election may be repeating. Returns true if both
 * of these hold:
 * - All epochs that changed rose by the same amount.
 * - No unchanged epoch was higher than one that rose.
 *
 * Example: from [1, 3, 4] to [1, 5, 6].
 */
function haveGrownEvenly(before: readonly EpochCounter[], after: readonly EpochCounter[]): boolean {
  const scales = new Map<string, { growth: number; lowestGrown: number; highestUnchanged: number }>();
  for (const [index, { group, value }] of before.entries()) {
    const growth = (after[index]?.value ?? value) - value;
    const known = scales.get(group) ?? { growth: 0, lowestGrown: Number.POSITIVE_INFINITY, highestUnchanged: -1 };
    scales.set(group, known);
    if (growth === 0) known.highestUnchanged = Math.max(known.highestUnchanged, value);
    else if (growth < 0 || (known.growth !== 0 && known.growth !== growth)) return false;
    else {
      known.growth = growth;
      known.lowestGrown = Math.min(known.lowestGrown, value);
    }
  }
  return [...scales.values()].every(({ lowestGrown, highestUnchanged }) => highestUnchanged <= lowestGrown);
}

/** Maps each running server to the number of its network partition. Connected servers get the same number. */
function findComponents(nodes: readonly Node[], connected: (a: Node, b: Node) => boolean): Map<Node, number> {
  const componentByNode = new Map<Node, number>();
  const running = nodes.filter(({ fle, paused }) => fle && !paused);
  for (const [number, first] of running.entries()) {
    if (componentByNode.has(first)) continue;
    const open = [first];
    for (let node = open.pop(); node; node = open.pop()) {
      componentByNode.set(node, number);
      for (const other of running) if (!componentByNode.has(other) && connected(node, other)) open.push(other);
    }
  }
  return componentByNode;
}
