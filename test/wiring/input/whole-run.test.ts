import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { explain, run as runScenario, table, traceLogs } from "../../../src/index.ts";
import { run, runIn } from "../../cli/fake-io.ts";
import { sampleRuns } from "../../support/tiers.ts";

const note = /^zk-elect: note: lines are missing from the trace, so the scenario in its header was simulated again.*\n/;

async function simulate(flags: string): Promise<string[]> {
  const { out } = await run(`simulate ${flags} --json`.split(" "));
  return out.trimEnd().split("\n");
}

function tell(command: string, lines: readonly string[]) {
  const [name = "", ...options] = command.split(" ");
  return run([name, "my run.ndjson", ...options], { files: { "my run.ndjson": `${lines.join("\n")}\n` } });
}

const without = (lines: readonly string[], type: string) => lines.filter((line) => JSON.parse(line).type !== type);
const withoutCount = (lines: readonly string[]) => lines.map((line) => line.replace(/,"events":\d+/, ""));

const crash = "--zxid 9,8,9 --leader 3 --write 1 --fail 3";
const trace = await simulate(crash);

/** Picks the lines that a filter keeps. `at` is a line of the trace that the filter takes its value from. */
type Filter = (line: Record<string, unknown>, at: Record<string, unknown>) => boolean;
const filters: Record<string, Filter> = {
  "without a type": (line, at) => line["type"] !== at["type"],
  "only a type": (line, at) => line["type"] === at["type"],
  "only a server": (line, at) => line["sid"] === at["sid"],
  "from a time": (line, at) => Number(line["t"]) >= Number(at["t"]),
  head: (line, at) => Number(line["index"]) < Number(at["index"]),
};

const commonViews = ["table", "table --messages", "table -f csv", "table -f svg", "explain", "explain --brief"];
const allProtocolViews = [...commonViews, "explain --full --source", "explain --json", "explain --brief --json"];
const zooKeeperViews = [
  ...allProtocolViews,
  "table -f document",
  "table -f mermaid",
  "table -f html",
  "table --blank",
  "explain -f html",
  "explain --why-not 2",
  "explain --what-if 2.zxid=20",
  "explain --then --write 1",
  "simulate --then --write 1",
  "quiz -f markdown",
];
const cases = [
  ...zooKeeperViews.map((view) => ({ view, flags: crash })),
  ...["table", "explain", "explain --json"].map((view) => ({ view, flags: "grow-badly" })),
  ...allProtocolViews.map((view) => ({ view, flags: "--servers 3 --leader 3 --fail 3 --protocol raft" })),
  ...["kafka-controller", "elasticsearch", "curator", "znode-race"].map((protocol) => ({
    view: "explain --full",
    flags: `--servers 3 --leader 3 --fail 3 --protocol ${protocol}`,
  })),
];

test.each(cases)("$view tells any part of a trace as the whole, with one note: $flags", async ({ view, flags }) => {
  const [header = "", ...rest] = await simulate(`${flags} --latency 1-5`);
  const whole = await tell(view, [header, ...rest]);
  expect([whole.code, whole.err]).toEqual([0, expect.not.stringMatching(note)]);
  const parsed = rest.map((line, index) => ({ ...JSON.parse(line), index }));
  const law = fc.asyncProperty(
    fc.constantFrom(...Object.keys(filters)),
    fc.constantFrom(...parsed),
    fc.boolean(),
    async (filter, at, keepsResult) => {
      const kept = parsed.filter((line) => (keepsResult && line.type === "result") || filters[filter]?.(line, at));
      fc.pre(kept.length < rest.length);
      const part = await tell(view, [header, ...kept.map(({ index }) => rest[index] ?? "")]);
      expect(part.err).toMatch(note);
      expect([part.code, part.out, part.err.replace(note, "")]).toEqual([0, whole.out, whole.err]);
    },
  );
  await fc.assert(law, sampleRuns(20));
});

test("the result states how many events the trace has", () => {
  expect(JSON.parse(trace.at(-1) ?? "").events).toBe(trace.length - 2);
});

test("a trace that is cut inside a line is told whole", async () => {
  const whole = await run(["explain", "-"], { stdin: trace.join("\n") });
  const { code, out } = await run(["explain", "-"], { stdin: trace.join("\n").slice(0, 2000) });
  expect([code, out]).toEqual([0, whole.out]);
});

