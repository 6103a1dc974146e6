import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { sample } from "../../support/tiers.ts";
import { argumentsOf, run } from "../fake-io.ts";
import { expectToFit, screensOf, typeLines } from "./screens.ts";

const tableOf = (text = "") => /^ +S1 .*?\n\n/ms.exec(text)?.[0];

test("a step that is typed early shows the remaining rows, and then its own", async () => {
  const [, grown] = await typeLines("simulate --play", ["start 3"]);
  expect(grown).toMatch(/at first.*S2 is elected.*S3 joins S2.*Add a step/s);
});

test("rows that the user has not seen do not make room for a step", async () => {
  const screens = await typeLines("simulate rolling-restart --full --play", ["fail leader", "", ""]);
  expect(screens[1]).toContain("at first");
  for (const screen of screens) expectToFit(screen);
});

test.each([
  "simulate",
  "simulate --servers 5 --leader 5 --then --fail 3",
])("after %s, Enter leaves with the command that prints the same table", async (command) => {
  const screens = await typeLines(`${command} --play`, ["start 3", "write", "u", "fail 9", "fail leader", ""]);
  const [, repeat = ""] = /To repeat this run:\n +(.*)/.exec(screens[6] ?? "") ?? [];
  expect(repeat).toMatch(/ --start 3 --fail leader$/);
  expect(screens[5]).toContain(tableOf((await run(argumentsOf(repeat))).out));
});

test("without an added step, no command is printed", async () => {
  const screens = await typeLines("simulate --play", ["5", "", "start 3", "u", ""]);
  expect(screens.slice(4)).toEqual([screens[2], ""]);
});

test("unknown text lists the steps and stays at the row, and b goes back", async () => {
  const [, , refused, back] = await typeLines("simulate --play", ["2", "what", "b"]);
  expect(refused).toMatch(/^Steps: .*\nRow 2 of 5/);
  expect(back).toContain("Row 1 of 5");
});

test("b stays at the empty table", async () => {
  const [first, back] = await typeLines("simulate --play", ["b"]);
  expect(back).toBe(first);
});

test("the next row also erases a line that was refused, and its answer", async () => {
  const { out } = await run(["simulate", "--play"], { columns: 80, rows: 24, isTyped: true, stdin: "x\n\n" });
  const [, printed = "", erased] = /^(.*?)\[(\d+)A/s.exec(out) ?? [];
  // The terminal adds a line break for the first Enter.
  expect(Number(erased)).toBe(printed.split("\n").length + 1);
});

test("the command that repeats the run keeps --full", async () => {
  const screens = await typeLines("simulate --full --play", ["heal", "q"]);
  expect(screens.at(-1)).toContain("--heal --full");
});

test("a long series of steps keeps the newest rows and the prompt on one screen", async () => {
  const lines = Array.from({ length: 5 }, () => ["fail leader", "start leader"]).flat();
  const screens = await typeLines("simulate --servers 3 --leader 3 --play", lines);
  for (let step = 2; step <= lines.length; step++) {
    expectToFit(screens[step] ?? "");
    expect(screens[step]).toMatch(new RegExp(`\n ${step}\\. .*> $`, "s"));
  }
});

test.each([
  [3, 0],
  [2, 1],
])("added steps do not change the exit code of a scenario that expects S%i", async (leader, code) => {
  const files = { "a.yaml": `servers: 3\nexpect: { leader: ${leader} }\n` };
  const ran = await run(["simulate", "a.yaml", "--play"], { columns: 80, isTyped: true, stdin: "fail 3\n\n", files });
  expect(ran).toMatchObject({ code, out: expect.stringContaining("a.yaml --then --fail 3") });
});

test.each(sample(builtinScenarios().map(({ name }) => name)))("%s takes the step that it suggests", async (name) => {
  let hasTyped = false;
  const screens = await screensOf(["simulate", name, "--play"], (screen) => {
    const [, example] = /such as "(.*)" \(u/.exec(screen) ?? [];
    if (hasTyped || example === undefined) return "";
    hasTyped = true;
    return example;
  });
  expect(screens.at(-1), screens.at(-2)).toContain(`${name} --then`);
});
