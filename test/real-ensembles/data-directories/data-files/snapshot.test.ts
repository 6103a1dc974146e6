import { gunzipSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import { BrokenArchiveError } from "../../../../src/real-ensembles/archives/byte-stream.ts";
import { findLastSharedWrite } from "../../../../src/real-ensembles/data-directories/data-files/compare-data.ts";
import { predictStartup } from "../../../../src/real-ensembles/data-directories/data-files/predict-startup.ts";
import {
  checkSnapshot,
  findLastInSnapshot,
} from "../../../../src/real-ensembles/data-directories/data-files/snapshot.ts";
import { readWritten } from "../../../../src/real-ensembles/data-directories/data-files/written.ts";
import { buildSnapshot } from "../../diagnose/support/modelled-disks.ts";
import { readFolder, toDataFiles } from "./helpers.ts";

const write = (at: number, znode = at) => ({ zxid: makeZxid(1, at), timeMs: at, session: 1, znode });
const snapshot = buildSnapshot([write(2), write(1), write(9)]);

async function* gunzip(chunks: AsyncIterable<Uint8Array>) {
  const parts: Buffer[] = [];
  for await (const chunk of chunks) parts.push(Buffer.from(chunk));
  yield gunzipSync(Buffer.concat(parts));
}

async function search(name: string, bytes: Uint8Array, timesMs: readonly number[], chunkBytes?: number) {
  const [file = expect.fail("no file")] = toDataFiles(new Map([[name, bytes]]), chunkBytes);
  const run = { first: makeZxid(1, 1), last: makeZxid(1, timesMs.length), timesMs };
  return (await findLastInSnapshot(file, gunzip, [run]))?.last;
}

test("the last logged write that a znode shows is found, wherever the chunks end", async () => {
  for (let chunkBytes = 1; chunkBytes < 40; chunkBytes++)
    expect(await search("snapshot.1", snapshot, [1, 2, 3], chunkBytes)).toBe(makeZxid(1, 2));
});

test("a write is found in a compressed snapshot", async () => {
  expect(await search("snapshot.1.gz", gzipSync(snapshot), [1, 2, 3])).toBe(makeZxid(1, 2));
});

test.each([
  ["created", [write(2, 0), write(9, 0)], 2],
  ["last changed", [write(1, 0), write(3, 0)], 3],
])("the write that %s a znode is found", async (_, writes, counter) => {
  expect(await search("snapshot.1", buildSnapshot(writes), [1, 2, 3])).toBe(makeZxid(1, counter));
});

test("a write with a logged zxid and another time is returned, although a later one is in common", async () => {
  expect(await search("snapshot.1", snapshot, [7, 2, 3])).toBe(makeZxid(1, 1));
});

test("a znode that no write has created, such as /zookeeper/config, shows no write", async () => {
  const config = buildSnapshot([{ ...write(0), zxid: 0n }, write(2, 0)]);
  expect(await search("snapshot.1", config, [5, 6, 7])).toBeUndefined();
});

test("the snapshot of a real server shows a write of its log", async () => {
  const files = toDataFiles(readFolder("single-servers/written-by-3.9.5-1"));
  const { runs } = await readWritten(files, 0n);
  const file = files.find(({ name }) => name === "snapshot.100000077") ?? expect.fail("no snapshot");
  const found = (await findLastInSnapshot(file, gunzip, runs)) ?? expect.fail("no write");
  expect(findLastSharedWrite(runs, [found])).toBe(makeZxid(1, 0x77));
});

test.each([
  ["snapshot.1", "intact", snapshot],
  ["snapshot.1", "damaged", snapshot.with(20, 7)],
  ["snapshot.1", "incomplete", snapshot.subarray(0, -1)],
  ["snapshot.1", "incomplete", snapshot.subarray(-5)],
  ["snapshot.1.gz", "intact", gzipSync(snapshot)],
  ["snapshot.1.gz", "damaged", gzipSync(snapshot.subarray(0, -1))],
  ["snapshot.1.gz", "incomplete", snapshot],
])("%s is %s, wherever the chunks end (%#)", async (name, state, bytes) => {
  for (const chunkBytes of [1, 13, 4096]) {
    const [file = expect.fail("no file")] = toDataFiles(new Map([[name, bytes]]), chunkBytes);
    expect(await checkSnapshot(file, gunzip)).toBe(state);
  }
});

test("an error of the file system is not taken for damage, but damage after the seal is ignored", async () => {
  const failingWith = (error: Error, bytes: Uint8Array) => ({
    name: "snapshot.1",
    path: "snapshot.1",
    async *read() {
      yield bytes;
      throw error;
    },
  });
  const unreadable = failingWith(new Error("EIO"), snapshot.subarray(0, 50));
  await expect(predictStartup({ data: [unreadable], gunzip })).rejects.toThrow("EIO");
  await expect(findLastInSnapshot(unreadable, gunzip, [])).rejects.toThrow("EIO");
  const brokenAtEnd = failingWith(new BrokenArchiveError(), snapshot);
  expect(await checkSnapshot(brokenAtEnd, gunzip)).toBe("intact");
  const run = { first: makeZxid(1, 2), last: makeZxid(1, 2), timesMs: [2] };
  expect(await findLastInSnapshot(brokenAtEnd, gunzip, [run])).toEqual(run);
});
