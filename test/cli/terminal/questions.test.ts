import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { sample } from "../../support/tiers.ts";
import { argumentsOf, run } from "../fake-io.ts";
import { expectToFit, typeLines } from "./screens.ts";

const packed = (text = "") => text.replace(/\s/g, "");
const explain = async (flags: string) => packed((await run(`explain ${flags}`.split(" "))).out);

test.each([
  ["why", "--brief"],
  ["Why?", "--brief"],
  ["why not 4", "--why-not 4"],
  ["why not S4 ?", "--why-not 4"],
  ["为什么", "--brief --lang zh-CN"],
  ["为什么不是４？", "--why-not 4 --lang zh-CN"],
  ["為什麼不是 S4 呢", "--why-not 4 --lang zh-TW"],
])("%s prints what explain %s prints, and the position stays", async (line, flags) => {
  const lang = / --lang .*/.exec(flags)?.[0] ?? "";
  const [, last = "", answered = "", next] = await typeLines(`simulate --play${lang}`, ["5", line, "b"]);
  expect(packed(answered)).toContain(await explain(`five-server-restart ${flags}`));
  expect(answered.split("\n").at(-1)).toBe(last.split("\n").at(-1));
  expectToFit(answered);
  expect(next).toMatch(/Row 4 of|第 4\//);
});

test("a question is about the run up to the step in view, with the typed steps", async () => {
  const lines = ["2", "why", "9", "why not 2", "fail 3", "why"];
  const [, , early, , loser = "", , typed] = await typeLines("simulate five-server-cold-start --play", lines);
  expect(packed(early)).toContain(await explain("--servers 5 --start 1 --brief"));
  expect(packed(typed)).toContain(await explain("--servers 5 --start 1,2,3 --fail 3 --brief"));
  const { out } = await run(argumentsOf(/zk-elect explain .*/.exec(loser)?.[0] ?? ""));
  expect(out).toMatch(/^If S2 has zxid 1 instead of 0, S2 leads.*S4 +│ DOWN/s);
});

test("a question at the result keeps the prompt, and is not about a later expectation", async () => {
  const [, , result = "", answered] = await typeLines("simulate --play", ["9", "", "why"]);
  expect(answered).toContain(result.split("\n").at(-1));
  const files = { "a.yaml": "servers: 3\nleader: 3\nsteps: [{ fail: 3 }]\nexpect: { leader: 2 }\n" };
  const { out } = await run(["simulate", "a.yaml", "--play"], { columns: 80, isTyped: true, stdin: "\nwhy\n", files });
  expect(out).toMatch(/\nS3 /);
  expect(out).not.toContain("expected");
});

test("why not says that a role keeps its server in the changed run", async () => {
  const [, , , answered = ""] = await typeLines("simulate --start 1+2+3 --play", ["99", "fail leader", "why not 1"]);
  const { err } = await run("explain --start 1+2+3 --fail leader --why-not 1".split(" "));
  expect(err).toContain("fail leader = fail 3");
  expect(packed(answered)).toContain(packed(err.replace("zk-elect: ", "")));
  expectToFit(answered);
});

test.each([
  ["--play", "5", "why not 9", "why not: no server 9"],
  ["--play", "5", "why not", "not understood. Questions: why, why not 1\nSteps: "],
  ["--play", "5", "why not 1,2", "not understood"],
  ["--play", "5", "why did S3 fail", "not understood"],
  ["--servers 3 --play", "0", "why", "No server has started yet"],
  ["--servers 3 --protocol raft --play", "99", "why not 1", "why not: "],
  ["--servers 5 --leader 3 --start 5 --play", "1", "why", "Go to row 3 first"],
])("in simulate %s, at row %s, %s gets no explanation", async (flags, row, line, reply) => {
  const [, , refused] = await typeLines(`simulate ${flags}`, [row, line]);
  expect(refused).toContain(reply);
  expect(refused).toMatch(new RegExp(`Row ${row === "99" ? "\\d+" : row} of [^\n]*$`));
});

test.each(sample(builtinScenarios().map(({ name }) => name)))("%s answers why at any row", async (name) => {
  const lines = ["0", "1", "3", "6", "10", "99"].flatMap((row) => [row, "why"]);
  for (const screen of await typeLines(`simulate ${name} --play`, lines)) {
    expect(screen).not.toContain("not understood");
    expectToFit(screen);
  }
});
