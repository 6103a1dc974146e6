import { countLeading } from "../binary-search.ts";

/** An inclusive range of consecutive zxids within one epoch. */
export interface ZxidRun {
  readonly first: bigint;
  readonly last: bigint;
}

/** Transactions in zxid order, stored as the fewest possible ranges. Immutable. */
export type TransactionLog = readonly ZxidRun[];

export const emptyLog: TransactionLog = [];

/** Appends `more` to `log`. If they overlap, `log` is first cut off where `more` begins. */
export function appendToLog(log: TransactionLog, more: TransactionLog): TransactionLog {
  const [first, ...rest] = more;
  if (!first) return log;
  const kept = logUpTo(log, first.first - 1n);
  const last = kept.at(-1);
  if (last?.last !== first.first - 1n) return kept.concat(more);
  return [...kept.slice(0, -1), { first: last.first, last: first.last }, ...rest];
}

export function mergeLogs(log: TransactionLog, other: TransactionLog): TransactionLog {
  if (other.length === 0) return log;
  const runs = [...log, ...subtractLog(other, log)].sort((a, b) => (a.first < b.first ? -1 : 1));
  return runs.reduce((all: TransactionLog, run) => appendToLog(all, [run]), emptyLog);
}

/** Returns the transactions up to and including `zxid`. */
export function logUpTo(log: TransactionLog, zxid: bigint): TransactionLog {
  if (lastZxidOf(log) <= zxid) return log;
  const kept = log.slice(
    0,
    countLeading(log, (run) => run.first <= zxid),
  );
  const run = kept.at(-1);
  if (run && run.last > zxid) kept[kept.length - 1] = { first: run.first, last: zxid };
  return kept;
}

export function logAfter(log: TransactionLog, zxid: bigint): TransactionLog {
  if (lastZxidOf(log) <= zxid) return emptyLog;
  const kept = log.slice(countLeading(log, (run) => run.last <= zxid));
  const [run] = kept;
  if (run && run.first <= zxid) kept[0] = { first: zxid + 1n, last: run.last };
  return kept;
}

/** Returns the last zxid, or 0 if the log is empty. */
export function lastZxidOf(log: TransactionLog): bigint {
  return log.at(-1)?.last ?? 0n;
}

export function transactionCountOf(log: TransactionLog): number {
  let count = 0n;
  for (const { first, last } of log) count += last - first + 1n;
  return Number(count);
}

export function takeNewest(log: TransactionLog, count: number): TransactionLog {
  let left = BigInt(count);
  const kept: ZxidRun[] = [];
  for (let at = log.length - 1; at >= 0 && left > 0n; at--) {
    const run = log[at] as ZxidRun;
    const size = run.last - run.first + 1n;
    kept.push(size <= left ? run : { first: run.last - left + 1n, last: run.last });
    left -= size;
  }
  return kept.reverse();
}

export function containsZxid(log: TransactionLog, zxid: bigint): boolean {
  return log.some(({ first, last }) => first <= zxid && zxid <= last);
}

export function subtractLog(log: TransactionLog, other: TransactionLog): TransactionLog {
  if (log === other) return emptyLog;
  const left: ZxidRun[] = [];
  let at = 0;
  for (const { first, last } of log) {
    let next = first;
    for (let cut = other[at]; cut && cut.first <= last; cut = other[++at]) {
      if (cut.first > next) left.push({ first: next, last: cut.first - 1n });
      if (cut.last >= next) next = cut.last + 1n;
      // This range of `other` may also overlap the next range of `log`.
      if (cut.last > last) break;
    }
    if (next <= last) left.push({ first: next, last });
  }
  return left;
}
