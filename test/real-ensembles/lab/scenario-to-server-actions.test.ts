import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { LabError, type LabProblem } from "../../../src/real-ensembles/lab/errors.ts";
import { type Plan, planLab } from "../../../src/real-ensembles/lab/plan.ts";
import { buildMemberLines } from "../../../src/real-ensembles/lab/server-config.ts";
import { labMessagesOf } from "../../../src/real-ensembles/lab/translations.ts";
import { formatWrites } from "../../../src/real-ensembles/lab/verdict.ts";
import { loadCluster } from "../../../src/wiring/input/load-scenario.ts";
import { fakeIo } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { realWrites } from "./real-writes.ts";

/** Plans a built-in scenario, or one given as data. */
async function plan(scenario: string | object): Promise<Plan> {
  const io = fakeIo({ stdin: JSON.stringify(scenario) });
  const context = { io: { ...io, notes: io.stderr }, notify: () => {} };
  return planLab(await loadCluster(typeof scenario === "string" ? scenario : "-", {}, context));
}

async function refusals(scenario: string | object): Promise<readonly LabProblem[]> {
  try {
    await plan(scenario);
    return [];
  } catch (error) {
    if (error instanceof LabError) return error.problems;
    throw error;
  }
}

const withZxids = (...zxids: (number | string)[]) => zxids.map((zxid, index) => ({ sid: index + 1, zxid }));

test("an initial leader is elected first, and its last write does not reach the servers that lag", async () => {
  const { prelude, disks, changedZxids, simulatedLeaders } = await plan("five-server-restart");
  expect([...disks].map(([sid, { snapshot, currentEpoch }]) => [sid, snapshot, currentEpoch])).toEqual([
    ...[1, 2, 3, 4, 5].map((sid) => [sid, sid === 3 ? 1n : 0n, 0]),
  ]);
  expect(prelude?.writes).toEqual([
    { count: 7, reach: [1, 2, 3, 4, 5] },
    { count: 1, reach: [1, 2, 3] },
  ]);
  expect(changedZxids.map(({ zxid }) => zxid - 0x1_0000_0000n)).toEqual([8n, 8n, 8n, 7n, 7n]);
  expect(simulatedLeaders).toEqual([[3], [2]]);
});

test("zxids in the initial leader's own epoch stay as they are", async () => {
  const { disks, changedZxids } = await plan({ servers: withZxids("4:5", "4:5", "4:5"), leader: 1 });
  expect(changedZxids).toEqual([]);
  expect(disks.get(1)).toEqual({ currentEpoch: 3, acceptedEpoch: 3, snapshot: 0x3_0000_0001n, log: [] });
});

test("the initial leader begins its epoch with the writes of the past, and wins by the last of them", async () => {
  const { disks } = await plan({ servers: withZxids("1:2", "2:1", "2:1"), leader: 3, steps: [{ start: [1] }] });
  const [first, second] = [0x1_0000_0001n, 0x1_0000_0002n];
  expect([1, 2, 3].map((sid) => disks.get(sid)?.log)).toEqual([[first, second], [first], [first, second]]);
});

test("without an initial leader, the disks have the scenario's zxids, and an empty server gets no files", async () => {
  const { disks, prelude } = await plan({ servers: withZxids("1:2", "2:1", 0) });
  expect(prelude).toBeUndefined();
  expect([...disks]).toEqual([
    // A quorum has accepted the epoch of S2.
    [1, { currentEpoch: 1, acceptedEpoch: 2, snapshot: 0n, log: [0x1_0000_0001n, 0x1_0000_0002n] }],
    [2, { currentEpoch: 2, acceptedEpoch: 2, snapshot: 0n, log: [0x1_0000_0001n, 0x1_0000_0002n, 0x2_0000_0001n] }],
  ]);
});

test("a snapshot covers all but the last 10,000 transactions of a long history", async () => {
  const disk = (await plan({ servers: withZxids(4_000_000_000) })).disks.get(1);
  expect([disk?.snapshot, disk?.log[0], disk?.log.at(-1)]).toEqual([3_999_990_000n, 3_999_990_001n, 4_000_000_000n]);
});

