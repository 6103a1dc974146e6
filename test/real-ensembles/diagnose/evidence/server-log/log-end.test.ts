/** The last lines of a log count even if no pattern recognizes them. */
import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { logOf } from "../../support/log-builder.ts";
import { listProblems } from "../../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../../support/test-rule.ts";
import { broadcast, broken, cannotOpen, election, exit, leaves, refused, start, vote } from "./lines.ts";

/** An entry is written as "SECONDS LEVEL MESSAGE". Other lines stay as they are. */
function textOf(...lines: string[]): string {
  const formatted = lines.map((line) => {
    const [, seconds, level, message = ""] = /^(\d+) ([A-Z]+) (.*)/s.exec(line) ?? [];
    return level ? logOf(2, [Number(seconds), message]).replace("WARN", level) : `${line}\n`;
  });
  return formatted.join("");
}

const log = (...lines: string[]) => ({ "zk2.log": textOf(...lines) });
const prefixed = (prefix: string, ...lines: string[]) => textOf(...lines).replace(/^(?=.)/gm, `${prefix} `);
const banner = "ZooKeeper JMX enabled by default";
const reading = "INFO Reading configuration from: zoo.cfg";
const breaks = `5 WARN ${broken(1)}`;
const follows = (seconds: number) =>
  [start, "LOOKING", election(), "FOLLOWING", broadcast].map((text) => `${seconds} INFO ${text}`);
const request = "1 INFO Processing ruok command from /127.0.0.1:4000";
const short = log(breaks, "", "6 INFO other");

sampleEach<[string, Files, object]>([
  ["a few lines", short, { why: "few-lines", lines: 3 }],
  ["a few lines and their copy", { ...short, "copy/zk2.log": short["zk2.log"] }, { why: "few-lines", lines: 3 }],
  ["a few lines at level DEBUG", log(breaks, "6 DEBUG other"), { why: "few-lines" }],
  ["a few lines at level TRACE", log(breaks, "6 TRACE other"), { why: "few-lines" }],
  ["a few lines at level WARN", log(breaks, "6 WARN other"), { why: "no-states" }],
  ["a few lines after a rotation", { ...short, "zk2.log.1": textOf(`1 WARN ${broken(3)}`) }, { why: "no-states" }],
  ["more than 32 KiB", log(breaks, ...Array(40).fill(`6 INFO ${"word ".repeat(200)}`)), { why: "no-states" }],
  ["more than 32 KiB of requests", log(...Array(40).fill(`${request} ${"word ".repeat(200)}`)), { why: "no-states" }],
  ["the environment of a start", log(breaks, "6 INFO Server environment:os.name=Linux"), { why: "starting" }],
  ["a configuration that is read after a role", log(...follows(1), `5 ${reading}`), { why: "starting" }],
  ["a configuration that is read before a role", log(`5 ${reading}`, ...follows(5)), { why: "one-view" }],
  [
    "a configuration that is read before an election",
    log(`5 ${reading}`, "6 INFO LOOKING", `6 INFO ${election()}`),
    { why: "election" },
  ],
  [
    "equally few lines of two containers",
    { "all.log": prefixed("zoo1 |", request, request) + prefixed("zoo2 |", request, request) },
    { why: "few-lines", lines: 2 },
  ],
  [
    "unequally few lines of two containers",
    { "all.log": prefixed("zoo1 |", request, request) + prefixed("zoo2 |", request) },
    { why: "few-lines", lines: null },
  ],
])("the verdict says why it cannot decide on %s", async (_, files, doubt) => {
  expect((await diagnoseFiles(files)).verdict).toMatchObject({ kind: "undecided", doubt });
});

test.each([
  ["INFO", ["warning unreachable"]],
  ["WARN", []],
])("if only the older file can show the level %s, its refused connections give %j", async (level, problems) => {
  const refusals = [1, 20, 40].map((seconds) => `${seconds} WARN ${cannotOpen(3)}`);
  const older = textOf(`0 ${level} other`, ...refusals);
  expect(await listProblems({ "zk2.log.1": older, ...log(`600 WARN ${broken(1)}`) })).toEqual(problems);
});

const fails = `1 WARN ${leaves(refused)}`;

sampleEach([
  ["no banner", textOf(fails), true],
  ["a banner above it", textOf(banner, fails), false],
  ["a banner below it", textOf(fails, banner), true],
  ["its container's banner", prefixed("zoo2 |", banner, fails), false],
  ["another container's banner", prefixed("zoo1 |", banner) + prefixed("zoo2 |", fails), true],
])("a single error is reported in an excerpt, but not in a log from the start: %s", async (_, text, isReported) => {
  const { findings } = await diagnoseFiles({ "zk2.log": text });
  expect(findings.some(({ kind }) => kind === "cannot-follow")).toBe(isReported);
});

sampleEach([
  [4, "second"],
  [36, "second"],
  [37, undefined],
])("an exit at %i s quotes the start of the last burst of errors: %s", async (seconds, quoted) => {
  const errors = ["1 ERROR first failure", "5 ERROR second failure", "6 ERROR third failure"];
  const { findings } = await diagnoseFiles(log(...follows(0), ...errors, `${seconds} ERROR ${exit(1)}`));
  const lines = findings.flatMap(({ evidence }) => evidence.map(({ text }) => text));
  expect(/(\w+) failure/.exec(lines.join())?.[1]).toBe(quoted);
});

test.each([
  ["LOOKING", true],
  ["FOLLOWING", false],
])("a long election whose last vote arrives in the state %s is a problem: %s", async (myState, isProblem) => {
  const waits = ["0 INFO LOOKING", `0 INFO ${election()}`, "60 INFO Notification time out: 60000"];
  const { verdict } = await diagnoseFiles(log(...waits, `61 INFO ${vote(3, { state: "LEADING", myState })}`));
  expect(verdict.kind === "problems").toBe(isProblem);
});
