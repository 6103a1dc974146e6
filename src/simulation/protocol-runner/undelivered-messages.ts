import type { Envelope } from "./network.ts";
import type { Address } from "./protocol-interface.ts";

/** Buffers messages whose receiver is paused or cannot be reached from the sender. */
export class Backlog<M> {
  #envelopes: Envelope<M>[] = [];
  /**
   * For each paused process, the servers that crashed during the pause. It learns of the broken connections on
   * resuming.
   */
  readonly #broken = new Map<Address, number[]>();

  /** Buffers a message that cannot be read yet. Heartbeats are dropped. */
  add(envelope: Envelope<M>): void {
    // Clear the `redundant` flag: a message that would have changed nothing on time may have an effect if it arrives
    // late.
    if (!envelope.heartbeat) this.#envelopes.push({ ...envelope, redundant: false });
  }

  /** Removes and returns the messages that can be read now, in order of arrival. */
  take(canRead: (envelope: Envelope<M>) => boolean): Envelope<M>[] {
    const readable = this.#envelopes.filter(canRead);
    this.#envelopes = this.#envelopes.filter((envelope) => !canRead(envelope));
    return readable;
  }

  /** Records that the paused actor must be notified that `gone` has crashed. */
  addBroken(address: Address, gone: number): void {
    this.#broken.set(address, [...(this.#broken.get(address) ?? []), gone]);
  }

  takeBroken(address: Address): readonly number[] {
    const gone = this.#broken.get(address) ?? [];
    this.#broken.delete(address);
    return gone;
  }

  /** Drops all messages to and from a crashed server. */
  drop(gone: number): void {
    this.#broken.delete(gone);
    this.#envelopes = this.#envelopes.filter(({ from, to }) => from !== gone && to !== gone);
  }
}
