/** Tests how much work the transaction logs in a .tar.gz cause. */

import { gzipSync } from "node:zlib";
import { expect, test, vi } from "vitest";
import { MemoryBudget } from "../../../src/real-ensembles/archives/archive.ts";
import { openArchive } from "../../../src/real-ensembles/archives/open-archive.ts";
import { slowTest } from "../../support/tiers.ts";
import { tarOf } from "./build-archive.ts";

function paddedLog(records: Uint8Array, length: number): Buffer {
  return Buffer.concat([Buffer.from("ZKLG\0\0\0\x02"), records], length);
}

async function open(files: Record<string, Uint8Array>) {
  const packed = gzipSync(tarOf(files), { level: 1 });
  let bytesRead = 0;
  async function* part(from: number, to = packed.length) {
    bytesRead += to - from;
    yield packed.subarray(from, to);
  }
  const budget = new MemoryBudget();
  const keep = vi.spyOn(budget, "keep");
  const { contents } = await openArchive("a.tgz", { length: packed.length, part }, "tar.gz", budget);
  return { contents, keep, countPasses: () => bytesRead / packed.length };
}

test("short transaction logs are read to their end, in any order, without unpacking the archive again", async () => {
  const used = 100_000;
  const logs = ["log.3", "log.2", "log.1"].map((name) => {
    return [name, paddedLog(Buffer.alloc(used, `\xff\x01${name}`, "latin1"), 2 << 20)] as const;
  });
  const { contents, countPasses } = await open(Object.fromEntries(logs));
  for (const [name, log] of logs.toReversed()) {
    const parts: Uint8Array[] = [];
    for await (const part of contents.raw(name, name).part(0)) parts.push(new Uint8Array(part));
    expect(Buffer.concat(parts).equals(log)).toBe(true);
  }
  expect(countPasses()).toBe(1);
});

slowTest("the padding of a transaction log is not cached, but can be read", async () => {
  const log = paddedLog(Buffer.from("a transaction with the text of a znode\n".repeat(100)), 8 << 20);
  const { contents, keep } = await open({ "log.1": log });
  expect(keep).toHaveBeenCalledTimes(1);
  const parts: Uint8Array[] = [];
  for await (const part of contents.raw("log.1", "log.1").part(0)) parts.push(new Uint8Array(part));
  expect(Buffer.concat(parts).equals(log)).toBe(true);
});
