import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { MemoryBudget } from "../../../src/real-ensembles/archives/archive.ts";
import { BrokenArchiveError } from "../../../src/real-ensembles/archives/byte-stream.ts";
import { openArchive } from "../../../src/real-ensembles/archives/open-archive.ts";
import { gunzipBounded } from "../../../src/real-ensembles/archives/size-limit.ts";
import { zipOf } from "./build-archive.ts";

const emptyLines = Buffer.alloc(24 << 20, "\n");
/** 2 MiB of pseudo-random bytes, which do not compress. */
const noise = createHash("shake256", { outputLength: 2 << 20 }).digest();

/** Delivers bytes through one reused buffer, as the file reader does. */
async function* streamLikeFile(bytes: Buffer): AsyncGenerator<Uint8Array> {
  const buffer = Buffer.alloc(50_000);
  for (let at = 0; at < bytes.length; at += buffer.length) yield buffer.subarray(0, bytes.copy(buffer, 0, at));
}

async function collect(pieces: AsyncIterable<Uint8Array>, into: Uint8Array[] = []): Promise<Uint8Array[]> {
  for await (const piece of pieces) into.push(Buffer.from(piece));
  return into;
}

test.each([
  ["ends", [emptyLines]],
  ["continues with other data", [noise.subarray(0, 20_000), emptyLines, emptyLines, noise]],
])("a gzip file that compresses too well at first and then %s is delivered exactly once", async (_, parts) => {
  const whole = Buffer.concat(parts);
  const pieces = await collect(gunzipBounded("a.gz", streamLikeFile(gzipSync(whole))));
  expect(Buffer.concat(pieces).equals(whole)).toBe(true);
});

test("a truncated gzip file that compresses too well is delivered up to the damage", async () => {
  const pieces: Uint8Array[] = [];
  const packed = gzipSync(emptyLines).subarray(0, -4);
  await expect(collect(gunzipBounded("a.gz", streamLikeFile(packed)), pieces)).rejects.toBeInstanceOf(
    BrokenArchiveError,
  );
  expect(Buffer.concat(pieces).equals(emptyLines)).toBe(true);
});

test("a zip member of empty lines is delivered completely, in small pieces", async () => {
  const { contents } = await openArchive(
    "a.zip",
    streamLikeFile(zipOf({ "a.log": emptyLines })),
    "zip",
    new MemoryBudget(),
  );
  const pieces = await collect(contents.read("a.log", "a.zip/a.log"));
  expect(Buffer.concat(pieces).equals(emptyLines)).toBe(true);
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThanOrEqual(2 << 20);
});
