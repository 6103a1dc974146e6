import { writeFileSync } from "node:fs";
import { join } from "node:path";

/** Writes a scenario that repeats "one write, the leader fails, it restarts", and returns its path. */
export function writeFailovers(folder, stepCount) {
  const leaders = Array.from({ length: stepCount / 3 }, (_, at) => 5 - (at % 2));
  const steps = leaders.flatMap((sid) => [{ write: 1 }, { fail: [sid] }, { restart: [sid] }]);
  const file = join(folder, `${stepCount}.json`);
  writeFileSync(file, JSON.stringify({ servers: 5, leader: 5, steps }));
  return file;
}
