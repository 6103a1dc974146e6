import { describe, expect, test } from "vitest";
import { chooseMaster, rankCandidates } from "../../../src/other-systems/elasticsearch/election.ts";
import { problemsOf, read } from "../../core/scenario/helpers.ts";
import { slowTest } from "../../support/tiers.ts";
import { eventsOfType, findEligibleNodes, simulateScenario } from "./run.ts";

const pingResponse = (sid: number, master: number | null = null) => ({ sid, master, version: 0 });
const candidates = (...sids: number[]) => sids.map((sid) => ({ sid, version: 0 }));

describe("ElectMasterService", () => {
  test("electMaster takes the lowest id", () => {
    expect(rankCandidates(candidates(3, 10, 2), "id").map(({ sid }) => sid)).toEqual([2, 3, 10]);
  });

  test("MasterCandidate.compare puts a newer cluster state before a lower id", () => {
    const some = [1, 2, 3].map((sid) => ({ sid, version: sid === 1 ? 4 : 8 }));
    expect(rankCandidates(some, "version").map(({ sid }) => sid)).toEqual([2, 3, 1]);
    expect(rankCandidates(some, "id").map(({ sid }) => sid)).toEqual([1, 2, 3]);
  });

  test("hasEnoughCandidates accepts exactly the required number, but not one fewer", () => {
    expect(chooseMaster([], [pingResponse(2)], candidates(1, 2), 2)).toEqual({ why: "first", chosen: 1 });
    expect(chooseMaster([], [pingResponse(2)], candidates(1, 2), 3)).toEqual({ why: "too-few", chosen: null });
    expect(chooseMaster([], [], [], 1)).toEqual({ why: "too-few", chosen: null });
  });

  test("tieBreakActiveMasters prefers the reported master with the lowest id, even with too few candidates", () => {
    expect(chooseMaster([3, 5], [pingResponse(3, 3), pingResponse(4, 5)], candidates(1), 9)).toEqual({
      why: "named",
      chosen: 3,
    });
  });

  test("a reported master that does not answer cannot be joined", () => {
    expect(chooseMaster([3], [pingResponse(4, 3)], candidates(1, 4), 1)).toEqual({ why: "unreachable", chosen: 3 });
  });
});

describe("ZenDiscovery.findMaster", () => {
  test("a late node joins the existing master, whatever its id", async () => {
    const { result } = await simulateScenario({ servers: 3, steps: [{ start: [2, 3] }, { start: [1] }] });
    expect(result).toMatchObject({ leader: 2, masters: [2] });
    expect(result?.servers.map(({ leader }) => leader)).toEqual([2, 2, 2]);
  });

  test("a node that starts during a ping round is seen, because UnicastZenPing pings three times", async () => {
    const trace = await simulateScenario({ servers: 3, steps: [{ start: [2, 3], for: 1_500 }, { start: [1] }] });
    expect(eventsOfType(trace, "pinged")[0]).toMatchObject({ sid: 2, sees: [1, 2, 3], chosen: 1 });
  });

  test("an answer that arrives after its ping round has ended is not counted", async () => {
    const masterWith = async (latency: number) =>
      (await simulateScenario({ servers: 3, network: { latency } })).result?.leader;
    // A round lasts 3,000 ms, and an answer takes twice the latency.
    expect(await masterWith(1400)).toBe(1);
    expect(await masterWith(1600)).toBeNull();
  });

  test("too few nodes keep pinging, but the step still ends", async () => {
    const { result, ...trace } = await simulateScenario({ servers: 5, steps: [{ start: [1, 2] }] });
    expect(result).toMatchObject({ leader: null, eligible: [], masters: [] });
    expect(eventsOfType({ ...trace, result }, "pinged").every(({ why }) => why === "too-few")).toBe(true);
  });

  test("there is never a master if minimumMasterNodes exceeds the number of nodes", async () => {
    const { result } = await simulateScenario({ servers: 2, elasticsearch: { minimumMasterNodes: 3 } });
    expect(result?.leader).toBeNull();
  });

  test("a data-only node is not counted, and joins as an observer", async () => {
    const servers = [{ sid: 1, role: "observer" }, { sid: 2 }, { sid: 3 }];
    const { result } = await simulateScenario({ servers });
    expect(result).toMatchObject({ leader: 2, eligible: [2] });
    expect(result?.servers.map(({ state }) => state)).toEqual(["OBSERVING", "LEADING", "FOLLOWING"]);
    const alone = await simulateScenario({ servers, steps: [{ start: [1, 2] }] });
    expect(alone.result?.leader).toBeNull();
  });
});

