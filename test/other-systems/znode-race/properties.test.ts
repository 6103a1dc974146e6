import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { znodeRace } from "../../../src/other-systems/znode-race/protocol.ts";
import { read } from "../../core/scenario/helpers.ts";
import { property, runs } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import { findViolations, type RawEvent, randomFaultScenario } from "../zookeeper-clients/faults.ts";

const faultKinds = ["fail", "restart", "pause", "resume", "partition", "heal", "wait"] as const;

function simulateRace(cluster: Cluster, partitions: number) {
  const events: RawEvent[] = [];
  const result = runProtocol(znodeRace, cluster, { partitions, sessionTimeout: 6000 }, (event) =>
    events.push(event as unknown as RawEvent),
  );
  return { events, result };
}

slowTest("watches fire once, znodes end with their sessions, a partition has one owner", property, async () => {
  await fc.assert(
    fc.property(randomFaultScenario(faultKinds), fc.integer({ min: 1, max: 3 }), async (text, partitions) => {
      expect(findViolations(simulateRace(await read(text), partitions).events)).toEqual([]);
    }),
    runs(200),
  );
});

slowTest("losing the leader fires one watch per partition and remaining replica", property, async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 7 }),
      fc.integer({ min: 1, max: 20 }),
      fc.nat(1000),
      async (others, partitions, seed) => {
        const servers = Array.from({ length: others + 1 }, (_, at) => ({ sid: at + 1 }));
        const cluster = await read(JSON.stringify({ servers, leader: 1, steps: [{ fail: [1] }], network: { seed } }));
        const { events, result } = simulateRace(cluster, partitions);
        const fired = events.filter(({ type, change }) => type === "watch" && change === "fired");
        expect(fired).toHaveLength(partitions * others);
        expect(result["watches"]).toBe(partitions * others);
        const creates = events.filter(({ type, kind }) => type === "message" && kind === "create");
        expect(creates).toHaveLength(partitions * others);
      },
    ),
    sampleRuns(200),
  );
});

test("the checker detects a watch that fires twice and a znode that outlives its session", async () => {
  const cluster = await read(
    JSON.stringify({ servers: 3, steps: [{ start: [1, 2, 3] }, { fail: [1] }, { fail: [2] }] }),
  );
  const { events } = simulateRace(cluster, 1);
  const fired = events.findIndex(({ type, change }) => type === "watch" && change === "fired");
  const twice = events.toSpliced(fired, 0, { ...(events[fired] as RawEvent), session: 99 });
  expect(findViolations(events)).toEqual([]);
  expect(findViolations(twice)).not.toEqual([]);
  const without = events.filter(({ type, change }) => !(type === "znode" && change === "deleted"));
  expect(findViolations(without)).not.toEqual([]);
});

test("a server that is cut off when its znode is deleted is not eligible", async () => {
  const steps = [{ partition: [[1], [2, 3]] }, { heal: true }];
  const cluster = await read(JSON.stringify({ servers: 3, leader: 1, steps }));
  const found: (readonly number[])[] = [];
  const observer = {
    messages: false,
    onRandomNumber: () => {},
    onNoLeader: (sids: readonly number[]) => found.push(sids),
  };
  runProtocol(znodeRace, cluster, { partitions: 1, sessionTimeout: 6000 }, undefined, observer);
  expect(found).toEqual([[2, 3]]);
});
