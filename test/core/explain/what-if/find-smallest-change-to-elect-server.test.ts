/** Tests that the smallest change makes a server win, and that the next smaller change does not. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ChangeFact } from "../../../../src/core/explain/what-if/results.ts";
import { findSmallestChange } from "../../../../src/core/explain/what-if/why-not.ts";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import { parseChanges } from "../../../../src/core/scenario/what-if.ts";
import { simulate } from "../../../../src/core/simulation/simulate.ts";
import { applyChanges } from "../../../../src/wiring/protocols/parse-scenario.ts";
import { property, runs } from "../../../support/property-runs.ts";
import { sample, sampleEach, slowTest } from "../../../support/tiers.ts";
import { read } from "../../scenario/helpers.ts";
import { zookeeperScenarios } from "../../scenario/zookeeper-scenarios.ts";
import { runOf } from "../../simulation/arbitrary.ts";
import { makeRerunnable, scenario } from "./run.ts";

const names = zookeeperScenarios.map(({ name }) => name);

/** Simulates the cluster with the changes in `text`, and returns the leader. */
function leaderWith(cluster: Cluster, text: string): number | null {
  return simulate(text === "" ? cluster : applyChanges(cluster, parseChanges(text))).leader;
}

/** Formats the smallest change and the results of the smaller attempts, or the reason why there is none. */
function describeSmallestChange(cluster: Cluster, sid: number): string {
  const found = findSmallestChange(makeRerunnable(cluster), sid);
  if (found.kind === "none") return found.text === "" ? found.reason : `${found.reason} (${found.text})`;
  const less = found.attempts.map(({ text, leader }) => `[${text}] ${leader ?? "nobody"}`);
  return `${found.text}: not ${less.join(", ")}`;
}

/** Checks the smallest change for a server, and each smaller attempt, by simulating them. False if there is none. */
function check(cluster: Cluster, sid: number): boolean {
  const found = findSmallestChange(makeRerunnable(cluster), sid);
  if (found.kind === "none") return false;
  expect(leaderWith(cluster, found.text), found.text).toBe(sid);
  expect(found.after.result.leader).toBe(sid);
  // A group change is removed together with its role change, and the initial leader is only raised with a follower.
  const isImplied = (change: ChangeFact) =>
    change.field === "group" ||
    ((change.field === "zxid" || change.field === "epoch") && change.sid === found.raisedLeader);
  const needed = found.changes.filter((change) => !isImplied(change)).map(({ text }) => text);
  expect(found.attempts.map(({ change }) => change.text)).toEqual(needed);
  for (const { text, leader } of found.attempts) {
    expect(leader).not.toBe(sid);
    expect(leaderWith(cluster, text), text).toBe(leader);
  }
  return true;
}

/** Scenarios in which a server is cut off or no side has a majority, so a higher zxid or epoch cannot help it. */
const cutOffScenarios = ["late-vote", "partition", "paused-leader", "split-in-half", "too-early"];

sampleEach(cutOffScenarios)("in %s, some server has no winning change", (name) => {
  const cluster = scenario(name);
  const { leader } = simulate(cluster);
  const apart = cluster.servers.filter(({ sid }) => findSmallestChange(makeRerunnable(cluster), sid).kind === "none");
  expect(apart.length).toBeGreaterThan(0);
  expect(apart.map(({ sid }) => sid)).not.toContain(leader);
});

describe.each(
  sample(
    names.filter((name) => !cutOffScenarios.includes(name)),
    1,
  ),
)("in %s", (name) => {
  const cluster = scenario(name);
  const { leader } = simulate(cluster);
  sampleEach(cluster.servers.filter(({ sid }) => sid !== leader).map(({ sid }) => sid))(
    "server %i wins with the smallest change, and not with less",
    (sid) => {
      expect(findSmallestChange(makeRerunnable(cluster), sid).kind).toBe("found");
      check(cluster, sid);
    },
  );
});

