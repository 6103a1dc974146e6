import { expect, test } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import {
  describeLoaded,
  findLastWrite,
  readWritten,
} from "../../../../src/real-ensembles/data-directories/data-files/written.ts";
import { z } from "../../../core/trace/zab-events.ts";
import { logText } from "../../../core/zab/builders.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { buildLog, flipBit, offsetOfRecord, recordBytes } from "../../diagnose/support/modelled-disks.ts";
import { disk } from "../disks.ts";
import { type File, logFile, logHeader, recordOf, snapshotFile, unreadEnd } from "./build-files.ts";
import { readFolder, toDataFiles } from "./helpers.ts";

const name = "log.100000001";
const logOf = (count: number) =>
  buildLog(Array.from({ length: count }, (_, at) => ({ zxid: makeZxid(1, at + 1), timeMs: at, session: 1 })));
const read = (log: Uint8Array, chunkBytes?: number) => readWritten(toDataFiles(new Map([[name, log]]), chunkBytes), 0n);

slowTest("the end of a log is found after any damaged byte in an earlier record", async () => {
  for (let byte = 0; byte < recordBytes; byte++) {
    const log = logOf(9);
    flipBit(3, byte, byte % 8)(log);
    const { runs, logEnds } = await read(log);
    expect(runs.map(({ last }) => last)).toEqual([makeZxid(1, 3), makeZxid(1, 9)]);
    expect(logEnds.get(name)).toBe(makeZxid(1, 9));
  }
});

slowTest("a damaged last record counts as a write, or as an unread end", async () => {
  for (let byte = 0; byte < recordBytes; byte++) {
    const log = logOf(9);
    flipBit(8, byte, byte % 8)(log);
    const written = await read(log);
    expect(written.hasUnreadEnd || findLastWrite(written) === makeZxid(1, 9), `byte ${byte}`).toBe(true);
  }
});

test.each([1, 11, 45, 46, 57, 5 << 20])("the writes after %i zeros are found", async (count) => {
  const log = logOf(9);
  const at = offsetOfRecord(5);
  const { runs } = await read(Buffer.concat([log.subarray(0, at), new Uint8Array(count), log.subarray(at)]), 65_536);
  expect(logText(runs)).toBe("1:1-1:9");
});

test("a repaired log need not reach a record that a crash has cut short", async () => {
  const { hasUnreadEnd, logEnds } = await read(logOf(9).subarray(0, offsetOfRecord(9) - 5));
  expect([hasUnreadEnd, logEnds.get(name)]).toEqual([false, makeZxid(1, 8)]);
});

test("a real log with a wrong checksum is read to its end", async () => {
  const written = await readWritten(toDataFiles(readFolder("single-servers/middle-record-bad-crc")), 0n);
  expect([written.hasUnreadEnd, findLastWrite(written)]).toEqual([false, 0x1_0000_0081n]);
});

const readFiles = (files: File[], from = "0:0") => readWritten(toDataFiles(new Map(files), 65_536), z(from));
const five = logFile("1:1-1:5");
const damagedRecord = (zxid: string) => recordOf(z(zxid), 0).with(15, 1);

test.each<[string, File[], string]>([
  ["a new ensemble", [snapshotFile("1:0")], "0:0"],
  ["a snapshot of a later epoch", [snapshotFile("2:0")], "2:0"],
  ["logs that lead up to a new epoch", [snapshotFile("2:0"), five], "1:5"],
  ["a log after the snapshot", [snapshotFile("1:3"), five], "1:5"],
  ["a snapshot after the log", [snapshotFile("1:7"), snapshotFile("1:3"), five], "1:7"],
  ["a snapshot that was still arriving", [["snapshot.100000007.tmp", new Uint8Array(0)], five], "1:5"],
  ["a new log without writes", [five, ["log.100000006", logHeader]], "1:5"],
  [
    "a new log with one damaged record",
    [five, ["log.100000006", Buffer.concat([logHeader, damagedRecord("1:6")])]],
    "1:6",
  ],
])("the last write is found for %s", async (_, files, last) => {
  expect(findLastWrite(await readFiles(files))).toBe(z(last));
});

