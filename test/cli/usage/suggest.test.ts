import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { run, runAndGetErrors, runIn } from "../fake-io.ts";

sampleEach([
  ["simulate --servers 5 --zxid 8,8,7", /with - for an unknown zxid$/],
  ["explain --frobnicate", /zk-elect help explain lists the options\. To start servers in turn: zk-elect explain /],
  ["explain -o jsonpath={.answer.leader}", /pipe --json to jq$/],
  ["explain -o=custom-columns=A:.a", /pipe --json to jq$/],
  ["explain my-cluster", /zk-elect scenarios lists the built-in ones$/],
  ["explain restart", /did you mean one of five-server-restart/],
  ["explain epoch", /to look up this term, run: zk-elect rules epoch$/],
  ["scenarios --format yaml", /argument "name" is missing$/],
])("the error for %s says what to try next", async (line, advice) => {
  expect(await runAndGetErrors(line.split(" "))).toEqual([expect.stringMatching(advice)]);
});

sampleEach(["wait", "for", "at", "cut"])("the error for --%s shows steps that a file can run", async (name) => {
  const [error = ""] = await runAndGetErrors(["simulate", `--${name}`, "100"]);
  const steps = /steps: .*/.exec(error)?.[0];
  expect(steps).toContain(`${name}: `);
  expect((await run(["simulate", "in"], { files: { in: `servers: 3\n${steps}\n` } })).code).toBe(0);
});

test.each(["--for json", "--for=json"])("simulate %s is taken for --format", async (words) => {
  expect(await runAndGetErrors(["simulate", ...words.split(" ")])).toEqual([
    expect.stringContaining("did you mean --format"),
  ]);
});

test.each([
  ["status --for 100", /did you mean --format/],
  ["table --wait 100", /it works only with status, check$/],
])("%s is not sent to a scenario file, because the command reads none", async (line, advice) => {
  expect(await runAndGetErrors(line.split(" "))).toEqual([expect.stringMatching(advice)]);
});

test("the field events leads to steps", async () => {
  expect(await runAndGetErrors(["simulate", "-"], { stdin: "servers: 3\nevents:\n  - fail: 3\n" })).toEqual([
    expect.stringMatching(/unknown field "events"; did you mean steps\?$/),
  ]);
});

sampleEach([
  "java.net.ConnectException: Connection refused\n\tat java.net.Socket.connect(Socket.java:607)\n",
  "Cannot open channel to 2 at election address /10.0.0.2:3888\n",
  "Notification time out: 60000\n",
])("explain - names diagnose for %j", async (stdin) => {
  expect(await runAndGetErrors(["explain", "-"], { stdin })).toEqual([expect.stringMatching(/use zk-elect diagnose$/)]);
});

test("scenarios NAME --format yaml prints the scenario's file", async () => {
  expect(await run(["scenarios", "late-joiner", "--format", "yaml"])).toEqual(await run(["scenarios", "late-joiner"]));
});

sampleEach(["split brain", "过半机制", "what is a zxid"])("explain %s leads to rules", async (term) => {
  const { code, err } = await runIn(import.meta.dirname, ["explain", ...term.split(" ")]);
  expect(code).toBe(2);
  expect(err).toBe(`zk-elect: no scenario or file "${term}"; to look up this term, run: zk-elect rules '${term}'\n`);
});

test("rules needs no quotes around a term of several words", async () => {
  const quoted = await run(["rules", "split brain"]);
  expect(quoted.out).toContain("two leaders");
  expect(await run(["rules", "split", "brain"])).toEqual(quoted);
});

sampleEach(["a.ndjson b.ndjson", "a.yaml b.yaml", "a.yaml b.ndjson"])(
  "explain %s leads to one input at a time",
  async (line) => {
    const trace = (await run(["simulate", "--json"])).out;
    const files = { "a.ndjson": trace, "b.ndjson": trace, "a.yaml": "servers: 3\n", "b.yaml": "servers: 5\n" };
    const [first = "", second = ""] = line.split(" ");
    expect(await runAndGetErrors(["explain", first, second], { files })).toEqual([
      `explain reads one scenario or trace at a time; run it for each, as in: zk-elect explain ${first}`,
    ]);
    expect((await run(["explain", first], { files })).code).toBe(0);
  },
);

test("explain with two built-in scenarios leads to one input at a time", async () => {
  const { code, err } = await runIn(import.meta.dirname, ["explain", "late-joiner", "five-server-restart"]);
  expect(code).toBe(2);
  expect(err).toMatch(/^zk-elect: explain reads one .*: zk-elect explain late-joiner\n$/);
});

