import type { Envelope } from "./network.ts";
import type { Address } from "./protocol.ts";

/** Messages whose receiver is paused or unreachable. */
export class Backlog<M> {
  #envelopes: Envelope<M>[] = [];
  /** For each paused process, the servers that crashed during its pause. */
  readonly #missedCrashes = new Map<Address, number[]>();

  add(envelope: Envelope<M>): void {
    // The receiver's state can change during the delay, so the message may no longer be redundant.
    if (!envelope.heartbeat) this.#envelopes.push({ ...envelope, redundant: false });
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
