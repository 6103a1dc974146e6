import type { ZxidRange } from "../../trace/format/events.ts";
import { firstOfEpoch } from "../../zxid.ts";

/** A set of zxids, stored as ranges so that consecutive zxids need no extra memory. */
export class ZxidSet {
  /** Sorted ranges that neither overlap nor touch. */
  #ranges: ZxidRange[];

  constructor(ranges: readonly ZxidRange[] = []) {
    this.#ranges = [];
    for (const range of ranges) this.add(range);
  }

  get ranges(): readonly ZxidRange[] {
    return this.#ranges;
  }

  has([first, last]: ZxidRange): boolean {
    return (this.#ranges.findLast(([start]) => start <= first)?.[1] ?? -1n) >= last;
  }

  add([first, last]: ZxidRange): void {
    const [start, end] = this.#ranges.at(-1) ?? [];
    // Fast path: the new range usually extends the last one.
    if (start !== undefined && end !== undefined && first === end + 1n) {
      this.#ranges[this.#ranges.length - 1] = [start, last];
    } else this.#insert([first, last]);
  }

  #insert([first, last]: ZxidRange): void {
    const touching = this.#ranges.filter(([start, end]) => start <= last + 1n && end >= first - 1n);
    const [start = first] = touching[0] ?? [];
    const [, end = last] = touching.at(-1) ?? [];
    const before = this.#ranges.filter(([, other]) => other < first - 1n);
    const after = this.#ranges.filter(([other]) => other > last + 1n);
    this.#ranges = [...before, [start < first ? start : first, end > last ? end : last], ...after];
  }

  remove([first, last]: ZxidRange): void {
    this.#ranges = this.#ranges.flatMap(([start, end]): ZxidRange[] => [
      ...(start < first ? [[start, end < first ? end : first - 1n] as const] : []),
      ...(end > last ? [[start > last ? start : last + 1n, end] as const] : []),
    ]);
  }

  /** Returns a copy that has only the zxids up to and including the given one. */
  upTo(zxid: bigint): ZxidSet {
    return new ZxidSet(
      this.#ranges.flatMap(([start, end]) => (start <= zxid ? [[start, end < zxid ? end : zxid]] : [])),
    );
  }
}

/** Drops incomplete and reversed ranges. The trace schema does not check that a range has exactly two zxids. */
export function toValidRanges(ranges: readonly ZxidRange[] = []): ZxidRange[] {
  return ranges.filter(([first, last]) => first !== undefined && last !== undefined && first <= last);
}

/** Returns the range of `count` zxids that ends at `last`. It is shorter if the epoch has fewer zxids. */
export function rangeOf(last: bigint, count: number): ZxidRange {
  const least = firstOfEpoch(last);
  const first = last - BigInt(count) + 1n;
  return [first < least ? least : first, last];
}
