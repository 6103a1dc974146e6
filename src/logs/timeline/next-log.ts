/**
 * Tracks which logs are being merged ("active") and which begin later ("pending"). Only active logs are searched for
 * the next record, so the merge stays fast with thousands of files.
 */
export class StreamQueue<T extends { readonly index: number }> {
  readonly #startMsOf: (stream: T) => number;
  readonly #active: T[] = [];
  /**
   * The logs that are not needed yet, because their first record is later than the current time. They are sorted latest
   * first, so that `pop` returns the next one.
   */
  readonly #pending: T[] = [];
  #isSorted = true;

  /**
   * Creates an empty queue of logs.
   *
   * @param startMsOf returns the time of a log's first record, in ms. It is not called when a log is added, but later,
   *   in `activateNext`.
   */
  constructor(startMsOf: (stream: T) => number) {
    this.#startMsOf = startMsOf;
  }

  /** The logs that are currently being merged, sorted by `index`. */
  get active(): readonly T[] {
    return this.#active;
  }

  /** Adds a log to the waiting list. `activateNext` activates it once the time of its first record is reached. */
  enqueue(stream: T): void {
    this.#pending.push(stream);
    this.#isSorted = false;
  }

  /**
   * Takes the earliest log that is not being read yet, and adds it to the `active` list. Does nothing if that log
   * starts after the time `ms`. Returns true if a log was added.
   */
  activateNext(ms: number): boolean {
    if (!this.#isSorted) this.#pending.sort((a, b) => this.#startMsOf(b) - this.#startMsOf(a));
    this.#isSorted = true;
    const next = this.#pending.at(-1);
    if (!next || this.#startMsOf(next) > ms) return false;
    this.#pending.pop();
    this.activate(next);
    return true;
  }

  /**
   * Adds a log to `active`, the list of logs that are searched for the next record. The log must not be active or
   * waiting already.
   */
  activate(stream: T): void {
    this.#active.splice(this.#active.findLastIndex(({ index }) => index < stream.index) + 1, 0, stream);
  }

  /** Removes a log from the `active` list. Call it when the log has no records left to read. */
  deactivate(stream: T): void {
    this.#active.splice(this.#active.indexOf(stream), 1);
  }
}
