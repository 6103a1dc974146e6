import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

/** S1 is the controller. */
async function trace(replicaLists: number[][], steps: object[]): Promise<Record<string, unknown>[]> {
  const partitions = replicaLists.map((replicas, index) => ({ name: `orders-${index}`, replicas }));
  const scenario = { protocol: "kafka", servers: 4, leader: 1, "kafka-controller": { partitions }, steps };
  const { out } = await run(["simulate", "kafka.json", "--format", "ndjson"], {
    files: { "kafka.json": JSON.stringify(scenario) },
  });
  return out
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
}

/** Returns the partitions as they are at the end. */
async function simulate(replicaLists: number[][], steps: object[]): Promise<unknown> {
  return (await trace(replicaLists, steps)).at(-1)?.["partitions"];
}

/** See ReplicaState.isCaughtUp and Replica.resetReplicaState. */
describe("a follower behind a cut link", () => {
  const cut = { cut: [{ between: [2, 3] }] };
  const write = { write: 1 };
  const newLeaderEpoch = { fail: [4] };

  sampleEach([
    ["stays in sync while it has every record", [write, cut], [2, 3, 4]],
    ["is removed at the next write", [cut, write], [2, 4]],
    [
      "stays in sync after a write until its time limit",
      [
        { ...cut, for: 1000 },
        { ...write, for: 1000 },
      ],
      [2, 3, 4],
    ],
    ["is removed at its time limit after an early write", [{ ...cut, for: 1000 }, write], [2, 4]],
    ["returns after the link heals", [cut, write, { heal: true }], [2, 4, 3]],
    ["stays in sync in a new epoch of the same leader", [write, cut, newLeaderEpoch], [2, 3]],
    ["stays in sync through several such epochs", [cut, newLeaderEpoch, { restart: [4] }, newLeaderEpoch], [2, 3]],
    ["is removed at a write in that new epoch", [cut, newLeaderEpoch, write], [2]],
  ])("%s", async (_, steps, isr) => {
    expect(await simulate([[2, 3, 4]], steps)).toMatchObject([{ leader: 2, isr }]);
  });

  test("counts towards a commit in a new epoch, if it confirmed the record before the cut", async () => {
    const events = await trace([[2, 3, 4]], [{ fail: [4], for: 100 }, { ...write, for: 100 }, cut]);
    expect(events.filter(({ change }) => change === "committed")).toMatchObject([{ to: 1, epoch: 1 }]);
  });

  test("is removed by a new leader, which does not know what it has", async () => {
    expect(await simulate([[4, 2, 3]], [cut, { fail: [4] }])).toMatchObject([{ leader: 2, isr: [2] }]);
  });

  test("can replace the leader if nothing was written", async () => {
    expect(await simulate([[2, 3]], [cut, { fail: [2] }])).toMatchObject([{ leader: 3, isr: [3] }]);
  });
});

test("a leader that missed the controller's update waits for it, and then changes its in-sync list", async () => {
  const cut = { cut: [{ between: [1, 2] }] };
  const steps = [cut, { fail: [4] }, { write: 1, for: 60_000 }, { heal: true }, { restart: [4] }];
  const events = await trace([[2, 3, 4]], steps);
  expect(events.filter(({ type }) => type === "refused")).toMatchObject([{ sid: 2, reason: "version" }]);
  expect(events.at(-1)).toMatchObject({ partitions: [{ leader: 2, isr: [2, 3, 4] }] });
});

test("in-sync lists that are lost at once keep the same broker, whatever their order", async () => {
  const orders = ["234", "243", "324", "342", "423", "432"].map((sids) => [...sids].map(Number));
  const partitions = await simulate(orders, [{ fail: [1, 2, 3, 4] }, { restart: [1] }]);
  expect(partitions).toMatchObject(orders.map(() => ({ leader: null, isr: [4] })));
});
