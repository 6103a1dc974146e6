/** Tests the connections between a leader and its learners: their timeouts, and where a write goes. */
import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { defaultTiming } from "../../../src/core/scenario/model/defaults.ts";
import {
  ConnectionTimeouts,
  newRoleConnections,
  type RoleConnections,
} from "../../../src/core/simulation/connection-state.ts";
import type { Link } from "../../../src/core/simulation/quorum-network.ts";
import type { Node } from "../../../src/core/simulation/simulated-server.ts";
import { startLeading } from "../../../src/core/zab/leader.ts";
import type { LearnerState } from "../../../src/core/zab/learner.ts";
import { sampleEach } from "../../support/tiers.ts";
import { disk, LeaderHarness, majority } from "../zab/builders.ts";
import { runningNode } from "./nodes.ts";
import { runScenario } from "./run-scenario.ts";

describe("the next timeout of a server that decided at 1000 ms, with syncLimit 300 ms and initLimit 700 ms", () => {
  const timing = { ...defaultTiming, tickTime: 100, syncLimit: 3, initLimit: 7 };
  const never = Number.POSITIVE_INFINITY;
  const link = {} as Link;

  function next(node: Node, connections: Partial<RoleConnections>, { until = "established", isRefused = false } = {}) {
    const timeouts = new ConnectionTimeouts({ timing, until } as Cluster, () => isRefused);
    return timeouts.next(node, { ...newRoleConnections(1000), ...connections });
  }

  test.each<[LearnerState["stage"], number | undefined, number]>([
    ["discovery", undefined, 1100 + 700],
    ["synchronization", 1200, 1100 + 700],
    ["newleader", undefined, 1100 + 300],
    ["broadcast", undefined, never],
    ["broadcast", 1200, 1200 + 300],
  ])("a learner in %s that last heard at 1100 ms, and whose leader fell silent at %s", (stage, silentSince, ms) => {
    const node = runningNode(1, { peerState: "FOLLOWING" }, { learner: { stage } as LearnerState });
    expect(next(node, { leader: { link, heardAt: 1100, silentSince } })).toBe(ms);
  });

  test("a learner without a connection gives up after five refusals, or after initLimit", () => {
    const node = runningNode(1, { peerState: "FOLLOWING" });
    expect([next(node, {}, { isRefused: true }), next(node, {})]).toEqual([1400, 1700]);
    expect(next(node, {}, { until: "elected" })).toBe(never);
  });

  test("a leader waits initLimit for its first quorum", () => {
    const node = runningNode(3, { peerState: "LEADING" });
    expect(next(node, {}, { isRefused: true })).toBe(1700);
    expect([next(node, { established: true }), next(node, {}, { until: "elected" })]).toEqual([never, never]);
  });

  test("a leader allows a silent learner syncLimit once it is synchronized, and initLimit before", () => {
    const zab = new LeaderHarness(startLeading(3, majority(3), disk("1:1"), 500));
    for (const sid of [1, 2]) zab.comes(sid, 1);
    for (const sid of [1, 2]) zab.acksEpoch(sid, 1, "1:1");
    zab.acks(1, "2:0");
    const node = runningNode(3, { peerState: "LEADING" }, { leader: zab.state });
    const silent = (sid: number) => ({ learners: new Map([[runningNode(sid), { link, silentSince: 1200 }]]) });
    expect([next(node, silent(1)), next(node, silent(2))]).toEqual([1500, 1900]);
    expect(next(node, silent(2), { until: "elected" })).toBe(1500);
    expect(next(node, { ...silent(1), givesUpAt: 1300 })).toBe(1300);
  });
});

