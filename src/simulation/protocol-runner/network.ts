import type { Network as Conditions } from "../../scenario/model/cluster.ts";
import { Timeline } from "../event-queue.ts";
import type { Links } from "../network-links.ts";
import { createSeededRandom } from "../seeded-random.ts";
import { Channels } from "../tcp-channel.ts";
import { interleave } from "./interleave-message-queues.ts";
import type { Address } from "./protocol.ts";

export interface Envelope<M> {
  readonly from: Address;
  readonly to: Address;
  readonly message: M;
  /** A step does not wait for heartbeats, and they are dropped if the receiver is unreachable. */
  readonly heartbeat: boolean;
  /** The message has no effect on its receiver, so the step may end before it arrives. */
  readonly redundant: boolean;
}

/** The cluster is not settled while such a message is in flight. */
export function isAwaited({ heartbeat, redundant }: Pick<Envelope<unknown>, "heartbeat" | "redundant">): boolean {
  return !heartbeat && !redundant;
}

/**
 * TCP connections between all processes. Each keeps its messages in order. Messages that arrive in the same millisecond
 * on different connections are delivered in random order.
 */
export class Network<M> {
  readonly #random: () => number;
  readonly #channels: Channels<Address>;
  readonly #inFlight = new Timeline<Envelope<M>>();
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
    const due = this.#channels.between(envelope.from, envelope.to).arrivalTimeOverTcp(now, !envelope.heartbeat);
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
