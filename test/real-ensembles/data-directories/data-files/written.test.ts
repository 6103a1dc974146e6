import { expect, test } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import { findLastWrite, readWritten } from "../../../../src/real-ensembles/data-directories/data-files/written.ts";
import { slowTest } from "../../../support/tiers.ts";
import { buildLog, flipBit, offsetOfRecord, recordBytes } from "../../diagnose/support/modelled-disks.ts";
import { readFolder, toDataFiles } from "./helpers.ts";

const name = "log.100000001";
const logOf = (count: number) =>
  buildLog(Array.from({ length: count }, (_, at) => ({ zxid: makeZxid(1, at + 1), timeMs: at, session: 1 })));
const read = (log: Uint8Array, chunkBytes?: number) => readWritten(toDataFiles(new Map([[name, log]]), chunkBytes), 0n);

test("the end of a log is found after any damaged byte in an earlier record", async () => {
  for (let byte = 0; byte < recordBytes; byte++) {
    const log = logOf(9);
    flipBit(3, byte, byte % 8)(log);
    const { runs, logEnds } = await read(log);
    expect(runs.map(({ last }) => last)).toEqual([makeZxid(1, 3), makeZxid(1, 9)]);
    expect(logEnds.get(name)).toBe(makeZxid(1, 9));
  }
});

test("a damaged last record counts as a write, or as an unread end", async () => {
  for (let byte = 0; byte < recordBytes; byte++) {
    const log = logOf(9);
    flipBit(8, byte, byte % 8)(log);
    const written = await read(log);
    expect(written.hasUnreadEnd || findLastWrite(written) === makeZxid(1, 9), `byte ${byte}`).toBe(true);
  }
});

test("a repaired log need not reach a record that a crash has cut short", async () => {
  const { hasUnreadEnd, logEnds } = await read(logOf(9).subarray(0, offsetOfRecord(9) - 5));
  expect([hasUnreadEnd, logEnds.get(name)]).toEqual([false, makeZxid(1, 8)]);
});

test("a real log with a wrong checksum is read to its end", async () => {
  const written = await readWritten(toDataFiles(readFolder("one/middle-record-bad-crc")), 0n);
  expect([written.hasUnreadEnd, findLastWrite(written)]).toEqual([false, 0x1_0000_0081n]);
});

slowTest.each([65_536, 10_000_000])("a log of 9 MB is read in chunks of %i bytes", async (chunkBytes) => {
  const log = Buffer.concat([logOf(160_000), Buffer.alloc(5_000_000)]);
  flipBit(70_000)(log);
  const { runs, hasUnreadEnd } = await read(log, chunkBytes);
  expect(runs.map(({ timesMs }) => timesMs.length)).toEqual([70_000, 89_999]);
  expect(hasUnreadEnd).toBe(false);
});