describe("a write", () => {
  const cut = (from: number, to: number) => ({ cut: [{ from, to }], for: 1 });
  const paused = (sid: number) => ({ pause: [sid], for: 1 });

  sampleEach<[string, object[], number | undefined, number[]]>([
    ["through a follower reaches its leader", [], 1, [3]],
    ["through the leader is proposed there", [], 3, [3]],
    ["through a paused follower reaches nobody", [paused(1)], 1, []],
    ["through the follower of a paused leader reaches nobody", [paused(3)], 1, []],
    ["through a paused leader reaches nobody", [paused(3)], 3, []],
    ["through a follower that cannot send to the leader reaches nobody", [cut(1, 3)], 1, []],
    ["through a follower that only cannot hear the leader still reaches it", [cut(3, 1)], 1, [3]],
    ["through a server that is down reaches nobody", [{ fail: [1] }], 1, []],
    ["through a follower that still synchronizes reaches nobody", [{ fail: [1] }, { restart: [1], for: 4 }], 1, []],
    [
      "through a follower that has not noticed that its leader dropped it reaches nobody",
      [{ pause: [1] }, cut(3, 1), { resume: [1], for: 1 }],
      1,
      [],
    ],
    ["goes to a leader that has not noticed that it is cut off", [{ partition: [[3]], for: 1 }], undefined, [3]],
    ["does not go to a paused leader", [paused(3)], undefined, []],
  ])("%s", async (_, before, via, proposers) => {
    const reported = await runScenario({ servers: 3, leader: 3, steps: [...before, { write: { n: 1, via }, for: 1 }] });
    expect(reported.of("propose").map(({ sid }) => sid)).toEqual(proposers);
  });

  test("that reached only some servers is committed before the next write is proposed", async () => {
    const steps = [{ write: { n: 1, reach: [1] } }, { write: 1 }];
    const { events } = await runScenario({ servers: 3, leader: 3, steps });
    const writes = events.flatMap(({ type }) => (type === "propose" || type === "commit" ? type : []));
    expect(writes).toEqual(["propose", "commit", "propose", "commit"]);
  });

  test("that reaches all servers leaves no deadline for their ACKs", async () => {
    const reported = await runScenario({ servers: 3, leader: 3, steps: [{ write: 1, for: 20_000 }, { wait: 1 }] });
    expect(reported.changes()).toEqual([]);
  });

  test("is not held back from a follower that still synchronizes, and its ACK has no deadline", async () => {
    const steps = [{ fail: [1] }, { restart: [1], for: 5 }, { write: { n: 1, reach: [] }, for: 11_000 }];
    const reported = await runScenario({ servers: 3, leader: 3, steps });
    expect(reported.of("logged", ({ t }) => t < 11_000).map(({ sid }) => sid)).toEqual([1]);
    expect(reported.changes(2).filter((change) => change.includes("LOOKING"))).toEqual(["11000 2 LOOKING leader-lost"]);
  });

  test("that is held back drops the followers after syncLimit, but not an observer, which never acknowledges", async () => {
    const servers = [1, 2, 3, { sid: 4, role: "observer" }];
    const steps = [{ wait: 500 }, { write: { n: 1, reach: [1] }, for: 11_000 }];
    const reported = await runScenario({ servers, leader: 3, steps });
    // The first ping after 10,500 ms. The leader checks its quorum at 12,000 ms.
    expect(
      reported
        .changes()
        .slice(0, 3)
        .filter((change) => change.endsWith("leader-lost")),
    ).toEqual(["11000 1 LOOKING leader-lost", "11000 2 LOOKING leader-lost"]);
  });
});

describe("a leader's check of its quorum, every 2000 ms", () => {
  test.each<[string, object[], string[]]>([
    ["is not put off by packets", [{ wait: 500 }, { write: 1 }, { fail: [1, 2] }], ["2000 3 LOOKING quorum-lost"]],
    [
      "is made up for at once after a pause",
      [{ fail: [1, 2], for: 100 }, { pause: [3], for: 2400 }, { resume: [3] }],
      ["2500 3 LOOKING quorum-lost"],
    ],
  ])("%s", async (_, steps, expected) => {
    const reported = await runScenario({ servers: 3, leader: 3, steps });
    expect(reported.changes().filter((change) => change.includes(" 3 "))).toEqual(expected);
  });
});