test("a part is recognized with its fields in another order, as jq -S prints it", async () => {
  const reversed = (_: string, value: unknown) =>
    value?.constructor === Object ? Object.fromEntries(Object.entries(value).reverse()) : value;
  const lines = without(trace, "commit").map((line) => JSON.stringify(JSON.parse(line, reversed)));
  expect((await tell("table", lines)).out).toBe((await tell("table", trace)).out);
});

test("a trace without a count gets the note only if lines are missing", async () => {
  const whole = await tell("explain --brief", withoutCount(trace));
  expect([whole.code, whole.err]).toEqual([0, ""]);
  const part = await tell("explain --brief", withoutCount(without(trace, "commit")));
  expect([part.out, part.err]).toEqual([whole.out, expect.stringMatching(note)]);
});

test("an event of a later release does not make a whole trace a part", async () => {
  const counted = trace.map((line) => line.replace(/"events":(\d+)/, (_, count) => `"events":${Number(count) + 1}`));
  for (const lines of [trace, counted]) {
    expect(await tell("table", lines.toSpliced(1, 0, '{"type":"weather","t":0}'))).toMatchObject({ code: 0, err: "" });
  }
});

test("an unknown event does not stand in for a missing one", async () => {
  const lines = trace.map((line) => (line.includes('"type":"vote"') ? '{"type":"hidden"}' : line));
  const { out, err } = await tell("table", lines);
  expect([out, err]).toEqual([(await tell("table", trace)).out, expect.stringMatching(note)]);
});

test.each([crash, `--servers 3 --leader 3 --fail 3 --protocol raft`])(
  "a part is completed although each of its objects has a field of the user's: %s",
  async (flags) => {
    const [header = "", ...rest] = await simulate(flags);
    const tagged = without(rest, "state").map((line) => {
      const { vote, was, servers, ...event } = JSON.parse(line);
      const tag = (value: unknown) => (value?.constructor === Object ? { ...value, run: "monday", index: 7 } : value);
      return JSON.stringify({ ...event, vote: tag(vote), was: tag(was), servers: servers?.map(tag), run: 1 });
    });
    expect((await tell("table", [header, ...tagged])).out).toBe((await tell("table", [header, ...rest])).out);
  },
);

test("a trace with any event twice is refused", async () => {
  const law = fc.asyncProperty(fc.integer({ min: 1, max: trace.length - 2 }), async (at) => {
    expect(await tell("table", trace.toSpliced(at, 0, trace[at] ?? ""))).toMatchObject({
      code: 2,
      out: "",
      err: expect.stringContaining(
        `my run.ndjson:${trace.length + 1}: the trace has 1 event more than its result counts`,
      ),
    });
  });
  await fc.assert(law, sampleRuns(100));
});

