import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { serializeCluster } from "../../../src/core/scenario/normalize/to-json.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { type ClusterDescription, resolveCluster } from "../../../src/library/scenario.ts";
import { simulate } from "../../../src/library/simulate.ts";
import { builtin, readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { resizeScenarios } from "../scenario/zookeeper-scenarios.ts";

function trace(scenario: ClusterDescription | Cluster | string) {
  const events: TraceEvent[] = [];
  const result = simulate(scenario, (event) => events.push(event));
  const ofType = <Type extends TraceEvent["type"]>(type: Type) =>
    events.filter((event): event is Extract<TraceEvent, { type: Type }> => event.type === type);
  return { events, result, ofType };
}

const five = [1, 2, 3, 4, 5];

sampleEach([
  ["grow-badly", "F3 F3 L F3 F3", true],
  ["grow-in-advised-order", "F5 F5 F5 F5 L", false],
  ["grow-one-at-a-time", "F5 F5 F5 F5 L", false],
  ["grow-from-one", "F3 F3 L - -", true],
  ["removed-leader-keeps-running", "F2 L F2 F2 F2", true],
  ["replace-stopped-server", "F4 F4 - L -", false],
])("%s ends as on real servers", async (name, states, isSplit) => {
  const text = readFileSync(new URL(`../../../fixtures/resize/${name}.yaml`, import.meta.url), "utf8");
  const { result, ofType } = trace(await readScenario(text, name));
  const names: Record<string, string> = { LEADING: "L", DOWN: "-" };
  expect(result.servers.map(({ state, leader }) => names[state] ?? `F${leader}`).join(" ")).toBe(states);
  expect(ofType("settled").some(({ leaders }) => leaders)).toBe(isSplit);
});

test.each([
  ["grow-badly", ["2 in epoch 1", "3 in epoch 2"]],
  ["grow-leader-crashes", ["2 in epoch 2", "5 in epoch 2"]],
])("in %s, two leaders commit the last two writes", (name, leaders) => {
  const { ofType, result } = trace(name);
  expect(
    ofType("commit")
      .slice(-2)
      .map(({ sid, zxid }) => `${sid} in epoch ${zxid >> 32n}`),
  ).toEqual(leaders);
  expect(result.expect).toBe("met");
});

test("a split at the end names both leaders and fails the expectation", () => {
  const steps = [{ start: [1], members: [1] }, { start: [2, 3] }];
  const { result } = trace({ servers: 3, steps, expect: { leader: 3 } });
  expect(result).toMatchObject({ leader: 3, leaders: [1, 3], expect: "failed" });
});

test.each([
  [0, 3],
  [1, 1],
])(
  "of two leaders, the result names the one with the higher epoch, and then sid: S1 begins in epoch %i",
  (epoch, leader) => {
    const steps = [{ start: [1], members: [1] }, { start: [2, 3] }];
    for (const order of [steps, steps.toReversed()]) {
      expect(trace({ servers: [{ sid: 1, epoch }, 2, 3], steps: order }).result.leader).toBe(leader);
    }
  },
);

test("an unlisted follower serves, but its acknowledgements never count", () => {
  const write = { write: { n: 1, via: 4 } };
  const steps = [{ start: [4], members: [1, 2, 3, 4] }, write, { pause: [1, 3], for: 1 }, write];
  const { ofType } = trace({ servers: 4, members: [1, 2, 3], leader: 2, steps });
  expect(ofType("receive").find(({ from, sid }) => from === 4 && sid === 1)).toMatchObject({
    outcome: "replied",
    by: "member",
  });
  expect(ofType("logged").filter(({ sid }) => sid === 4)).toHaveLength(2);
  expect(ofType("commit").map(({ servers }) => servers)).toEqual([[1, 2, 3]]);
});

test("a write through a server without a leader reaches nobody", () => {
  const steps = [{ partition: [[1]] }, { write: { n: 1, via: 1 } }];
  expect(trace({ servers: 3, leader: 3, steps }).ofType("propose")).toEqual([]);
});

test("endless replies are reported as a loop, and prevent a leader until their cause stops", () => {
  const servers = [
    { sid: 1, members: [1, 2, 3] },
    2,
    { sid: 3, electionEpoch: 1 },
    { sid: 4, electionEpoch: 1 },
    { sid: 5, electionEpoch: 1 },
  ];
  const steps = [{ start: [4, 5] }, { start: [1] }, { fail: [1] }];
  const [, looping, after] = trace({ servers, steps }).ofType("settled");
  expect(looping).toMatchObject({ leader: null, repeats: 2, replying: [1, 4, 5] });
  expect(after?.repeats).toBeUndefined();
});

test("a server whose votes reach nobody calls a member that started without listing it", () => {
  const steps = [{ start: [2] }, { start: [1], members: [1, 3] }];
  expect(
    trace({ servers: 3, steps })
      .ofType("receive")
      .some(({ sid, from }) => sid === 1 && from === 2),
  ).toBe(true);
});

test("lists that always name every server leave the trace as it is without them", () => {
  const steps = [{ fail: [3] }, { restart: [3], members: [3, 2, 1] }];
  expect(resolveCluster({ servers: 3, members: [1, 2, 3], steps })).toEqual(
    resolveCluster({ servers: 3, steps: [{ fail: [3] }, { restart: [3] }] }),
  );
});

test.each(resizeScenarios)("the JSON form of $name is the same scenario", async ({ name }) => {
  const cluster = builtin(name) as Cluster;
  expect(await readScenario(JSON.stringify(serializeCluster(cluster)), "-")).toEqual(cluster);
});

test("--members sets the first list and that of later steps, in the order given", async () => {
  const flags = "--members 1-3 --start 1+2,3 --fail 3 --members 1-5 --restart 3 --start 4+5";
  const { out } = await run(["simulate", ...flags.split(" "), "--json"]);
  expect(JSON.parse(out.split("\n")[0] ?? "").cluster.steps).toEqual([
    { start: [1, 2], members: [1, 2, 3] },
    { start: [3], members: [1, 2, 3] },
    { fail: [3] },
    { restart: [3], members: five },
    { start: [4, 5], members: five },
  ]);
});

describe("refusals", () => {
  test.each([
    [{ servers: 4, members: [1, 2, 3] }, "notInOwnList"],
    [{ servers: 4, steps: [{ start: [4], members: [1, 2, 3] }] }, "notInOwnList"],
    [{ servers: 3, members: [1, 2, 3, 4] }, "noServer"],
    [{ servers: [1, 2, { sid: 3, members: [2, 3] }], leader: 1 }, "leaderUnlisted"],
    [{ servers: [1, { sid: 2, role: "observer", members: [2] }] }, "onlyObservers"],
    [{ servers: [{ sid: 1, group: 1 }], members: [1] }, "membersWithGroups"],
    [{ servers: 3, steps: [{ write: { n: 1, via: 4 } }] }, "noServer"],
    [{ servers: 3, protocol: "raft", steps: [{ write: { n: 1, via: 1 } }] }, "notIn"],
  ] as const)("%j is rejected", (scenario, code) => {
    expect(() => resolveCluster(scenario)).toThrow(
      expect.objectContaining({ faults: [expect.objectContaining({ fault: expect.arrayContaining([code]) })] }),
    );
  });

  test.each([
    ["check grow-badly", "check assumes one quorum"],
    ["quiz grow-badly", "quiz assumes one quorum"],
    ["compare grow-badly", "compare assumes one quorum"],
    ["explain grow-badly --why-not 2", "--why-not assumes one quorum"],
    ["explain grow-badly --what-if 1.zxid=9", "--what-if assumes one quorum"],
    ["simulate grow-badly --protocol raft", "not for protocol raft"],
    ["simulate --servers 3 --fail 1 --members 1,2", "no --start or --restart uses this list"],
  ])("%s exits with 2", async (command, reason) => {
    const { code, err } = await run(command.split(" "));
    expect([code, err.replace(/\s+/g, " ")]).toEqual([2, expect.stringContaining(reason)]);
  });
});

test("servers with different member lists elect a leader if a link has a loss rate but no latency of its own", async () => {
  const steps = [{ start: [1, 2] }, { start: [3], members: [1, 2, 3, 4] }];
  const scenario = { servers: 4, members: [1, 2, 3], network: { slow: [{ from: 4, loss: 0.1 }] }, steps };
  expect(trace(await readScenario(JSON.stringify(scenario), "test")).result.leader).toBe(2);
});
