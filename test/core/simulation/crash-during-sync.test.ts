/**
 * Tests what a server has on disk after it crashes during synchronization, against Learner.syncWithLeader of each
 * release.
 */
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { zxidText } from "../trace/zab-events.ts";
import { runScenario } from "./run-scenario.ts";

const servers = [1, 2, 3].map((sid) => ({ sid, zxid: "1:8" }));
/** Scenario steps that commit 1:9 on servers 2 and 3. Server 1 then rejoins server 3, which starts epoch 2. */
const begin = [{ fail: [1] }, { write: 1 }, { fail: [2] }, { restart: [1] }];

/** Returns the acceptedEpoch, currentEpoch and last zxid of server 1 after it crashes at the point `at`. */
async function describeDiskAfterCrash(release: string, at: string) {
  const simulation = await runScenario({ servers, leader: 3, release, steps: [...begin, { fail: [1], at, for: 1 }] });
  expect(simulation.of("step").at(-1)?.action).toEqual({ fail: [1], at, for: 1 });
  const { acceptedEpoch, currentEpoch, lastZxid = -1n } = simulation.result.servers[0] ?? {};
  return `${acceptedEpoch} ${currentEpoch} ${zxidText(lastZxid)}`;
}

describe("the data on disk after a crash during synchronization", () => {
  sampleEach([
    ["3.8.0", "epoch-accepted", "2 1 1:8"],
    ["3.8.0", "epoch-written", "2 2 1:8"],
    ["3.8.0", "acknowledged", "2 2 1:8"],
    ["3.8.0", "transactions-written", "2 2 1:9"],
    ["3.8.5", "epoch-accepted", "2 1 1:8"],
    ["3.8.5", "transactions-written", "2 1 1:9"],
    ["3.8.5", "epoch-written", "2 2 1:9"],
    ["3.8.5", "acknowledged", "2 2 1:9"],
    ["3.9.3", "transactions-written", "2 1 1:9"],
    ["3.9.3", "epoch-written", "2 2 1:9"],
  ])("in %s, a crash at %s leaves acceptedEpoch, currentEpoch and last zxid at %s", async (release, at, expected) => {
    expect(await describeDiskAfterCrash(release, at)).toBe(expected);
  });
});

test.each([
  ["3.8.0", ["1:8", "1:9"]],
  ["3.8.5", ["1:9", "1:9"]],
  ["3.9.3", ["1:9", "1:9"]],
])("the next election uses the data on disk: %s", async (release, expected) => {
  const steps = [...begin, { fail: [1], at: "epoch-written", for: 1 }, { fail: [3] }, { restart: [1, 2] }];
  const reported = await runScenario({ servers, leader: 3, release, steps });
  expect(reported.result.leader).toBe(1);
  const begins = reported.of("phase", ({ phase, t }) => phase === "discovery" && t > reported.began(6));
  const had = begins.sort((a, b) => a.sid - b.sid).map(({ detail }) => zxidText(detail.zxid ?? -1n));
  expect(had).toEqual(expected);
});

test("a leader that crashes after writing currentEpoch has not started to synchronize any follower", async () => {
  const steps = [{ start: [1, 2, 3] }, { fail: [3], at: "epoch-written", for: 1 }];
  const reported = await runScenario({ servers, steps });
  expect(reported.of("epoch", ({ file }) => file === "currentEpoch").map(({ sid }) => sid)).toEqual([3]);
  expect(reported.of("phase", ({ phase }) => phase === "synchronization")).toEqual([]);
});

test("a leader at its crash point does not answer a follower that registers in the same ms", async () => {
  // S1 completes the quorum. Without latency, an answer to S2 would arrive before the crash.
  const steps = [{ start: [1, 2, 3] }, { fail: [3], at: "epoch-accepted", for: 0 }];
  const { result } = await runScenario({ servers, network: { latency: 0 }, steps });
  expect(result.servers.map(({ acceptedEpoch }) => acceptedEpoch)).toEqual([1, 1, 2]);
});

test("a step that ends at a crash point is not reported as settled", async () => {
  const steps = [{ start: [1, 2, 3] }, { fail: [3], at: "epoch-written", for: 1 }];
  expect((await runScenario({ servers, steps })).of("settled")).toEqual([]);
});

test("since 3.8.5, a server may fail to restart because its transactions are newer than its currentEpoch (loadDataBase)", async () => {
  const before = [{ fail: [1] }, { fail: [2] }, { restart: [2] }, { write: 1 }, { restart: [1] }];
  const steps = [...before, { fail: [1], at: "transactions-written" }, { restart: [1] }, { pause: [1] }, { fail: [1] }];
  const reported = await runScenario({ servers, leader: 3, release: "3.9.3", steps });
  const [ends, ...more] = reported.of(
    "state",
    ({ sid, t, from }) => sid === 1 && from === "DOWN" && t >= reported.began(6),
  );
  expect(ends).toMatchObject({ from: "DOWN", to: "DOWN", reason: "epoch-behind", zxid: 0x2_0000_0001n });
  expect(more).toEqual([]);
  expect(reported.result.leader).toBe(3);
});

test("a server that never reaches the crash point fails after the previous step, and the trace omits the crash point", async () => {
  const steps = [{ start: [1, 2, 3] }, { write: 1 }, { fail: [1], at: "epoch-written" }];
  const reported = await runScenario({ servers, steps });
  expect(reported.of("step").at(-1)?.action).toEqual({ fail: [1] });
  expect(reported.of("state").at(-1)).toMatchObject({ sid: 1, to: "DOWN" });
  expect(reported.of("state").at(-1)).not.toHaveProperty("zxid");
});

test("only the release 3.9.3 gets a note about the data loss that is not simulated", async () => {
  const notesFor = async (release: string) =>
    (await run(["simulate", "promised-too-early", "--set", `release=${release}`])).err;
  expect(await notesFor("3.9.3")).toContain("ZOOKEEPER-4925");
  for (const release of ["3.9.2", "3.9.4"]) expect(await notesFor(release)).not.toContain("ZOOKEEPER-4925");
});
