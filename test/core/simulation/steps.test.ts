/** Tests when a scenario step ends, and in which state it leaves the cluster. */
import { describe, expect, test } from "vitest";
import { findLeaderBefore } from "../../../src/core/simulation/simulate.ts";
import { describeTracedScenario, traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { Header } from "../../../src/core/trace/format/events.ts";
import { slowTest } from "../../support/tiers.ts";
import { faultsOf, read } from "../scenario/helpers.ts";
import { runScenario } from "./run-scenario.ts";

describe("a step runs until the cluster settles", () => {
  test("with a leader, a step ends when no events are left", async () => {
    const reported = await runScenario({ servers: 3, steps: [{ start: [1, 2, 3] }, { wait: 5 }] });
    expect(reported.of("settled").map(({ t, leader }) => [t, leader])).toEqual([
      [208, 3],
      [213, 3],
    ]);
    expect(reported.began(1)).toBe(208);
  });

  test("without a leader, a step ends when each LOOKING server has resent its vote once", async () => {
    const reported = await runScenario({ servers: 5, steps: [{ start: [1, 2] }] });
    const last = reported.of("vote").at(-1)?.t ?? 0;
    const again = reported.of("timeout", ({ t }) => t > last);
    expect(again.map(({ sid }) => sid).sort()).toEqual([1, 2]);
    expect(again.map(({ wait }) => wait)).toEqual([200, 200]);
    expect(reported.servers.slice(0, 2)).toEqual(["1 LOOKING 2", "2 LOOKING 2"]);
    expect(reported.result).toMatchObject({ leader: null, electionEpoch: 1 });
  });

  test.each([
    [{ write: 1 }, 0],
    [{ wait: 1 }, 1],
    [{ heal: true }, 400],
  ])("without a leader, only a step that may change the election waits for a resend: %j", async (step, ms) => {
    const reported = await runScenario({ servers: 3, steps: [{ start: [1] }, step] });
    expect(reported.result.t - reported.began(1)).toBe(ms);
  });

  test("a step with `for` runs for that time, settled or not", async () => {
    const early = await runScenario({ servers: 3, steps: [{ start: [1, 2, 3], for: 100 }] });
    expect(early.result).toMatchObject({ t: 100, leader: null });
    expect(early.of("settled")).toEqual([]);
    const late = await runScenario({ servers: 3, steps: [{ start: [1, 2, 3], for: 5000 }] });
    expect(late.result).toMatchObject({ t: 5000, leader: 3 });
  });

  test("`wait` lets its time pass and then settles; with `for`, the longer time applies", async () => {
    const reported = await runScenario({ servers: 5, steps: [{ start: [1, 2] }, { wait: 10_000 }] });
    const wait = reported.began(1);
    const waits = reported.of("timeout", ({ sid, t }) => sid === 1 && t <= wait + 10_000).map(({ wait }) => wait);
    expect(waits.slice(0, 5)).toEqual([200, 400, 800, 1600, 3200]);
    expect(reported.of("settled").at(-1)?.t).toBeGreaterThanOrEqual(wait + 10_000);
    const both = await runScenario({
      servers: 1,
      steps: [{ start: [1] }, { wait: 30, for: 10 }, { wait: 5, for: 20 }],
    });
    expect(both.result.t).toBe(200 + 30 + 20);
  });

  test("a step settles even if two servers with equal timeouts would keep postponing each other", async () => {
    // Server 2 does not hear from server 3 before it starts a new election. By then, server 3's timeout has long
    // reached its maximum.
    const timing = { maxNotificationInterval: 400, finalizeWait: 1, tickTime: 100, syncLimit: 1 };
    const reported = await runScenario({
      servers: 3,
      timing,
      steps: [{ start: [1, 2, 3] }, { pause: [1, 2] }, { resume: [2] }],
    });
    expect(reported.result.leader).toBe(3);
    expect(reported.servers.slice(1)).toEqual(["2 FOLLOWING 3", "3 LEADING 3"]);
  });

  test("a step settles even if an observer is in a newer election than the voters", async () => {
    const servers = [{ sid: 1 }, { sid: 2 }, { sid: 3, role: "observer" }];
    const steps = [{ start: [1, 2, 3] }, { fail: [1] }, { fail: [2] }, { restart: [1] }];
    const reported = await runScenario({ servers, steps });
    expect(reported.result.servers.map(({ state }) => state)).toEqual(["LOOKING", "DOWN", "LOOKING"]);
    expect(reported.events.length).toBeLessThan(300);
  });

  test("a step settles even if notifications have no latency", async () => {
    const reported = await runScenario({ servers: 3, network: { latency: 0 }, steps: [{ start: [1, 2, 3] }] });
    expect(reported.result).toMatchObject({ leader: 3, t: 200 });
  });
});

describe("until: elected", () => {
  test("votes and epochs stay as they were at the decision", async () => {
    const reported = await runScenario({
      servers: [1, 2, 3].map((sid) => ({ sid, zxid: sid, epoch: 4 })),
      until: "elected",
    });
    expect(reported.result.servers.map(({ currentEpoch, peerEpoch }) => [currentEpoch, peerEpoch])).toEqual([
      [4, 4],
      [4, 4],
      [4, 4],
    ]);
    expect(reported.of("phase")).toEqual([]);
    expect(reported.result.leader).toBe(3);
  });
});

describe("until: established", () => {
  test("the quorum's highest epoch plus one becomes the currentEpoch of all followers", async () => {
    const servers = [
      { sid: 1, epoch: 2 },
      { sid: 2, epoch: 5 },
      { sid: 3, epoch: 1 },
    ];
    const reported = await runScenario({ servers, steps: [{ start: [1, 2] }, { start: [3] }] });
    expect(reported.result.servers.map(({ currentEpoch }) => currentEpoch)).toEqual([6, 6, 6]);
    const established = reported.of("phase", ({ phase }) => phase === "broadcast");
    expect(established.map(({ sid, detail }) => [sid, detail.leader, detail.epoch])).toEqual([
      [2, 2, 6],
      [1, 2, 6],
      [3, 2, 6],
    ]);
  });

  test("late joiners receive votes with the new epoch, while the result keeps the vote as it was decided", async () => {
    const reported = await runScenario({ servers: 3, steps: [{ start: [1, 2] }, { start: [3] }] });
    expect(reported.of("decide", ({ sid }) => sid === 3)[0]?.vote).toEqual({ leader: 2, zxid: 0n, peerEpoch: 1 });
    expect(reported.result.servers.map(({ peerEpoch }) => peerEpoch)).toEqual([0, 0, 1]);
  });
});

describe("write", () => {
  const servers = [1, 2, 3].map((sid) => ({ sid }));

  test("a write gives the leader and its reachable followers the same new last zxid in the established epoch", async () => {
    const reported = await runScenario({ servers, steps: [{ start: [1, 2] }, { write: 3 }, { write: 2 }] });
    expect(reported.of("commit").map(({ sid, count, zxid, servers }) => [sid, count, zxid, servers])).toEqual([
      [2, 3, 0x1_0000_0003n, [1, 2]],
      [2, 2, 0x1_0000_0005n, [1, 2]],
    ]);
  });

  test("a write affects the next election, in which servers that were cut off or joined later differ", async () => {
    const cut = { partition: [[1], [2, 3]] };
    const missed = await runScenario({
      servers,
      leader: 3,
      steps: [{ ...cut, for: 10 }, { write: 5 }, { heal: true }, { fail: [3] }],
    });
    const votes = missed.of("vote", ({ by, electionEpoch }) => by === "initial" && electionEpoch > 1);
    expect(votes.map(({ sid, vote }) => [sid, vote.zxid])).toContainEqual([2, 5n]);
    expect(missed.of("commit")[0]?.servers).toEqual([2, 3]);
    const late = await runScenario({
      servers,
      steps: [{ start: [1, 2] }, { write: 1 }, { start: [3] }, { fail: [2] }],
    });
    const [third] = late.of(
      "vote",
      ({ sid, electionEpoch, by }) => sid === 3 && electionEpoch === 2 && by === "initial",
    );
    expect(third?.vote.zxid).toBe(0x1_0000_0001n);
  });

  test("a write does nothing if there is no leader", async () => {
    const reported = await runScenario({ servers, steps: [{ start: [1] }, { write: 3 }] });
    expect(reported.of("commit")).toEqual([]);
  });
});

describe("quorums", () => {
  test("a single voter decides by itself, two voters need each other, and observers do not count", async () => {
    expect((await runScenario({ servers: 1 })).result).toMatchObject({ leader: 1, t: 200 });
    expect((await runScenario({ servers: 2 })).result.leader).toBe(2);
    expect((await runScenario({ servers: 2, steps: [{ start: [2] }] })).result.leader).toBeNull();
    const servers = [{ sid: 1 }, { sid: 2 }, { sid: 3, role: "observer" }, { sid: 4, role: "observer" }];
    const reported = await runScenario({ servers, steps: [{ start: [1, 3, 4] }, { start: [2] }] });
    expect(reported.of("settled")[0]?.leader).toBeNull();
    expect(reported.servers).toEqual(["1 FOLLOWING 2", "2 LEADING 2", "3 OBSERVING 2", "4 OBSERVING 2"]);
    for (const { supporters } of reported.of("tally")) expect(supporters.filter((sid) => sid > 2)).toEqual([]);
  });

  test("a majority of groups decides by weight, and a server of weight 0 can only follow", async () => {
    const servers = [1, 2, 3, 4, 5, 6].map((sid) => ({ sid, group: Math.ceil(sid / 2), weight: sid === 6 ? 0 : 1 }));
    const enough = await runScenario({ servers, steps: [{ start: [1, 2, 5, 6] }] });
    expect(enough.result.leader).toBe(5);
    expect(enough.servers[5]).toBe("6 FOLLOWING 5");
    const tooFew = await runScenario({ servers, steps: [{ start: [1, 3, 5, 6] }] });
    expect(tooFew.result.leader).toBeNull();
  });
});

describe("the seed", () => {
  const random = { servers: 7, network: { latency: [1, 80], loss: 0.2 } };
  const run = async (seed: number) => (await runScenario({ ...random, network: { ...random.network, seed } })).events;

  slowTest("the same seed gives the same events, and another seed gives different ones", async () => {
    expect(await run(4)).toEqual(await run(4));
    expect(await run(5)).not.toEqual(await run(4));
  });

  test("the seed has no effect on a network without randomness", async () => {
    const [one, two] = await Promise.all([1, 2].map((seed) => runScenario({ servers: 5, network: { seed } })));
    expect(one?.events).toEqual(two?.events);
  });
});

test.each([
  ["restart", ["1 DOWN crash", "1 LOOKING restart", "1 FOLLOWING joined"]],
  ["wipe", ["1 DOWN crash"]],
])("`%s` first crashes a server that Kafka's `shut-down` has left running", async (kind, expected) => {
  const steps = [{ start: [1, 2, 3] }, { command: { "shut-down": [1] } }, { [kind]: [1] }];
  const reported = await runScenario({ protocol: "kafka-controller", servers: 3, steps });
  const changes = reported.changes(2).map((change) => change.replace(/^\d+ /, ""));
  expect(changes).toEqual(expected);
});

test.each([
  [{ leader: 3 }, "met"],
  [{ leader: 2 }, "failed"],
  [undefined, undefined],
])("if S3 wins, the expectation %j is %s", async (expected, verdict) => {
  expect((await runScenario({ servers: 3, expect: expected })).result.expect).toBe(verdict);
});

test("the leader before a step does not depend on that step or later ones", async () => {
  const cluster = await read("servers: 3\nsteps: [{ start: [1] }, { start: [2, 3] }, { fail: [3] }]");
  expect([1, 2, 3].map((index) => findLeaderBefore(cluster, index))).toEqual([null, 3, 2]);
});

describe("the header of a trace", () => {
  const titles = ["title: One", "title: { en: One, zh-CN: 一 }", "leader: 3\ncommitted: 0", ""];

  test.each(titles)("has the scenario that was run: %j", async (more) => {
    const cluster = await read(`servers: 3\n${more}`);
    const header = traceHeader(cluster);
    expect(Object.entries({ ...header, ...header.cluster }).filter(([, value]) => value === undefined)).toEqual([]);
    expect(await read(JSON.stringify(describeTracedScenario(header, "t").data), "cluster.json")).toEqual(cluster);
  });

  test("of a counterexample from `check` cannot be run again", async () => {
    const header = { ...traceHeader(await read("servers: 3")), check: {} } as Header;
    expect(await faultsOf(() => describeTracedScenario(header, "t"))).toEqual(["counterexampleRerun"]);
  });

  test("names the preset", async () => {
    expect(traceHeader({ ...(await read("servers: 3")), preset: "mine" }).preset).toBe("mine");
  });
});
