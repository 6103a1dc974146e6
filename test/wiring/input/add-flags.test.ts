import { expect, test } from "vitest";
import type { StepFlag } from "../../../src/core/scenario/flags/parse-flags.ts";
import { findNotice } from "../../../src/core/scenario/model/import-notice.ts";
import { addFlags } from "../../../src/wiring/input/add-flags.ts";
import { buildCluster } from "../../../src/wiring/input/load-scenario.ts";
import { readDescription } from "../../../src/wiring/protocols/parse-scenario.ts";

function parseSteps(line: string): StepFlag[] {
  return [...line.matchAll(/--(\w+) (\S+)/g)].map(([, flag, text]) => ({ flag, text }) as StepFlag);
}

async function addSteps(scenario: string, line: string) {
  return addFlags(await readDescription(scenario, "-"), { steps: parseSteps(line) });
}

test.each([
  ["--start 4 --stop 1,2 --stop leader", true],
  ["--start 4", false],
  ["--start 4 --restart 1", false],
  ["--stop 1,2 --stop leader", false],
])("%s discards the states in a table: %s", async (line, discards) => {
  const { notices = [] } = await addSteps("sid,state\n1,follower\n2,follower\n3,leader\n4,down\n5,down\n", line);
  expect(notices.some(({ kind }) => kind === "ignored-states")).toBe(discards);
});

test.each([
  [undefined, "--fail 3 --start 1+2+3", ["start", "fail"]],
  ["3", "--fail 3 --start 3", ["fail", "restart"]],
])("with --leader %s, the flags %s run as %j", async (leader, line, kinds) => {
  const { steps } = await buildCluster(
    await addFlags(undefined, { servers: "3", leader, steps: parseSteps(line) }),
    {},
    () => {},
  );
  expect(steps.map(({ action }) => action.kind)).toEqual(kinds);
});

test.each([
  ["--fail 2", true],
  ["--pause 1", undefined],
])("if %s replaces the crash of S1, the note offers --then only if that works", async (line, canContinue) => {
  const { notices } = await addSteps("{ servers: 3, leader: 3, steps: [{ fail: 1 }] }", line);
  const note = findNotice(notices, "replaced-steps") ?? expect.fail("no note");
  expect(note.canContinue).toBe(canContinue);
});