describe("the leader in the result", () => {
  test.each<[string, object, number | null]>([
    ["has a quorum", { pause: [1] }, 3],
    ["is not paused", { pause: [3] }, null],
    ["has followers that are not paused", { pause: [1, 2] }, null],
    ["hears its followers", { cut: [{ to: 3 }] }, null],
    ["reaches its followers", { cut: [{ from: 3 }] }, null],
  ])("%s, even before any timeout", async (_, step, leader) => {
    const { result } = await runScenario({ servers: 3, leader: 3, steps: [{ ...step, for: 1 }] });
    expect(result.leader).toBe(leader);
  });

  test("is not a server that has decided, but still synchronizes its followers", async () => {
    const { result } = await runScenario({ servers: 3, steps: [{ start: [1, 2, 3], for: 203 }] });
    expect([result.servers[2]?.state, result.leader]).toEqual(["LEADING", null]);
  });
});

describe("until: elected", () => {
  test("a leader that has had a quorum steps down at its next check without one", async () => {
    const reported = await runScenario({ servers: 3, until: "elected", steps: [{ start: [2, 3] }, { fail: [2] }] });
    expect(reported.changes(1)).toEqual(["202 2 DOWN crash", "2202 3 LOOKING quorum-lost"]);
  });

  test("a leader counts its ticks from its first quorum, and keeps them when another follower joins", async () => {
    const steps = [{ start: [2, 3] }, { start: [1] }, { fail: [1, 2] }];
    const reported = await runScenario({ servers: 3, until: "elected", steps });
    expect(reported.changes(2).at(-1)).toBe("2202 3 LOOKING quorum-lost");
  });

  test("the step in which a leader gets its quorum back does not wait for the leader's next check", async () => {
    // S1 chooses S3 with the others, but can connect to it only after the heal.
    const withoutS1 = [{ start: [1, 2, 3], for: 100 }, { cut: [{ from: 1, to: 3 }] }];
    const steps = [...withoutS1, { fail: [2], for: 100 }, { heal: true }];
    const reported = await runScenario({ servers: 3, until: "elected", steps });
    // The check is due one tick, or 2000 ms, after the first quorum.
    expect(reported.result.leader).toBe(3);
    expect(reported.result.t).toBeLessThan(2000);
  });

  test("a write does nothing, even if it is meant for only some servers", async () => {
    const steps = [{ start: [1, 2, 3] }, { write: { n: 1, reach: [1] } }];
    const reported = await runScenario({ servers: 3, until: "elected", steps });
    expect([reported.of("propose"), reported.result.leader]).toEqual([[], 3]);
  });

  test("a leader that never had a quorum keeps waiting for one", async () => {
    const steps = [{ start: [2, 3], for: 201 }, { fail: [2] }];
    const reported = await runScenario({ servers: 3, until: "elected", steps });
    expect([reported.servers[2], reported.result.leader]).toEqual(["3 LEADING 3", null]);
  });
});

describe("a server that has accepted a later epoch than its leader's", () => {
  const servers = [{ sid: 1, acceptedEpoch: 9 }, 2, 3];
  const begin = [{ start: [2, 3] }, { start: [1] }];
  const countAttempts = async (...steps: object[]) => {
    const reported = await runScenario({ servers, steps: [...begin, ...steps] });
    return reported.of("state", ({ reason }) => reason === "leader-behind").length;
  };

  test("tries to join once in each step, unless it is paused", async () => {
    expect([await countAttempts(), await countAttempts({ wait: 9 }), await countAttempts({ pause: [1] })]).toEqual([
      1, 2, 1,
    ]);
  });

  test.each([
    ["fail", ["step", "state", "settled"]],
    ["pause", ["step", "settled"]],
  ])("does nothing more in a `%s` step that names it", async (kind, types) => {
    const { events } = await runScenario({ servers, steps: [...begin, { [kind]: [1] }] });
    expect(events.slice(-types.length).map(({ type }) => type)).toEqual(types);
  });

  test("takes part in the next election", async () => {
    const reported = await runScenario({ servers, steps: [...begin, { fail: [3] }] });
    expect(reported.result.servers.slice(0, 2).map(({ currentEpoch }) => currentEpoch)).toEqual([10, 10]);
  });
});
