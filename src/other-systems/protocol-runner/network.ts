import type { Network as Conditions } from "../../core/scenario/model/cluster.ts";
import { EventQueue } from "../../core/simulation/event-queue.ts";
import type { Links } from "../../core/simulation/network-links.ts";
import { createSeededRandom } from "../../core/simulation/seeded-random.ts";
import { Channels } from "../../core/simulation/tcp-channel.ts";
import type { Address } from "./protocol.ts";

export interface Envelope<M> {
  readonly from: Address;
  readonly to: Address;
  readonly message: M;
  /** A step does not wait for heartbeats, and most are dropped if the receiver is unreachable. See `isResent`. */
  readonly heartbeat: boolean;
  /** The message has no effect on its receiver, so the step may end before it arrives. */
  readonly redundant: boolean;
}

/** The cluster is not settled while such a message is in flight. */
export function isAwaited({ heartbeat, redundant }: Pick<Envelope<unknown>, "heartbeat" | "redundant">): boolean {
  return !heartbeat && !redundant;
}

/** A lost heartbeat is soon repeated anyway, but a ZooKeeper client cannot afford to lose a single ping. */
function isResent({ heartbeat, from, to }: Envelope<unknown>): boolean {
  return !heartbeat || from === "zookeeper" || to === "zookeeper";
}

/**
 * TCP connections between all processes. Each keeps its messages in order. Messages that arrive in the same millisecond
 * on different connections are delivered in random order.
 */
export class Network<M> {
  readonly #random: () => number;
  readonly #channels: Channels<Address>;
  readonly #inFlight = new EventQueue<Envelope<M>>();
  #awaited = 0;

  constructor(conditions: Conditions, links: Links | null, onDraw?: () => void) {
    this.#random = createSeededRandom(conditions.seed, onDraw);
    const conditionsOf = links ? (from: Address, to: Address) => links.conditions(from, to) : undefined;
    this.#channels = new Channels(conditions, this.#random, conditionsOf);
  }

  get idle(): boolean {
    return this.#awaited === 0;
  }

  send(now: number, envelope: Envelope<M>): void {
    const due = this.#channels.between(envelope.from, envelope.to).arrivalTimeOverTcp(now, isResent(envelope));
    if (due !== undefined) this.#add(due, envelope);
  }

  /** For messages that were held back because their receiver was paused or unreachable. */
  redeliver(now: number, envelopes: readonly Envelope<M>[]): void {
    for (const envelope of envelopes) this.#add(now, envelope);
  }

  #add(due: number, envelope: Envelope<M>): void {
    if (isAwaited(envelope)) this.#awaited++;
    this.#inFlight.add(due, envelope);
  }

  drop(crashed: Address): void {
    this.#inFlight.replace((envelope) => {
      if (envelope.from !== crashed && envelope.to !== crashed) return envelope;
      if (isAwaited(envelope)) this.#awaited--;
      return undefined;
    });
  }

  next(): number {
    return this.#inFlight.next();
  }

  take(): Envelope<M>[] {
    const envelopes = this.#inFlight.take();
    for (const envelope of envelopes) if (isAwaited(envelope)) this.#awaited--;
    if (envelopes.length < 2) return envelopes;
    return interleave(groupByConnection(envelopes), this.#random);
  }
}

/** Up to this many messages, a linear search is faster than building maps. */
const maxLinearSearchLength = 32;

function groupByConnection<M>(envelopes: readonly Envelope<M>[]): Envelope<M>[][] {
  const batches: Envelope<M>[][] = [];
  const byEnds = envelopes.length > maxLinearSearchLength ? new Map<Address, Map<Address, Envelope<M>[]>>() : null;
  for (const envelope of envelopes) {
    const { from, to } = envelope;
    const batch = byEnds ? byEnds.get(from)?.get(to) : batches.find((one) => one[0]?.from === from && one[0].to === to);
    if (batch) {
      batch.push(envelope);
      continue;
    }
    const added = [envelope];
    batches.push(added);
    byEnds?.set(from, (byEnds.get(from) ?? new Map<Address, Envelope<M>[]>()).set(to, added));
  }
  return batches;
}

/** Merges non-empty queues in random order, but keeps the order within each. Calls `random` once per item. */
export function interleave<T>(queues: readonly (readonly T[])[], random: () => number): T[] {
  const count = queues.length;
  // A Fenwick tree, which finds the nth non-empty queue in O(log n) time.
  const nonEmptyQueueTree = [0];
  const taken: number[] = [];
  for (let i = 1; i <= count; i++) {
    nonEmptyQueueTree.push(i & -i);
    taken.push(0);
  }
  const firstStride = 1 << (31 - Math.clz32(count));
  const merged: T[] = [];
  for (let left = count; left > 0;) {
    let skip = Math.floor(random() * left);
    let at = 0;
    for (let stride = firstStride; stride > 0; stride >>= 1) {
      if (at + stride > count) continue;
      const within = nonEmptyQueueTree[at + stride] as number;
      if (within > skip) continue;
      skip -= within;
      at += stride;
    }
    const queue = queues[at] as readonly T[];
    const next = taken[at] as number;
    merged.push(queue[next] as T);
    taken[at] = next + 1;
    if (next + 1 < queue.length) continue;
    left--;
    for (let i = at + 1; i <= count; i += i & -i) nonEmptyQueueTree[i] = (nonEmptyQueueTree[i] as number) - 1;
  }
  return merged;
}

/** Messages whose receiver is paused or unreachable. */
export class Backlog<M> {
  #envelopes: Envelope<M>[] = [];
  /** For each paused process, the servers that crashed during its pause. */
  readonly #missedCrashes = new Map<Address, number[]>();

  add(envelope: Envelope<M>): void {
    if (!isResent(envelope)) return;
    const { heartbeat, from, to } = envelope;
    // Only the latest ping matters, so a long partition does not fill the backlog.
    if (heartbeat) {
      const older = this.#envelopes.findIndex((one) => one.heartbeat && one.from === from && one.to === to);
      if (older >= 0) this.#envelopes.splice(older, 1);
    }
    // The receiver's state can change during the delay, so the message may no longer be redundant.
    this.#envelopes.push({ ...envelope, redundant: false });
  }

  take(canRead: (envelope: Envelope<M>) => boolean): Envelope<M>[] {
    const readable = this.#envelopes.filter(canRead);
    this.#envelopes = this.#envelopes.filter((envelope) => !canRead(envelope));
    return readable;
  }

  addMissedCrash(address: Address, crashed: number): void {
    this.#missedCrashes.set(address, [...(this.#missedCrashes.get(address) ?? []), crashed]);
  }

  takeMissedCrashes(address: Address): readonly number[] {
    const crashed = this.#missedCrashes.get(address) ?? [];
    this.#missedCrashes.delete(address);
    return crashed;
  }

  drop(crashed: number): void {
    this.#missedCrashes.delete(crashed);
    this.#envelopes = this.#envelopes.filter(({ from, to }) => from !== crashed && to !== crashed);
  }
}
