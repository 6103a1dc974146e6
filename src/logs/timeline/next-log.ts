/** Only active logs are searched for the next record, so the merge stays fast with thousands of files. */
export class StreamQueue<T extends { readonly index: number }> {
  readonly #startMsOf: (stream: T) => number;
  readonly #active: T[] = [];
  /** The logs that begin later, sorted latest first, so that `pop` returns the next one. */
  readonly #pending: T[] = [];
  #isSorted = true;

  /** `startMsOf` returns the time of a log's first record. It is not called until `activateNext`. */
  constructor(startMsOf: (stream: T) => number) {
    this.#startMsOf = startMsOf;
  }

  /** Sorted by `index`. */
  get active(): readonly T[] {
    return this.#active;
  }

  enqueue(stream: T): void {
    this.#pending.push(stream);
    this.#isSorted = false;
  }

  /** Activates the earliest pending log, unless it starts after `ms`. Returns true if it did. */
  activateNext(ms: number): boolean {
    if (!this.#isSorted) this.#pending.sort((a, b) => this.#startMsOf(b) - this.#startMsOf(a));
    this.#isSorted = true;
    const next = this.#pending.at(-1);
    if (!next || this.#startMsOf(next) > ms) return false;
    this.#pending.pop();
    this.activate(next);
    return true;
  }

  /** The log must not be active or pending already. */
  activate(stream: T): void {
    this.#active.splice(this.#active.findLastIndex(({ index }) => index < stream.index) + 1, 0, stream);
  }

  deactivate(stream: T): void {
    this.#active.splice(this.#active.indexOf(stream), 1);
  }
}
