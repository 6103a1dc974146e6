/** Tests that the fast search for the lowest winning zxid or epoch agrees with trying the values one by one. */

import * as fc from "fast-check";
import { expect, vi } from "vitest";
import { findLowestZxid } from "../../../../src/core/explain/what-if/lowest-value.ts";
import { findSmallestChange, isEndlessChase } from "../../../../src/core/explain/what-if/why-not.ts";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import { parseChanges } from "../../../../src/core/scenario/what-if.ts";
import { simulate } from "../../../../src/core/simulation/simulate.ts";
import { counterOf, epochOf, makeZxid, maxEpoch } from "../../../../src/core/zxid.ts";
import { applyChanges } from "../../../../src/wiring/protocols/parse-scenario.ts";
import { property, runs } from "../../../support/property-runs.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { read } from "../../scenario/helpers.ts";
import { makeRerunnable, run, scenario } from "./run.ts";

const half = fc.oneof(fc.nat(5), fc.integer({ min: 0, max: maxEpoch }), fc.constant(maxEpoch));
const anyZxid = fc.tuple(half, half).map(([epoch, counter]) => makeZxid(epoch, counter));

slowTest("the search finds any threshold, and asks only about values that are still open", property, async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(anyZxid, { minLength: 2, maxLength: 3 }), (zxids) => {
      const [losing = 0n, threshold = 0n, winning = threshold] = zxids.sort((a, b) => Number(a - b));
      const found = findLowestZxid(losing, winning, (zxid) => {
        expect(zxid > losing && zxid <= winning).toBe(true);
        return zxid >= threshold;
      });
      expect(found).toBe(threshold);
    }),
    runs(300),
  );
});

sampleEach([
  ["the next zxid", 9n, 2],
  ["the start of the next epoch", makeZxid(1), 8],
  ["the first write of the third epoch", makeZxid(3, 1), 5],
])("%s is found with few simulations", (_, threshold, questions) => {
  const wins = vi.fn((zxid: bigint) => zxid >= threshold);
  expect(findLowestZxid(8n, makeZxid(100, 2), wins)).toBe(threshold);
  expect(wins).toHaveBeenCalledTimes(questions);
});

const readCluster = (description: object) => read(JSON.stringify(description), "cluster.json");

/** Five servers with close zxids. They take writes, fail and restart, so that the winner has a zxid of a later epoch. */
const failovers = fc
  .record({
    zxids: fc.array(fc.nat(3), { minLength: 5, maxLength: 5 }),
    victims: fc.array(fc.constantFrom(5, 5, 4, 4, 3, 2, 1), { minLength: 1, maxLength: 4 }),
  })
  .map(({ zxids, victims }) => ({
    servers: zxids.map((zxid, at) => ({ sid: at + 1, zxid })),
    steps: [
      { start: [1, 2, 3, 4, 5] },
      ...victims.flatMap((sid) => [{ write: 1 }, { fail: [sid] }, { restart: [sid] }]),
    ],
  }));

/** The values between two others. Of each epoch, only the zxids that these scenarios can reach are listed. */
function listValuesBetween(field: "zxid" | "epoch", was: bigint, value: bigint): bigint[] {
  const values: bigint[] = [];
  for (let next = was + 1n; next < value; next++) {
    if (field === "zxid" && counterOf(next) > 10) next = makeZxid(epochOf(next) + 1);
    if (next < value) values.push(next);
  }
  return values;
}

/** Returns how many lower values were tried. */
function expectNoLowerValueWins(cluster: Cluster, sid: number): number {
  const found = findSmallestChange(makeRerunnable(cluster), sid);
  // With `avoidsLoss`, a lower value may win and lose writes.
  if (found.kind === "none" || found.avoidsLoss) return 0;
  let tried = 0;
  for (const change of found.changes) {
    if ((change.field !== "zxid" && change.field !== "epoch") || change.was === null) continue;
    for (const value of listValuesBetween(change.field, BigInt(change.was), BigInt(change.value))) {
      const text = found.text.replace(change.text, `${change.sid}.${change.field}=${value}`);
      expect(simulate(applyChanges(cluster, parseChanges(text))).leader, `${text}, not ${found.text}`).not.toBe(sid);
      tried++;
    }
  }
  return tried;
}

slowTest("no lower zxid or epoch than the reported one makes the server win", property, async () => {
  let tried = 0;
  await fc.assert(
    fc.property(failovers, async (description) => {
      const cluster = await readCluster(description);
      const { leader } = simulate(cluster);
      for (const { sid } of cluster.servers) if (sid !== leader) tried += expectNoLowerValueWins(cluster, sid);
    }),
    runs(40),
  );
  expect(tried).toBeGreaterThan(0);
});

function search(cluster: Cluster, sid: number) {
  const counted = vi.fn(run);
  const { text } = findSmallestChange({ ...makeRerunnable(cluster), run: counted }, sid);
  return { text, runs: counted.mock.calls.length };
}

slowTest("the search stops raising a zxid that the winner always gets too", () => {
  expect(search(scenario("rolling-restart"), 3)).toEqual({ text: "4.down", runs: 10 });
});

sampleEach([
  ["both raises", [5n, 6n, 7n], true],
  ["only the first raise", [5n, 6n, 6n], false],
  ["only the second raise", [5n, 5n, 6n], false],
])("the search gives up only after two raises in vain: the winner gets %s", (_, winnerZxids, givesUp) => {
  const losses = winnerZxids.map((zxid, raises) => ({
    own: { leader: 1, zxid: BigInt(raises), peerEpoch: 1 },
    winner: { leader: 2, zxid, peerEpoch: 1 },
  }));
  expect(isEndlessChase(losses)).toBe(givesUp);
});

slowTest("the search does not halve the zxid of a late epoch, and simulates no variant twice", async () => {
  const steps = [5, 4, 5, 4].flatMap((sid) => [{ write: 1 }, { fail: [sid] }, { restart: [sid] }]);
  const cluster = await readCluster({ servers: 5, leader: 5, steps });
  // The search takes 18 runs. Eight more show that no server being up or down is enough alone.
  expect(search(cluster, 1)).toEqual({ text: "1.zxid=1 5.down 5.zxid=1", runs: 26 });
});
