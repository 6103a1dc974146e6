/** Stores one value per server, such as its state, and how that value changes from event to event. */
export class ServerTimeline<T> {
  readonly #changes: Map<number, { readonly from: number; readonly value: T }[]>;

  /** @param before the initial values, by sid */
  constructor(before: Iterable<readonly [number, T]>) {
    this.#changes = new Map([...before].map(([sid, value]) => [sid, [{ from: 0, value }]]));
  }

  /** Records a server's new value after the event at `index`. Indexes must not decrease. */
  change(sid: number, index: number, value: T): void {
    const changes = this.#changes.get(sid);
    if (changes) changes.push({ from: index + 1, value });
    else this.#changes.set(sid, [{ from: index + 1, value }]);
  }

  /**
   * Returns a server's value just before the event at `index`, or undefined if it has none yet.
   *
   * @param index an event index, or the number of events for the end of the trace
   */
  of(sid: number, index: number): T | undefined {
    const changes = this.#changes.get(sid) ?? [];
    let low = 0;
    let high = changes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((changes[middle]?.from ?? 0) <= index) low = middle + 1;
      else high = middle;
    }
    return changes[low - 1]?.value;
  }

  /** Returns every server's value just before the event at `index`, by sid, in the order the servers first appeared. */
  at(index: number): Map<number, T> {
    const now = new Map<number, T>();
    for (const [sid, [first]] of this.#changes) {
      if (first && first.from <= index) now.set(sid, this.of(sid, index) as T);
    }
    return now;
  }
}