describe("the eligible node", () => {
  const servers = [9, 7, 8, 8, 9].map((zxid, index) => ({ sid: index + 1, zxid }));
  const vacant = async (action: object, elasticsearch: object = {}) => {
    const cluster = { protocol: "elasticsearch", servers, leader: 1, elasticsearch, steps: [action] };
    return findEligibleNodes(await read(JSON.stringify(cluster), "cluster.json"));
  };

  test("is the one that would be chosen, and there is none if too few nodes are up", async () => {
    expect(await vacant({ fail: [1] }, { order: "id" })).toEqual([[2]]);
    expect(await vacant({ fail: [1] })).toEqual([[5]]);
    expect(await vacant({ fail: [1, 2, 3] })).toEqual([[]]);
  });

  slowTest("in a partition is the best candidate on a side that has enough nodes", async () => {
    const parted = {
      partition: [
        [1, 2],
        [3, 4, 5],
      ],
    };
    expect(await vacant(parted)).toEqual([[5]]);
    expect(await vacant({ partition: [[1], [2, 3], [4, 5]] }, { minimumMasterNodes: 2 })).toEqual([[3, 5]]);
  });
});

describe("NodeJoinController", () => {
  test("a self-elected node counts only itself and the master-eligible nodes that join", async () => {
    const servers = [{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: 4, role: "observer" }];
    const trace = await simulateScenario({ servers, steps: [{ start: [1, 2, 4] }] });
    const joins = eventsOfType(trace, "joins");
    expect(joins.at(-1)).toMatchObject({ sid: 1, need: 2 });
    expect(Math.max(...joins.map(({ have }) => Number(have)))).toBe(2);
  });

  test("a node pings again if too few joins arrive within half of join_timeout", async () => {
    const steps = [{ start: [1, 2], for: 2_999 }, { pause: [2] }, { resume: [2] }];
    const trace = await simulateScenario({ servers: 3, steps, elasticsearch: { joinTimeout: 20_000 } });
    expect(eventsOfType(trace, "again")).toContainEqual(
      expect.objectContaining({ t: 13_000, sid: 1, why: "too-few-joins" }),
    );
    expect(trace.result?.leader).toBe(1);
  });

  test("a node that is joining a failed node pings again immediately", async () => {
    const trace = await simulateScenario({ servers: 5, steps: [{ start: [1, 2, 3, 4], for: 3_000 }, { fail: [1] }] });
    expect(eventsOfType(trace, "again").map(({ sid, why }) => [sid, why])).toEqual(
      [2, 3, 4].map((sid) => [sid, "crashed"]),
    );
    expect(trace.result?.leader).toBe(2);
  });
});

describe("MasterFaultDetection, NodesFaultDetection", () => {
  test("a broken connection is noticed immediately", async () => {
    const trace = await simulateScenario({ servers: 3, leader: 1, steps: [{ fail: [1] }] });
    const lost = eventsOfType(trace, "state").filter(({ reason }) => reason === "master-crashed");
    expect(lost.map(({ t, sid }) => [t, sid])).toEqual([2, 3].map((sid) => [0, sid]));
  });

  test("silence is noticed after ping_interval and ping_retries times ping_timeout", async () => {
    const elasticsearch = { faultDetection: { interval: 500, timeout: 2_000, retries: 4 } };
    const trace = await simulateScenario({ servers: 3, leader: 1, elasticsearch, steps: [{ pause: [1] }] });
    const lost = eventsOfType(trace, "state").find(({ reason }) => reason === "master-silent");
    expect(lost).toMatchObject({ t: 500 + 4 * 2_000 });
    expect(eventsOfType(trace, "unanswered").filter(({ sid }) => sid === 2)).toHaveLength(4);
  });

  test("a node that resumes in time stays in the cluster", async () => {
    const steps = [{ pause: [3], for: 80_000 }, { resume: [3] }, { wait: 100_000 }];
    const trace = await simulateScenario({ servers: 3, leader: 1, steps });
    expect(eventsOfType(trace, "removed")).toEqual([]);
    expect(trace.result?.servers.map(({ leader }) => leader)).toEqual([1, 1, 1]);
  });

  test("a master that fails to publish does not count the acknowledgement of a data-only node", async () => {
    const trace = await simulateScenario({
      servers: [{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: 4, role: "observer" }],
      steps: [{ start: [1, 2, 3, 4] }, { pause: [2], for: 10 }, { fail: [3] }],
    });
    expect(eventsOfType(trace, "stepped-down")).toMatchObject([{ sid: 1, why: "failed-to-publish", have: 1, need: 2 }]);
  });

  test("a master with too few nodes left steps down and notifies them", async () => {
    const trace = await simulateScenario({ servers: 3, leader: 1, steps: [{ fail: [2] }, { fail: [3] }] });
    expect(eventsOfType(trace, "stepped-down")).toEqual([
      expect.objectContaining({ sid: 1, why: "not-enough-nodes", have: 1, need: 2 }),
    ]);
    const five = await simulateScenario({
      servers: 5,
      leader: 1,
      steps: [
        {
          partition: [
            [1, 2],
            [3, 4, 5],
          ],
        },
      ],
    });
    expect(eventsOfType(five, "state")).toContainEqual(expect.objectContaining({ sid: 2, reason: "no-longer-master" }));
  });
});