// The expected values are derived from the election rules. In five-server-restart, S2 wins with (2, 8), S1 and S4 are
// up, S3 was the leader, and S5 has zxid 7.
sampleEach([
  ["five-server-restart", 1, "1.zxid=9 3.zxid=9: not [] 2"],
  ["five-server-restart", 3, "3.up: not [] 2"],
  ["five-server-restart", 4, "4.zxid=8: not [] 2"],
  ["five-server-restart", 5, "5.up 5.zxid=8: not [5.zxid=8] 2, [5.up] 2"],
  // S3 has zxid 9 and wins a tie against S1, so S1 needs 10. S2 was the leader, so it must have that write too.
  ["five-server-zxid-wins", 1, "1.up 1.zxid=10 2.zxid=10: not [1.zxid=10 2.zxid=10] 3, [1.up] 3"],
  ["five-server-zxid-wins", 2, "2.up: not [] 3"],
  ["five-server-zxid-wins", 5, "5.zxid=9: not [] 3"],
  // S3 completes the quorum, so a server must start no later than S3.
  ["five-server-cold-start", 4, "start=1,2,3+4,5: not [] 3"],
  ["five-server-cold-start", 5, "start=1,2,3+5,4: not [start=1,2,3,4+5] 3"],
  ["five-server-cold-start", 2, "2.zxid=1: not [] 3"],
  ["three-server-first-pair", 3, "start=1,2+3: not [] 2"],
  ["three-server-same-zxid", 1, "1.zxid=124: not [] 2"],
  ["three-server-leader-fails", 3, "3.zxid=123: not [] 1"],
  ["late-joiner", 5, "start=1+2+3+4+5: not [] 4"],
  // With epoch 2, the zxid 1:950 still loses to 2:1.
  ["epoch-beats-zxid", 3, "3.epoch=3: not [3.epoch=2] 2"],
  ["observer", 4, "4.role=participant: not [] 2"],
  ["hierarchical-groups", 9, "9.up 9.weight=1: not [9.weight=1] 5, [9.up] 5"],
  // Two servers are up and three are needed. The third would win by its sid.
  ["no-quorum", 2, "2.zxid=1 3.up: not [3.up] 3, [2.zxid=1] nobody"],
  ["no-quorum", 5, "5.up: not [] nobody"],
])("in %s, the smallest change for server %i is %s", (name, sid, expected) => {
  expect(describeSmallestChange(scenario(name), sid)).toBe(expected);
});

async function smallestFor(description: object, sid: number): Promise<string> {
  return describeSmallestChange(await read(JSON.stringify(description), "cluster.json"), sid);
}

test("the winner's epoch is enough for a server whose zxid is then the better one", async () => {
  const servers = [
    { sid: 1, zxid: 5, epoch: 1 },
    { sid: 2, zxid: 4, epoch: 2 },
    { sid: 3, zxid: 3, epoch: 2 },
  ];
  expect(await smallestFor({ servers }, 1)).toBe("1.epoch=2: not [] 2");
});

slowTest("at the highest counter the epoch is raised, and at both limits no change is found", async () => {
  const all = (zxid: string) => [1, 2, 3].map((sid) => ({ sid, zxid }));
  expect(await smallestFor({ servers: all("0x7ffffffff"), epoch: 7 }, 1)).toBe("1.epoch=8: not [] 3");
  // The zxid cannot be raised any further, because a zxid of all ones means "unknown".
  expect(await smallestFor({ servers: all("0xfffffffffffffffe"), epoch: 2 ** 32 - 1 }, 1)).toBe("limit");
});

test("with groups, an observer needs the participant role and the winner's group", async () => {
  const servers = [
    { sid: 1, zxid: 0, group: 1 },
    { sid: 2, zxid: 0, group: 2 },
    { sid: 3, zxid: 1, role: "observer" },
  ];
  expect(await smallestFor({ servers }, 3)).toBe("3.role=participant 3.group=2: not [] 2");
});

test("a server that starts after the leader's crash must be up from the beginning", async () => {
  const steps = [{ fail: [3] }, { start: [5] }];
  expect(await smallestFor({ servers: 5, leader: 3, steps }, 5)).toBe("5.up: not [] 4");
});

slowTest("only the servers needed for a quorum are brought up, those with worse votes first", async () => {
  expect(await smallestFor({ servers: 7, steps: [{ start: [1, 7] }] }, 7)).toBe(
    "2.up 3.up: not [3.up] nobody, [2.up] nobody",
  );
});

test("no change is found for a server that is cut off", async () => {
  const steps = [{ partition: [[1, 2], [3]] }, { start: [1, 2, 3] }];
  expect(await smallestFor({ servers: 3, steps }, 3)).toBe("cut-off");
});

test("no change is found if the scenario has no election", async () => {
  expect(await smallestFor({ servers: 3, leader: 1, steps: [{ write: 1 }] }, 3)).toBe("no-election");
});

slowTest("in any cluster, every reported change is confirmed by simulation", property, async () => {
  let confirmed = 0;
  await fc.assert(
    fc.property(runOf({ maxSteps: 5 }), ({ cluster }) => {
      const { leader } = simulate(cluster);
      for (const { sid } of cluster.servers) if (sid !== leader && check(cluster, sid)) confirmed++;
    }),
    runs(20),
  );
  expect(confirmed).toBeGreaterThan(0);
});
