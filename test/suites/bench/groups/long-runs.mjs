// Checks that time grows no faster than the number of steps. The target for each ratio to 300 steps is at most 12.
// The page should take at most 4 times as long as the table.
import { writeFailovers } from "../inputs/failovers.mjs";
import { compareCommands, inTemporaryFolder } from "../measure.mjs";

export function bench() {
  return inTemporaryFolder((folder) => {
    const [long, short] = [writeFailovers(folder, 3000), writeFailovers(folder, 300)];
    for (const command of ["simulate", "simulate --json", "simulate -f html", "explain", "explain --full"]) {
      const args = command.split(" ");
      compareCommands(`${command}, 3,000 steps`, [...args, long], [...args, short], 3, "300 steps");
    }
    const full = ["simulate", "--full", short];
    compareCommands("300 steps as a blank table", [...full, "--blank"], full, 3, "the key");
    compareCommands("3,000 steps as a page", ["simulate", "-f", "html", long], ["simulate", long], 3, "the table");
  });
}
