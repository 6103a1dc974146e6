/** A queue of items scheduled in virtual time. Items that are due at the same time keep their insertion order. */
export class EventQueue<T> {
  readonly #buckets = new Map<number, T[]>();
  /** The distinct due times, latest first. */
  #times: number[] = [];

  add(time: number, item: T): void {
    const bucket = this.#buckets.get(time);
    if (bucket) {
      bucket.push(item);
      return;
    }
    this.#buckets.set(time, [item]);
    let at = this.#times.length;
    while (at > 0 && (this.#times[at - 1] ?? 0) < time) at--;
    this.#times.splice(at, 0, time);
  }

  /** Infinity if the queue is empty. */
  next(): number {
    return this.#times.at(-1) ?? Number.POSITIVE_INFINITY;
  }

  /** Removes and returns all items that are due at the earliest time. */
  take(): T[] {
    const time = this.next();
    this.#times.pop();
    const bucket = this.#buckets.get(time) ?? [];
    this.#buckets.delete(time);
    return bucket;
  }

  items(): T[] {
    return [...this.#buckets.values()].flat();
  }

  /** An item is removed if its replacement is undefined. */
  replace(replacement: (item: T) => T | undefined): void {
    for (const time of this.#times) {
      const left = (this.#buckets.get(time) ?? []).map(replacement).filter((item) => item !== undefined);
      if (left.length > 0) this.#buckets.set(time, left);
      else this.#buckets.delete(time);
    }
    this.#times = this.#times.filter((time) => this.#buckets.has(time));
  }
}
