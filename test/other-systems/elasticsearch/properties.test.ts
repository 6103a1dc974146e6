import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { ZenOptions } from "../../../src/other-systems/elasticsearch/options.ts";
import { resolveProtocolOptions } from "../../../src/wiring/protocols/parse-scenario.ts";
import { property } from "../../support/property-runs.ts";
import { sampleEach, sampleRuns, slowTest } from "../../support/tiers.ts";
import { clusters } from "./arbitrary.ts";
import { findViolations, longestOverlap } from "./invariants.ts";
import { run, simulateScenario } from "./run.ts";

function rulesOf(cluster: Cluster): { minimum: number; order: string } {
  const { minimumMasterNodes, order } = resolveProtocolOptions(cluster) as ZenOptions;
  return { minimum: minimumMasterNodes, order };
}

describe("under crashes, pauses and partitions", () => {
  slowTest("masters are chosen by the rules and have enough joins and acknowledgements", property, async () => {
    await fc.assert(
      fc.property(clusters({ minimum: "any", pauses: true }), (cluster) => {
        expect(findViolations(run(cluster), rulesOf(cluster))).toEqual([]);
      }),
      sampleRuns(250),
    );
  });

  // Both sides of a partition notice it within the same time. Pauses are tested separately, because a paused process
  // notices nothing.
  slowTest(
    "if minimumMasterNodes is a majority, two masters overlap only until the old one notices",
    property,
    async () => {
      await fc.assert(
        fc.property(clusters({ minimum: "majority", pauses: false }), (cluster) => {
          expect(longestOverlap(run(cluster))).toBeLessThanOrEqual(maxDetectionMs);
        }),
        sampleRuns(250),
      );
    },
  );

  slowTest("after all failures end, all nodes follow one master", property, async () => {
    await fc.assert(
      fc.property(clusters({ minimum: "majority", pauses: false, mend: true }), (cluster) => {
        const { leader, masters, servers } = resultOf(cluster);
        expect(leader).not.toBeNull();
        expect(masters).toEqual([leader]);
        expect(servers.map((server) => server.leader)).toEqual(servers.map(() => leader));
      }),
      sampleRuns(250),
    );
  });

  slowTest(
    "after pauses end, all nodes follow one master, except for an old master without followers",
    property,
    async () => {
      await fc.assert(
        fc.property(clusters({ minimum: "majority", pauses: true, mend: true }), (cluster) => {
          const { leader, servers } = resultOf(cluster);
          expect(leader).not.toBeNull();
          const others = servers.filter((server) => server.leader !== leader);
          expect(others.map(({ sid, state }) => ({ sid, state }))).toEqual(
            others.map((server) => ({ sid: server.leader, state: "LEADING" })),
          );
        }),
        sampleRuns(250),
      );
    },
  );

  test("the same scenario gives the same trace", property, async () => {
    await fc.assert(
      fc.property(clusters({ minimum: "any", pauses: true }), (cluster) => {
        expect(run(cluster)).toEqual(run(cluster));
      }),
      sampleRuns(30),
    );
  });
});

function resultOf(cluster: Cluster) {
  const { result } = run(cluster);
  if (!result) throw new Error("a simulation that ends has a result");
  return result;
}

/**
 * The longest time in ms until a node notices a failure: the default ping interval, three ping timeouts, and a margin
 * for message latency.
 */
const maxDetectionMs = 1_000 + 3 * 30_000 + 5_000;

slowTest("if minimumMasterNodes is below a majority, two masters coexist during and after a partition", async () => {
  const split = {
    partition: [
      [1, 2],
      [3, 4, 5],
    ],
  };
  const elasticsearch = { minimumMasterNodes: 2 };
  const steps = [split, { wait: 1_000_000 }, { heal: true }, { wait: 1_000_000 }];
  const trace = await simulateScenario({ elasticsearch, servers: 5, leader: 1, steps });
  expect(longestOverlap(trace)).toBeGreaterThan(2_000_000);
  expect(trace.result).toMatchObject({ masters: [1, 3] });
});

// NodesFaultDetection never asks a node which master it follows. The old master would find out only if it published a
// cluster state, which would be refused.
test("an old master stays master without followers if the new master is not one of its nodes", async () => {
  const steps = [
    { partition: [[1], [2, 3]] },
    { pause: [2], for: 3_000 },
    { heal: true },
    { wait: 200_000 },
    { resume: [2] },
    { wait: 200_000 },
  ];
  const { result } = await simulateScenario({ servers: 3, leader: 1, elasticsearch: { order: "id" }, steps });
  expect(result).toMatchObject({ leader: 1, masters: [1, 2] });
  expect(result?.servers.map(({ leader }) => leader)).toEqual([1, 2, 1]);
});

describe("the invariant checker", () => {
  const description = { servers: 5, leader: 1, steps: [{ fail: [1] }] };
  const rules = { minimum: 3, order: "id" };

  async function mutated(change: (event: Record<string, unknown>) => object | undefined): Promise<string[]> {
    const trace = await simulateScenario(description);
    const events = (trace.events as unknown as Record<string, unknown>[]).flatMap((event) => change(event) ?? []);
    return findViolations({ ...trace, events } as unknown as typeof trace, rules);
  }

  test("accepts the original trace", async () => {
    expect(await mutated((event) => event)).toEqual([]);
  });

  sampleEach<[string, (event: Record<string, unknown>) => object | undefined, RegExp]>([
    [
      "a node chose the wrong candidate",
      (event) => (event["type"] === "pinged" ? { ...event, chosen: 4 } : event),
      /not choose the first/,
    ],
    [
      "a node chose a master from too few candidates",
      (event) => (event["type"] === "pinged" ? { ...event, sees: [2, event["sid"]] } : event),
      /of too few/,
    ],
    ["no node joined the new master", (event) => (event["kind"] === "join" ? undefined : event), /too few joins/],
    [
      "no node acknowledged the cluster state",
      (event) => (event["kind"] === "publish-ack" ? undefined : event),
      /too few acknowledgements/,
    ],
    [
      "a node became master without choosing itself",
      (event) => (event["type"] === "pinged" ? undefined : event),
      /without having chosen itself/,
    ],
    [
      "a node follows the wrong master",
      (event) => (event["master"] === 2 ? { ...event, master: 4 } : event),
      /never acknowledged/,
    ],
  ])("detects that %s", async (_, change, found) => {
    expect(await mutated(change)).toContainEqual(expect.stringMatching(found));
  });

  test("detects two masters without any failure", async () => {
    const trace = await simulateScenario(description);
    const events = trace.events.filter(({ type }) => type !== "state");
    const twice = [...events, { type: "state", t: 0, sid: 3, from: "LOOKING", to: "LEADING", reason: "elected" }];
    const late = [...twice, { type: "settled", t: 200_000, leader: null }];
    expect(longestOverlap({ ...trace, events: late } as unknown as typeof trace)).toBeGreaterThan(maxDetectionMs);
  });
});
