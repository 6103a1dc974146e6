import { counterOf, epochOf } from "../../zxid.ts";
import type { Node } from "./node.ts";

/** So many times in a row the same must come again, at equal intervals, until it is taken to go on for ever. */
const enoughTimes = 3;
/** The same where chance has a say in it: then intervals differ, and one day it may come otherwise. */
const enoughDrawn = 50;

/** What all servers are at one moment. */
interface Picture {
  /** Without clocks and epochs, which only grow. */
  readonly text: string;
  readonly clocks: readonly Clock[];
}

interface Clock {
  /** Which servers can have to do with each other, and what is counted: only within these are clocks compared. */
  readonly scale: string;
  readonly value: number;
}

interface Sighting {
  readonly clocks: readonly Clock[];
  readonly t: number;
  /** When it was first seen, and how often it has come again since. */
  readonly first: number;
  readonly times: number;
  readonly interval: number;
}

/**
 * Notices that a step comes to no end: who reaches only some of the others may choose a leader that cannot lead, give up
 * and choose it again, as real servers do, for as long as they are let.
 *
 * What all are is looked at whenever somebody gives up. It is the same again when all votes, states and waits are, but for
 * clocks and epochs: those that grow have grown alike, and those that rest are below them, so that every comparison comes
 * out as before. Waits of servers that only send their votes again do not count: they double.
 */
export class LivelockDetector {
  readonly #nodes: readonly Node[];
  /** In how many ms a server gives up whom it has chosen, if nothing happens; Infinity when it will not. */
  readonly #patienceOf: (node: Node) => number;
  readonly #partOf: ReadonlyMap<Node, number>;
  /** Where chance has a say, for how many ms at least the same must have come again and again; else undefined. */
  readonly #drawnMs: number | undefined;
  readonly #seen = new Map<string, Sighting>();

  /** @param connected whether anything gets from one server to the other, or back */
  constructor(
    nodes: readonly Node[],
    connected: (a: Node, b: Node) => boolean,
    patienceOf: (node: Node) => number,
    drawnMs: number | undefined,
  ) {
    this.#nodes = nodes;
    this.#patienceOf = patienceOf;
    this.#partOf = partsOf(nodes, connected);
    this.#drawnMs = drawnMs;
  }

  /** Somebody has given up, now. Returns after how many ms it all comes again, once that is certain. */
  look(now: number): number | undefined {
    const { text, clocks } = this.#picture(now);
    const before = this.#seen.get(text);
    const interval = now - (before?.t ?? now);
    const isAgain =
      before !== undefined &&
      haveGrownAlike(before.clocks, clocks) &&
      (this.#drawnMs !== undefined || before.times === 0 || interval === before.interval);
    const sighting = isAgain
      ? { clocks, t: now, first: before.first, times: before.times + 1, interval }
      : { clocks, t: now, first: now, times: 0, interval };
    this.#seen.set(text, sighting);
    const { first, times } = sighting;
    if (this.#drawnMs === undefined) return times >= enoughTimes ? interval : undefined;
    return times >= enoughDrawn && now - first >= this.#drawnMs ? Math.round((now - first) / times) : undefined;
  }

  #picture(now: number): Picture {
    const clocks: Clock[] = [];
    const texts = this.#nodes.map((node) => {
      const { fle, history, leader, learner, paused } = node;
      if (!fle || paused) return "";
      const { peerState, proposal, finalizing, logicalClock } = fle;
      const part = this.#partOf.get(node) ?? 0;
      clocks.push({ scale: `election ${part}`, value: logicalClock });
      const epochs = [epochOf(proposal.zxid), proposal.peerEpoch, epochOf(history.zxid), history.acceptedEpoch];
      for (const value of [...epochs, history.currentEpoch]) clocks.push({ scale: `epoch ${part}`, value });
      const wait = finalizing ? node.pollUntil - now : this.#patienceOf(node);
      return [
        ...[peerState, proposal.leader, counterOf(proposal.zxid), counterOf(history.zxid)],
        ...[leader?.stage, learner?.stage, finalizing, this.#drawnMs === undefined && wait],
      ].join();
    });
    return { text: texts.join(" "), clocks };
  }
}

/** Whether those that have grown have grown by the same, and all others of their scale are below them. */
function haveGrownAlike(before: readonly Clock[], after: readonly Clock[]): boolean {
  const scales = new Map<string, { growth: number; least: number; resting: number }>();
  for (const [index, { scale, value }] of before.entries()) {
    const growth = (after[index]?.value ?? value) - value;
    const known = scales.get(scale) ?? { growth: 0, least: Number.POSITIVE_INFINITY, resting: -1 };
    scales.set(scale, known);
    if (growth === 0) known.resting = Math.max(known.resting, value);
    else if (growth < 0 || (known.growth !== 0 && known.growth !== growth)) return false;
    else {
      known.growth = growth;
      known.least = Math.min(known.least, value);
    }
  }
  return [...scales.values()].every(({ least, resting }) => resting <= least);
}

/** The number of the part that each running server is in: servers of different parts never hear of each other. */
function partsOf(nodes: readonly Node[], connected: (a: Node, b: Node) => boolean): Map<Node, number> {
  const parts = new Map<Node, number>();
  const running = nodes.filter(({ fle, paused }) => fle && !paused);
  for (const [number, first] of running.entries()) {
    if (parts.has(first)) continue;
    const open = [first];
    for (let node = open.pop(); node; node = open.pop()) {
      parts.set(node, number);
      for (const other of running) if (!parts.has(other) && connected(node, other)) open.push(other);
    }
  }
  return parts;
}
