/** Tests the generator itself, because a property of elections holds trivially in a run without one. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { slowTest } from "../../support/tiers.ts";
import { runOf, verifierOf } from "./arbitrary.ts";

const samples = await fc.sample(runOf(), { numRuns: 300, seed: 1 });
const clusters = samples.map(({ cluster }) => cluster);

/** A step counts as one election, however many servers become LEADING in it. */
function summarizeRun(cluster: Cluster): { elections: number; leader: number | null } {
  const stepsWithElection = new Set<number>();
  let step = 0;
  const { leader } = simulate(cluster, (event) => {
    if (event.type === "step") step = event.index;
    if (event.type === "state" && event.to === "LEADING") stepsWithElection.add(step);
  });
  return { elections: stepsWithElection.size, leader };
}

slowTest("four in five random runs elect a leader, one in four does so twice, and some never do", () => {
  const runs = clusters.map(summarizeRun);
  const shareOf = (holds: (run: (typeof runs)[number]) => boolean) => runs.filter(holds).length / runs.length;
  expect(shareOf(({ elections }) => elections >= 1)).toBeGreaterThanOrEqual(0.8);
  expect(shareOf(({ elections }) => elections >= 2)).toBeGreaterThanOrEqual(0.25);
  expect(shareOf(({ elections }) => elections === 0)).toBeGreaterThanOrEqual(0.05);
  expect(shareOf(({ leader }) => leader === null)).toBeGreaterThanOrEqual(0.2);
});

test.each<[string, (cluster: Cluster) => boolean]>([
  ["a single server", ({ servers }) => servers.length === 1],
  ["an observer", ({ servers }) => servers.some(({ role }) => role === "observer")],
  ["no possible quorum", ({ servers }) => !verifierOf(servers).containsQuorum(servers.map(({ sid }) => sid))],
  [
    "an initial leader that no step disturbs",
    ({ leader, steps }) =>
      leader !== null && steps.every(({ action }) => ["write", "wait", "heal"].includes(action.kind)),
  ],
  ["no start at all", ({ leader, steps }) => leader === null && steps.every(({ action }) => action.kind !== "start")],
  ["a step that is cut short", ({ steps }) => steps.some(({ forMs }) => forMs !== undefined)],
  ["lost messages", ({ network }) => network.loss > 0],
])("some random runs have %s", (_, holds) => {
  expect(clusters.some(holds)).toBe(true);
});
