/** Tests Zab's timing in the simulation: how long each phase takes, and when servers give up after a fault. */
import { describe, expect, test } from "vitest";
import { slowTest } from "../../support/tiers.ts";
import { zxidText } from "../trace/zab-events.ts";
import { runScenario, type SimulationRun } from "./run-scenario.ts";

const timing = { tickTime: 300, initLimit: 5, syncLimit: 2 };
const apart = { partition: [[3], [1, 2]] };

/**
 * Formats each Zab phase that a server enters from the scenario step with this index onwards, for example `205 3
 * synchronization`.
 */
function phases(simulation: SimulationRun, step = 0): string[] {
  const begin = simulation.events.findIndex((event) => event.type === "step" && event.index === step);
  return simulation.events.slice(begin).flatMap((event) => {
    if (event.type !== "phase") return [];
    const { mode } = event.detail;
    return [`${event.t} ${event.sid} ${event.phase}${mode ? ` ${mode}` : ""}`];
  });
}

test("establishing an epoch takes six consecutive message latencies", async () => {
  const reported = await runScenario({ servers: 3, network: { latency: 10 } });
  expect(phases(reported)).toEqual([
    "220 1 discovery",
    "220 2 discovery",
    "220 3 discovery",
    "250 3 synchronization",
    "260 1 synchronization DIFF",
    "260 2 synchronization DIFF",
    "270 3 broadcast",
    "280 1 broadcast",
    "280 2 broadcast",
  ]);
  const files = reported.of("epoch").map(({ t, sid, file }) => `${t} ${sid} ${file}`);
  expect(files).toEqual([
    "230 3 acceptedEpoch",
    "240 1 acceptedEpoch",
    "240 2 acceptedEpoch",
    "250 3 currentEpoch",
    "260 1 currentEpoch",
    "260 2 currentEpoch",
  ]);
});

test("without latency, an epoch is established in one instant and in the same order", async () => {
  const reported = await runScenario({
    servers: 3,
    network: { latency: 0 },
    steps: [{ start: [1, 2, 3] }, { write: 2 }],
  });
  expect(phases(reported).map((text) => text.replace(/^200 /, ""))).toEqual([
    "1 discovery",
    "2 discovery",
    "3 discovery",
    "3 synchronization",
    "1 synchronization DIFF",
    "2 synchronization DIFF",
    "3 broadcast",
    "1 broadcast",
    "2 broadcast",
  ]);
  expect(reported.of("commit").map(({ t, count, servers }) => [t, count, servers])).toEqual([[200, 2, [1, 2, 3]]]);
});

describe("a leader steps down initLimit ticks after its last progress", () => {
  test("a leader steps down in discovery if no learner connects", async () => {
    const reported = await runScenario({ servers: 3, timing, steps: [{ start: [2, 3], for: 202 }, { fail: [2] }] });
    expect(reported.changes(1)).toEqual(["202 2 DOWN crash", "1702 3 LOOKING quorum-never"]);
    expect(reported.of("epoch")).toEqual([]);
  });

  test("a leader steps down in discovery if no quorum acknowledges the epoch, which only the leader has accepted", async () => {
    const reported = await runScenario({
      servers: 3,
      timing,
      steps: [
        { start: [1, 2, 3], for: 203 },
        { ...apart, for: 1600 },
      ],
    });
    expect(reported.changes(1)).toEqual([
      "1702 1 LOOKING sync-timeout",
      "1702 2 LOOKING sync-timeout",
      "1703 3 LOOKING quorum-never",
    ]);
    expect(reported.result.servers.map(({ acceptedEpoch, currentEpoch }) => [acceptedEpoch, currentEpoch])).toEqual([
      [0, 0],
      [0, 0],
      [1, 0],
    ]);
  });

  test("a leader steps down if no quorum synchronizes, and the next epoch is higher", async () => {
    const reported = await runScenario({
      servers: 3,
      timing,
      steps: [{ start: [1, 2, 3], for: 205 }, { ...apart, for: 4000 }, { heal: true }],
    });
    expect(reported.changes(1).slice(0, 5)).toEqual([
      "1704 1 LOOKING sync-timeout",
      "1704 2 LOOKING sync-timeout",
      "1705 3 LOOKING quorum-never",
      "1905 1 FOLLOWING elected",
      "1906 2 LEADING elected",
    ]);
    const [first] = reported.of("epoch", ({ sid, file, t }) => sid === 2 && file === "acceptedEpoch" && t > 1000);
    expect(first).toMatchObject({
      epoch: 2,
      was: 1,
      heard: [
        { sid: 1, epoch: 1 },
        { sid: 2, epoch: 1 },
      ],
    });
    // The server that led in epoch 1 has that currentEpoch, but becomes a follower nevertheless.
    expect(reported.servers).toEqual(["1 FOLLOWING 2", "2 LEADING 2", "3 FOLLOWING 2"]);
    expect(reported.result.servers.map(({ currentEpoch }) => currentEpoch)).toEqual([2, 2, 2]);
  });
});

