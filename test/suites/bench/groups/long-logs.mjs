// Checks that `diagnose` keeps up with long logs. The targets are a ratio of at most 12, and less than 500 MiB.
import { join } from "node:path";
import { writeElections, writeRestarts } from "../inputs/long-logs.mjs";
import { compareCpuTimes, inTemporaryFolder } from "../measure.mjs";

const inputs = [
  { unit: "restarts", write: writeRestarts, count: 5000 },
  { unit: "elections", write: writeElections, count: 1000 },
];

export async function bench() {
  for (const { unit, write, count } of inputs) {
    await inTemporaryFolder(async (folder) => {
      const [long, short] = [join(folder, "long"), join(folder, "short")];
      write(long, count);
      write(short, count / 10);
      await compareCpuTimes(`diagnose, ${count} ${unit}`, ["diagnose", long], "a tenth", ["diagnose", short]);
    });
  }
}
