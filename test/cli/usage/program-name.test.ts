/** A command that is offered as the next step must run for a user who has not installed zk-elect. */

import { join } from "node:path";
import { expect, test } from "vitest";
import { textOf } from "../../real-ensembles/replay/support/trace-logs.ts";
import { sampleEach } from "../../support/tiers.ts";
import { run, runIn } from "../fake-io.ts";

const program = "node zk.cjs";

async function typeInto(argv: string[], ...lines: string[]): Promise<string> {
  async function* keys() {
    for (const line of lines) yield `${line}\n`;
  }
  return (await run([...argv, "--no-color"], { program, columns: 200, stdin: keys(), isTyped: true })).out;
}

sampleEach([
  ["explain --why-not 4", "explain five-server-restart --what-if"],
  ["learn", "learn 1"],
  ["learn 1", "learn 2"],
])("%s names the program as it was started", async (typed, next) => {
  const { out } = await run(typed.split(" "), { program });
  expect(out).toContain(`${program} ${next}`);
  expect(out).not.toContain("zk-elect");
});

sampleEach([
  "learn --markdown",
  "learn 1 --markdown",
  "learn 1 --json",
  "quiz --json",
  "explain --why-not 4 --markdown",
  "explain --why-not 4 -f html",
])("%s is the same for everyone", async (typed) => {
  const { out } = await run(typed.split(" "), { program });
  expect(out).toContain("zk-elect ");
  expect(out).not.toContain(program);
});

sampleEach([
  [["quiz"], []],
  [["quiz", "--random", "--seed", "1", "--questions", "3"], []],
  [
    ["learn", "1"],
    ["", "", "", "s"],
  ],
])("%j names it after wrong answers", async (argv, keysToQuestions) => {
  const out = await typeInto(argv, ...keysToQuestions, ..."bbbbbb", "", "q");
  expect(out).toContain(`See it happen: ${program} simulate`);
  expect(out).not.toContain("zk-elect");
});

test("the run that shows a loss of data names it", async () => {
  const disks = join(import.meta.dirname, "../../suites/released/frozen/disks");
  const { out } = await runIn(disks, ["explain", "one-wiped"], "", [], program);
  expect(out).toContain(`${program} simulate one-wiped --start`);
});

test.each([
  [false, "'a 1'"],
  [true, '"a 1"'],
])("the error about several ensembles names it, and quotes for the shell (Windows: %s)", async (isWindows, folder) => {
  const files = Object.fromEntries(
    [1, 2, 3].flatMap((sid) => [
      [`a 1/zk${sid}.log`, textOf("leader-crash", `zookeeper-${sid}.log`)],
      [`b/zk${sid}.log`, textOf("observer-leader-crash", `zookeeper-${sid}.log`).replaceAll("09:56:", "09:53:")],
    ]),
  );
  const { err } = await run(["explain", ...Object.keys(files)], { files, program, isWindows });
  expect(err).toContain(`${program} explain ${folder}, or ${program} explain b`);
});
