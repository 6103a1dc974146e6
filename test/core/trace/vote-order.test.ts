import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareVotes } from "../../../src/core/election/vote.ts";
import { firstDifference, isBetterVote, sameVote } from "../../../src/core/trace/cluster/compare-votes.ts";

// Generates votes from few distinct values, so that ties in each field are common.
const vote = fc.record({
  leader: fc.integer({ min: 0, max: 3 }),
  zxid: fc.constantFrom(0n, 8n, 0x1_0000_0000n, 0x1_0000_0008n, 0x7fff_ffff_ffff_fffen, 0x7fff_ffff_ffff_ffffn),
  peerEpoch: fc.integer({ min: 0, max: 2 }),
});

test("readers of traces order votes exactly as the election does", async () => {
  await fc.assert(
    fc.property(vote, vote, (a, b) => {
      const { wins, by } = compareVotes(a, b, 1);
      expect([isBetterVote(a, b), firstDifference(a, b), sameVote(a, b)]).toEqual([wins, by, by === "equal"]);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

test("a vote for no server loses to a vote for any server, and a missing vote equals only another missing one", () => {
  const nobody = { leader: null, zxid: 0n, peerEpoch: 0 };
  const first = { ...nobody, leader: 0 };
  const pairs = [
    [first, nobody],
    [nobody, first],
    [nobody, nobody],
  ] as const;
  expect(pairs.map(([a, b]) => isBetterVote(a, b))).toEqual([true, false, false]);
  expect([sameVote(null, null), sameVote(first, null), sameVote(null, first)]).toEqual([true, false, false]);
});
