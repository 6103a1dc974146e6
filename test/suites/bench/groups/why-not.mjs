// The targets for `--why-not`: at most 3 times `explain` on a built-in scenario, and 12 times for ten times the steps.
import { writeFailovers } from "../inputs/failovers.mjs";
import { compareCpuTimes, inTemporaryFolder } from "../measure.mjs";

/** A usual question, and then the two that need the most simulations. */
const questions = [
  ["five-server-restart", "4"],
  ["leader-fails-after-commit", "1"],
  ["rolling-restart", "2"],
];

export async function bench() {
  for (const [name, sid] of questions) {
    const args = ["explain", name];
    await compareCpuTimes(`${name} --why-not ${sid}`, [...args, "--why-not", sid], "explain", args, 7);
  }
  await inTemporaryFolder((folder) => {
    const argumentsFor = (stepCount) => ["explain", writeFailovers(folder, stepCount), "--why-not", "1"];
    return compareCpuTimes("--why-not, 300 steps", argumentsFor(300), "30 steps", argumentsFor(30));
  });
}
