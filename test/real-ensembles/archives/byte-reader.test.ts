/** Tests how many bytes of an archive are read to reach its entries. */
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { RestartableReader, SequentialReader } from "../../../src/real-ensembles/archives/byte-reader.ts";
import type { ByteSource } from "../../../src/real-ensembles/archives/byte-stream.ts";
import { decompress } from "../../../src/real-ensembles/archives/decompress.ts";
import { readTarMembers } from "../../../src/real-ensembles/archives/tar-headers.ts";
import { slowTest } from "../../support/tiers.ts";
import { tarOf } from "./build-archive.ts";

/** Returns a byte source that counts the bytes read. It reuses one buffer for all chunks, as the file reader does. */
function createCountingSource(bytes: Uint8Array): ByteSource & { read: number } {
  const raw = {
    read: 0,
    length: bytes.length,
    async *part(from: number, to = bytes.length) {
      const buffer = new Uint8Array(10_000);
      for (let at = from; at < to; at += buffer.length) {
        const piece = buffer.subarray(0, Math.min(buffer.length, to - at));
        piece.set(bytes.subarray(at, at + piece.length));
        raw.read += piece.length;
        yield piece;
        buffer.fill(0);
      }
    },
  };
  return raw;
}

/** A large text without repeated parts, so that reading at a wrong offset is noticed. */
const largeText = Buffer.from(Array.from({ length: 400_000 }, (_, at) => `${at}\n`).join(""));

test("listing a tar archive reads only the headers and the start of each file", async () => {
  const raw = createCountingSource(tarOf({ "1.log": largeText, "2.log": largeText, "3.log": "the end" }));
  const heads: string[] = [];
  const bytes = new SequentialReader(raw);
  const beginnings = async (_: Uint8Array, length: number) => Buffer.from(await bytes.take(Math.min(length, 100)));
  for await (const { taken } of readTarMembers(bytes, beginnings)) heads.push(taken.toString());
  expect(heads).toEqual([largeText.toString("latin1", 0, 100), largeText.toString("latin1", 0, 100), "the end"]);
  expect(raw.read).toBeLessThan(50_000);
});

describe("ranges of a compressed stream", () => {
  const packed = gzipSync(largeText);
  const size = largeText.length / 10;
  const read = async (order: readonly number[]) => {
    const raw = createCountingSource(packed);
    const passes = new RestartableReader(raw, decompress);
    for (const part of order) {
      const pieces: Uint8Array[] = [];
      for await (const piece of passes.part(part * size, (part + 1) * size)) pieces.push(new Uint8Array(piece));
      expect(Buffer.concat(pieces).equals(largeText.subarray(part * size, (part + 1) * size))).toBe(true);
    }
    return raw.read / packed.length;
  };

  test("ranges read in order are decompressed only once", async () => {
    expect(await read([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])).toBe(1);
    expect(await read([0, 3, 9])).toBe(1);
  });

  slowTest("ranges read in any order resume from the nearest earlier position", async () => {
    expect(await read([5, 0, 6, 1, 7, 2, 8, 3, 9, 4])).toBeLessThan(2);
    await read([9, 8, 7, 6, 5, 4, 3, 2, 1, 0, 9, 0]);
  });

  test("a range that is not read to its end does not restart the decompression", async () => {
    const raw = createCountingSource(packed);
    const passes = new RestartableReader(raw, decompress);
    for (let part = 0; part < 10; part++) {
      for await (const piece of passes.part(part * size, (part + 1) * size)) {
        expect(largeText.subarray(part * size, part * size + piece.length).equals(piece)).toBe(true);
        break;
      }
    }
    expect(raw.read).toBeLessThanOrEqual(packed.length);
  });

  test("several ranges can be read in parallel", async () => {
    const passes = new RestartableReader(createCountingSource(packed), decompress);
    const texts = [6, 2, 4].map(async (part) => {
      let text = "";
      for await (const piece of passes.part(part * size, (part + 1) * size)) text += Buffer.from(piece);
      return text;
    });
    expect(await Promise.all(texts)).toEqual(
      [6, 2, 4].map((part) => largeText.toString("latin1", part * size, (part + 1) * size)),
    );
  });
});
