import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { resolveCluster } from "../../../src/library/scenario.ts";
import { type CheckResult, checkElection } from "../../../src/teaching/check/check-election.ts";
import { runOf } from "../../core/simulation/arbitrary.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleRuns } from "../../support/tiers.ts";

/** The limit only saves time: a search that ends below it is the same as the default search. */
function checkIfPossible(cluster: Cluster): CheckResult | undefined {
  try {
    return checkElection(cluster, { states: 20_000 });
  } catch (error) {
    if (error instanceof InputError && error.faults[0]?.fault[0] === "nothingToCheck") return undefined;
    throw error;
  }
}

/** The first server that becomes LEADING in a step. The first step is 1. */
function simulateWinner(cluster: Cluster, step: number): number | undefined {
  const events: TraceEvent[] = [];
  simulate(cluster, (event) => events.push(event));
  const starts = events.flatMap(({ type }, at) => (type === "step" ? [at] : []));
  const ofStep = events.slice(starts[step - 1], starts[step]);
  return ofStep.flatMap((event) => (event.type === "state" && event.to === "LEADING" ? [event.sid] : []))[0];
}

/** Votes take about as long as the wait for a better one, so servers often give up a leader and vote again. */
const withJitter = (seed: number) => resolveCluster({ servers: 3, network: { latency: [1, 400], seed } }, {});
/** With this seed, S2 wins in `withJitter`. */
const seedOfRareWinner = 66;
const anyCluster = runOf({ maxSteps: 5 }).map(({ cluster }) => cluster);
const clusters = fc.oneof({ arbitrary: anyCluster, weight: 4 }, fc.nat(1000).map(withJitter));

test("the winners of a complete search include the leader of every simulated run", property, async () => {
  let compared = 0;
  await fc.assert(
    fc.property(clusters, (cluster) => {
      if (cluster.servers.length > 6) return;
      const result = checkIfPossible(cluster);
      if (!result?.complete) return;
      // Another seed would also change the steps before the election, and so lead to a different election.
      const seeds = result.step === 1 ? [cluster.network.seed, 1, 2, 3, seedOfRareWinner] : [cluster.network.seed];
      for (const seed of seeds) {
        const winner = simulateWinner({ ...cluster, network: { ...cluster.network, seed } }, result.step);
        if (winner === undefined) continue;
        compared++;
        expect(result.winners).toContain(winner);
      }
    }),
    { ...sampleRuns(200), seed: 1, examples: [[withJitter(2)]], endOnFailure: true },
  );
  expect(compared).toBeGreaterThan(isQuickTier ? 0 : 100);
});
