import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runProgram } from "../../cli/run-program.ts";
import { realWrites } from "../../real-ensembles/lab/real-writes.ts";
import { createTestFolder, LabProcess } from "./lab-process.ts";

const maxAttempts = 3;
const isAboutLeaders = (line: string) => /^After step|^On the real servers/.test(line);

/** A contradiction can depend on a rare race, so the failure shows the votes that led to it. */
function quoteContradiction(folder: string, report: string): string {
  const [, file, line] = /(server-\d+\/zookeeper\.log):(\d+):/.exec(report) ?? [];
  if (file === undefined) return "";
  const lines = readFileSync(join(folder, file), "utf8").split("\n").slice(0, Number(line));
  const election = lines.filter((text) => /Notification|New election|Peer state changed/.test(text));
  return election.slice(-40).join("\n");
}

/** Timing can make another real server win, and the run is then repeated. Every run must agree with the algorithm. */
async function runWithSimulatedLeaders(name: string): Promise<string[]> {
  for (let attempt = 1; ; attempt++) {
    const folder = join(createTestFolder(), "run");
    const lab = new LabProcess(`${name} --json --keep ${folder}`);
    const code = await lab.ended;
    expect(code, lab.err + quoteContradiction(folder, lab.err)).toBe(0);
    const lines = lab.err.split(/\n */);
    const agrees = lines.filter(isAboutLeaders).every((line) => line.endsWith(", as in the simulation."));
    if (agrees || attempt === maxAttempts) return lines;
    const leaders = lines.filter(isAboutLeaders).join("\n");
    process.stderr.write(
      `${name}: attempt ${attempt} of ${maxAttempts} had other leaders, so it is repeated:\n${leaders}\n`,
    );
  }
}

test.each<[keyof typeof realWrites, string[]]>([
  ["grow-badly", ["After step 6, S2 and S3 lead at the same time", "On the real servers S3 leads"]],
  ["grow-leader-crashes", ["After step 9, S2 and S5 lead at the same time", "On the real servers S5 leads"]],
  ["grow-one-at-a-time", ["On the real servers S5 leads"]],
])("real servers have the simulated leaders and writes in %s", async (name, leaders) => {
  const lines = await runWithSimulatedLeaders(name);
  expect(lines.filter((line) => line.startsWith("step "))).toEqual(realWrites[name]);
  expect(lines).toContain("In the simulation, these servers have the same writes.");
  // The lab compares the leaders after every step, and a difference would add a line.
  expect(lines.filter(isAboutLeaders)).toEqual(
    leaders.map((start) => expect.stringMatching(`^${start}.*, as in the simulation\\.$`)),
  );
});

test("a dead server is replaced by a new id, and the replay of the kept folder finds no difference", async () => {
  const folder = createTestFolder();
  const members = [2, 3, 4];
  // While S2 is down, S3 and S4 are both LOOKING, and only S4 lists the other.
  const restarts = [2, 3].flatMap((sid) => [{ fail: [sid] }, { restart: [sid], members }]);
  const steps = [{ fail: [1] }, { write: 2 }, { start: [4], members }, ...restarts];
  writeFileSync(join(folder, "plan.json"), JSON.stringify({ servers: 4, members: [1, 2, 3], leader: 3, steps }));
  const lab = new LabProcess(`${folder}/plan.json --keep ${folder}/run`);
  expect(await lab.ended, lab.err + lab.out).toBe(0);
  expect(lab.out).toContain("from leader S3: on S2, S3 and S4\n");

  const { code, out } = await runProgram(["trace", join(folder, "run"), "--replay", "--json"]);
  expect({ code, ...JSON.parse(out) }).toMatchObject({ code: 4, divergences: [] });
});