sampleEach([
  ["1:4", "1:9", "1:4-1:9"],
  ["1:9", "1:4", "1:4-1:9"],
  ["1:9", "1:3", "1:1-1:9"],
  ["0:0", "1:9", "1:1-1:9"],
])("with the snapshot %s, a comparison from %s reads the writes %s", async (snapshot, from, writes) => {
  const files = [logFile("1:7-1:9"), logFile("1:1-1:3"), logFile("1:4-1:6"), snapshotFile(snapshot)];
  const { runs, lastLogStart } = await readFiles(files, from);
  expect([logText(runs), lastLogStart]).toEqual([writes, z("1:7")]);
});

sampleEach([
  ["padding", [new Uint8Array(99)], "1:5"],
  ["the start of a record", [damagedRecord("1:6").subarray(0, 20)], "1:5"],
  ["a damaged record", [damagedRecord("1:6")], "1:6"],
  ["a damaged record with another zxid", [damagedRecord("1:7")], undefined],
  ["two damaged records", [damagedRecord("1:6"), damagedRecord("1:7")], undefined],
  ["other data", [unreadEnd], undefined],
])("the end of a log with %s is judged the same if an empty log follows", async (_, rest, end) => {
  const written = await readFiles([logFile("1:1-1:5", ...rest), ["log.200000001", logHeader]]);
  expect(written.logEnds.get(name)).toBe(end && z(end));
  expect(written).toMatchObject({ hasUnreadEnd: end === undefined, lastLogStart: z("1:1") });
});

test("a write counts as answered once its session writes again", async () => {
  const writes = [1, 2, 2, 1, 3].map((session, index) => ({ zxid: makeZxid(1, index + 1), timeMs: 0, session }));
  expect((await read(buildLog(writes))).lastAnswered).toBe(z("1:2"));
});

test.each([
  ["1:3", "1:2"],
  ["1:4", "1:4"],
])("a session that ends at %s changes no data, but a missing write before it may", async (closed, lastChange) => {
  const writes = ["1:1", "1:2", closed].map((zxid) => ({
    zxid: z(zxid),
    timeMs: 0,
    session: 1,
    znode: zxid === closed ? null : 1,
  }));
  expect((await read(buildLog(writes))).lastChange).toBe(z(lastChange));
});

test("every write of a disk that loads may have been answered, and may have changed data", () => {
  const startup = disk("1:4-1:5", { snapshot: "1:3", remark: "cut-log" });
  const last = z("1:5");
  expect(describeLoaded(startup)).toMatchObject({
    snapshot: z("1:3"),
    runs: [{ last }],
    hasUnreadEnd: false,
    lastAnswered: last,
    lastChange: last,
    lastLogStart: last,
  });
  const remarks = [...startup.remarks, { kind: "unread-records", file: name } as const];
  expect(describeLoaded({ ...startup, remarks }).hasUnreadEnd).toBe(true);
  expect(describeLoaded({ kind: "abstains" })).toMatchObject({ runs: [], hasUnreadEnd: false });
});

slowTest("records of the highest allowed length are read, also across the end of the buffer", async () => {
  const long = ["1:2", "1:3"].map((zxid) => recordOf(z(zxid), 2 * 0xf_ffff - 32));
  const { runs } = await readFiles([logFile("1:1", ...long, recordOf(z("1:4"), 0))]);
  expect(logText(runs)).toBe("1:1-1:4");
});

slowTest("a longer record counts as damaged, but still as a write", async () => {
  const written = await readFiles([logFile("1:1", recordOf(z("1:2"), 2 * 0xf_ffff - 31, 1))]);
  expect([logText(written.runs), findLastWrite(written)]).toEqual(["1:1", z("1:2")]);
});

slowTest.each([65_536, 10_000_000])("a log of 9 MB is read in chunks of %i bytes", async (chunkBytes) => {
  const log = Buffer.concat([logOf(160_000), Buffer.alloc(5_000_000)]);
  flipBit(70_000)(log);
  const { runs, hasUnreadEnd } = await read(log, chunkBytes);
  expect(runs.map(({ timesMs }) => timesMs.length)).toEqual([70_000, 89_999]);
  expect(hasUnreadEnd).toBe(false);
});
