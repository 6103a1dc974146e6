import { countLeading } from "../../binary-search.ts";

/** One value per server, such as its state, and how it changes from event to event. */
export class ServerTimeline<T> {
  readonly #changes: Map<number, { readonly from: number; readonly value: T }[]>;

  constructor(before: Iterable<readonly [number, T]>) {
    this.#changes = new Map([...before].map(([sid, value]) => [sid, [{ from: 0, value }]]));
  }

  /** Call this in event order. */
  change(sid: number, index: number, value: T): void {
    const changes = this.#changes.get(sid);
    if (changes) changes.push({ from: index + 1, value });
    else this.#changes.set(sid, [{ from: index + 1, value }]);
  }

  /** The value just before the event at `index`, if one was recorded by then. */
  of(sid: number, index: number): T | undefined {
    const changes = this.#changes.get(sid) ?? [];
    return changes[countLeading(changes, ({ from }) => from <= index) - 1]?.value;
  }

  /** The servers are in order of first appearance. */
  at(index: number): Map<number, T> {
    const now = new Map<number, T>();
    for (const [sid, [first]] of this.#changes) {
      if (first && first.from <= index) now.set(sid, this.of(sid, index) as T);
    }
    return now;
  }
}
