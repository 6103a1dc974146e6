import * as fc from "fast-check";
import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { type Gap, GapFinder, watchForGaps } from "../../../src/core/trace/read/detect-missing-lines.ts";
import { protocols } from "../../../src/wiring/protocols/registry.ts";
import { run } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";
import { linesOf, ndjson, read, sampleScenario } from "./helpers.ts";
import { crashes, follows, inLogs, looks, type Setting, type Story, state, tell, votes } from "./story.ts";

const lines = await linesOf(sampleScenario);

function findFirstGap(some: readonly TraceLine[]) {
  const gaps = new GapFinder();
  for (const [at, line] of some.entries()) gaps.add(line, at + 1);
  return gaps.first;
}

test("a complete trace has no gap, even with all its notifications omitted", () => {
  expect(findFirstGap(lines)).toBeUndefined();
  expect(findFirstGap(lines.filter(({ type }) => type !== "send" && type !== "receive"))).toBeUndefined();
});

slowTest("no example has a gap under any protocol", async () => {
  for (const { name } of builtinScenarios().filter((one) => !one.name.endsWith("-herd"))) {
    const { out } = await run(["simulate", name, "--json"]);
    expect(findFirstGap(await read(out)), name).toBeUndefined();
  }
});

slowTest("a trace with an observer has no gap under any protocol", async () => {
  const observer = { "four.yaml": "servers: [{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: 4, role: observer }]" };
  for (const protocol of Object.keys(protocols)) {
    const args = [
      "simulate",
      "four.yaml",
      "--leader",
      "1",
      "--fail",
      "4",
      "--restart",
      "4",
      "--protocol",
      protocol,
      "--json",
      "-q",
    ];
    const { out } = await run(args, { files: observer });
    expect(findFirstGap(await read(out)), protocol).toBeUndefined();
  }
});

test("any missing state or initial vote is detected, except a state that the server returns to at once", async () => {
  const reported = lines.flatMap((line, at) =>
    line.type === "state" || (line.type === "vote" && line.by === "initial") ? [at] : [],
  );
  await fc.assert(
    fc.property(fc.constantFrom(...reported), (at) => {
      const gap = findFirstGap(lines.toSpliced(at, 1));
      const { sid } = lines[at] as { sid: number };
      // A missing initial vote is detected only if the server later decides on a leader.
      const decides = lines.slice(at).some((line) => line.type === "decide" && line.sid === sid);
      if (lines[at]?.type === "state" || decides) expect(gap).toMatchObject({ sid });
    }),
  );
});

test("any missing received vote is detected", async () => {
  const received = lines.flatMap(({ type }, at) => (type === "receive" ? [at] : []));
  const count = received.length;
  await fc.assert(
    fc.property(fc.subarray(received, { minLength: 1, maxLength: count - 1 }), (left) => {
      const gap = findFirstGap(lines.filter((_, at) => !left.includes(at)));
      expect(gap).toEqual({ votes: count - left.length, of: count });
    }),
  );
});

test("table and explain report missing lines on standard error", async () => {
  const votes = lines.filter(({ type }) => ["trace", "vote", "result"].includes(type));
  for (const command of ["table", "explain"]) {
    const { code, err } = await run([command, "votes"], { files: { votes: ndjson(votes) } });
    expect(code).toBe(0);
    expect(err).toMatch(/^zk-elect: note: lines are missing from the trace before line \d+, including a change on S1;/);
  }
});

const raft = { header: { protocol: "raft" } };
const observed = { servers: [{ role: "observer" }, {}, {}] } as const;
const followed = state(1, "LOOKING", "leader-lost", { from: "FOLLOWING" });

test.each<[string, Setting, Story, Gap[]]>([
  ["a server decides without a vote", {}, [looks(1), follows(1, 3)], [{ sid: 1, place: 4 }]],
  ["its first vote is missing", {}, [looks(1), votes(1, 3), follows(1, 3)], [{ sid: 1, place: 5 }]],
  ["a server votes and decides", {}, [looks(1), votes(1, 1), follows(1, 3)], []],
  ["a server crashes before it votes", {}, [looks(1), crashes(1)], []],
  ["Raft has no such vote", raft, [looks(1), follows(1, 3)], []],
  [
    "logs are never complete",
    { ...inLogs, result: { notifications: 2 } },
    [looks(1), { type: "receive" }, follows(1, 3)],
    [],
  ],
  ["an observer has followed", observed, [followed], [{ sid: 1, place: 2 }]],
  ["an observer has followed in Raft", { ...observed, ...raft }, [followed], []],
  ["a change is missing in Raft", raft, [state(1, "DOWN", "crash", { from: "LEADING" })], [{ sid: 1, place: 2 }]],
])("the gaps that are reported if %s", async (_, setting, story, expected) => {
  const { header, events, result } = tell({ leader: 3, ...setting }, story).trace;
  const batch = [header, ...events, result as TraceLine].map((line, at) => ({ line, place: at + 1 }));
  async function* batches() {
    yield batch;
  }
  const gaps: Gap[] = [];
  for await (const passed of watchForGaps(batches(), (gap) => gaps.push(gap))) expect(passed).toBe(batch);
  expect(gaps).toEqual(expected);
});