test("explain does not take JSON under the heading cluster for a trace with sorted keys", async () => {
  const stdin = '{"cluster": {"servers": 3, "leader": 3}, "failures": [3]}';
  const { out } = await run(["explain", "--json"], { stdin });
  expect(JSON.parse(out).answer.leader).toBe(2);
});

test.each([
  ["simulate -n5 --die 3", [/"-n".*--servers 5/, /"--die".*--fail/]],
  ["simulate --die 3 --nodes 5 --csv --die 2 --revive=3", [/"--die"/, /"--revive=3".*--restart/]],
  ["simulate --foo --sequential", [/"--foo".*options$/, /"--sequential".*in turn/]],
  ["simulate --die -1 --zxid -,8,8 -o -x - -- --file", [/"--die"/]],
  ["simulate --node=1:8 --node=2:9", [/--zxid 8,9$/]],
  ["diagnose --frobnicate --sinse 1h", [/"--frobnicate".*options$/, /--since/]],
])("%s reports each unknown option once", async (line, errors) => {
  expect(await runAndGetErrors(line.split(" "))).toEqual(errors.map((error) => expect.stringMatching(error)));
});

async function findLeader(args: readonly string[], stdin = "") {
  return JSON.parse((await run(["explain", ...args, "--json"], { stdin })).out).answer.leader;
}

sampleEach(["simulate --servers 5 --sequential", "explain --sequential --lang zh-CN", "simulate 3/9 4/8"])(
  "the error for %s has two examples that run",
  async (line) => {
    const [error = ""] = await runAndGetErrors(line.split(" "));
    const examples = error.match(/(?<=zk-elect (?:--lang \S+ )?\w+ )--[\w ,-]+/g) ?? [];
    expect(await Promise.all(examples.map((flags) => findLeader(flags.split(" "))))).toEqual([3, 1]);
  },
);

test("the error for an unknown field has two examples that run", async () => {
  const [error = ""] = await runAndGetErrors(["simulate", "-"], { stdin: "servers: 3\nsequential: true\n" });
  const examples = error.match(/\{.*?\}(?=\.)/g) ?? [];
  expect(await Promise.all(examples.map((text) => findLeader(["-"], text)))).toEqual([1, 2]);
});

sampleEach(["simulate", "explain"])("%s with one argument for each vote leads to the same votes", async (command) => {
  const { code, err } = await runIn(import.meta.dirname, [command, "(3,9)", "(4,8)", "(5,8)", "--full"]);
  expect([code, err.split("run: ")[1]]).toEqual([2, `zk-elect ${command} '(3,9) (4,8) (5,8)' --full\n`]);
  expect(await findLeader(["(3,9) (4,8) (5,8)"])).toBe(3);
});

slowTest("a step that reconnects one server leads to a heal step that runs", async () => {
  const scenarioWith = (step: string) => ({ stdin: `servers: 3\nsteps:\n  - partition: [[3]]\n  - ${step}\n` });
  const [error = ""] = await runAndGetErrors(["simulate", "-"], scenarioWith("reconnect: 3"));
  const [, step = ""] = /did you mean (.*)\?$/.exec(error) ?? [];
  expect((await run(["simulate", "-"], scenarioWith(step))).out).toContain("heals");
});

test("--heal with a server says that it takes no value", async () => {
  expect(await runAndGetErrors("simulate --servers 3 --partition 3 --heal 3".split(" "))).toEqual([
    'option "--heal" takes no value, found "3"',
  ]);
});

const linesOf = (text: string) => text.split("\n").filter((line) => line !== "");

test("compare of several data directories suggests explain, with all of them", async () => {
  const { code, err } = await runIn("fixtures/disks/one-wiped", ["compare", "zk1", "zk2", "zk3"]);
  expect([code, linesOf(err)]).toEqual([2, [expect.stringMatching(/run: zk-elect explain zk1 zk2 zk3$/)]]);
});

test.each(["why an odd number of servers?", "why an odd number of servers", "为什么是奇数台？"])(
  "explain points to rules for the question %s",
  async (question) => {
    const { code, err } = await run(["explain", question]);
    expect([code, err]).toEqual([2, expect.stringContaining(`run: zk-elect rules '${question}'`)]);
    expect((await run(["rules", question])).out).toContain("Four servers survive only one failure");
  },
);

test("explain points to the flags for a sentence that asks nothing", async () => {
  expect((await run(["explain", "my cluster has lots of trouble today"])).err).toContain("with flags");
});
