import { describe, expect, test } from "vitest";
import { runStep } from "../../../src/core/simulation/simulate.ts";
import { SimulatedEnsemble } from "../../../src/core/simulation/simulated-ensemble.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { findElectionTableFaults } from "../referee/election-table.ts";
import { explainLines, findExplanationFaults } from "../referee/explanation.ts";
import { simulateScenario } from "../referee/runs.ts";
import { read } from "../scenario/helpers.ts";
import { generateScenario } from "./faulty-networks.ts";
import { runScenario } from "./run-scenario.ts";

async function print(command: string, scenario: object): Promise<string> {
  const { code, out } = await run([...command.split(" "), "c.json"], { files: { "c.json": JSON.stringify(scenario) } });
  expect(code).toBe(0);
  return out.replace(/\s+/g, " ");
}

async function findEnding(scenario: object) {
  const ending = (await runScenario(scenario)).of("settled").at(-1);
  if (!ending) throw new Error("no step ended");
  return ending;
}

function addStep(scenario: { steps: object[] }, step: object): object {
  return { ...scenario, steps: [...scenario.steps, step] };
}

const oneWay = { servers: 3, leader: 2, steps: [{ fail: [2] }, { cut: [{ from: 2, to: 3 }] }, { restart: [2] }] };
const watched = {
  servers: 5,
  observers: [5],
  steps: [{ start: [2, 4] }, { cut: [{ from: 4, to: 3 }] }, { start: [3] }, { start: [5] }],
};

describe("a server that hears the leader, but cannot reach it", () => {
  sampleEach(["simulate", "explain"])("is named in %s as the one that never decides", async (command) => {
    const out = await print(command, oneWay);
    expect(out).toMatch(/^S3 (becomes the leader|leads)/);
    expect(out).toContain("The same votes are sent again forever, about every 60 s, and S2 never decides on a leader.");
    const chinese = (await print(`${command} --lang zh-CN`, oneWay)).replaceAll(" ", "");
    expect(chinese).toContain("每60秒重发一次，没有尽头，S2始终无法确定Leader。");
  });

  sampleEach(["simulate", "simulate --messages", "explain", "explain --full"])(
    "gets its reason in %s",
    async (command) => {
      expect(await print(command, oneWay)).toContain("S2 stays LOOKING: it cannot reach the leader, S3.");
    },
  );

  test("is still LOOKING a day later", async () => {
    const longer = await runScenario(addStep(oneWay, { wait: 86_400_000 }));
    expect(longer.changes(2)).toEqual([`${longer.began(2)} 2 LOOKING restart`]);
  });

  test.each([{ loss: 0.1 }, { loss: 0.001 }])("leaves the cycle when a reply is lost: %j", async (network) => {
    const { events } = await runScenario({ ...oneWay, network });
    expect(events).toContainEqual(expect.objectContaining({ type: "decide", sid: 2, leader: 3 }));
  });

  // These times come from runs without loop detection.
  test.each([
    [{ latency: [1, 101], seed: 1 }, 116_118_640],
    [{ latency: [1, 110], seed: 12 }, 12_806_775],
    [{ latency: [50, 102], seed: 5 }, 27_012_176],
  ])("leaves the cycle when a rare reply comes after finalizeWait: %j", async (network, t) => {
    expect(await findEnding({ ...oneWay, network })).toEqual({ type: "settled", t, leader: 3 });
  });

  test("does not wait for a late reply if the slowest one is just in time", async () => {
    const ending = await findEnding({ ...oneWay, network: { latency: [1, 100], seed: 1 } });
    expect(ending.repeats).toBe(60_000);
    expect(ending.t).toBeLessThan(86_400_000);
  });

  test("is not named together with a paused server", async () => {
    const steps = [{ fail: [4] }, { restart: [4], for: 1 }, { pause: [4] }, ...oneWay.steps];
    const out = await print("simulate", { ...oneWay, servers: 4, observers: [4], steps });
    expect(out).toContain("and S2 never decides on a leader.");
  });

  test.each([{ from: 1, to: 3 }, { between: [2, 3] }, { to: 3 }])(
    "does not wait for a loss on the unused link %j",
    async (link) => {
      const network = { slow: [{ ...link, loss: 0.001 }] };
      expect(await findEnding({ ...oneWay, network })).toEqual(await findEnding(oneWay));
    },
  );

  test.each([{ from: 1, to: 2 }, { from: 2 }])(
    "waits for a loss on the link %j, which its votes need",
    async (link) => {
      const { events } = await runScenario({ ...oneWay, network: { slow: [{ ...link, loss: 0.01 }] } });
      expect(events).toContainEqual(expect.objectContaining({ type: "decide", sid: 2, leader: 3 }));
    },
  );

  test("does not wait for a link that loses everything", async () => {
    const network = { slow: [{ from: 2, to: 3, loss: 1 }] };
    expect(await findEnding({ ...oneWay, network })).toMatchObject({ leader: 3, repeats: 60_000 });
  });
});

