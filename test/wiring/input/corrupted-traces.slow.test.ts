/**
 * Tests that truncated or mutated traces of other protocols are shown as far as possible, or rejected with a line
 * number. They must never cause an internal error.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { property } from "../../support/property-runs.ts";
import { sample, sampleRuns } from "../../support/tiers.ts";
import { mutate } from "./mutate-trace.ts";

const scenarios = {
  raft: ["raft-disruption", "raft-stale-leader", "leader-fails-while-committing"],
  "znode-race": ["znode-race-split-brain", "five-server-restart", "late-joiner"],
  "kafka-controller": ["kafka-zombie-controller", "kafka-reassignment", "kafka-unclean-election", "no-quorum"],
  elasticsearch: ["elasticsearch-two-masters", "elasticsearch-master-fails", "five-server-restart"],
  curator: ["latch-closes", "latch-suspended", "selector-in-turns", "no-quorum"],
};

const traces = await Promise.all(
  Object.entries(scenarios).flatMap(([protocol, names]) =>
    names.map(async (name) => {
      const { out } = await run(["simulate", name, "--protocol", protocol, "--json"]);
      return { name: `${protocol} ${name}`, lines: out.trimEnd().split("\n") };
    }),
  ),
);

const commands = [
  ["table"],
  ["table", "--lang", "zh-CN"],
  ["table", "-f", "csv"],
  ["table", "-f", "markdown", "--ascii"],
  ["explain"],
  ["explain", "--source", "--lang", "zh-TW"],
  ["explain", "--brief"],
  ["explain", "-f", "json"],
];

/** Runs a command on trace lines, checks that its output or error is well-formed, and returns the exit code. */
async function runAndCheckOutput(command: readonly string[], lines: readonly string[]): Promise<number> {
  const { code, out, err } = await run([...command, "-"], { stdin: `${lines.join("\n")}\n` });
  const context = { command, code, err };
  expect(code, JSON.stringify(context)).toBeLessThanOrEqual(2);
  expect(err).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
  if (code === 2) {
    expect(out, JSON.stringify(context)).toBe("");
    // Input without a trace header is read as a scenario, so its error need not have a line number.
    expect(err, JSON.stringify(context)).toMatch(
      lines[0]?.startsWith('{"type":"trace"') ? /^zk-elect: -:\d+: / : /^zk-elect: -[: ]/,
    );
  } else if (!command.includes("json")) {
    expect(out.replaceAll("\r\n", "\n"), JSON.stringify(context)).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
    expect(out, JSON.stringify(context)).not.toMatch(/NaN|undefined|\[object/);
  }
  return code;
}

describe("a truncated trace", () => {
  test.each(sample(traces))(
    "of $name is explained after any cut, but table --json rejects it",
    property,
    async ({ lines }) => {
      const stride = Math.ceil(lines.length / 30);
      for (let end = 1; end < lines.length; end += stride) {
        const cut = lines.slice(0, end);
        expect(await runAndCheckOutput(["explain"], cut)).toBe(0);
        const { err } = await run(["table", "--json", "-"], { stdin: `${cut.join("\n")}\n` });
        expect(err).toBe(
          `zk-elect: -:${end}: the trace is cut short after this line; a complete trace ends with a line of type "result"\n`,
        );
      }
    },
  );
});

test("a corrupted trace is either printed or rejected, in every format", property, async () => {
  const codes = new Set<number>();
  const any = fc.constantFrom(...traces);
  const draws = fc.array(fc.nat(2 ** 20), { minLength: 8, maxLength: 24 });
  await fc.assert(
    fc.property(any, any, draws, fc.constantFrom(...commands), async (one, other, numbers, command) => {
      let at = 0;
      const draw = (below: number) => (numbers[at++ % numbers.length] ?? 0) % Math.max(1, below);
      let { lines } = one;
      for (let times = draw(3); times >= 0; times--) lines = mutate(lines, other.lines, draw);
      codes.add(await runAndCheckOutput(command, lines));
    }),
    sampleRuns(300),
  );
  // Some mutated traces must be accepted (exit code 0) and some rejected (exit code 2).
  expect([...codes].sort()).toEqual(expect.arrayContaining([0, 2]));
});

describe("table on a trace with one changed field or line", () => {
  const [raft, , , race] = traces.map(({ lines }) => lines);
  const refusal = async (lines: readonly string[] = []) =>
    (await run(["table", "-"], { stdin: lines.join("\n") })).err.replace("zk-elect: -:", "");

  test.each([
    [
      "refuses the events under another protocol's header",
      () => [race?.[0] ?? "", ...(raft ?? []).slice(1)],
      /^1: lines are missing from the trace, and its header gives a different run/,
    ],
    [
      "names an unknown protocol",
      () => raft?.map((line) => line.replace('"protocol":"raft"', '"protocol":"rafft"')),
      /^1: protocol: unknown protocol "rafft"; did you mean raft\?/,
    ],
    [
      "names a negative time",
      () => race?.map((line, at) => (at === 3 ? line.replace(/"t":\d+/, '"t":-1') : line)),
      /^4: t: expected a number of 0 or more/,
    ],
    [
      "names a missing time",
      () => race?.map((line) => line.replace(/("type":"watch"),"t":\d+/, "$1")),
      /^\d+: t: this field is missing/,
    ],
  ])("%s", async (_, lines, expected) => {
    expect(await refusal(lines())).toMatch(expected);
  });
});

test.each(["table", "explain"])("%s omits a title that is not a string", async (command) => {
  const [trace] = traces;
  for (const title of ["5", "null", "[]", '{"en":5}', '{"fr":"x"}', '{"zh-CN":{}}']) {
    const [header = "", ...rest] = trace?.lines ?? [];
    const stdin = [header.replace(/"title":\{[^}]*\}/, `"title":${title}`), ...rest].join("\n");
    const { code, out } = await run([command, "-", "--lang", "zh-CN"], { stdin });
    expect([code, out]).toEqual([0, expect.not.stringMatching(/undefined|object/)]);
  }
});
