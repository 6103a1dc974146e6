import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { commands } from "../../../../src/cli/main.ts";
import { listDocumentedOptions } from "../../../support/manual.ts";
import { sample } from "../../../support/tiers.ts";
import { readValue } from "./read-values.ts";
import { runLine } from "./run-line.ts";

interface Case {
  readonly line: string;
  readonly expected: Readonly<Record<string, string>>;
}

const readFile = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

/** The head of table.txt describes the syntax. */
function parseTable(text: string): Case[] {
  const joined = text.replace(/\n +/g, " ");
  const rows = joined.split("\n").filter((row) => row !== "" && !row.startsWith("#"));
  const definitions = new Map<string, string>();
  return rows.flatMap((row) => {
    const [, name, definition = ""] = /^(\$[A-Z_]+) = (.*)/.exec(row) ?? [];
    if (name !== undefined) {
      definitions.set(name, definition);
      return [];
    }
    const [lines = "", values] = row.replace(/\$[A-Z_]+/g, (used) => definitions.get(used) ?? used).split(/ +-> /);
    if (values === undefined) throw new Error(`no expected values in: ${row}`);
    const expected = Object.fromEntries(values.split("; ").map((value) => value.split(/: (.*)/)));
    const exit = "refused" in expected ? "2" : "0";
    return expandChoices(lines).map((line) => ({ line, expected: { exit, ...expected } }));
  });
}

function expandChoices(line: string): string[] {
  const [, before, choices, after] = /^(.*?)\{(.*?)\}(.*)$/.exec(line) ?? [];
  if (choices === undefined) return [line];
  return choices.split("|").flatMap((choice) => expandChoices(`${before}${choice.trim()}${after}`));
}

const cases = parseTable(readFile("table.txt"));

const commandOf = (line: string) => line.split(" ").find((word) => Object.hasOwn(commands, word));

const casesOfEachCommand = [...Object.keys(commands), undefined].flatMap((command) => {
  const own = cases.filter(({ line }) => commandOf(line) === command);
  return sample(own, 12);
});

test.each(casesOfEachCommand.map(({ line, expected }) => [line, expected] as const))("%s", async (line, expected) => {
  const run = await runLine(line);
  const mayPrintNothing = run.code === 2 || line.includes("--counterexample");
  if (!mayPrintNothing) expect(run.text.trim()).not.toBe("");
  const found = Object.keys(expected).map((name) => [name, readValue(name, run)]);
  expect(Object.fromEntries(found), `${run.err}${run.text.slice(0, 2000)}`).toEqual(expected);
});

/** The options that table.txt cannot try, with the reason. */
const untried: Readonly<Record<string, string>> = {
  "lab --keep": "needs Java; see test/cli/commands/lab-on-real-servers.test.ts",
  "lab --stay": "needs real servers; see test/suites/real",
  "lab --full": "needs real servers; lab prints with the code of simulate",
  "lab --seed": "has an effect only on the simulation that lab compares with real servers",
};

/** Returns items such as `trace --list`. The options of most commands have no command: `--json`. */
function listOptionsToTry(): string[] {
  const { common, byCommand } = listDocumentedOptions();
  return [...common, ...[...byCommand].flatMap(([name, options]) => options.map((option) => `${name} ${option}`))];
}

function listTriedOptions({ line }: Case): string[] {
  const words = line.split(" ");
  const command = commandOf(line);
  return words.filter((word) => word.startsWith("--")).flatMap((option) => [option, `${command} ${option}`]);
}

test("each option in docs/commands.md has a case for each of its commands, or else a reason", () => {
  // A refusal does not show what an option does. Without real servers, it is all that lab can show.
  const telling = cases.filter(({ line, expected }) => expected["exit"] !== "2" || line.startsWith("lab "));
  const tried = new Set(telling.flatMap(listTriedOptions));
  const missing = listOptionsToTry().filter((option) => !tried.has(option));
  expect(missing.sort()).toEqual(Object.keys(untried).sort());
});
