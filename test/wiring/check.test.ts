import { expect, test } from "vitest";
import { validateCheckSettings } from "../../src/wiring/check.ts";
import { run } from "../cli/fake-io.ts";
import { refusalOf } from "../support/machine.ts";
import { slowTest } from "../support/tiers.ts";

test.each([
  {},
  { slow: 0, states: 1, faults: { loss: 0, crash: 9 } },
  { wait: "own", walks: 1, seed: 2 ** 32 - 1, property: ["agreement", "best-vote"] },
])("the settings %j are accepted", (settings) => {
  expect(validateCheckSettings(settings, "--")).toEqual(settings);
});

test.each([
  [{ states: 0 }, "--states: expected an integer from 1 to"],
  [{ slow: 211 }, "--slow: expected an integer from 0 to 210"],
  [{ walks: 1.5 }, "--walks: expected an integer"],
  [{ seed: "1" }, "--seed: expected an integer"],
  [{ wait: "never" }, 'found "never"'],
  [{ property: ["agreement", "speed"] }, 'found "speed"'],
  [{ property: [] }, "--property: expected a list"],
  [{ property: "agreement" }, "--property: expected a list"],
  [{ faults: "loss" }, "{ loss: 1 }"],
  [{ faults: { fire: 1 } }, 'found "fire"'],
  [{ faults: { loss: 10 } }, "--faults: expected an integer from 0 to 9"],
  [{ slow: 1, wait: "all" }, "--slow: this cannot be used with --wait"],
  [{ states: 1, walks: 1 }, "--states: this cannot be used with --walks"],
])("the settings %j get one error", async (settings, error) => {
  const refusal = await refusalOf(() => validateCheckSettings(settings, "--"));
  expect(refusal.split("\n")).toEqual([expect.stringContaining(error)]);
});

const check = async (...flags: string[]) => (await run(["check", "--servers", "2", ...flags])).out;

slowTest("NDJSON is the JSON document on one line", async () => {
  const [json, ndjson] = [await check("-f", "json"), await check("-f", "ndjson")];
  expect(json).toMatch(/^\{\n/);
  expect(ndjson).toBe(`${JSON.stringify(JSON.parse(json))}\n`);
});

slowTest("the report names the step only if there are several", async () => {
  expect(await check("--start", "1,2")).toMatch(/^Election.*step 2/);
  expect(await check()).toMatch(/^Election(?!.*step)/);
});
