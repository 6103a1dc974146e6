// Checks that time grows no faster than the number of steps. The target for each ratio is at most 12.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { compareCommands, inTemporaryFolder } from "../measure.mjs";

/** Writes a scenario that repeats "one write, the leader fails, it restarts", and returns its path. */
function writeFailovers(folder, stepCount) {
  const leaders = Array.from({ length: stepCount / 3 }, (_, at) => 5 - (at % 2));
  const steps = leaders.flatMap((sid) => [{ write: 1 }, { fail: [sid] }, { restart: [sid] }]);
  const file = join(folder, `${stepCount}.json`);
  writeFileSync(file, JSON.stringify({ servers: 5, leader: 5, steps }));
  return file;
}

export function bench() {
  return inTemporaryFolder((folder) => {
    const [long, short] = [writeFailovers(folder, 3000), writeFailovers(folder, 300)];
    for (const command of ["simulate", "simulate --json", "simulate -f html", "explain", "explain --full"]) {
      const args = command.split(" ");
      compareCommands(`${command}, 3,000 steps`, [...args, long], [...args, short], 3, "300 steps");
    }
  });
}
