/** Something about each server that changes with the events of a trace, as it was at any moment. */
export class ServerTimeline<T> {
  readonly #changes: Map<number, { readonly from: number; readonly value: T }[]>;

  /** @param before by sid, before the first event */
  constructor(before: Iterable<readonly [number, T]>) {
    this.#changes = new Map([...before].map(([sid, value]) => [sid, [{ from: 0, value }]]));
  }

  /**
   * Notes what the event at `index` made of a server. Indexes must not decrease.
   *
   * @param index into the events of the trace
   */
  change(sid: number, index: number, value: T): void {
    const changes = this.#changes.get(sid);
    if (changes) changes.push({ from: index + 1, value });
    else this.#changes.set(sid, [{ from: index + 1, value }]);
  }

  /**
   * What holds of a server just before the event at `index`; undefined for a server of which nothing is known yet.
   *
   * @param index up to the number of events, which is the end of the trace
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

  /** What holds of every server just before the event at `index`, by sid, in the order in which they became known. */
  at(index: number): Map<number, T> {
    const now = new Map<number, T>();
    for (const [sid, [first]] of this.#changes) {
      if (first && first.from <= index) now.set(sid, this.of(sid, index) as T);
    }
    return now;
  }
}
