import { countLeading } from "../../binary-search.ts";

/** Stores one value per server, such as its state, and how that value changes from event to event. */
export class ServerTimeline<T> {
  readonly #changes: Map<number, { readonly from: number; readonly value: T }[]>;

  /**
   * Starts a history of one value per server, such as its state.
   *
   * @param before each server's sid and its value before the first trace event
   */
  constructor(before: Iterable<readonly [number, T]>) {
    this.#changes = new Map([...before].map(([sid, value]) => [sid, [{ from: 0, value }]]));
  }

  /**
   * Adds an entry to a server's history: the trace event at `index` changed its state to `value`. Call this in event
   * order.
   */
  change(sid: number, index: number, value: T): void {
    const changes = this.#changes.get(sid);
    if (changes) changes.push({ from: index + 1, value });
    else this.#changes.set(sid, [{ from: index + 1, value }]);
  }

  /**
   * Looks up one server in the history. Returns the value recorded for it (such as its state) just before the event at
   * `index`. Returns undefined if nothing was recorded by then.
   *
   * @param index an event index, or the number of events for the end of the trace
   */
  of(sid: number, index: number): T | undefined {
    const changes = this.#changes.get(sid) ?? [];
    return changes[countLeading(changes, ({ from }) => from <= index) - 1]?.value;
  }

  /**
   * Returns a snapshot of all servers just before the trace event at `index`. It maps each sid to the value recorded
   * for that server, such as its state. The servers are in order of first appearance.
   */
  at(index: number): Map<number, T> {
    const now = new Map<number, T>();
    for (const [sid, [first]] of this.#changes) {
      if (first && first.from <= index) now.set(sid, this.of(sid, index) as T);
    }
    return now;
  }
}