test("a scenario's own timing replaces the lab's short ticks", async () => {
  expect((await plan("paused-leader")).ticks).toEqual({ tickTime: 500, initLimit: 20, syncLimit: 5 });
  expect((await plan({ servers: 3 })).ticks).toEqual({ tickTime: 500, initLimit: 20, syncLimit: 20 });
  const { ticks } = await plan({ servers: 3, timing: { syncLimit: 2 } });
  expect(ticks).toEqual({ tickTime: 2000, initLimit: 10, syncLimit: 2 });
});

test("zoo.cfg lists observers, groups and weights", () => {
  const members = [
    { sid: 1, role: "participant", group: 7, weight: 2 },
    { sid: 2, role: "participant", group: 7 },
    { sid: 3, role: "observer" },
  ] as const;
  expect(buildMemberLines(members, (sid) => ({ quorum: 10 + sid, election: 20 + sid, client: 30 + sid }))).toEqual([
    "standaloneEnabled=false",
    "server.1=127.0.0.1:11:21:participant;127.0.0.1:31",
    "server.2=127.0.0.1:12:22:participant;127.0.0.1:32",
    "server.3=127.0.0.1:13:23:observer;127.0.0.1:33",
    "group.7=1:2",
    "weight.1=2",
    "weight.2=1",
  ]);
});

const failInTurn = [{ fail: [3] }, { fail: [1] }, { restart: [3] }];

sampleEach<[string, object, Partial<LabProblem>]>([
  ["another protocol", { servers: 3, protocol: "raft" }, { kind: "other-protocol" }],
  ["13 servers", { servers: 13 }, { kind: "too-many", of: "servers" }],
  ["2,001 writes", { servers: 3, leader: 1, steps: [{ write: 2001 }] }, { kind: "too-many", step: 1 }],
  [
    "2,001 writes in all, if the lists differ",
    { servers: 3, members: [1, 2], steps: [{ start: [1, 2] }, { write: 2000 }, { write: 1 }] },
    { kind: "too-many-tracked" },
  ],
  ["until: elected", { servers: 3, until: "elected" }, { path: "until" }],
  ["a non-default finalizeWait", { servers: 3, timing: { finalizeWait: 5 } }, { path: "timing.finalizeWait" }],
  ["message loss", { servers: 3, network: { loss: 0.1 } }, { kind: "network" }],
  ["a one-way cut", { servers: 3, leader: 1, steps: [{ cut: [{ from: 1, to: 2 }] }] }, { kind: "other-step" }],
  ["an epoch that is negative in Java", { servers: withZxids("2147483648:1") }, { kind: "large-epoch", sid: 1 }],
  ["a leader after 2,001 writes", { servers: withZxids(2001), leader: 1 }, { kind: "large-counter" }],
  [
    "a follower ahead of its leader",
    { servers: withZxids(8, 9, 8), leader: 1 },
    { kind: "not-a-follower", sid: 2, field: "zxid" },
  ],
  [
    "an observer with an uncommitted write",
    { servers: [...withZxids(8, 7, 7), { sid: 4, zxid: 8, role: "observer" }], leader: 1 },
    { kind: "not-a-follower", sid: 4 },
  ],
  [
    "a pause that ends before any server notices it",
    { servers: 3, leader: 3, steps: [{ pause: [3], for: 1000 }, { resume: [3] }] },
    { kind: "exact-time", step: 1 },
  ],
  [
    "a result that needs a follower to stay behind for two steps",
    { servers: withZxids(8, 7, 7), epoch: 1, leader: 1, steps: failInTurn },
    { kind: "zxids-change-result", step: 3 },
  ],
  [
    "a server that can never join the leader",
    { servers: [{ sid: 1, acceptedEpoch: 9 }, { sid: 2 }, { sid: 3 }], steps: [{ start: [2, 3] }, { start: [1] }] },
    { kind: "never-settles", step: 2 },
  ],
])("the lab refuses %s", async (_, scenario, problem) => {
  expect(await refusals(scenario)).toMatchObject([problem]);
});

