import type { Network as Conditions } from "../../scenario/model/cluster.ts";
import { type Channel, type ChannelConditionsLookup, Channels } from "../../simulation/channel.ts";
import { createSeededRandom } from "../../simulation/random.ts";
import { Timeline } from "../../simulation/timeline.ts";
import { epochOf } from "../../zxid.ts";
import { lastZxidOf } from "../zab/log.ts";
import type { Packet } from "../zab/packets.ts";
import type { Node } from "./node.ts";

/** One direction of a connection; what travels in it arrives in order. */
interface Stream {
  readonly to: Node;
  readonly channel: Channel;
  /** What has come so far that its receiver, paused or out of reach, has not read. */
  readonly waiting: Packet[];
  /** Transactions from that zxid on do not arrive before the next step, nor does what is behind them. */
  heldFrom: bigint | null;
}

/** A connection between a leader and one who follows it: both ways, in order, nothing lost while it stands. */
export interface Link {
  readonly leader: Node;
  readonly learner: Node;
  readonly toLeader: Stream;
  readonly toLearner: Stream;
  /** False once either side has closed it. */
  open: boolean;
}

interface Transit {
  readonly link: Link;
  readonly stream: Stream;
  readonly packet: Packet;
}

/** Sets what links draw apart from what notifications draw: elections are the same with and without what follows. */
const seedOfQuorumNetwork = 0x5ab;

/** The connections of leaders with those who follow them, and what is on its way in them. */
export class QuorumNetwork {
  readonly #channels: Channels<Node>;
  readonly #cut: (from: Node, to: Node) => boolean;
  readonly #inFlight = new Timeline<Transit>();
  readonly #waiting = new Map<Stream, Link>();

  /**
   * @param cut whether nothing gets from one server to the other now: one is paused, or they are apart
   * @param conditionsOf what single links are like; absent: all are alike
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
    const stream = (from: Node, to: Node): Stream => {
      return { to, channel: this.#channels.open(from, to), waiting: [], heldFrom: null };
    };
    return { leader, learner, toLeader: stream(learner, leader), toLearner: stream(leader, learner), open: true };
  }

  /** Either side closes it: what is on its way is lost. */
  close(link: Link): void {
    link.open = false;
    for (const stream of [link.toLeader, link.toLearner]) this.#waiting.delete(stream);
  }

  send(now: number, link: Link, to: Node, packet: Packet): void {
    if (!link.open) return;
    const stream = to === link.leader ? link.toLeader : link.toLearner;
    const due = stream.channel.arrivalOverTcp(now, true);
    if (due !== undefined) this.#inFlight.add(due, { link, stream, packet });
  }

  /** When the next packet arrives; Infinity when none is on its way. */
  nextArrival(): number {
    return this.#inFlight.next();
  }

  /** Takes what arrives next; what its receiver cannot read yet waits. */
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

  /** What has waited and can be read now arrives at once. */
  unblock(now: number): void {
    for (const [stream, link] of this.#waiting) {
      const [first] = stream.waiting;
      if (!first || this.#blocked(link, stream, first)) continue;
      this.#waiting.delete(stream);
      for (const packet of stream.waiting.splice(0)) this.#inFlight.add(now, { link, stream, packet });
    }
  }

  #blocked(link: Link, { to, heldFrom }: Stream, packet: Packet): boolean {
    const from = to === link.leader ? link.learner : link.leader;
    return this.#cut(from, to) || (heldFrom !== null && isFrom(heldFrom, lastZxid(packet)));
  }

  /** Holds back, in that direction, all that is about transactions from that zxid on; null: nothing any more. */
  hold(link: Link, to: Node, from: bigint | null): void {
    (to === link.leader ? link.toLeader : link.toLearner).heldFrom = from;
  }
}

/** Whether a transaction is of the same epoch, and so of the same leader, and not before the first. */
function isFrom(first: bigint, zxid: bigint): boolean {
  return zxid >= first && epochOf(zxid) === epochOf(first);
}

/** The last transaction that a packet is about; -1 when it is about none. */
function lastZxid(packet: Packet): bigint {
  switch (packet.kind) {
    case "PROPOSAL":
    case "INFORM":
      return lastZxidOf(packet.log);
    case "COMMIT":
    case "ACK":
      return packet.zxid;
    default:
      return -1n;
  }
}