test("an observer does not hide a livelock of the voters, or change its period", async () => {
  const [, , without, withObserver] = (await runScenario(watched)).of("settled");
  expect(withObserver).toMatchObject({ leader: null, repeats: without?.repeats });
  expect(await print("simulate", watched)).toMatch(
    /^There is no leader\..* Step 4 .* This repeats forever, every 20\.2 s: S2 follows S4, loses that leader/,
  );
});

test("a livelock with differing member lists and an observer ends as soon as its loop is recognized", async () => {
  const servers = [1, 2, 3, { sid: 4, members: [1, 3, 4, 5] }, { sid: 5, role: "observer" }];
  const ending = await findEnding({ servers, leader: 1, steps: [{ fail: [2, 3] }] });
  expect(ending).toMatchObject({ t: 4_103_206, leader: null, repeats: expect.any(Number) });
});

describe.each([
  ["resends", oneWay, 3],
  ["elections", watched, 4],
])("a step with endless %s", (_, scenario, leader) => {
  test("has a trace under 1 MB", async () => {
    const trace = await print("simulate --json", scenario);
    expect(trace).toContain('"type":"result"');
    expect(trace.length).toBeLessThan(1_000_000);
  });

  slowTest("is described truthfully", async () => {
    const lines = await simulateScenario(scenario);
    expect([...findElectionTableFaults(lines), ...findExplanationFaults(explainLines(lines))]).toEqual([]);
  });

  test("stops repeating when the network heals", async () => {
    const ending = await findEnding(addStep(scenario, { heal: true }));
    expect([ending.leader, ending.repeats]).toEqual([leader, undefined]);
  });
});

test("on a lossy network, a step settles although an observer cannot ask a LOOKING voter", async () => {
  const steps = [{ cut: [{ from: 4, to: 2 }] }, { fail: [1, 3] }];
  const ending = await findEnding({ servers: 4, observers: [4], leader: 1, steps, network: { loss: 0.1 } });
  expect([ending.leader, ending.repeats]).toEqual([null, undefined]);
});

test("a very long finalizeWait is not taken for a step without progress", async () => {
  const ending = await findEnding({ servers: 3, timing: { finalizeWait: 700_000 }, steps: [{ start: [1, 2, 3] }] });
  expect([ending.leader, ending.repeats]).toEqual([3, undefined]);
});

test("a lucky election after hundreds of failed ones is not cut off", async () => {
  const { events } = await runScenario(generateScenario(371));
  let givenUp = 0;
  const endingsOfLongSteps = events.filter((event) => {
    if (event.type === "step") givenUp = 0;
    if (event.type === "state" && event.to === "LOOKING") givenUp++;
    return event.type === "settled" && givenUp > 300;
  });
  expect(endingsOfLongSteps).toContainEqual({ type: "settled", t: expect.any(Number), leader: 4 });
});

const firstSeeds = Array.from({ length: 30 }, (_, batch) => 100 * batch + 1);

slowTest.each(firstSeeds)("100 faulty networks from seed %i end far below the limit of events", async (first) => {
  let stepsWithFailedElections = 0;
  for (let seed = first; seed < first + 100; seed++) {
    const text = JSON.stringify(generateScenario(seed));
    const cluster = await read(text, "c.json");
    const ensemble = new SimulatedEnsemble(cluster);
    for (const [index, step] of cluster.steps.entries()) {
      expect(() => runStep(ensemble, step, index), text).not.toThrow();
      expect(ensemble.progress.inputs, text).toBeLessThan(ensemble.progress.maxInputs / 10);
      if (ensemble.abandonedLeaders > cluster.servers.length) stepsWithFailedElections++;
    }
  }
  expect(stepsWithFailedElections).toBeGreaterThan(0);
});
