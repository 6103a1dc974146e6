/**
 * In a shared log, a container often falls silent and then goes on. Parsing its last lines each time would take longer
 * than the rest of the reading. So the lines wait here as bytes, and most are replaced before anyone parses them.
 */

/** Guards against text that only looks as if each line came from another container. */
const maxContainers = 100;
const newline = 10;

/** Consecutive lines, up to the last one that a container has written so far. */
export interface DeferredEnd {
  readonly bytes: Buffer;
  readonly lastNumber: number;
}

export class DeferredEnds {
  readonly #byPrefix = new Map<string, DeferredEnd[]>();

  get isFull(): boolean {
    return this.#byPrefix.size >= maxContainers;
  }

  /**
   * Two older ends of the container stay. The first shows since when its log covers the time. The previous one is
   * needed if `end` is near the start of a part, and so has only a few lines.
   */
  add(prefix: string, end: DeferredEnd): void {
    const ends = this.#byPrefix.get(prefix) ?? [];
    if (ends.length === 3) ends.splice(1, 1);
    this.#byPrefix.set(prefix, [...ends, end]);
  }

  /** Removes all ends, and returns their lines in the order of the log. Ends may overlap, but no line comes twice. */
  takeLines(): { bytes: Buffer; number: number }[] {
    const byNumber = new Map<number, Buffer>();
    for (const { bytes, lastNumber } of [...this.#byPrefix.values()].flat())
      for (const [above, line] of splitLines(bytes).reverse().entries()) byNumber.set(lastNumber - above, line);
    this.#byPrefix.clear();
    return [...byNumber].map(([number, bytes]) => ({ bytes, number })).sort((a, b) => a.number - b.number);
  }
}

function splitLines(bytes: Buffer): Buffer[] {
  const lines: Buffer[] = [];
  let start = 0;
  for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, start)) {
    lines.push(bytes.subarray(start, end));
    start = end + 1;
  }
  return [...lines, bytes.subarray(start)];
}
