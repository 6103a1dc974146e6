import type { Network as Conditions } from "../scenario/model/cluster.ts";
import type { Packet } from "../zab/packets.ts";
import { lastZxidOf } from "../zab/transaction-log.ts";
import { epochOf } from "../zxid.ts";
import { EventQueue } from "./event-queue.ts";
import { createSeededRandom } from "./seeded-random.ts";
import type { Node } from "./simulated-server.ts";
import { type Channel, type ChannelConditionsLookup, Channels } from "./tcp-channel.ts";

/** One direction of the connection between a leader and a learner. Packets arrive in order. */
interface LinkDirection {
  readonly to: Node;
  readonly channel: Channel;
  /** Packets that cannot be delivered yet, for example because the receiver is paused or unreachable. */
  readonly waiting: Packet[];
  /** Packets about this zxid and later ones wait until the next step, so that a write reaches only some servers. */
  heldFrom: bigint | null;
}

/** A two-way connection between a leader and a learner. It keeps the order and loses no packets while it is open. */
export interface Link {
  readonly leader: Node;
  readonly learner: Node;
  readonly toLeader: LinkDirection;
  readonly toLearner: LinkDirection;
  open: boolean;
}

interface Transit {
  readonly link: Link;
  readonly stream: LinkDirection;
  readonly packet: Packet;
}

/** XORed with the scenario's seed, so that these packets do not change the random delays of votes. */
const seedOfQuorumNetwork = 0x5ab;

export class QuorumNetwork {
  readonly #channels: Channels<Node>;
  readonly #cut: (from: Node, to: Node) => boolean;
  readonly #inFlight = new EventQueue<Transit>();
  readonly #waiting = new Map<LinkDirection, Link>();

  /**
   * @param cut checks whether packets are currently blocked by a pause or a partition
   * @param conditionsOf per-link conditions; if omitted, all links are the same
   */
  constructor(
    conditions: Conditions,
    cut: (from: Node, to: Node) => boolean,
    conditionsOf?: ChannelConditionsLookup<Node>,
  ) {
    const random = createSeededRandom((conditions.seed ^ seedOfQuorumNetwork) >>> 0);
    this.#channels = new Channels(conditions, random, conditionsOf);
    this.#cut = cut;
  }

  open(leader: Node, learner: Node): Link {
    const stream = (from: Node, to: Node): LinkDirection => {
      return { to, channel: this.#channels.open(from, to), waiting: [], heldFrom: null };
    };
    return { leader, learner, toLeader: stream(learner, leader), toLearner: stream(leader, learner), open: true };
  }

  /** Packets in flight are lost. */
  close(link: Link): void {
    link.open = false;
    for (const stream of [link.toLeader, link.toLearner]) this.#waiting.delete(stream);
  }

  send(now: number, link: Link, to: Node, packet: Packet): void {
    if (!link.open) return;
    const stream = to === link.leader ? link.toLeader : link.toLearner;
    const due = stream.channel.arrivalTimeOverTcp(now, true);
    if (due !== undefined) this.#inFlight.add(due, { link, stream, packet });
  }

  makeFast(): void {
    this.#channels.makeFast();
  }

  nextArrival(): number {
    return this.#inFlight.next();
  }

  /** Removes and returns the packets that arrive next. Those on a blocked connection are buffered instead. */
  arrivals(): { readonly link: Link; readonly to: Node; readonly packet: Packet }[] {
    const readable: { link: Link; to: Node; packet: Packet }[] = [];
    for (const { link, stream, packet } of this.#inFlight.take()) {
      if (!link.open) continue;
      if (stream.waiting.length > 0 || this.#blocked(link, stream, packet)) {
        stream.waiting.push(packet);
        this.#waiting.set(stream, link);
      } else readable.push({ link, to: stream.to, packet });
    }
    return readable;
  }

  /** Schedules the immediate delivery of buffered packets whose connection is no longer blocked. */
  unblock(now: number): void {
    for (const [stream, link] of this.#waiting) {
      const [first] = stream.waiting;
      if (!first || this.#blocked(link, stream, first)) continue;
      this.#waiting.delete(stream);
      for (const packet of stream.waiting.splice(0)) this.#inFlight.add(now, { link, stream, packet });
    }
  }

  #blocked(link: Link, { to, heldFrom }: LinkDirection, packet: Packet): boolean {
    const from = to === link.leader ? link.learner : link.leader;
    return this.#cut(from, to) || (heldFrom !== null && isHeld(packet, heldFrom));
  }

  /** Keeps packets about `from` and later zxids of its epoch from reaching `to`. Null lifts the block. */
  hold(link: Link, to: Node, from: bigint | null): void {
    (to === link.leader ? link.toLeader : link.toLearner).heldFrom = from;
  }
}

function isHeld(packet: Packet, heldFrom: bigint): boolean {
  const zxid = lastZxid(packet);
  return zxid !== undefined && zxid >= heldFrom && epochOf(zxid) === epochOf(heldFrom);
}

/** Returns the last zxid that a packet refers to, or undefined if it is not about a transaction. */
function lastZxid(packet: Packet): bigint | undefined {
  switch (packet.kind) {
    case "PROPOSAL":
    case "INFORM":
      return lastZxidOf(packet.log);
    case "COMMIT":
    case "ACK":
      return packet.zxid;
    default:
      return undefined;
  }
}