describe("a trace from logs", async () => {
  const folder = join(import.meta.dirname, "../../../fixtures/logs/leader-crash");
  const logTrace = (await runIn(folder, ["trace", ".", "--json"])).out.trimEnd().split("\n");
  const event = fc.integer({ min: 1, max: logTrace.length - 2 });

  test("is refused at the first line after a gap", async () => {
    const law = fc.asyncProperty(event, fc.constantFrom("table", "explain", "quiz -f markdown"), async (at, view) => {
      expect(await tell(view, logTrace.toSpliced(at, 1))).toMatchObject({
        code: 2,
        out: "",
        err: expect.stringContaining(`my run.ndjson:${at + 1}: expected traceLine ${at + 1}, found ${at + 2}`),
      });
    });
    await fc.assert(law, sampleRuns(100));
  });

  test("is refused if it has its result, but not the events just before it", async () => {
    const { code, err } = await tell("explain", logTrace.toSpliced(9, logTrace.length - 10));
    expect([code, err]).toEqual([2, expect.stringContaining(`expected traceLine 10, found ${logTrace.length}`)]);
  });

  test("is refused if it has a gap and no result, or a line twice", async () => {
    const oneServer = logTrace.filter((line, at) => at === 0 || JSON.parse(line).sid === 5);
    expect((await tell("explain", oneServer)).err).toContain("my run.ndjson:2: expected traceLine 2");
    const doubled = logTrace.toSpliced(3, 0, logTrace[3] ?? "");
    expect((await tell("explain", doubled)).err).toContain("my run.ndjson:5: expected traceLine 5, found 4");
  });

  test.each(["table", "explain"])("shows one server in %s, as the refusal says", async (view) => {
    const { err } = await tell("quiz -f markdown", logTrace.toSpliced(3, 1));
    expect(err).toContain("table and explain show one server with --server");
    expect(await tell(`${view} --server 5`, logTrace)).toMatchObject({ code: 0, out: expect.stringContaining("S5") });
  });

  test("is told if it lacks only its end, or has a line of the user's", async () => {
    expect((await tell("explain", logTrace.slice(0, 9))).out).toContain("The trace is cut off after line 9");
    const withRemark = logTrace.toSpliced(3, 0, '{"type":"remark","text":"mine"}');
    const { out } = await tell("table", logTrace);
    expect(await tell("table", withRemark)).toMatchObject({ code: 0, out });
  });

  test("has no gap at a numbered event of a later release, or at a remark that cites a line", async () => {
    const later = logTrace.with(3, '{"type":"weather","t":0,"traceLine":4}');
    const cited = logTrace.toSpliced(4, 0, '{"type":"remark","traceLine":4}');
    for (const lines of [later, cited]) expect(await tell("table", lines)).toMatchObject({ code: 0, err: "" });
    const unnumbered = logTrace.with(3, '{"type":"hidden"}');
    expect((await tell("table", unnumbered)).err).toContain("expected traceLine 4, found 5");
  });

  test("is copied with its gaps by table --json", async () => {
    const part = without(logTrace, "receive");
    expect((await tell("table --format ndjson", part)).out).toBe(`${part.join("\n")}\n`);
  });

  test("is refused by the library if its events were filtered", async () => {
    const whole = await traceLogs({ "zk5.log": readFileSync(join(folder, "zookeeper-5.log")) });
    expect(await explain(whole)).toContain("S5");
    await expect(explain({ ...whole, events: whole.events.slice(1) })).rejects.toThrow("expected traceLine 2, found 3");
  });
});

test("table --json copies a part as it is", async () => {
  const part = without(trace, "vote");
  const { code, out, err } = await tell("table --format ndjson", part);
  expect([code, out, err]).toEqual([0, `${part.join("\n")}\n`, ""]);
  expect(JSON.parse((await tell("table --json", part)).out)).toHaveLength(part.length);
});

test("a trace from logs is never completed", async () => {
  const part = without(trace, "commit").map((line) => line.replace('"source":"simulation"', '"source":"log"'));
  expect((await tell("explain", part)).err).not.toMatch(note);
  expect((await tell("explain", part.slice(0, 9))).out).toContain("The trace is cut off after line 9");
});

