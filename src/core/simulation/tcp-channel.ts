import type { Network } from "../scenario/model/cluster.ts";
import { defaultNetwork } from "../scenario/model/defaults.ts";

/** Linux's minimum retransmission timeout. */
const retransmissionMs = 200;

export type ChannelConditions = Pick<Network, "latency" | "loss">;

/** Shared by the channels of one network, so that a change also reaches those that are already open. */
interface Override {
  conditions: ChannelConditions | undefined;
}

/**
 * One direction of a connection. It decides each message's latency and whether it is lost, and keeps messages in order.
 */
export class Channel {
  readonly #ownConditions: ChannelConditions;
  readonly #random: () => number;
  readonly #override: Override;
  #lastDue = 0;

  constructor(conditions: ChannelConditions, random: () => number, override: Override) {
    this.#ownConditions = conditions;
    this.#random = random;
    this.#override = override;
  }

  get #conditions(): ChannelConditions {
    return this.#override.conditions ?? this.#ownConditions;
  }

  get hasConstantLatency(): boolean {
    const { min, max } = this.#conditions.latency;
    return min === max;
  }

  losesPacket(): boolean {
    const { loss } = this.#conditions;
    return loss > 0 && this.#random() < loss;
  }

  /** For a message that is not lost. */
  arrival(now: number): number {
    return this.#inOrder(now + this.#latency());
  }

  /** Undefined if the message never arrives. One that `isResent` is retransmitted until it gets through. */
  arrivalTimeOverTcp(now: number, isResent: boolean): number | undefined {
    if (this.#conditions.loss === 1) return undefined;
    let due = now + this.#latency();
    while (this.losesPacket()) {
      if (!isResent) return undefined;
      due += retransmissionMs;
    }
    return this.#inOrder(due);
  }

  #latency(): number {
    const { min, max } = this.#conditions.latency;
    return max > min ? min + Math.floor(this.#random() * (max - min + 1)) : min;
  }

  #inOrder(due: number): number {
    this.#lastDue = Math.max(due, this.#lastDue);
    return this.#lastDue;
  }
}

export type ChannelConditionsLookup<Process> = (from: Process, to: Process) => ChannelConditions;

/** Each channel is created on first use. */
export class Channels<Process> {
  readonly #conditionsOf: ChannelConditionsLookup<Process>;
  readonly #random: () => number;
  readonly #override: Override = { conditions: undefined };
  readonly #bySender = new Map<Process, Map<Process, Channel>>();
  /** With constant latency and no loss, no message can overtake another, so one channel serves all links. */
  readonly #sharedChannel: Channel | undefined;

  /** @param conditionsOf if omitted, all links are the same */
  constructor(conditions: ChannelConditions, random: () => number, conditionsOf?: ChannelConditionsLookup<Process>) {
    this.#conditionsOf = conditionsOf ?? (() => conditions);
    this.#random = random;
    const only = new Channel(conditions, random, this.#override);
    if (!conditionsOf && only.hasConstantLatency && conditions.loss === 0) this.#sharedChannel = only;
  }

  open(from: Process, to: Process): Channel {
    return new Channel(this.#conditionsOf(from, to), this.#random, this.#override);
  }

  /** From now on, every channel has the default latency and loses nothing. */
  makeFast(): void {
    this.#override.conditions = defaultNetwork;
  }

  between(from: Process, to: Process): Channel {
    if (this.#sharedChannel) return this.#sharedChannel;
    const channels = this.#bySender.get(from) ?? new Map<Process, Channel>();
    const channel = channels.get(to) ?? this.open(from, to);
    this.#bySender.set(from, channels.set(to, channel));
    return channel;
  }
}
