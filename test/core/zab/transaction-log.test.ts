/** Tests transaction logs, which are stored as ranges of consecutive zxids, against plain sets of the same zxids. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  appendToLog,
  containsZxid,
  emptyLog,
  lastZxidOf,
  logAfter,
  logUpTo,
  mergeLogs,
  subtractLog,
  type TransactionLog,
  takeNewest,
  transactionCountOf,
} from "../../../src/core/zab/transaction-log.ts";
import { z } from "../trace/zab-events.ts";
import { logOf, logText } from "./builders.ts";

describe("append", () => {
  test.each([
    ["appending nothing to an empty log leaves it empty", "", "", ""],
    ["consecutive zxids extend the last range", "1:1-1:3", "1:4-1:5", "1:1-1:5"],
    ["a new epoch starts a new range", "1:1-1:3", "2:1", "1:1-1:3 2:1"],
    ["existing zxids from the first appended one onwards are replaced", "1:1-1:9 2:1-2:4", "1:6 3:1", "1:1-1:6 3:1"],
    ["a zxid lower than all existing ones replaces the whole log", "1:5", "1:2", "1:2"],
  ])("%s", (_, log, more, expected) => {
    expect(logText(appendToLog(logOf(log), logOf(more)))).toBe(expected);
  });
});

/** Generates random zxids from three epochs, both as a transaction log and as a plain list. */
const some = fc.uniqueArray(fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 6 }))).map((pairs) => {
  const zxids = [...new Set(pairs.map(([epoch, counter]) => z(`${epoch}:${counter}`)))].sort((a, b) =>
    a < b ? -1 : 1,
  );
  let log: TransactionLog = emptyLog;
  for (const zxid of zxids) log = appendToLog(log, [{ first: zxid, last: zxid }]);
  return { zxids, log };
});

function plain(log: TransactionLog): bigint[] {
  return log.flatMap(({ first, last }) =>
    Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at)),
  );
}

test("operations on zxid ranges agree with the same operations on single zxids", async () => {
  const zxid = fc.tuple(fc.nat(4), fc.nat(7)).map(([epoch, counter]) => z(`${epoch}:${counter}`));
  await fc.assert(
    fc.property(some, some, zxid, fc.nat(20), (one, other, at, count) => {
      const { log, zxids } = one;
      expect(plain(log)).toEqual(zxids);
      expect(log.every(({ first }, index) => index === 0 || log[index - 1]?.last !== first - 1n)).toBe(true);
      expect(transactionCountOf(log)).toBe(zxids.length);
      expect(lastZxidOf(log)).toBe(zxids.at(-1) ?? 0n);
      expect(containsZxid(log, at)).toBe(zxids.includes(at));
      expect(plain(logUpTo(log, at))).toEqual(zxids.filter((has) => has <= at));
      expect(plain(logAfter(log, at))).toEqual(zxids.filter((has) => has > at));
      expect(plain(takeNewest(log, count))).toEqual(zxids.slice(Math.max(0, zxids.length - count)));
      expect(plain(subtractLog(log, other.log))).toEqual(zxids.filter((has) => !other.zxids.includes(has)));
      const both = [...new Set([...zxids, ...other.zxids])].sort((a, b) => Number(a - b));
      expect(plain(mergeLogs(log, other.log))).toEqual(both);
      expect(takeNewest(log, count).filter(({ first, last }) => first > last)).toEqual([]);
      const first = other.zxids[0];
      const kept = first === undefined ? zxids : zxids.filter((has) => has < first);
      expect(plain(appendToLog(log, other.log))).toEqual([...kept, ...other.zxids]);
    }),
  );
});

test("every log of the zxids 1:1 to 1:5 can be subtracted from, and merged with, every other", () => {
  const all = [1, 2, 3, 4, 5].map((counter) => z(`1:${counter}`));
  const zxidsOf = (bits: number) => all.filter((_, index) => (bits >> index) & 1);
  const logs = Array.from({ length: 2 ** all.length }, (_, bits) =>
    zxidsOf(bits).reduce((log, zxid) => appendToLog(log, [{ first: zxid, last: zxid }]), emptyLog),
  );
  for (const [bits, log] of logs.entries()) {
    const differences = logs.map((other) => subtractLog(log, other));
    expect(differences).toEqual(logs.map((_, otherBits) => logs[bits & ~otherBits]));
    const unions = logs.map((other) => mergeLogs(log, other));
    expect(unions).toEqual(logs.map((_, otherBits) => logs[bits | otherBits]));
  }
});

test("a result that is the whole log, or nothing, is not copied, because each write cuts the log of every server", () => {
  const log = logOf("1:1-1:3 2:1");
  expect(logUpTo(log, z("2:1"))).toBe(log);
  expect(mergeLogs(log, emptyLog)).toBe(log);
  expect(logAfter(log, z("2:1"))).toBe(emptyLog);
  expect(subtractLog(log, log)).toBe(emptyLog);
});