describe("a follower that cannot synchronize in time starts a new election", () => {
  test("a follower waits initLimit ticks for the leader's next packet, and syncLimit ticks for UPTODATE", async () => {
    const reported = await runScenario({
      servers: 3,
      timing,
      steps: [
        { start: [1, 2, 3], for: 206 },
        { ...apart, for: 700 },
      ],
    });
    expect(reported.of("epoch", ({ file }) => file === "currentEpoch").map(({ t, sid }) => [t, sid])).toEqual([
      [205, 3],
      [206, 1],
      [206, 2],
    ]);
    expect(reported.changes(1)).toEqual(["806 1 LOOKING sync-timeout", "806 2 LOOKING sync-timeout"]);
  });

  test("a follower that was paused rejoins with a snapshot after the others have moved on", async () => {
    const reported = await runScenario({
      servers: 3,
      timing,
      steps: [{ start: [1, 2, 3], for: 205 }, { pause: [1], for: 4000 }, { resume: [1] }],
    });
    expect(reported.changes(1)).toEqual(["4205 1 LOOKING sync-timeout", "4207 1 FOLLOWING joined"]);
    expect(phases(reported, 2)).toEqual(["4207 1 discovery", "4211 1 synchronization SNAP", "4213 1 broadcast"]);
    expect(reported.result.servers.map(({ lastZxid }) => zxidText(lastZxid ?? -1n))).toEqual(["1:0", "0:0", "1:0"]);
  });

  test("a follower that resumes just as its time is up reads its pending packets first, and continues", async () => {
    // It last heard from the leader at 204 ms, and waits for 1500 ms.
    const reported = await runScenario({
      servers: 3,
      timing,
      steps: [{ start: [1, 2, 3], for: 205 }, { pause: [1], for: 1499 }, { resume: [1] }],
    });
    expect(reported.changes(1)).toEqual([]);
    expect(phases(reported, 2)).toEqual(["1704 1 synchronization DIFF", "1706 1 broadcast"]);
  });
});

test("a leader in discovery refuses a follower with newer data, which leaves for that reason", async () => {
  // The slow link keeps S3, which leads from 251 ms on, in discovery until S2 has joined.
  const reported = await runScenario({
    servers: [1, { sid: 2, zxid: 5 }, 3],
    network: { slow: [{ from: 1, to: 3, latency: 50 }] },
    steps: [
      { start: [1, 3], for: 252 },
      { start: [2], for: 5 },
    ],
  });
  expect(reported.of("refuse")).toMatchObject([{ t: 257, sid: 3, from: 2 }]);
  expect(reported.changes(1).filter((change) => change.startsWith("257 2"))).toEqual(["257 2 LOOKING leader-behind"]);
});

test("a leader does not wait for a refused follower that is paused before it learns of the refusal", async () => {
  // As above, but S2 is paused while its ACKEPOCH is on the way.
  const reported = await runScenario({
    servers: { 1: 0, 2: 5, 3: 0 },
    network: { slow: [{ from: 1, to: 3, latency: 50 }] },
    steps: [{ start: [1, 3], for: 252 }, { start: [2], for: 4 }, { pause: [2] }],
  });
  expect(reported.of("refuse")).toMatchObject([{ t: 257, sid: 3, from: 2 }]);
  // A timeout for S2 would take several ticks of 2000 ms.
  expect(reported.result.t).toBeLessThan(2000);
});

const zxids = (simulation: SimulationRun) => simulation.result.servers.map(({ lastZxid }) => zxidText(lastZxid ?? -1n));

describe("a write that reaches only some servers", () => {
  const begin = [{ start: [1, 2, 3, 4, 5] }, { write: { n: 2, reach: [3] } }];

  test("the write is logged by those servers and the leader, but not committed", async () => {
    const reported = await runScenario({ servers: 5, steps: begin });
    expect(reported.of("propose").map(({ sid, count, reach }) => [sid, count, reach])).toEqual([[5, 2, [3]]]);
    expect(reported.of("logged").map(({ sid, count }) => [sid, count])).toEqual([[3, 2]]);
    expect(reported.of("commit")).toEqual([]);
    expect(zxids(reported)).toEqual(["0:0", "0:0", "1:2", "0:0", "1:2"]);
  });

  test("the write continues in the next step, unless that step crashes the leader", async () => {
    const reported = await runScenario({ servers: 5, steps: [...begin, { wait: 1 }] });
    expect(reported.of("commit").map(({ count, servers }) => [count, servers])).toEqual([[2, [1, 2, 3, 4, 5]]]);
    expect(zxids(reported)).toEqual(["1:2", "1:2", "1:2", "1:2", "1:2"]);
  });

  test("a write that only the leader has is lost with it, and truncated when it returns", async () => {
    const reported = await runScenario({
      servers: 5,
      steps: [
        { start: [1, 2, 3, 4, 5] },
        { write: 1 },
        { write: { n: 2, reach: [] } },
        { fail: [5] },
        { restart: [5] },
      ],
    });
    expect(reported.result.leader).toBe(4);
    const [back] = reported.of("phase", ({ sid, phase, t }) => {
      return sid === 5 && phase === "synchronization" && t >= reported.began(4);
    });
    expect(back?.detail).toMatchObject({ mode: "TRUNC", why: "ahead", discarded: [[0x1_0000_0002n, 0x1_0000_0003n]] });
    expect(zxids(reported)).toEqual(["1:1", "1:1", "1:1", "2:0", "1:1"]);
  });

  test("the write survives if a server that has it takes part in the next election", async () => {
    const reported = await runScenario({ servers: 5, steps: [...begin, { fail: [5] }, { restart: [5] }] });
    expect(reported.result.leader).toBe(3);
    expect(zxids(reported)).toEqual(["1:2", "1:2", "2:0", "1:2", "1:2"]);
  });
});

