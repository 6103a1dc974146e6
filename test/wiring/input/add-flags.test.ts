import { expect, test } from "vitest";
import type { StepFlag } from "../../../src/core/scenario/flags/parse-flags.ts";
import { findNotice } from "../../../src/core/scenario/model/import-notice.ts";
import { addFlags } from "../../../src/wiring/input/add-flags.ts";
import { readDescription } from "../../../src/wiring/protocols/parse-scenario.ts";

function parseSteps(line: string): StepFlag[] {
  return [...line.matchAll(/--(\w+) (\S+)/g)].map(([, flag, text]) => ({ flag, text }) as StepFlag);
}

async function addSteps(scenario: string, line: string) {
  return addFlags(await readDescription(scenario, "-"), { steps: parseSteps(line) }, {});
}

test.each([
  ["--fail 2", true],
  ["--pause 1", undefined],
])("if %s replaces the crash of S1, the note offers --then only if that works", async (line, canContinue) => {
  const { notices } = await addSteps("{ servers: 3, leader: 3, steps: [{ fail: 1 }] }", line);
  const note = findNotice(notices, "replaced-steps") ?? expect.fail("no note");
  expect(note.canContinue).toBe(canContinue);
});
