import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { property } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import { grade, simulate } from "./sheets.ts";

/** In `script`, `1>2` is a vote of S1 for S2, and `1=2` its decision. */
async function output(task: string, script: string, stdin?: string): Promise<string> {
  const [header] = (await simulate(`${task} --json`, stdin)).split("\n");
  const events = [...script.matchAll(/(\d)([>=])(\d)/g)].map(([, sid, sign, leader]) =>
    sign === ">"
      ? `{"type":"vote","sid":${sid},"vote":{"leader":${leader}}}`
      : `{"type":"decide","sid":${sid},"leader":${leader}}`,
  );
  return `${[header, ...events].join("\n")}\n`;
}

const article = "five-server-restart";
const own = "1>1 2>2 4>4";
const quorumOfThree = "A quorum is 3, and stopped servers count towards the total.";
const hasNotVoted = 'S1 is running, but has not voted. Only lines with "type":"vote" are votes.';
const twoOfFour = "--zxid 8,7,7,7 --start 1+2";

test.each([
  [article, `${own} 1>2 4>2 1=2 2=2 4=2`],
  // S4 hears of S1 first, S2 repeats its vote, and S4 starts late.
  [article, "1>1 2>2 1>2 2>2 4>4 4>1 4>2 4=2 1=2 2=2"],
  [twoOfFour, "1>1 2>2 2>1"],
  ["--zxid 9,7,8 --epoch 1,2,1", "1>1 2>2 3>3 3>1 1>2 3>2 1=2 2=2 3=2"],
])("for %s, the output %s keeps the laws", async (task, script) => {
  const { size } = new Set(script.match(/\d(?=>)/g));
  expect(await grade(await output(task, script))).toMatchObject({ code: 0, kind: "program", right: size, of: size });
});

test.each([
  [article, "1>1 4>1", 3, "S4 must first vote for itself."],
  [article, `${own} 1>4`, 5, "S1 changed its vote to S4, but S1 beats S4: higher zxid (8 > 7)."],
  [article, `${own} 1>2 1>1`, 6, "S1 changed its vote to S1, but S2 beats S1: same zxid, higher server id (2 > 1)."],
  ["--zxid 9,7,8 --epoch 1,2,1", "1>1 2>2 2>1", 4, "S2 changed its vote to S1, but S2 beats S1: higher epoch (2 > 1)."],
  [article, "1>1 1>2", 3, "S1 changed its vote to S2, but no server has cast that vote yet."],
  [article, "3>3", 2, "S3 is not running, so it can neither vote, decide nor be chosen."],
  [article, "1>1 1>3", 3, "S3 is not running, so it can neither vote, decide nor be chosen."],
  [article, `${own} 1>2 4>2 5=2`, 7, "S5 is not running, so it can neither vote, decide nor be chosen."],
  [article, `${own} 1>2 4>2 1=9`, 7, "S9 is not running, so it can neither vote, decide nor be chosen."],
  [article, `${own} 1>2 2>2 1>2 2=2`, 8, `S2 decided for S2, which has only 2 of 5 votes. ${quorumOfThree}`],
  [twoOfFour, "1>1 2>2 2>1 1=1", 5, `S1 decided for S1, which has only 2 of 4 votes. ${quorumOfThree}`],
  ["--servers 3", "1>1 2>2 3>3 1>2 2=2", 6, "S2 decided for S2, but S3 beats S2: same zxid, higher server id (3 > 2)."],
  ["--servers 3", "2>2 3>3 2>3 1=3", 5, hasNotVoted],
  [
    "--servers 3",
    "1>1 2>2 3>3 2>3 1=3 1>3",
    6,
    "S1 decided for S3, but its own vote is for S1. A server changes its vote before it decides.",
  ],
  [
    article,
    `${own} 1>2 4>2 1=2 2=2`,
    8,
    'S4 never decides, although the running servers (S1, S2 and S4) are a quorum. Only lines with "type":"decide" are decisions.',
  ],
  [twoOfFour, "", 1, hasNotVoted],
])("for %s, the output %j breaks a law in line %i", async (task, script, line, why) => {
  const { code, mistakes } = await grade(await output(task, script));
  expect([code, mistakes?.[0]]).toEqual([1, { line, why }]);
});

test.each([
  ["two servers never decide", `${own} 1>2 4>2 2=2`, 1, 3],
  ["one vote is repeated, and nobody is elected", `${own} ${"1>1 ".repeat(99)}`, 0, 3],
  ["one server breaks several laws", "1>1 2>2 4>1 4>4 4=4 1>2 4>2 1=2 2=2", 2, 3],
  ["a stopped server acts twice", `${own} 1>2 4>2 1=2 2=2 4=2 3>3 3=2`, 3, 4],
  ["a server votes for a stopped one", `${own} 1>3 1>2 4>2 1=2 2=2 4=2`, 2, 3],
  ["nothing is printed", "", 0, 3],
])("the score counts servers if %s", async (_, script, right, of) => {
  expect(await grade(await output(article, script))).toMatchObject({ code: 1, right, of });
});

