import { gunzipSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import { findLastInSnapshot } from "../../../../src/real-ensembles/data-directories/data-files/snapshot.ts";
import { buildSnapshot } from "../../diagnose/support/modelled-disks.ts";
import { toDataFiles } from "./helpers.ts";

const snapshot = buildSnapshot([1, 2, 9].map((at) => ({ zxid: makeZxid(1, at), timeMs: at, session: 1, znode: at })));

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

test("a znode with the same zxid and another time shows no write", async () => {
  expect(await search("snapshot.1", snapshot, [5, 6, 7])).toBeUndefined();
});
