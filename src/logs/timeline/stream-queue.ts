/**
 * Separates the streams that may have the next record from those that begin later. Among thousands of rolled logs, only a few
 * overlap in time, so choosing the next record does not have to look at all of them.
 */
export class StreamQueue<T extends { readonly index: number }> {
  readonly #startMsOf: (stream: T) => number;
  readonly #active: T[] = [];
  /** Streams that have not been activated yet; the earliest is last once they are sorted. */
  readonly #pending: T[] = [];
  #isSorted = true;

  /** @param startMsOf returns the time of a stream's first record; it is not called before `activateNext` */
  constructor(startMsOf: (stream: T) => number) {
    this.#startMsOf = startMsOf;
  }

  /** The streams that may have the next record, in the order of their indexes. */
  get active(): readonly T[] {
    return this.#active;
  }

  /** Adds a stream that stays inactive until its first record is due. */
  enqueue(stream: T): void {
    this.#pending.push(stream);
    this.#isSorted = false;
  }

  /** Activates the earliest pending stream if it begins at `ms` or before. Returns whether it did. */
  activateNext(ms: number): boolean {
    if (!this.#isSorted) this.#pending.sort((a, b) => this.#startMsOf(b) - this.#startMsOf(a));
    this.#isSorted = true;
    const next = this.#pending.at(-1);
    if (!next || this.#startMsOf(next) > ms) return false;
    this.#pending.pop();
    this.activate(next);
    return true;
  }

  /** Activates a stream that is neither active nor pending. */
  activate(stream: T): void {
    this.#active.splice(this.#active.findLastIndex(({ index }) => index < stream.index) + 1, 0, stream);
  }

  /** Removes an active stream that has run out of records. */
  deactivate(stream: T): void {
    this.#active.splice(this.#active.indexOf(stream), 1);
  }
}
