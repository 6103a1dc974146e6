/** Transactions with consecutive zxids of one epoch, both ends included. */
export interface ZxidRun {
  readonly first: bigint;
  readonly last: bigint;
}

/** Transactions in the order of their zxids, as few runs as possible. Immutable. */
export type TransactionLog = readonly ZxidRun[];

export const emptyLog: TransactionLog = [];

/** The log with more behind it; what stood there from the first new zxid on gives way. */
export function appendToLog(log: TransactionLog, more: TransactionLog): TransactionLog {
  const [first, ...rest] = more;
  if (!first) return log;
  const kept = logUpTo(log, first.first - 1n);
  const last = kept.at(-1);
  if (last?.last !== first.first - 1n) return [...kept, ...more];
  return [...kept.slice(0, -1), { first: last.first, last: first.last }, ...rest];
}

/** What is in either of them. */
export function mergeLogs(log: TransactionLog, other: TransactionLog): TransactionLog {
  if (other.length === 0) return log;
  const runs = [...log, ...subtractLog(other, log)].sort((a, b) => (a.first < b.first ? -1 : 1));
  return runs.reduce((all: TransactionLog, run) => appendToLog(all, [run]), emptyLog);
}

/** What has a zxid of at most that. */
export function logUpTo(log: TransactionLog, zxid: bigint): TransactionLog {
  if (lastZxidOf(log) <= zxid) return log;
  return log.filter((run) => run.first <= zxid).map((run) => (run.last <= zxid ? run : { ...run, last: zxid }));
}

/** What has a higher zxid than that. */
export function logAfter(log: TransactionLog, zxid: bigint): TransactionLog {
  if (lastZxidOf(log) <= zxid) return emptyLog;
  return log.filter((run) => run.last > zxid).map((run) => (run.first > zxid ? run : { ...run, first: zxid + 1n }));
}

/** The last zxid; 0 when there is none. */
export function lastZxidOf(log: TransactionLog): bigint {
  return log.at(-1)?.last ?? 0n;
}

export function transactionCountOf(log: TransactionLog): number {
  let count = 0n;
  for (const { first, last } of log) count += last - first + 1n;
  return Number(count);
}

/** The newest `count` of them. */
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

/** What is in `log` and not in `other`. */
export function subtractLog(log: TransactionLog, other: TransactionLog): TransactionLog {
  let left: ZxidRun[] = [...log];
  for (const { first, last } of other) {
    left = left.flatMap((run) => {
      if (run.last < first || last < run.first) return [run];
      const before = run.first < first ? [{ first: run.first, last: first - 1n }] : [];
      const behind = run.last > last ? [{ first: last + 1n, last: run.last }] : [];
      return [...before, ...behind];
    });
  }
  return left;
}
