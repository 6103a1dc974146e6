import { describe, expect, test } from "vitest";
import { languages } from "../../../src/locales/languages.ts";
import { widthOf } from "../../../src/render/text-width.ts";
import { argumentsOf, problems, run, stateFile } from "../fake-io.ts";

interface Lesson {
  number: number;
  title: string;
  lines: string[];
  shows: string;
  more: string;
  questions: { answer: string; choices: { key: string; text: string; command?: string }[] }[];
}

const numbers = Array.from({ length: 13 }, (_, at) => at + 1);

async function lesson(number: number, lang = "en"): Promise<Lesson> {
  const { code, out, err } = await run(["learn", String(number), "--json", "--lang", lang]);
  expect({ code, err }).toEqual({ code: 0, err: "" });
  return JSON.parse(out) as Lesson;
}

async function typed(argv: string[], lines: readonly string[], world: { state?: string; createError?: Error } = {}) {
  async function* keys() {
    for (const line of lines) yield `${line}\n`;
  }
  const { state, ...others } = world;
  return run(["learn", ...argv, "--no-color"], {
    ...{ columns: 80, stdin: keys(), isTyped: true, env: { LANG: "C.UTF-8" } },
    ...(state !== undefined && { files: { [stateFile]: state } }),
    ...others,
  });
}

describe.each(languages)("lessons in %s", (lang) => {
  test.each(numbers)("%i has five short lines, a board and questions", async (number) => {
    const { lines, questions, more } = await lesson(number, lang);
    expect(lines).toHaveLength(5);
    for (const line of lines) expect(widthOf(line), line).toBeLessThanOrEqual(80);
    expect(questions.length).toBeGreaterThanOrEqual(2);
    expect(questions.length).toBeLessThanOrEqual(3);
    for (const { choices } of questions) expect(new Set(choices.map(({ text }) => text)).size).toBe(choices.length);
    const { out } = await run(["learn", String(number), "--lang", lang]);
    for (const line of out.split("\n")) expect(widthOf(line), line).toBeLessThanOrEqual(80);
    expect(out).toMatch(/^ +S1 /m);
    expect(await run(argumentsOf(more))).toMatchObject({ code: 0 });
  });
});

test("--ascii prints only ASCII", async () => {
  const asked = [["quiz"], ["quiz", "--random"], ["rules", "--myths"], ["rules", "--source"], ["rules", "round"]];
  for (const argv of [...numbers.map((number) => ["learn", String(number)]), ...asked]) {
    const { out } = await run([...argv, "--ascii"]);
    expect(out.match(/[^\n -~]/g) ?? [], argv.join(" ")).toEqual([]);
  }
});

test("a lesson as Markdown has its board as a table, and the answers at the end", async () => {
  const { out } = await run(["learn", "2", "-f", "markdown"]);
  expect(out).toMatch(/^## Lesson 2 of 13/);
  expect(out).toContain("| --- |");
  expect(out.indexOf("### Answers")).toBeGreaterThan(out.indexOf("### Question 2"));
});

test("a returning user continues at the saved lesson", async () => {
  const { questions } = await lesson(1);
  const keys = questions.map(({ answer }) => answer);
  const first = await typed([], ["", ...keys, "", "q"]);
  expect(first.out).toContain("Lesson 1 of 13");
  expect(first.out).toContain("Lesson 2 of 13");
  const state = String(first.files[stateFile]);
  expect(JSON.parse(state)).toEqual({ version: 1, at: 2, done: { 1: { right: 2, of: 2 } } });
  const second = await typed([], ["q"], { state });
  expect(second.out).toContain("why more than half (done, 2 of 2 right)");
  expect(second.out).toContain("what is in a vote (you are here)");
  expect(second.out).toContain("(Enter: lesson 2,");
});

test("--no-save saves nothing, and a failure to save is reported", async () => {
  const kept = await typed(["3", "--no-save"], ["q"]);
  expect(kept.files).toEqual({});
  const refused = await typed(["3"], ["q"], { createError: new Error("no disk") });
  expect(refused).toMatchObject({ code: 0, err: "zk-elect: could not save your progress\n" });
});

test.each([
  "",
  "nonsense",
  "[]",
  "null",
  '{"at":-1,"done":{}}',
  '{"at":99,"done":{"1":7}}',
])("the corrupt progress file %j is ignored", async (state) => {
  const { code, out } = await typed([], ["q"], { state });
  expect(code).toBe(0);
  expect(out).toMatch(/\(Enter: lesson \d+,/);
});

test("in a pipe, learn asks no questions and saves no progress", async () => {
  const { out, files } = await run(["learn"]);
  expect(out.trimEnd().split("\n")).toHaveLength(16);
  expect(files).toEqual({});
  expect(await run(["learn", "13"])).toMatchObject({ code: 0, files: {} });
});

test.each(["0", "14", "x", "1.5"])("the lesson number %s is rejected", async (number) => {
  expect(await problems(["learn", number])).toEqual([`learn: expected an integer from 1 to 13, found "${number}"`]);
});
