import type { Envelope } from "./network.ts";
import type { Address } from "./protocol.ts";

/** Buffers messages whose receiver is paused or cannot be reached from the sender. */
export class Backlog<M> {
  #envelopes: Envelope<M>[] = [];
  /**
   * For each paused process, the servers that have crashed during its pause. The process is notified when it resumes.
   */
  readonly #missedCrashes = new Map<Address, number[]>();

  /** Queues a message for a receiver that is paused or unreachable. Heartbeats are never queued. */
  add(envelope: Envelope<M>): void {
    // The sender may have marked the message as having no effect (`redundant`). Clear that mark, because the receiver's
    // state can change before the delayed message arrives.
    if (!envelope.heartbeat) this.#envelopes.push({ ...envelope, redundant: false });
  }

  /** Removes and returns the buffered messages that their receivers can now read, in order of arrival. */
  take(canRead: (envelope: Envelope<M>) => boolean): Envelope<M>[] {
    const readable = this.#envelopes.filter(canRead);
    this.#envelopes = this.#envelopes.filter((envelope) => !canRead(envelope));
    return readable;
  }

  /** Remembers a server's crash, so that the paused process at `address` can be told when it resumes. */
  addMissedCrash(address: Address, crashed: number): void {
    this.#missedCrashes.set(address, [...(this.#missedCrashes.get(address) ?? []), crashed]);
  }

  takeMissedCrashes(address: Address): readonly number[] {
    const crashed = this.#missedCrashes.get(address) ?? [];
    this.#missedCrashes.delete(address);
    return crashed;
  }

  /** Drops all messages to and from a crashed server. */
  drop(crashed: number): void {
    this.#missedCrashes.delete(crashed);
    this.#envelopes = this.#envelopes.filter(({ from, to }) => from !== crashed && to !== crashed);
  }
}
