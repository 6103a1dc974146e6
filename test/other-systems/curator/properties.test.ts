import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { explain } from "../../../src/index.ts";
import type { CuratorOptions } from "../../../src/other-systems/curator/model.ts";
import { curator } from "../../../src/other-systems/curator/protocol.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { read } from "../../core/scenario/helpers.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import {
  findViolations,
  type RawEvent,
  randomFaultScenario,
  selfDeclaredLeaders,
} from "../zookeeper-clients/faults.ts";

const latch: CuratorOptions = { recipe: "LeaderLatch", sessionTimeout: 6000, turnMs: 1000, autoRequeue: true };
const selector: CuratorOptions = { ...latch, recipe: "LeaderSelector" };
const stepKinds = ["fail", "restart", "pause", "resume", "partition", "heal", "wait"] as const;

function runWithTrace(cluster: Cluster, options: CuratorOptions) {
  const events: RawEvent[] = [];
  const result = runProtocol(curator, cluster, options, (event) => events.push(event as unknown as RawEvent));
  return { events, result };
}

const anyRecipe = fc.constantFrom(latch, selector);

slowTest("a watch fires only once, and a znode is deleted when its session ends", property, async () => {
  await fc.assert(
    fc.property(randomFaultScenario(stepKinds), anyRecipe, async (text, options) => {
      expect(findViolations(runWithTrace(await read(text), options).events)).toEqual([]);
    }),
    sampleRuns(200),
  );
});

slowTest("crashes and partitions never cause two simultaneous leaders", property, async () => {
  const unpaused = stepKinds.filter((kind) => kind !== "pause" && kind !== "resume");
  await fc.assert(
    fc.property(randomFaultScenario(unpaused), anyRecipe, async (text, options) => {
      const cluster = await read(text);
      for (const leading of selfDeclaredLeaders(runWithTrace(cluster, options).events, cluster.leader)) {
        expect(leading.length).toBeLessThan(2);
      }
    }),
    sampleRuns(400),
  );
});

/**
 * See Curator's Tech Note 10. ConnectionStateManager.processEvents reports SUSPENDED to LeaderLatch.handleStateChange.
 */
test("after a pause longer than the session timeout, two servers lead until the old one sees SUSPENDED", async () => {
  const paused = async (ms: number) => {
    const cluster = await read(
      JSON.stringify({ servers: 3, leader: 1, steps: [{ pause: [1], for: ms }, { resume: [1] }] }),
    );
    const { events } = runWithTrace(cluster, latch);
    const resumed = events.find(({ action }) => (action as { resume?: number[] } | undefined)?.resume);
    const stopped = events.find(({ type, sid, from }) => type === "state" && sid === 1 && from === "LEADING");
    const most = Math.max(...[...selfDeclaredLeaders(events, 1)].map((leading) => leading.length));
    return { most, ledOn: stopped && stopped.t - (resumed?.t ?? 0), reason: stopped?.["reason"] };
  };
  expect(await paused(10_000)).toEqual({ most: 2, ledOn: 1, reason: "suspended" });
  // After a shorter pause the leader's session is still alive, so it keeps its place in the queue, although it briefly
  // stops leading.
  expect(await paused(4500)).toEqual({ most: 1, ledOn: 1, reason: "suspended" });
  expect(await paused(1000)).toEqual({ most: 1, ledOn: undefined, reason: undefined });
});

slowTest("after all faults end, the first server in the queue leads", property, async () => {
  await fc.assert(
    fc.property(randomFaultScenario(stepKinds, true), anyRecipe, async (text, options) => {
      const { events, result } = runWithTrace(await read(text), options);
      const queue = events.findLast(({ type }) => type === "queue")?.["places"] as { sid: number }[];
      if (result.eligible.length > 0) expect(result.leader).toBe(queue[0]?.sid);
    }),
    sampleRuns(200),
  );
});

slowTest("a queued server that fails wakes only the server behind it", property, async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 2, max: 9 }), fc.nat(8), fc.nat(1000), async (servers, at, seed) => {
      const sid = (at % servers) + 1;
      const text = JSON.stringify({ servers, leader: 1, steps: [{ fail: [sid] }], network: { seed } });
      const { events, result } = runWithTrace(await read(text), latch);
      const fired = events.filter(({ type, change }) => type === "watch" && change === "fired");
      expect(fired.map((event) => event["sid"])).toEqual(sid === servers ? [] : [sid + 1]);
      expect(result.leader).toBe(sid === 1 ? 2 : 1);
      expect(result["watches"]).toBe(servers - 2);
    }),
    sampleRuns(200),
  );
});

