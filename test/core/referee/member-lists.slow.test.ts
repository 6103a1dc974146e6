/** Checks random runs with differing member lists, and their views, against the events and the simulated disks. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { buildResult } from "../../../src/core/simulation/result.ts";
import { runStep } from "../../../src/core/simulation/simulate.ts";
import { SimulatedEnsemble } from "../../../src/core/simulation/simulated-ensemble.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { TraceView } from "../../../src/core/trace/trace-view.ts";
import { findOutcome } from "../../../src/core/views/resize/outcome.ts";
import { containsZxid } from "../../../src/core/zab/transaction-log.ts";
import { pairZxid } from "../../../src/core/zxid.ts";
import { explain, table } from "../../../src/library/explain.ts";
import { resolveCluster } from "../../../src/library/scenario.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns } from "../../support/tiers.ts";
import { resizeScenarios } from "../scenario/zookeeper-scenarios.ts";

const all = [1, 2, 3, 4, 5];
const sid = fc.constantFrom(...all);
const list = fc.oneof(fc.constantFrom([1, 2, 3], all, [3, 4, 5], [1, 2, 3, 4]), fc.subarray(all, { minLength: 1 }));
const move = fc.record({
  kind: fc.constantFrom(
    "relist",
    "relist",
    "relist",
    "write",
    "write",
    "write",
    "toggle",
    "partition",
    "heal",
    "pause",
    "reach",
    "crash",
  ),
  sid,
  list,
});

const scenarios = fc
  .record({
    first: list,
    moves: fc.array(move, { minLength: 4, maxLength: 10 }),
    hasObserver: fc.constantFrom(false, false, false, true),
    hasLeader: fc.boolean(),
    commitLogCount: fc.constantFrom(500, 500, 0),
    release: fc.constantFrom("3.8.0", "3.9.3"),
    network: fc.constantFrom({}, {}, { latency: [1, 30] as const }, { loss: 0.2 }),
    at: fc.constantFrom("epoch-accepted", "epoch-written", "transactions-written"),
  })
  .map(({ first, moves, hasObserver, hasLeader, at, ...settings }) => {
    const members = [...new Set([1, ...first])];
    const states = new Map(all.map((one) => [one, members.includes(one) ? "up" : "off"]));
    const steps: Record<string, unknown>[] = hasLeader ? [] : [{ start: members }];
    for (const { kind, sid, list } of moves) {
      const state = states.get(sid);
      const isRunning = state === "up" || state === "paused";
      if (kind === "partition") steps.push({ partition: [list] });
      else if (kind === "heal") steps.push({ heal: true });
      else if (kind === "write" && isRunning) steps.push({ write: { n: 1 + (list.length % 2), via: sid } });
      else if (kind === "reach") steps.push({ write: { n: 1, reach: list.filter((one) => one !== 5) } });
      else if (kind === "pause" && isRunning) {
        steps.push(state === "up" ? { pause: [sid] } : { resume: [sid] });
        states.set(sid, state === "up" ? "paused" : "up");
      } else {
        if (isRunning) steps.push({ fail: [sid] });
        states.set(sid, "down");
        if (kind === "toggle" && isRunning) continue;
        steps.push({
          [state === "off" ? "start" : "restart"]: [sid],
          members: [...new Set([sid, sid === 5 ? 4 : sid, ...list])],
        });
        if (kind === "crash") steps.push({ fail: [sid], at });
        else {
          states.set(sid, "up");
          steps.push({ write: { n: 1, via: sid } }, { write: { n: 1, via: 1 } });
        }
      }
    }
    // Under an initial leader, a server is absent only if a step starts it.
    for (const [one, state] of states) if (state === "off") steps.push({ start: [one], members: all });
    const servers = all.map((one) => ({
      sid: one,
      ...(one === 5 && hasObserver && { role: "observer" as const }),
      ...(hasLeader && members.includes(one) && { zxid: "1:2" }),
    }));
    return resolveCluster({ servers, members, steps, ...settings, ...(hasLeader && { leader: 1 }) });
  })
  .filter(({ servers }) => servers[0]?.members !== undefined);

function run(cluster: Cluster) {
  const events: TraceEvent[] = [];
  const ensemble = new SimulatedEnsemble(cluster, (event) => events.push(event));
  for (const [index, step] of cluster.steps.entries()) runStep(ensemble, step, index);
  return { trace: { header: traceHeader(cluster), events, result: buildResult(ensemble) }, nodes: ensemble.nodes };
}

function majoritiesOf(voters: readonly number[]): number[][] {
  const subsets = voters.reduce((found: number[][], one) => found.flatMap((some) => [some, [...some, one]]), [[]]);
  return subsets.filter((some) => 2 * some.length > voters.length);
}

function allowTwoLeaders(a: readonly number[], b: readonly number[]): boolean {
  return majoritiesOf(a).some((x) => majoritiesOf(b).some((y) => x.every((one) => !y.includes(one))));
}

async function judge(cluster: Cluster): Promise<string[]> {
  const { trace, nodes } = run(cluster);
  const { events, result } = trace;
  const voters = (members: readonly number[] = []) =>
    members.filter((one) => cluster.servers[one - 1]?.role === "participant");
  const lists = new Map(cluster.servers.map(({ sid, members }) => [sid, voters(members)]));
  const isMajority = (sid: number, sids: readonly number[]) => {
    const own = lists.get(sid) ?? [];
    expect(own).toEqual(expect.arrayContaining([...sids]));
    return 2 * sids.length > own.length;
  };
  const committers: { sid: number; list: number[] }[] = [];
  const acknowledged = new Set<bigint>(cluster.leader === null ? [] : [0x1_0000_0001n, 0x1_0000_0002n]);
  const proposals: bigint[] = [];
  const listsBeforeStep: Map<number, number[]>[] = [];
  for (const event of events) {
    const zxids = "count" in event ? Array.from({ length: event.count }, (_, back) => event.zxid - BigInt(back)) : [];
    if (event.type === "step") listsBeforeStep.push(new Map(lists));
    if (event.type === "state" && event.members) lists.set(event.sid, voters(event.members));
    if (event.type === "tally") expect(event.quorum).toBe(isMajority(event.sid, event.supporters));
    if (event.type === "decide") expect(isMajority(event.sid, event.supporters)).toBe(true);
    if (event.type === "propose") proposals.push(...zxids);
    if (event.type === "commit") {
      expect(isMajority(event.sid, event.servers)).toBe(true);
      committers.push({ sid: event.sid, list: lists.get(event.sid) ?? [] });
      for (const zxid of zxids) acknowledged.add(zxid);
    }
    if (event.type === "settled" && event.leaders) {
      const [a = [], b = []] = event.leaders.map((leader) => lists.get(leader));
      expect(allowTwoLeaders(a, b)).toBe(true);
    }
  }

  const { split, missing } = findOutcome(new TraceView(trace));
  if (events.some((event) => event.type === "settled" && event.leaders)) expect(split).toBeDefined();
  if (split?.bothCommit) {
    const [a = [], b = []] = split.quorums.map(({ sid }) => committers.filter((one) => one.sid === sid));
    expect(a.some((x) => b.some((y) => allowTwoLeaders(x.list, y.list)))).toBe(true);
  }

  const headline = await explain(trace, { brief: true });
  const leaders = result.leaders ?? (result.leader === null ? [] : [result.leader]);
  for (const zxid of acknowledged) {
    const holders = nodes.flatMap(({ sid, history: { log, treeOnly } }) =>
      containsZxid([...log, ...treeOnly], zxid) ? [sid] : [],
    );
    const reports = missing.filter(({ log }) => containsZxid(log, zxid));
    if (holders.length === 0 || leaders.some((leader) => !holders.includes(leader))) {
      expect(reports, `write ${pairZxid(zxid)} is not reported`).not.toEqual([]);
    }
    // The disks know only zxids, so they cannot judge a zxid that two leaders have used.
    const uses =
      proposals.filter((other) => other === zxid).length + (cluster.leader !== null && zxid <= 0x1_0000_0002n ? 1 : 0);
    if (uses === 1) for (const report of reports) expect(report.holders).toEqual(holders);
  }
  expect(/is lost|are lost|differ in/.test(headline.replace("no acknowledged write is lost", ""))).toBe(
    missing.length > 0,
  );
  expect(headline.includes("both commit")).toBe(split?.bothCommit === true);

  const rows = (await table(trace, { format: "markdown" })).split("\n").filter((line) => line.startsWith("|"));
  const stepRows = rows
    .slice(cluster.leader === null ? 2 : 3)
    .filter((row) => /LOOKING|LEADING|FOLLOWING|OBSERVING|\| (down|paused|off) /.test(row));
  expect(stepRows).toHaveLength(cluster.steps.length);
  for (const [at, row] of stepRows.entries()) {
    for (const [, leader, have, of, check] of row.matchAll(/S(\d): (\d)\/(\d)( ✔)?/g)) {
      expect(Number(of)).toBe((listsBeforeStep[at + 1] ?? lists).get(Number(leader))?.length);
      expect(check !== undefined).toBe(2 * Number(have) > Number(of));
    }
  }
  const texts = [await explain(trace), await explain(trace, { language: "zh-CN" }), await table(trace, { full: true })];
  for (const text of texts) expect(text).not.toMatch(/undefined|NaN|null|Only one leader/);
  return [...(split?.bothCommit ? ["both"] : []), ...missing.map(({ kind }) => kind)];
}

test("each quorum is one of the server's own list, and every lost write is reported", property, async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(scenarios, async (cluster) => {
      for (const kind of await judge(cluster)) seen.add(kind);
    }),
    {
      ...sampleRuns(40),
      examples: resizeScenarios.map(({ name }): [Cluster] => [resolveCluster(name)]),
      seed: 52,
      endOnFailure: true,
    },
  );
  expect([...seen].sort()).toEqual(["both", "differs", "lost"]);
});
