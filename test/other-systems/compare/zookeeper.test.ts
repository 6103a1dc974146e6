import { expect, test } from "vitest";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import { ZooKeeperSummary } from "../../../src/other-systems/compare/measure-zookeeper.ts";
import { RunMeter } from "../../../src/other-systems/compare/run-meter.ts";
import { builtin, normalize, switchProtocol } from "../../../src/wiring/protocols/parse-scenario.ts";
import { sampleEach } from "../../support/tiers.ts";

function measureRun(cluster: Cluster) {
  const summary = new ZooKeeperSummary(traceHeader(cluster));
  const meter = new RunMeter(cluster.leader);
  const result = simulate(cluster, (event) => {
    summary.add(event);
    meter.add(event);
  });
  return meter.finish(result, summary.finish(result));
}

function measureBuiltinScenario(name: string) {
  const cluster = builtin(name);
  if (!cluster) throw new Error(name);
  return measureRun(switchProtocol(cluster, "zookeeper"));
}

test("the loss of a leader gives the same figures as the tables: 2 rounds, 202 ms", () => {
  expect(measureBuiltinScenario("five-server-restart")).toEqual({
    leader: 2,
    leading: [2],
    eligible: [2],
    messages: 10,
    withoutLeaderMs: 202,
    withoutServiceMs: 207,
    withoutServiceUntil: null,
    twoLeadersMs: 0,
    twoLeadersUntil: null,
    watches: null,
    attempts: { count: 2, unit: "round" },
    write: "none",
    service: false,
    waitedForSession: false,
    lostLeader: true,
    up: [1, 2, 4],
  });
});

test("without a quorum there is no leader and no election time", () => {
  expect(measureBuiltinScenario("no-quorum")).toMatchObject({
    leader: null,
    leading: [],
    eligible: [],
    withoutLeaderMs: null,
    up: [1, 2],
  });
});

sampleEach([
  ["leader-fails-before-commit", "lost"],
  ["leader-fails-while-committing", "kept"],
  ["leader-fails-after-commit", "none"],
  ["five-server-cold-start", "none"],
  // No leader is lost in these scenarios. Writes that a server logged before its first start do not count.
  ["late-joiner", "none"],
  ["kafka-offline-partition", "none"],
  ["kafka-unclean-election", "none"],
  ["old-epoch-loses", "lost"],
])("the write outcome of %s is %s", (name, write) => {
  expect(measureBuiltinScenario(name).write).toBe(write);
});

const buildWriteScenario = (reach: number[], fail: number[], more: string[] = []) =>
  `servers: 5\nleader: 3\nsteps:\n  - write: { n: 1, reach: ${JSON.stringify(reach)} }\n  - fail: ${JSON.stringify(fail)}\n${more.map((step) => `  - ${step}\n`).join("")}`;

sampleEach([
  // Two of five servers remain, and one of them has the write. There is no leader to decide its outcome.
  ["open", buildWriteScenario([1], [3, 4, 5])],
  // The first write is only on the old leader and is lost. The second survives on S1 and S2.
  ["split", `${buildWriteScenario([], [3], ["write: { n: 1, reach: [1, 2] }", "fail: [5]"])}  - restart: [3]\n`],
])("the outcome of uncommitted writes can be %s", async (write, text) => {
  expect(measureRun(normalize(await readDescription(text, "test.yaml"))).write).toBe(write);
});

test("a resumed leader overlaps with its successor until it next checks its followers", async () => {
  const text = "servers: 3\nleader: 3\nsteps:\n  - pause: [3]\n  - resume: [3]\n";
  const run = measureRun(normalize(await readDescription(text, "test.yaml")));
  expect(run).toMatchObject({ leader: 2, leading: [2], twoLeadersUntil: null });
  // The leader checks its followers once per tick, which is 2 s.
  expect(run.twoLeadersMs).toBeGreaterThan(10);
  expect(run.twoLeadersMs).toBeLessThanOrEqual(2000);
  // syncLimit is 5 ticks of 2 s, and the election adds to that.
  expect(run.withoutLeaderMs).toBeGreaterThan(10_000);
});