test("a closed latch is still notified, but stays out of the queue", async () => {
  const steps = [{ command: { close: [2] } }, { command: { close: [1] } }];
  const { events, result } = runWithTrace(
    await read(JSON.stringify({ protocol: "curator", servers: 3, leader: 1, steps })),
    latch,
  );
  const watches = events.filter(({ type }) => type === "watch").map(({ sid, change }) => [sid, change]);
  expect(watches).toEqual([
    [3, "fired"],
    [3, "set"],
    [2, "fired"],
    [3, "fired"],
  ]);
  expect([result.leader, result["watches"]]).toEqual([3, 0]);
});

test("selectors lead in queue order, and each leads once before any leads again", async () => {
  const cluster = await read(JSON.stringify({ servers: 4, leader: 1, steps: [{ wait: 1 }] }));
  const { events } = runWithTrace(cluster, selector);
  const turns = events.filter(({ type, change }) => type === "turn" && change === "begins");
  expect(turns.map((event) => event["sid"])).toEqual([2, 3, 4, 1, 2]);
});

test("only the next server in the queue is eligible", async () => {
  const vacant = async (description: object) => {
    const cluster = await read(JSON.stringify(description));
    const found: (readonly number[])[] = [];
    const observer = {
      messages: false,
      onRandomNumber: () => {},
      onNoLeader: (sids: readonly number[]) => found.push(sids),
    };
    runProtocol(curator, cluster, latch, undefined, observer);
    return found;
  };
  expect(await vacant({ servers: 4, leader: 1, steps: [{ fail: [1, 2] }] })).toEqual([[3]]);
  expect(await vacant({ servers: 3, steps: [{ start: [2, 3] }] })).toEqual([[2, 3]]);
});

test("without autoRequeue each server leads once, and then there is no leader", async () => {
  const cluster = await read(JSON.stringify({ servers: 3, leader: 1, steps: [{ wait: 1 }] }));
  const { events, result } = runWithTrace(cluster, { ...selector, autoRequeue: false });
  const turns = events.filter(({ type, change }) => type === "turn" && change === "begins");
  expect(turns.map((event) => event["sid"])).toEqual([2, 3]);
  expect([result.leader, result.eligible]).toEqual([null, []]);
});

test("a selector that was interrupted while cut off leaves the queue if it reconnects in time", async () => {
  const steps = [{ partition: [[1], [2, 3]], for: 41_000 }, { heal: true }];
  const cluster = await read(JSON.stringify({ servers: 3, leader: 1, steps }));
  const { events } = runWithTrace(cluster, {
    ...selector,
    autoRequeue: false,
    sessionTimeout: 60_000,
    turnMs: 100_000,
  });
  const turns = events.filter(({ type, change }) => type === "turn" && change !== "ends");
  expect(turns.map((event) => [event["sid"], event["change"]])).toEqual([
    [1, "interrupted"],
    [2, "begins"],
    [3, "begins"],
  ]);
  // The server's session does not expire; only its znode is deleted.
  expect(events.filter(({ type, change }) => type === "session" && change === "expired")).toEqual([]);
});

test("the checker detects a second leader in a mutated trace", async () => {
  const { events } = runWithTrace(await read(JSON.stringify({ servers: 3, leader: 1, steps: [{ fail: [1] }] })), latch);
  const late = events.filter(({ type, to }) => !(type === "state" && to === "DOWN"));
  expect([...selfDeclaredLeaders(late, 1)].some((leading) => leading.length > 1)).toBe(true);
});

test("the explanation does not take a closed latch for the next in the queue", async () => {
  const steps = [{ command: { close: [2] } }, { command: { close: [1] } }];
  const text = await explain({ protocol: "curator", servers: 3, leader: 1, steps }, { width: 1000 });
  expect(text).toContain(
    "S1's znode wakes S3, the next server in the queue. ZooKeeper also notifies S2, without effect",
  );
});
