import type { Network } from "../scenario/model/cluster.ts";

/** TCP sends again what got lost, not before that many ms (the least retransmission timeout of Linux). */
const retransmissionMs = 200;

/** What happens to messages on their way. */
export type ChannelConditions = Pick<Network, "latency" | "loss">;

/**
 * One direction of a connection: how long a message takes, and whether it gets lost. What arrives does so in the order in
 * which it was sent.
 */
export class Channel {
  readonly #conditions: ChannelConditions;
  readonly #random: () => number;
  #lastDue = 0;

  constructor(conditions: ChannelConditions, random: () => number) {
    this.#conditions = conditions;
    this.#random = random;
  }

  /** Whether all messages take equally long. */
  get isSteady(): boolean {
    const { min, max } = this.#conditions.latency;
    return min === max;
  }

  /** Whether a message that is sent once gets lost. */
  loses(): boolean {
    const { loss } = this.#conditions;
    return loss > 0 && this.#random() < loss;
  }

  /** When a message arrives that is sent now and does not get lost, in ms of virtual time. */
  arrival(now: number): number {
    return this.#inOrder(now + this.#latency());
  }

  /**
   * When a message arrives that is sent now, in ms of virtual time; undefined when it never does.
   *
   * @param isResent whether TCP sends it again until it gets through
   */
  arrivalOverTcp(now: number, isResent: boolean): number | undefined {
    if (this.#conditions.loss === 1) return undefined;
    let due = now + this.#latency();
    while (this.loses()) {
      if (!isResent) return undefined;
      due += retransmissionMs;
    }
    return this.#inOrder(due);
  }

  #latency(): number {
    const { min, max } = this.#conditions.latency;
    return max > min ? min + Math.floor(this.#random() * (max - min + 1)) : min;
  }

  /** Not before what was sent earlier. */
  #inOrder(due: number): number {
    this.#lastDue = Math.max(due, this.#lastDue);
    return this.#lastDue;
  }
}

/** What the channel from a process to another is like, where single ones are not as all others. */
export type ChannelConditionsLookup<Process> = (from: Process, to: Process) => ChannelConditions;

/** The channels between the processes of a simulation, each made when it is first used. */
export class Channels<Process> {
  readonly #conditionsOf: ChannelConditionsLookup<Process>;
  readonly #random: () => number;
  readonly #bySender = new Map<Process, Map<Process, Channel>>();
  /** Where nothing is drawn, nothing can overtake, and one channel does for all. */
  readonly #only: Channel | undefined;

  /** @param conditionsOf absent: all are alike */
  constructor(conditions: ChannelConditions, random: () => number, conditionsOf?: ChannelConditionsLookup<Process>) {
    this.#conditionsOf = conditionsOf ?? (() => conditions);
    this.#random = random;
    const only = new Channel(conditions, random);
    if (!conditionsOf && only.isSteady && conditions.loss === 0) this.#only = only;
  }

  /** A new one, on which nothing has been sent. */
  open(from: Process, to: Process): Channel {
    return new Channel(this.#conditionsOf(from, to), this.#random);
  }

  /** The one from a process to another. */
  between(from: Process, to: Process): Channel {
    if (this.#only) return this.#only;
    const channels = this.#bySender.get(from) ?? new Map<Process, Channel>();
    const channel = channels.get(to) ?? this.open(from, to);
    this.#bySender.set(from, channels.set(to, channel));
    return channel;
  }
}
