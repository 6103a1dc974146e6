/**
 * Tests the run summaries of the protocols that use the ZooKeeper service against numbers counted by hand in their
 * traces.
 */

import { expect, test } from "vitest";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { ProtocolEvent } from "../../../src/core/trace/format/protocol-events.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { readScenario, resolveProtocolOptions } from "../../../src/wiring/protocols/parse-scenario.ts";
import { protocols } from "../../../src/wiring/protocols/registry.ts";

type Line = ProtocolEvent & Readonly<Record<string, unknown>>;

async function simulateAndExplain(protocol: string, description: object) {
  const loaded = await protocols[protocol]?.load();
  if (!loaded) throw new Error(`no protocol ${protocol}`);
  const cluster = await readScenario(JSON.stringify({ protocol, leader: 1, ...description }), "cluster.json");
  const events: Line[] = [];
  const result = runProtocol(loaded.protocol, cluster, resolveProtocolOptions(cluster), (event) =>
    events.push(event as Line),
  );
  const trace = { header: traceHeader(cluster), events, result };
  const parts = loaded.presenter.explain(trace).parts.flatMap((part) => part.told);
  return {
    events,
    summary: loaded.presenter.summary(trace),
    fact: (kind: string) => parts.find(({ fact }) => fact.kind === kind)?.fact as unknown as Record<string, unknown>,
    /** Returns the trace events that the first explanation entry of the given kind cites. */
    proof: (kind: string) => parts.find(({ fact }) => fact.kind === kind)?.lines.map((line) => events[line - 2]),
  };
}

const timeOfEvent = (events: readonly Line[], fields: object) =>
  events.find((event) => Object.entries(fields).every(([key, value]) => event[key] === value))?.t ?? Number.NaN;

test("znode-race: all replicas wake and race for every partition, and one wins each", async () => {
  const { summary, fact, proof, events } = await simulateAndExplain("znode-race", {
    servers: 5,
    steps: [{ fail: [1] }],
    "znode-race": { partitions: 3 },
  });
  // Each of the 4 remaining replicas is woken, and races, for each of the 3 partitions.
  expect(summary).toMatchObject({ watches: 12, attempts: { count: 12, unit: "attempt" }, write: "outside" });
  expect(fact("herd")).toMatchObject({ fired: 12, partitions: 3, before: 12, after: 12 });
  expect([...(fact("herd")["woken"] as number[])].sort()).toEqual([2, 3, 4, 5]);
  expect(fact("spread")).toMatchObject({ tried: 12, refused: 9 });
  const requests = events.filter(({ type, path, change }) => {
    return path === "/partition-1/leader" && (type === "refused" || (type === "znode" && change === "created"));
  });
  const order = requests.map(({ type, sid, owner }) => (type === "refused" ? sid : owner));
  const winner = requests.find(({ type }) => type === "znode")?.["owner"];
  expect(order).toHaveLength(4);
  expect(fact("race")).toEqual({ kind: "race", order, winner });
  expect(proof("race")).toEqual(requests);
  const expired = timeOfEvent(events, { type: "session", sid: 1, change: "expired" });
  expect(fact("expired")).toMatchObject({ sid: 1, crashed: true, since: expired, znodes: 3 });
  // The crash is at 0 ms, so the time without a leader equals the time at which the next one takes over.
  expect(fact("gap")).toMatchObject({ ms: timeOfEvent(events, { type: "state", to: "LEADING" }) });
});

test.each([
  ["the leader", 1, 2],
  ["a server in the middle", 3, null],
  ["the last server", 5, null],
])("curator: losing %s wakes only the next server in the queue, if there is one", async (_, gone, next) => {
  const { summary, fact, events } = await simulateAndExplain("curator", { servers: 5, steps: [{ fail: [gone] }] });
  const fired = events.filter(({ type, change }) => type === "watch" && change === "fired");
  expect(fired.map(({ sid }) => sid)).toEqual(gone === 5 ? [] : [gone + 1]);
  expect(summary).toMatchObject({ watches: fired.length, write: "outside" });
  expect(fact("expired")).toMatchObject({
    sid: gone,
    since: timeOfEvent(events, { type: "session", change: "expired" }),
  });
  if (next === null) expect(fact("gap")).toBeUndefined();
  else
    expect(fact("gap")).toMatchObject({ next, ms: timeOfEvent(events, { type: "state", sid: next, to: "LEADING" }) });
});

test.each([
  ["only the failed leader has", [], "lost"],
  ["the next leader has", [2], "kept"],
  ["reached a follower but not the next leader", [3], "lost"],
])(
  "kafka-controller: reports the outcome of a write that %s, and each remaining broker wakes and tries once",
  async (_, reach, write) => {
    const steps = [{ write: { n: 2, reach } }, { fail: [1] }];
    const { summary, events } = await simulateAndExplain("kafka-controller", { servers: 4, steps });
    // Partition topic-0 goes to the first in-sync replica that is up.
    expect(events.findLast(({ type }) => type === "partition")).toMatchObject({ was: 1, leader: 2 });
    expect(summary).toMatchObject({ watches: 3, attempts: { count: 3, unit: "attempt" }, write });
  },
);