test.each([
  ["all decide for the best", article, `${own} 1>2 4>2 1=2 2=2 4=2`, "right"],
  ["only a vote breaks a law", article, `${own} 1>4 1>2 4>2 1=2 2=2 4=2`, "right"],
  ["nobody decides without a quorum", twoOfFour, "1>1 2>2 2>1", "right"],
  ["all decide for another server", article, `${own} 1>4 2>4 1=4 2=4 4=4`, "wrong"],
  ["one server never decides", article, `${own} 1>2 4>2 1=2 2=2`, "wrong"],
  ["one server decides for two servers", article, `${own} 4=4 1>2 4>2 1=2 2=2 4=2`, "wrong"],
  ["a stopped server decides too", article, `${own} 1>2 4>2 1=2 2=2 4=2 3=2`, "wrong"],
  ["all decide without a quorum", twoOfFour, "1>1 2>2 2>1 1=1 2=1", "wrong"],
])("the result tells whether the decisions are right if %s", async (_, task, script, result) => {
  expect(await grade(await output(task, script))).toMatchObject({ result });
});

test("repeating a line never raises the score", property, async () => {
  const sid = fc.integer({ min: 1, max: 5 });
  const act = fc.tuple(sid, fc.constantFrom(">", "="), sid).map((parts) => parts.join(""));
  await fc.assert(
    fc.property(fc.array(act, { maxLength: 6 }), async (more) => {
      const acts = [...`${own} 1>2 4>2 2=2`.split(" "), ...more];
      const once = await grade(await output(article, acts.join(" ")));
      const twice = await grade(await output(article, acts.map((one) => `${one} ${one}`).join(" ")));
      expect(twice.of).toBe(once.of);
      expect(twice.right).toBeLessThanOrEqual(Number(once.right));
    }),
    sampleRuns(50),
  );
});

test("empty lines and other events are skipped, and still counted as lines", async () => {
  const text = (await output(article, "1>1 4>1")).replace("\n", '\r\n\r\n{"type":"send"}\r\n{"note":1}\r\n');
  expect((await grade(`\ufeff${text}`)).mistakes?.[0]?.line).toBe(6);
});

slowTest("the trace of any random election keeps the laws", property, async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 3, max: 9 }), async (seed, size) => {
      const trace = await simulate(`--random --seed ${seed} --servers ${size} --json`);
      expect(await grade(trace)).toMatchObject({ code: 0, err: "" });
    }),
    sampleRuns(200),
  );
});

test.each([
  ["five-server-cold-start", "must be one election"],
  ["--servers 3 --leader 3 --fail 1", "must be one election"],
  ["--servers 3 --leader 3", "must be one election"],
  ["--servers 3 --leader 3 --fail all", "must be one election"],
  ["--servers 3 --leader 3 --pause 3", "must be one election"],
  ["--servers 3 --protocol raft", "must be one election"],
  ["observer", "cannot have"],
  ["hierarchical-groups", "cannot have"],
  ["grow-badly", "cannot have"],
  ["higher-clock-loses", "cannot have"],
  ["--servers 3 --latency 1-20", "cannot have"],
  ["late-vote", "cannot have"],
])("%s is no task for a program", async (task, reason) => {
  expect(await grade(await output(task, "1>1"))).toMatchObject({
    code: 2,
    err: expect.stringContaining(`-:1: a program's task ${reason}`),
  });
});

test("a step that is cut short is no task for a program", async () => {
  const scenario = JSON.stringify({ servers: 3, steps: [{ start: [1, 2, 3], for: 100 }] });
  expect((await grade(await output("-", "1>1", scenario))).err).toContain("must be one election");
});

test("a seed is the one network setting that a task may have", async () => {
  expect((await grade(await simulate("--servers 3 --seed 7 --json"))).code).toBe(0);
});

test.each([
  "S1 starts",
  "{'type': 'vote'}",
  '{"type":"vote","sid":"1","vote":{"leader":1}}',
  '{"type":"vote","sid":1,"leader":1}',
  '{"type":"decide","sid":1,"vote":{"leader":1}}',
  '{"type":"decide","sid":1,"leader":-1}',
])("the line %s is refused, and shown beside right ones", async (line) => {
  const right = '{"type":"vote","sid":1,"vote":{"leader":2}} or {"type":"decide","sid":1,"leader":2}';
  expect(await grade(`${await output(article, "1>1")}${line}\n`)).toMatchObject({
    code: 2,
    err: expect.stringContaining(`-:3: expected ${right}, found ${line};`),
  });
});

test("a second task is refused", async () => {
  expect((await grade((await output(article, "1>1")).repeat(2))).err).toContain("-:3: a second trace begins");
});

test.each<[string, (header: string) => string]>([
  ["is missing", () => ""],
  ["is a Python dict", (header) => header.replaceAll('"', "'")],
  ["takes several lines", (header) => JSON.stringify(JSON.parse(header), null, 2)],
  ["comes after other text", (header) => `starting\n${header}`],
])("if the task %s, the refusal says what to print first", async (_, change) => {
  const { code, err } = await grade((await output(article, own)).replace(/.*/, change));
  expect([code, err]).toEqual([2, expect.stringContaining("first print the first line of simulate --json, unchanged")]);
});

const example = "fixtures/homework/election.ts";

test("the example program has at most 60 lines", () => {
  expect(readFileSync(example, "utf8").split("\n").length).toBeLessThanOrEqual(60);
});

slowTest("the example program is right for each kind of random election", async () => {
  for (let seed = 0; seed < 10; seed++) {
    const input = await simulate(`--random --seed ${seed} --json`);
    const printed = execFileSync(process.execPath, [example], { input, encoding: "utf8" });
    expect(await grade(printed)).toMatchObject({ code: 0, err: "" });
  }
});
