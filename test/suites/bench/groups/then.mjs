// Checks that time grows no faster than the number of steps after `--then`. The target for each ratio is at most 12.
import { compareCpuTimes } from "../measure.mjs";

/**
 * S4 leads after `rolling-restart`, and each pair of steps changes the leader. A role must be looked up in the run so
 * far, but a sid need not be.
 */
const stepPairs = {
  sids: (at) => ["--fail", String(4 + (at % 2)), "--start", String(4 + (at % 2))],
  roles: (at) => ["--fail", "leader", "--start", String(4 + (at % 2))],
};

export async function bench() {
  for (const [names, pairAt] of Object.entries(stepPairs)) {
    const argumentsFor = (stepCount) => {
      const steps = Array.from({ length: stepCount / 2 }, (_, at) => pairAt(at)).flat();
      return ["simulate", "rolling-restart", "--then", ...steps];
    };
    await compareCpuTimes(`--then, 1,000 steps with ${names}`, argumentsFor(1000), "100 steps", argumentsFor(100));
  }
}