test("a follower that catches up is accepted if the result stays the same", async () => {
  const { changedZxids } = await plan({ servers: withZxids(8, 7, 8), epoch: 1, leader: 1, steps: failInTurn });
  expect(new Set(changedZxids.map(({ zxid }) => zxid))).toEqual(new Set([0x1_0000_0008n]));
});

slowTest("the lab refuses only the built-in ZooKeeper scenarios that real servers cannot repeat", async () => {
  const refused = [];
  for (const { name } of builtinScenarios()) {
    const [problem] = await refusals(name);
    if (problem && problem.kind !== "other-protocol") refused.push(name);
  }
  const endAtExactMoment = [
    "better-vote-in-time",
    "leader-dies-in-discovery",
    "leader-dies-in-synchronization",
    "promised-too-early",
    "truncated-but-not-gone",
    "two-elected",
  ];
  expect(refused.sort()).toEqual([...endAtExactMoment, "late-vote", "higher-clock-loses"].sort());
});

slowTest("the lab accepts every plan in docs/resize.md, and says if real zxids change its result", async () => {
  const page = readFileSync(join(import.meta.dirname, "../../../docs/resize.md"), "utf8");
  const changed: Record<string, boolean> = {};
  for (const [, name = "", yaml = ""] of page.matchAll(/^```yaml\n# (\S+)\n(.*?)^```/gms)) {
    changed[name] = (await plan(parse(yaml))).zxidsChangeResult;
  }
  expect(changed).toEqual({ "plan.yaml": true, "new-id.yaml": false });
});

/** Returns the lines that the lab prints if the real servers behave as in `real`. */
async function reportWrites(real: string | object, simulated = real): Promise<string[]> {
  const [{ simulatedWrites: found }, { simulatedWrites: expected }] = [await plan(real), await plan(simulated)];
  if (!found || !expected) throw new Error("the plan tracks no writes");
  const text = formatWrites(found, expected, [1, 2, 3, 4, 5], labMessagesOf("en"));
  return text.trimEnd().split(/\n */).slice(1);
}

sampleEach(Object.entries(realWrites))(
  "the lab expects the writes that real servers had after %s",
  async (name, rows) => {
    expect(await reportWrites(name)).toEqual([...rows, "In the simulation, these servers have the same writes."]);
  },
);

slowTest("with a wipe, the lab tracks the writes, also those of the initial leader", async () => {
  expect((await reportWrites("empty-disks"))[0]).toBe(
    "before step 1, 1:1-1:8 from leader S3: missing on S1, S2 and S3",
  );
  const steps = [{ write: 2 }, { fail: [1, 2, 3, 4, 5] }, { wipe: [1, 2, 3, 4, 5] }, { restart: [1, 2, 3, 4, 5] }];
  expect((await reportWrites({ servers: 5, leader: 3, steps }))[0]).toBe("step 1, 1:2-1:3 from leader S3: lost");
  expect((await plan({ servers: 3, leader: 3, steps: [{ write: 2 }] })).simulatedWrites).toBeUndefined();
});

const splitSteps = [
  { start: [1, 2] },
  { start: [3, 4, 5], members: [3, 4, 5] },
  { write: { n: 2, via: 1 } },
  { fail: [1] },
];

test("a write is not called lost if a server that may have it cannot be read", async () => {
  expect((await reportWrites({ servers: 5, members: [1, 2], steps: splitSteps })).slice(0, 2)).toEqual([
    "step 3, 1:1-1:2 from leader S2: missing on S3, S4 and S5",
    "S1 and S2 serve no clients, and cannot be read.",
  ]);
});

test("wiped servers lose their writes, and a result that differs from the simulation is shown next to it", async () => {
  const scenario = (...more: object[]) => ({
    servers: 5,
    members: [1, 2],
    steps: [...splitSteps, { fail: [2] }, ...more, { restart: [1, 2] }],
  });
  expect(await reportWrites(scenario({ wipe: [1, 2] }), scenario())).toEqual([
    "step 3, 1:1-1:2 from leader S2: lost",
    "The simulation has a different result:",
    "step 3, 1:1-1:2 from leader S2: on S1 and S2, but missing on S3, S4 and S5",
  ]);
});