describe("a trace that today's simulation does not give", () => {
  const slowDown = (lines: string[]) => lines.map((line) => line.replace(/"t":(\d+)/, (_, t) => `"t":${2 * t}`));
  const slower = slowDown(trace);
  const refusal = /^zk-elect: my run.ndjson:1: lines are missing from the trace, and its header gives a different run/;

  test.each([
    ["with its count", slower],
    ["without a count", withoutCount(slower)],
    ["with an added event", slower.toSpliced(1, 0, '{"type":"weather","t":0}')],
  ])("is told as recorded if it is whole, %s", async (_, lines) => {
    const { code, out, err } = await tell("explain --json", lines);
    const today = JSON.parse((await tell("explain --json", trace)).out);
    expect([code, err, JSON.parse(out).withoutServiceMs]).toEqual([0, "", 2 * today.withoutServiceMs]);
  });

  test.each([
    ["a commit", without(slower, "commit")],
    ["its end", slower.slice(0, -1)],
    ["a count and all states", withoutCount(without(slower, "state"))],
    ["a count and one state", withoutCount(slower.filter((line) => !/"sid":1,.*"to":"LOOKING"/.test(line)))],
  ])("is refused if it lacks %s", async (_, lines) => {
    expect(await tell("explain", lines)).toMatchObject({ code: 2, out: "", err: expect.stringMatching(refusal) });
  });

  test.each([
    ["one value of a vote", '"type":"vote"', /"round":1/, '"round":2'],
    ["the receiver of a notification", '"type":"send"', /"to":\d/, '"to":9'],
  ])("is refused if it is cut, and differs only in %s", async (_, mark, from, to) => {
    const at = trace.findIndex((line) => line.includes(mark));
    const lines = trace.with(at, trace[at]?.replace(from, to) ?? "").slice(0, -1);
    expect((await tell("table", lines)).err).toMatch(refusal);
  });

  test.each([
    ["lines", (lines: string[]) => lines.join("\n")],
    ["an array", (lines: string[]) => `[\n${lines.join(",\n")}\n]`],
    [
      "indented objects",
      (lines: string[]) => lines.map((line) => JSON.stringify(JSON.parse(line), null, 2)).join("\n"),
    ],
  ])("the command in the refusal runs the header of %s", async (_, toText) => {
    const text = toText(without(slower, "commit"));
    const { err } = await tell("table", [text]);
    const [, count = ""] = /: head -n (\d+) 'my run.ndjson' \| zk-elect table\n$/.exec(err) ?? [];
    const stdin = execFileSync("head", ["-n", count], { input: text, encoding: "utf8" });
    expect((await run(["table"], { stdin })).out).toBe((await tell("table", trace)).out);
  });

  test("is refused with the fault of a header that cannot run", async () => {
    const lines = trace.with(0, trace[0]?.replace('"cluster":{', '"cluster":{"weather":1,') ?? "");
    expect((await tell("table", lines)).code).toBe(0);
    const { code, err } = await tell("table", without(lines, "commit"));
    expect([code, err]).toEqual([2, expect.stringMatching(/its header cannot run.*\n.*:1: cluster: unknown field/)]);
  });

  test("is told as recorded if it is whole, and its protocol runs an observer as an ordinary server", async () => {
    const lines = await simulate("--servers 4 --observers 4 --leader 3 --fail 4 --protocol curator");
    expect(await tell("table", withoutCount(slowDown(lines)))).toMatchObject({ code: 0, err: "" });
  });

  test.each([
    ["a pipe", false, "-", "... | head -n 1"],
    ["a pipe on Windows", true, "-", "... | select -First 1"],
    ["a file on Windows", true, "run.ndjson", "Get-Content run.ndjson -First 1"],
  ])("the command in the refusal fits %s", async (_, isWindows, name, command) => {
    const text = without(slower, "commit").join("\n");
    const { err } = await run(["table", name], { isWindows, stdin: text, files: { "run.ndjson": text } });
    expect(err).toContain(`: ${command} | zk-elect table\n`);
  });
});

test("a part of a counterexample is refused with the advice to repeat check", async () => {
  const { out } = await run(["check", "--counterexample", "one-leader"]);
  const lines = out.trimEnd().split("\n");
  expect(await tell("table", lines)).toMatchObject({ code: 0, err: "" });
  const { code, err } = await tell("table", without(lines, "vote"));
  expect([code, err]).toEqual([2, expect.stringMatching(/; run zk-elect check again\n$/)]);
});

test("grade does not complete a student's output", async () => {
  const lines = await simulate("--zxid 8,9,9 --epoch 1 --leader 3 --fail 3");
  expect((await tell("grade", lines)).code).toBe(0);
  const { code, out } = await tell("grade", without(lines, "decide"));
  expect([code, out]).toEqual([1, expect.stringContaining("S1 never decides")]);
});

test.each([explain, table])("the library tells a part of a run as the whole", async (view) => {
  const whole = await runScenario({ servers: 3, leader: 3, steps: [{ write: 1 }, { fail: [3] }] });
  const events = whole.events.filter(({ type }) => type === "vote");
  expect(await view({ ...whole, events })).toBe(await view(whole));
  const late = events.map((event) => ({ ...event, t: event.t + 1 }));
  await expect(view({ ...whole, events: late })).rejects.toThrow("run(header.cluster)");
});

test.each(["raft", "kafka-controller", "elasticsearch", "curator", "znode-race"])(
  "a printed table of %s gets the hint about --json",
  async (protocol) => {
    for (const language of ["en", "zh"]) {
      const { out } = await run(["simulate", "--protocol", protocol, "--lang", language]);
      const { code, err } = await run(["explain"], { stdin: out });
      expect([code, err]).toEqual([2, expect.stringContaining("save a trace with zk-elect simulate --json")]);
    }
  },
);
