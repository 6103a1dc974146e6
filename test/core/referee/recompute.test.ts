import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";
import { findUnreadableLines } from "./check-printed-table.ts";
import { seeds, simulateScenario, viewOfLines } from "./runs.ts";
import { randomPlainScenario } from "./scenarios.ts";

async function printTable(scenario: object, flags: readonly string[] = []) {
  const { out } = await run(["simulate", "-", "--format", "markdown", ...flags], { stdin: JSON.stringify(scenario) });
  return { markdown: out, cluster: viewOfLines(await simulateScenario(scenario)).trace.header.cluster };
}

async function findFaults(seed: number, flags: readonly string[] = []): Promise<string[]> {
  const { markdown, cluster } = await printTable(randomPlainScenario(seed), flags);
  return findUnreadableLines(markdown, cluster).map((fault) => `seed ${seed}: ${fault}`);
}

slowTest("a reader can recompute the table of a random run from its printed text", async () => {
  const faults: string[] = [];
  for (const seed of sample(seeds)) faults.push(...(await findFaults(seed)));
  expect(faults.slice(0, 20)).toEqual([]);
});

slowTest("a reader can recompute the full table of a random run", async () => {
  const faults: string[] = [];
  for (const seed of sample(seeds)) faults.push(...(await findFaults(seed, ["--full"])));
  expect(faults.slice(0, 20)).toEqual([]);
});

sampleEach([302, 367, 569, 971, 1137])(
  "a reader can follow a joiner that adopts an old vote, seed %i",
  async (seed) => {
    expect(await findFaults(seed, ["--full"])).toEqual([]);
  },
);

test("a collapsed step does not name a winner that has given up again", async () => {
  expect(await findFaults(497)).toEqual([]);
});

describe("the reader detects a fault injected into a correct table", () => {
  const inTurn = { servers: 5, steps: [...[1, 2, 3, 4, 5].map((sid) => ({ start: [sid] })), { fail: [3] }] };
  const byEpoch = { servers: 3, leader: 3, steps: [{ write: 2 }, { fail: [3] }, { fail: [1] }, { restart: [3] }] };
  const byZxid = { ...byEpoch, steps: [...byEpoch.steps.slice(0, -1), { restart: [1] }] };
  const weights = {
    servers: [3, 1, 1].map((weight, at) => ({ sid: at + 1, zxid: "5:18", group: 1, weight })),
    leader: 3,
    steps: [{ fail: [3] }],
  };
  const ownOldVote = { servers: 4, steps: [{ start: [2, 3, 4] }, { pause: [3] }, { fail: [4] }, { restart: [4] }] };

  sampleEach([
    ["old", "an old vote that passes for a new one", ownOldVote, "adopted an old vote for", "changed its vote to"],
    ["origin", "no rows of zxids", inTurn, /^.*zxid \|.*\n/gm, ""],
    ["change", "no row of epochs", { ...byEpoch, steps: byEpoch.steps.slice(1) }, "| 1 | 1 | 0 |", "| 1 | 1 | 2 |"],
    ["notation", "a zxid of epoch 0 with a colon", byEpoch, "(1, 2)", "(1, 0:2)"],
    ["notation", "no word on 1:0", byEpoch, "not a write", ""],
    ["notation", "1:0 compared with 2 by a sign", byZxid, "is from a later epoch than", "&gt;"],
    ["notation", "no hex", weights, "0x500000012", "5:18"],
    ["reason", "a wrong reason", byEpoch, "higher epoch (1 &gt; 0)", "higher zxid"],
    ["count", "a wrong count", inTurn, "S5: 4", "S5: 5"],
    ["count", "weights counted as groups", weights, "S2: 4", "S2: 1 group"],
    ["winner", "a check mark that comes to nothing", weights, "better vote", ""],
    ["winner", "a winner without votes", inTurn, "S5 is elected", "S4 is elected"],
    ["says", "a wrong headline", inTurn, "S5 leads", "S4 leads"],
    ["says", "a server that has not joined", inTurn, "S4 joins", "S5 joins"],
    ["reads", "an outage only of writes", byEpoch, "read or write until", "write until"],
    ["would", "a hypothetical", inTurn, "Clients could", "Clients would"],
  ])("%s: %s", async (check, _, scenario, from, to) => {
    const { markdown, cluster } = await printTable(scenario);
    expect(findUnreadableLines(markdown, cluster)).toEqual([]);
    expect(findUnreadableLines(markdown.replace(from, to), cluster).join("\n")).toContain(`${check}: `);
  });
});
