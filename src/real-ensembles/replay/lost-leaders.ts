import type { TimedRecord } from "../logs/server-states/timed-record.ts";

/** A leader's line this many ms before the end of the connection may really be later, because clocks differ. */
const sameBreakMs = 1000;

/** Finds the leaders that closed a follower's connection and have not voted since. They may have stopped, or still lead. */
export class LostLeaders {
  readonly #lostMs = new Map<number, number>();
  readonly #seenMs = new Map<number, number>();
  /** The leaders that a follower has left because of a reconfiguration, which has probably named another. */
  readonly deposed = new Set<number>();

  /** @param leader the leader that the record's server last chose */
  add({ record: { sid, entry, cause }, ms }: TimedRecord, leader: number | null | undefined): void {
    this.#seenMs.set(sid, ms);
    if (entry.kind === "notification" && entry.state === "LEADING") this.#seenMs.set(entry.from, ms);
    if (entry.kind !== "left" || entry.role !== "FOLLOWING" || leader == null) return;
    if (cause?.includes("changes proposed in reconfig")) this.deposed.add(leader);
    // A follower that times out may itself be cut off, which says nothing about its leader.
    if (cause !== undefined && /EOFException|Connection reset/.test(cause)) this.#lostMs.set(leader, ms);
  }

  has(sid: number): boolean {
    const lostMs = this.#lostMs.get(sid);
    const seenMs = this.#seenMs.get(sid);
    return lostMs !== undefined && seenMs !== undefined && seenMs < lostMs - sameBreakMs;
  }
}
