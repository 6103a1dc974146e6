import { expect, test } from "vitest";
import type { Comparison } from "../../../src/other-systems/compare/differences.ts";
import { findNotableRun } from "../../../src/other-systems/compare/notable-run.ts";
import type { Run } from "../../../src/other-systems/compare/results.ts";
import { RunStatistics } from "../../../src/other-systems/compare/statistics.ts";

const usual = {
  leader: 2,
  withoutLeaderMs: 200,
  withoutServiceMs: 205,
  withoutServiceUntil: null,
  twoLeadersMs: 0,
  twoLeadersUntil: null,
  messages: 10,
  attempts: null,
  write: "none",
} as Run;

/** `unusual` are the last runs of 20, so the last one has seed 20. */
function findAmong(unusual: readonly Partial<Run>[], losses: Comparison["losses"] = []) {
  const statistics = new RunStatistics();
  const changes = [...new Array<Partial<Run>>(20 - unusual.length).fill({}), ...unusual];
  for (const [index, change] of changes.entries()) statistics.add({ ...usual, ...change }, index + 1);
  const rows = [{ ...usual, protocol: "raft", runs: statistics.finish(true) }];
  return findNotableRun({ rows, losses } as unknown as Comparison, true);
}

const slowElection = { withoutLeaderMs: 900 };
const longOutage = { withoutServiceMs: 900 };
const otherLeader = { leader: 1 };
const noLeader = { leader: null };
const twoLeaders = { twoLeadersMs: 5 };

test.each([
  [[slowElection], "slowest-election"],
  [[slowElection, longOutage], "longest-outage"],
  [[{ withoutServiceUntil: 2 }], "longest-outage"],
  [[longOutage, otherLeader], "rare-leader"],
  [[otherLeader, otherLeader, longOutage], "longest-outage"],
  [[otherLeader, noLeader], "no-leader"],
  [[noLeader, twoLeaders], "two-leaders"],
])("of the runs %j, the last matters most, as %s", (unusual, kind) => {
  expect(findAmong(unusual)).toMatchObject({ kind, protocol: "raft", seed: 20 });
});

test("two leaders are no surprise if most runs have them", () => {
  expect(findAmong([...new Array(18).fill(twoLeaders), { twoLeadersMs: 9 }])).toBeUndefined();
});

test("lost writes matter more than two leaders, unless the protocol ran only once", () => {
  const loss = { protocol: "raft", counts: { acknowledged: 1, possibly: 0 } };
  expect(findAmong([twoLeaders], [{ ...loss, seed: 7 }])).toMatchObject({ kind: "lost-writes", seed: 7 });
  expect(findAmong([twoLeaders], [loss])).toMatchObject({ kind: "two-leaders" });
});
