/**
 * In a shared log, a container often falls silent and then goes on. Parsing its last lines each time would take longer
 * than the rest of the reading. So the lines wait here as bytes, and most are replaced before anyone parses them.
 */

import { clientRejectedWords } from "../patterns/replication-errors.ts";

/** Guards against text that only looks as if each line came from another container. */
const maxContainers = 100;
const newline = 10;

/** Consecutive lines, up to the last one that a container has written so far. */
export interface DeferredEnd {
  readonly bytes: Buffer;
  readonly lastNumber: number;
}

/** The ends of one container that are still needed. */
interface KeptEnds {
  /** Shows since when the container's log covers the time. */
  readonly first: DeferredEnd;
  /** Needed if `last` is near the start of a part, and so has only a few lines. */
  readonly previous: DeferredEnd | undefined;
  readonly last: DeferredEnd;
  /** The latest with a rejected client. Without it, a server that then logs only probes would seem to serve. */
  readonly rejecting: DeferredEnd | undefined;
}

export class DeferredEnds {
  readonly #byPrefix = new Map<string, KeptEnds>();

  get isFull(): boolean {
    return this.#byPrefix.size >= maxContainers;
  }

  add(prefix: string, end: DeferredEnd): void {
    const kept = this.#byPrefix.get(prefix);
    const hasRejection = clientRejectedWords.some((word) => end.bytes.includes(word));
    this.#byPrefix.set(prefix, {
      first: kept?.first ?? end,
      previous: kept?.last,
      last: end,
      rejecting: hasRejection ? end : kept?.rejecting,
    });
  }

  /** Removes all ends, and returns their lines in the order of the log. Ends may overlap, but no line comes twice. */
  takeLines(): { bytes: Buffer; number: number }[] {
    const ends = [...this.#byPrefix.values()]
      .flatMap(({ first, previous, last, rejecting }) => [first, previous, last, rejecting])
      .filter((end) => end !== undefined);
    const byNumber = new Map<number, Buffer>();
    for (const { bytes, lastNumber } of ends)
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
