/** Checks the results in docs/check.md that test/docs.slow.test.ts does not run. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { check } from "../../../src/library/check.ts";
import { simulate } from "../../../src/library/simulate.ts";
import { run } from "../../cli/fake-io.ts";

const root = join(import.meta.dirname, "../../..");
const page = readFileSync(join(root, "docs/check.md"), "utf8");
const runAndParseJson = async (line: string) => JSON.parse((await run(line.split(" "))).out);

test("the table of bounds has the results of the search", async () => {
  const rows = [...page.matchAll(/^\| (\d) \| `(.*)` \| (.*) \|$/gm)];
  expect(rows).not.toEqual([]);
  for (const [row, servers, bounds, verdict] of rows) {
    const result: ReturnType<typeof check> = await runAndParseJson(`check --servers ${servers} ${bounds} --json`);
    const violated = result.violations.map((violation) => violation.property);
    expect(result.complete, row).toBe(true);
    expect(violated.sort(), row).toEqual(verdict === "hold" ? [] : ["agreement", "one-leader"]);
  }
});

// Larger searches take too long. Both properties hold for four servers with `--wait all` (4,925,444 states) and
// `--wait own` (13,288,855), and for five with `--slow 2` (1,105,594).
test.each([
  ["--wait any", "11,448", "fails in 4 moves", "fails in 9 moves"],
  ["--wait own", "3,683", "holds", "holds"],
  ["--wait all", "1,325", "holds", "holds"],
  ["--slow 1", "434", "holds", "holds"],
  ["--slow 2", "5,402", "fails in 10 moves", "fails in 10 moves"],
  ["--wait own --faults loss=1", "10,317", "fails in 7 moves", "fails in 11 moves"],
  ["--wait all --faults loss=1", "3,808", "holds", "holds"],
  ["--wait all --faults loss=2", "7,425", "fails in 12 moves", "fails in 12 moves"],
  ["--wait all --faults crash=1", "13,539", "fails in 15 moves", "fails in 15 moves"],
])("three servers with %s have %s states", async (flags, states, ...verdicts) => {
  const result: ReturnType<typeof check> = await runAndParseJson(`check ${flags} --json`);
  const verdictOf = (name: string) => {
    const violation = result.violations.find((one) => one.property === name);
    return violation ? `fails in ${violation.steps} moves` : "holds";
  };
  expect([result.complete, result.states?.toLocaleString("en")]).toEqual([true, states]);
  expect(["agreement", "one-leader"].map(verdictOf)).toEqual(verdicts);
});

test.each(["789", "798", "879", "897", "978", "987"])("with the zxids %s, the oldest server never wins", (zxids) => {
  const servers = [...zxids].map((zxid, at) => ({ sid: at + 1, zxid: Number(zxid), epoch: 1 }));
  const { complete, violations, winners } = check({ servers }, { property: ["best-vote"] });
  expect({ complete, violations }).toEqual({ complete: true, violations: [] });
  expect(winners).toEqual(servers.flatMap(({ sid, zxid }) => (zxid === 7 ? [] : [sid])));
});

test("three servers disagree without a fault if S3 starts 201 ms late", () => {
  const chosenIfLateBy = (ms: number) => {
    const chosen = new Set<number>();
    simulate({ servers: 3, steps: [{ start: [1, 2], for: ms }, { start: [3] }] }, (event) => {
      if (event.type === "decide") chosen.add(event.leader);
    });
    return [...chosen].sort();
  };
  expect([200, 201, 202].map(chosenIfLateBy)).toEqual([[3], [2, 3], [2]]);
});
