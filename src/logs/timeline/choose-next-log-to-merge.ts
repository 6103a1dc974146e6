/**
 * Tracks which logs are being merged ("active") and which begin later ("pending"). Only active logs are searched for
 * the next record, so the merge stays fast with thousands of files.
 */
export class StreamQueue<T extends { readonly index: number }> {
  readonly #startMsOf: (stream: T) => number;
  readonly #active: T[] = [];
  /** The logs that have not joined the merge yet. After sorting, the log that begins first is at the end. */
  readonly #pending: T[] = [];
  #isSorted = true;

  /** @param startMsOf returns the time of a log's first record; called only from `activateNext` */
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

  /** Adds a log to the set of logs whose records are being merged by time. The log must not be in this queue yet. */
  activate(stream: T): void {
    this.#active.splice(this.#active.findLastIndex(({ index }) => index < stream.index) + 1, 0, stream);
  }

  /** Removes a log from the merge when it has no records left. */
  deactivate(stream: T): void {
    this.#active.splice(this.#active.indexOf(stream), 1);
  }
}
