// The targets for 300 days are a ratio of at most 3, and 250 MiB. 3,000 days must finish, and need 1.2 GB of disk.

import { join } from "node:path";
import { writeDailyLogs } from "../inputs/long-logs.mjs";
import {
  compareCpuTimes,
  cpuTimeFlags,
  inTemporaryFolder,
  peakMemoryFlags,
  print,
  program,
  timeProcess,
} from "../measure.mjs";

export async function bench() {
  await inTemporaryFolder((folder) => {
    const [daily, joined] = [join(folder, "daily"), join(folder, "joined")];
    writeDailyLogs(daily, 300);
    writeDailyLogs(joined, 300, () => "zookeeper.log");
    return compareCpuTimes("300 daily logs of 3 servers: diagnose", ["diagnose", daily], "joined", [
      "diagnose",
      joined,
    ]);
  });
  await inTemporaryFolder((folder) => {
    const daily = join(folder, "daily");
    writeDailyLogs(daily, 3000);
    const flags = ["--max-old-space-size=256", ...cpuTimeFlags(folder), ...peakMemoryFlags(folder)];
    const { cpuMs, mebibytes } = timeProcess(process.execPath, [...flags, program, "diagnose", daily]);
    print(
      "3,000 daily logs, heap of 256 MB: diagnose",
      `${cpuMs.toFixed(0)} ms of CPU, peak ${mebibytes.toFixed(0)} MiB`,
    );
  });
}
