/** A group of consecutive log entries that have the same term. */
export interface TermRun {
  readonly term: number;
  readonly count: number;
}

/**
 * An immutable Raft log, indexed from 1. To save memory, it stores only how many entries each term has. Entries need no
 * content, because index and term identify them (Raft paper §5.3, Log Matching).
 */
export type Log = readonly TermRun[];

export const emptyLog: Log = [];

/** The term and index of a log's last entry. Both are 0 for an empty log. */
export interface End {
  readonly term: number;
  readonly index: number;
}

export function endOf(log: Log): End {
  return { term: log.at(-1)?.term ?? 0, index: lengthOf(log) };
}

export function lengthOf(log: Log): number {
  let length = 0;
  for (const { count } of log) length += count;
  return length;
}

/** Returns the term of the entry at `index`. Returns 0 for index 0, and -1 for an index past the end. */
export function termAt(log: Log, index: number): number {
  if (index === 0) return 0;
  let length = 0;
  for (const { term, count } of log) {
    length += count;
    if (index <= length) return term;
  }
  return -1;
}

export function entriesUpTo(log: Log, index: number): Log {
  const kept: TermRun[] = [];
  let left = index;
  for (const { term, count } of log) {
    if (left <= 0) break;
    kept.push({ term, count: Math.min(count, left) });
    left -= count;
  }
  return kept;
}

export function entriesAfter(log: Log, index: number): Log {
  const kept: TermRun[] = [];
  let skip = index;
  for (const { term, count } of log) {
    if (skip < count) kept.push({ term, count: count - Math.max(0, skip) });
    skip -= count;
  }
  return kept;
}

export function append(log: Log, more: Log): Log {
  const all: TermRun[] = [...log];
  for (const { term, count } of more) {
    const last = all.at(-1);
    if (last?.term === term) all[all.length - 1] = { term, count: last.count + count };
    else all.push({ term, count });
  }
  return all;
}

export function commonPrefixLength(a: Log, b: Log): number {
  let shared = 0;
  for (const [at, one] of a.entries()) {
    const other = b[at];
    if (other?.term !== one.term) break;
    shared += Math.min(one.count, other.count);
    if (one.count !== other.count) break;
  }
  return shared;
}

/** Returns the index of the first entry that has the same term as the entry at `index`. */
export function firstOfTerm(log: Log, index: number): number {
  let length = 0;
  for (const { count } of log) {
    if (index <= length + count) return length + 1;
    length += count;
  }
  return index;
}

/**
 * Whether log `one` is at least as up to date as log `other` (Raft paper §5.4.1). It compares the terms of their last
 * entries. On a tie, it compares their lengths.
 */
export function isUpToDate(one: End, other: End): boolean {
  return one.term === other.term ? one.index >= other.index : one.term > other.term;
}