describe("ZenDiscovery.handleAnotherMaster", () => {
  test("a resumed master with an older cluster state must rejoin at the third ping", async () => {
    const trace = await simulateScenario({ servers: 3, leader: 1, steps: [{ pause: [1] }, { resume: [1] }] });
    const [rival, ...more] = eventsOfType(trace, "another-master");
    expect(rival).toMatchObject({ sid: 2, other: 1, version: 2, otherVersion: 1, yields: 1 });
    expect(more).toEqual([]);
    expect(eventsOfType(trace, "stepped-down")).toEqual([expect.objectContaining({ sid: 1, why: "told-to" })]);
    expect(trace.result?.servers.map(({ leader }) => leader)).toEqual([2, 2, 2]);
  });
});

describe("the order of candidates", () => {
  const servers = [7, 8, 8].map((zxid, index) => ({ sid: index + 2, zxid }));
  const description = { servers: [{ sid: 1, zxid: 9 }, ...servers], leader: 1, steps: [{ fail: [1] }] };

  test("with order id (up to 1.3), a node with an older state can become master", async () => {
    const { result } = await simulateScenario({
      ...description,
      elasticsearch: { minimumMasterNodes: 2, order: "id" },
    });
    expect(result?.leader).toBe(2);
  });

  test("with order version (the default), the newest cluster state wins, then the lowest id (MasterCandidate.compare, 5.0 to 6.8)", async () => {
    const { result } = await simulateScenario({ ...description, elasticsearch: { minimumMasterNodes: 2 } });
    expect(result?.leader).toBe(3);
  });

  test("a node that has restarted has no cluster state, and is not elected for its low id (UNRECOVERED_CLUSTER_VERSION)", async () => {
    const steps = [{ fail: [1] }, { fail: [2], for: 500 }, { restart: [1] }];
    const elected = async (elasticsearch: object) =>
      (await simulateScenario({ servers: 5, leader: 2, steps, elasticsearch })).result?.leader;
    expect(await elected({})).toBe(3);
    expect(await elected({ order: "id" })).toBe(1);
  });

  test("a restarted node is not elected even if the others have only the initial cluster state", async () => {
    const steps = [{ fail: [1, 2, 3], for: 60_000 }, { restart: [1, 2, 3] }];
    expect((await simulateScenario({ servers: 5, leader: 5, steps })).result?.leader).toBe(4);
  });
});

describe("a scenario", () => {
  test.each([
    ["{ minimumMasterNodes: 0 }", "elasticsearch.minimumMasterNodes: expected an integer from 1"],
    ["{ order: zxid }", "elasticsearch.order: expected id or version"],
    ["{ pingTimeout: 0 }", "elasticsearch.pingTimeout: expected a time in milliseconds"],
    ["{ minimumMasterNode: 1 }", "elasticsearch: unknown field"],
    ["{ faultDetection: { retries: 0 } }", "elasticsearch.faultDetection.retries: expected an integer from 1"],
  ])("with %s is rejected", async (part, problem) => {
    const text = `protocol: elasticsearch\nservers: 3\nelasticsearch: ${part}\n`;
    expect((await problemsOf(text, "a.yaml")).join("\n")).toContain(problem);
  });

  test("without a master-eligible node is rejected", async () => {
    const text = "protocol: elasticsearch\nservers: [{ sid: 1, role: observer }]\n";
    expect((await problemsOf(text, "a.yaml")).join("\n")).toContain("expected at least one participant");
  });

  test("with an initial master but too few nodes is rejected", async () => {
    const text =
      "protocol: elasticsearch\nservers: 3\nleader: 1\nelasticsearch: { minimumMasterNodes: 4 }\nsteps: [{ fail: [1] }]\n";
    expect((await problemsOf(text, "a.yaml")).join("\n")).toContain(
      "elasticsearch.minimumMasterNodes: electing the initial master needs 4 master-eligible nodes, but the cluster has 3",
    );
  });
});
