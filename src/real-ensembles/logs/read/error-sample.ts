/** A log may repeat one error millions of times. That must neither fill the memory, nor hide a different error. */

const maxRepeats = 200;
/** After `maxRepeats`, a message is read only once in this many lines. */
const sampleLines = 1000;
/** Further messages count as repeats of one message. */
const maxMessages = 1000;

interface Message<T> {
  count: number;
  /** The number of the last line that was read. */
  number: number;
  /** The latest of the repeats after `maxRepeats`. */
  latest: T | undefined;
}

/** Keeps the first repeats of each message, and its latest one. Lines that differ only in numbers are one message. */
export class ErrorSample<T> {
  readonly #messages = new Map<number, Message<T>>();
  readonly #kept = new Set<T>();
  #current: Message<T> | undefined;

  /** If this is true, the line's error must be the next one to be added. */
  wants(line: Uint8Array, number: number): boolean {
    const hash = hashWithoutNumbers(line);
    const key = this.#messages.size < maxMessages || this.#messages.has(hash) ? hash : 0;
    const message = this.#messages.get(key) ?? { count: 0, number, latest: undefined };
    if (message.count++ === 0) this.#messages.set(key, message);
    if (message.count > maxRepeats && number < message.number + sampleLines) return false;
    message.number = number;
    this.#current = message;
    return true;
  }

  /** @param isAlwaysKept true if `wants` was not asked */
  add(error: T, isAlwaysKept: boolean): void {
    this.#kept.add(error);
    const message = this.#current;
    if (isAlwaysKept || !message || message.count <= maxRepeats) return;
    if (message.latest) this.#kept.delete(message.latest);
    message.latest = error;
  }

  /** In the order of the log. */
  get kept(): T[] {
    return [...this.#kept];
  }
}

/** Also skips the letters of hexadecimal numbers, such as session ids. */
function hashWithoutNumbers(line: Uint8Array): number {
  let hash = 0;
  for (let at = 0; at < line.length; at++) {
    const byte = line[at] as number;
    const isDigit = (byte >= 0x30 && byte <= 0x39) || (byte >= 0x61 && byte <= 0x66);
    if (!isDigit) hash = (Math.imul(hash, 31) + byte) | 0;
  }
  return hash;
}