describe("a follower that does not acknowledge a proposal", () => {
  test("the follower is dropped at the first ping after syncLimit ticks, with two pings per tick (LearnerHandler.SyncLimitCheck)", async () => {
    const steps = [{ wait: 300 }, { write: { n: 1, reach: [1] }, for: 60_000 }];
    const reported = await runScenario({ servers: 2, leader: 2, steps });
    const [lost, gaveUp] = reported.of("state");
    expect(lost).toMatchObject({ t: 11_000, sid: 1, reason: "leader-lost" });
    // The leader finds at its next check that it no longer has a quorum.
    expect(gaveUp).toMatchObject({ t: 12_000, sid: 2, reason: "quorum-lost" });
    expect(reported.of("commit")).toEqual([]);
  });

  test("the follower is not dropped if the next step releases its acknowledgement, however often that happens", async () => {
    const writes = [1, 2, 3].flatMap(() => [{ write: { n: 1, reach: [1] }, for: 9000 }, { wait: 100 }]);
    const reported = await runScenario({ servers: 3, leader: 3, steps: writes });
    expect(reported.of("state")).toEqual([]);
    expect(reported.of("commit")).toHaveLength(3);
  });
});

describe("a leader's snapshot with a write that no other server has", () => {
  const servers = [1, 2, 3].map((sid) => ({ sid, zxid: "1:8" }));
  const steps = [
    { write: { n: 1, reach: [] } },
    { fail: [1, 2, 3] },
    { restart: [1, 3], for: 203 },
    { fail: [3] },
    { restart: [2] },
    { restart: [3] },
  ];
  const nine = [[0x1_0000_0009n, 0x1_0000_0009n]];

  test("the write survives a TRUNC in the data tree (ZOOKEEPER-1549)", async () => {
    const reported = await runScenario({ servers, leader: 3, steps });
    const [back] = reported.of("phase", ({ sid, detail }) => sid === 3 && detail.mode === "TRUNC");
    expect(back?.detail).toMatchObject({ inTree: nine });
    expect(back?.detail).not.toHaveProperty("discarded");
    expect(zxids(reported)).toEqual(["1:8", "2:0", "1:8"]);
  });

  test("the write comes back if nothing was written since, because its zxid wins the next election", async () => {
    const reported = await runScenario({
      servers,
      leader: 3,
      steps: [...steps, { fail: [1, 2, 3] }, { restart: [1, 2, 3] }],
    });
    expect(reported.result.leader).toBe(3);
    const snapshots = reported.of("phase", ({ detail }) => detail.mode === "SNAP");
    expect(snapshots.map(({ sid, detail }) => [sid, detail.inTree])).toEqual([
      [1, nine],
      [2, nine],
    ]);
  });
});

slowTest("a connection keeps packets in order and retransmits those that the network loses", async () => {
  for (let seed = 1; seed <= 20; seed++) {
    const network = { latency: [1, 80], loss: 0.3, seed };
    const reported = await runScenario({
      servers: 5,
      network,
      steps: [{ start: [1, 2, 3, 4, 5] }, { write: 3 }, { write: 2 }],
    });
    const { leader } = reported.result;
    const logged = reported.of("logged", ({ leader: of }) => of === leader);
    for (const sid of [1, 2, 3, 4, 5].filter((other) => other !== leader)) {
      const own = logged.filter((event) => event.sid === sid);
      expect(own.reduce((sum, { count }) => sum + count, 0)).toBe(5);
      expect(own.map(({ zxid }) => zxid)).toEqual(own.map(({ zxid }) => zxid).sort((a, b) => (a < b ? -1 : 1)));
    }
    expect(reported.of("commit").reduce((sum, { count }) => sum + count, 0)).toBe(5);
    expect(reported.result.servers.map(({ lastZxid = -1n }) => lastZxid & 0xffff_ffffn)).toEqual([5n, 5n, 5n, 5n, 5n]);
  }
});
