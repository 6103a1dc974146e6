// Checks that time grows no faster than the number of steps after `--then`. The target is a ratio of at most 12.
import { compareCpuTimes } from "../measure.mjs";

/** S4 leads after `rolling-restart`, and each pair of steps changes the leader. */
function argumentsFor(stepCount) {
  const leaders = Array.from({ length: stepCount / 2 }, (_, at) => String(4 + (at % 2)));
  return ["simulate", "rolling-restart", "--then", ...leaders.flatMap((sid) => ["--fail", sid, "--start", sid])];
}

export async function bench() {
  await compareCpuTimes("--then, 1,000 steps", argumentsFor(1000), "100 steps", argumentsFor(100));
}
