// Compares 3,000 daily log files of one server with the same lines in one file.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inTemporaryFolder, median, print, program, timeProcess } from "../measure.mjs";

const turns = 5;

export function bench() {
  return inTemporaryFolder((folder) => {
    const [rolled, single] = [join(folder, "rolled"), join(folder, "zookeeper.log")];
    const day = readFileSync(new URL("../../../../fixtures/special-logs/rolled/one-day.log", import.meta.url), "utf8");
    mkdirSync(rolled);
    for (let count = 0; count < 3000; count++) {
      const date = new Date(Date.UTC(2018, 0, 1 + count)).toISOString().slice(0, 10);
      const text = day.replaceAll("2026-11-22", date);
      writeFileSync(join(rolled, `zookeeper.log.${date}`), text);
      writeFileSync(single, text, { flag: "a" });
    }
    for (const command of ["explain", "trace", "diagnose"]) {
      const time = (input) =>
        timeProcess(process.execPath, [program, command, input, "-o", join(folder, "out")], [0, 1, 4]).ms;
      const pairs = Array.from({ length: turns }, () => [time(rolled), time(single)]);
      const [many, one] = [0, 1].map((at) => median(pairs.map((pair) => pair[at])));
      print(
        `3,000 rolled logs: ${command}`,
        `${many.toFixed(0)} ms, the same lines in one file ${one.toFixed(0)} ms: ratio ${(many / one).toFixed(2)}`,
      );
    }
  });
}
