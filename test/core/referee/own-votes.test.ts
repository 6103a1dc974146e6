import { expect, test } from "vitest";
import { sameVote } from "../../../src/core/trace/cluster/compare-votes.ts";
import { ownVoteAt } from "../../../src/core/writes/own-votes.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { seeds, simulateScenario, viewOfLines } from "./runs.ts";
import { randomDiskScenario, randomScenario } from "./scenarios.ts";

sampleEach([
  ["a random run", randomScenario],
  ["a random run with empty, wiped and diverged disks", randomDiskScenario],
])("in %s, each server's first vote is known before the server casts it", async (_, drawScenario) => {
  const faults: string[] = [];
  let predicted = 0;
  for (const seed of sample(seeds, 10)) {
    const view = viewOfLines(await simulateScenario(drawScenario(seed)));
    for (const { event, index, line } of view.ofType("vote")) {
      if (event.by !== "initial" || event.vote.leader !== event.sid) continue;
      predicted++;
      if (!sameVote(ownVoteAt(view, event.sid, index), event.vote)) faults.push(`seed ${seed}, line ${line}`);
    }
  }
  expect(predicted).toBeGreaterThan(0);
  expect(faults).toEqual([]);
});

test("a leader that crashes loses the zxid 1:0, and a server that got it in a snapshot keeps it", async () => {
  const steps = [{ start: [1, 2] }, { start: [3] }, { fail: [1, 2, 3] }];
  const view = viewOfLines(await simulateScenario({ servers: 3, steps }));
  const zxidsAfter = (step: number) => [1, 2, 3].map((sid) => ownVoteAt(view, sid, view.steps[step - 1]?.to ?? 0).zxid);
  expect(zxidsAfter(2)).toEqual([0n, 0x1_0000_0000n, 0x1_0000_0000n]);
  expect(zxidsAfter(3)).toEqual([0n, 0n, 0x1_0000_0000n]);
});
