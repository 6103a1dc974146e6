import type { Network as Conditions } from "../../scenario/model/cluster.ts";
import { Channels } from "../channel.ts";
import type { Links } from "../links.ts";
import { createSeededRandom } from "../random.ts";
import { Timeline } from "../timeline.ts";
import { interleave } from "./interleave.ts";
import type { Address } from "./protocol.ts";

/** Something on its way. */
export interface Envelope<M> {
  readonly from: Address;
  readonly to: Address;
  readonly message: M;
  /** Nothing waits for it, and it is not kept for a receiver that it cannot reach. */
  readonly heartbeat: boolean;
  /** Nothing waits for it either; but it is told, and kept. */
  readonly redundant: boolean;
}

/** Whether something new may come of it. */
export function isAwaited({ heartbeat, redundant }: Pick<Envelope<unknown>, "heartbeat" | "redundant">): boolean {
  return !heartbeat && !redundant;
}

/**
 * Connections between all: in order, nothing lost while both ends are up. What arrives in the same millisecond is
 * handled in an order that is drawn.
 */
export class Network<M> {
  readonly #random: () => number;
  readonly #channels: Channels<Address>;
  readonly #inFlight = new Timeline<Envelope<M>>();
  /** How many of those in flight somebody waits for. */
  #awaited = 0;

  /** @param links what single ones are like; null: all are alike */
  constructor(conditions: Conditions, links: Links | null, onDraw?: () => void) {
    this.#random = createSeededRandom(conditions.seed, onDraw);
    const conditionsOf = links ? (from: Address, to: Address) => links.conditions(from, to) : undefined;
    this.#channels = new Channels(conditions, this.#random, conditionsOf);
  }

  /** Whether nothing is on its way but signs of life. */
  get idle(): boolean {
    return this.#awaited === 0;
  }

  send(now: number, envelope: Envelope<M>): void {
    const due = this.#channels.between(envelope.from, envelope.to).arrivalOverTcp(now, !envelope.heartbeat);
    if (due !== undefined) this.#add(due, envelope);
  }

  /** What waited for its receiver, at once. */
  redeliver(now: number, envelopes: readonly Envelope<M>[]): void {
    for (const envelope of envelopes) this.#add(now, envelope);
  }

  #add(due: number, envelope: Envelope<M>): void {
    if (isAwaited(envelope)) this.#awaited++;
    this.#inFlight.add(due, envelope);
  }

  /** Loses what is on its way to and from a process that is gone. */
  drop(gone: Address): void {
    this.#inFlight.replace((envelope) => {
      if (envelope.from !== gone && envelope.to !== gone) return envelope;
      if (isAwaited(envelope)) this.#awaited--;
      return undefined;
    });
  }

  /** When the next arrives; Infinity when none is on its way. */
  next(): number {
    return this.#inFlight.next();
  }

  /** Takes what arrives next, each connection's in order, the connections among each other in a drawn one. */
  take(): Envelope<M>[] {
    const envelopes = this.#inFlight.take();
    for (const envelope of envelopes) if (isAwaited(envelope)) this.#awaited--;
    if (envelopes.length < 2) return envelopes;
    return interleave(batchesOf(envelopes), this.#random);
  }
}

/** Up to so many envelopes a connection's batch is looked for, which costs less than to keep them in maps. */
const fewEnvelopes = 32;

/** Groups envelopes by connection, in the order of each connection's first envelope. */
function batchesOf<M>(envelopes: readonly Envelope<M>[]): Envelope<M>[][] {
  const batches: Envelope<M>[][] = [];
  const byEnds = envelopes.length > fewEnvelopes ? new Map<Address, Map<Address, Envelope<M>[]>>() : null;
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
