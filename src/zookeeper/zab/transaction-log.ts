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
  if (last?.last !== first.first - 1n) return [...kept, ...more];
  return [...kept.slice(0, -1), { first: last.first, last: first.last }, ...rest];
}

/** Returns the union of two transaction logs, in zxid order. */
export function mergeLogs(log: TransactionLog, other: TransactionLog): TransactionLog {
  if (other.length === 0) return log;
  const runs = [...log, ...subtractLog(other, log)].sort((a, b) => (a.first < b.first ? -1 : 1));
  return runs.reduce((all: TransactionLog, run) => appendToLog(all, [run]), emptyLog);
}

/** Returns the transactions up to and including `zxid`. */
export function logUpTo(log: TransactionLog, zxid: bigint): TransactionLog {
  if (lastZxidOf(log) <= zxid) return log;
  return log.filter((run) => run.first <= zxid).map((run) => (run.last <= zxid ? run : { ...run, last: zxid }));
}

export function logAfter(log: TransactionLog, zxid: bigint): TransactionLog {
  if (lastZxidOf(log) <= zxid) return emptyLog;
  return log.filter((run) => run.last > zxid).map((run) => (run.first > zxid ? run : { ...run, first: zxid + 1n }));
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
    kept.unshift(size <= left ? run : { first: run.last - left + 1n, last: run.last });
    left -= size;
  }
  return kept;
}

export function containsZxid(log: TransactionLog, zxid: bigint): boolean {
  return log.some(({ first, last }) => first <= zxid && zxid <= last);
}

/** Returns the transactions that are in `log` but not in `other`. */
export function subtractLog(log: TransactionLog, other: TransactionLog): TransactionLog {
  let left: ZxidRun[] = [...log];
  for (const { first, last } of other) {
    left = left.flatMap((run) => {
      if (run.last < first || last < run.first) return [run];
      const before = run.first < first ? [{ first: run.first, last: first - 1n }] : [];
      const after = run.last > last ? [{ first: last + 1n, last: run.last }] : [];
      return [...before, ...after];
    });
  }
  return left;
}
