import { expect, test } from "vitest";
import { maxReversedBytes, repairLog } from "../../../../src/real-ensembles/logs/repair/repair-log.ts";

test("a newest-first log that is too large to reverse is refused, not truncated", async () => {
  const lines = [9, 8, 7, 6, 5, 4].map((second) => `2026-11-22 09:57:0${second},000 [myid:1] - INFO  [a] - LOOKING\n`);
  const megabyte = Buffer.alloc(1 << 20, lines[5]);
  async function* log() {
    yield Buffer.from(lines.join(""));
    for (let size = 0; size < maxReversedBytes; size += megabyte.length) yield megabyte;
  }
  await expect(repairLog(log(), () => undefined, "zk1.log")).rejects.toMatchObject({
    faults: [{ file: "zk1.log", fault: ["newestFirstTooLarge", 256] }],
  });
});
