/**
 * Divides the logs of a chronological merge into "active" logs, which are being merged, and "pending" logs, which begin
 * later. Only the active logs are searched for the next record. This keeps the merge fast with thousands of rolled
 * logs.
 */
export class StreamQueue<T extends { readonly index: number }> {
  readonly #startMsOf: (stream: T) => number;
  readonly #active: T[] = [];
  /** The logs that begin later and are not being merged yet. Once they are sorted, the earliest is last. */
  readonly #pending: T[] = [];
  #isSorted = true;

  /**
   * Creates an empty queue.
   *
   * @param startMsOf returns the time of a log's first record. It is called only from `activateNext`.
   */
  constructor(startMsOf: (stream: T) => number) {
    this.#startMsOf = startMsOf;
  }

  /** The logs that are currently being merged, sorted by `index`. */
  get active(): readonly T[] {
    return this.#active;
  }

  /** Adds a log that stays out of the merge until the time of its first record is reached. */
  enqueue(stream: T): void {
    this.#pending.push(stream);
    this.#isSorted = false;
  }

  /** Adds the earliest pending log to the merge if it begins at or before `ms`. Returns true if it did. */
  activateNext(ms: number): boolean {
    if (!this.#isSorted) this.#pending.sort((a, b) => this.#startMsOf(b) - this.#startMsOf(a));
    this.#isSorted = true;
    const next = this.#pending.at(-1);
    if (!next || this.#startMsOf(next) > ms) return false;
    this.#pending.pop();
    this.activate(next);
    return true;
  }

  /** Adds a log to the merge immediately. It must not already be active or pending. */
  activate(stream: T): void {
    this.#active.splice(this.#active.findLastIndex(({ index }) => index < stream.index) + 1, 0, stream);
  }

  /** Removes a log that has run out of records from the merge. */
  deactivate(stream: T): void {
    this.#active.splice(this.#active.indexOf(stream), 1);
  }
}
