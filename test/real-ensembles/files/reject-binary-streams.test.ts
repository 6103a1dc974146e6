/** Yields the same chunk endlessly, like a device such as /dev/zero. */
import { expect } from "vitest";
import { guardAgainstBinary, NotTextError } from "../../../src/real-ensembles/files/file-system.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

async function* repeatForever(piece: Uint8Array) {
  for (;;) yield piece;
}

async function countBytesRead(pieces: AsyncIterable<Uint8Array>, maxBytes: number): Promise<number> {
  let read = 0;
  for await (const piece of pieces) {
    read += piece.length;
    if (read > maxBytes) break;
  }
  return read;
}

const size = 1 << 20;
const noise = Uint8Array.from({ length: size }, (_, at) => (at * 2_654_435_761) >>> 24);

sampleEach([
  ["zeros", new Uint8Array(size)],
  ["one line", new Uint8Array(size).fill(121)],
  ["noise", noise],
])("an endless stream of %s is rejected early", async (_, piece) => {
  await expect(countBytesRead(guardAgainstBinary(repeatForever(piece)), 1e9)).rejects.toThrow(NotTextError);
});

slowTest("text passes through, even after the zeros of a truncated file", async () => {
  const line = Buffer.from("2026-11-22 10:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING\n");
  async function* cut() {
    for (let at = 0; at < 32; at++) yield new Uint8Array(size);
    yield* repeatForever(line);
  }
  expect(await countBytesRead(guardAgainstBinary(cut()), 100 * size)).toBeGreaterThan(100 * size);
});
