/** Compares the simulation with recorded runs of real etcd, Curator and ZooKeeper clients. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { builtinScenarios } from "../../../../src/index.ts";
import { pingIntervalMs } from "../../../../src/other-systems/zookeeper-clients/client.ts";
import { sample } from "../../../support/tiers.ts";
import { type Measured, measure, median, readRecordedRuns, simulateRuns } from "./measure.ts";
import { type Situation, sessionMsOf, situations } from "./situations.ts";

const times = ["withoutLeaderMs", "twoLeadersMs"] as const;
/** The table has one row per situation, in the same order. */
const documentedRows =
  readFileSync("test/suites/recordings/README.md", "utf8").match(/^\|.*\| \d+ \/ \d+ \| \d+ \/ \d+ \|$/gm) ?? [];

async function measureBoth(name: string, situation: Situation) {
  const real = readRecordedRuns(name).map((run) => measure(situation, run));
  const simulated = (await simulateRuns(situation)).map((run) => measure(situation, run));
  return { real, simulated };
}

function findDisagreements(real: readonly Measured[], simulated: readonly Measured[], knownGapMs = 0): string[] {
  const outcomes = (["leaders", "watches"] as const).flatMap((what) => {
    const seen = new Set(real.map((run) => run[what]));
    const made = new Set(simulated.map((run) => run[what]));
    const missing = [...seen].filter((outcome) => !made.has(outcome));
    const extra = seen.size === 1 ? [...made].filter((outcome) => !seen.has(outcome)) : [];
    return [
      ...missing.map((one) => `${what} only real: ${one}`),
      ...extra.map((one) => `${what} only simulated: ${one}`),
    ];
  });
  const medians = times.flatMap((what) => {
    const realMs = median(real.map((run) => run[what]));
    const simulatedMs = median(simulated.map((run) => run[what]));
    const agrees = Math.abs(simulatedMs - realMs) <= Math.max(0.3 * realMs, 500, knownGapMs);
    return agrees ? [] : [`${what}: real ${realMs}, simulated ${simulatedMs}`];
  });
  const realLeaders = new Set(real.flatMap(({ leaders }) => leaders.split(" ")));
  const strangers = simulated.flatMap(({ leaders }) => leaders.split(" ")).filter((one) => !realLeaders.has(one));
  return [...outcomes, ...medians, ...new Set(strangers.map((one) => `never a real leader: ${one}`))];
}

test.each(sample(Object.entries(situations)))(
  "%s agrees with the real runs, as the docs say",
  async (name, situation) => {
    const { real, simulated } = await measureBoth(name, situation);
    expect(real).toHaveLength(situation.runs);
    expect(findDisagreements(real, simulated, situation.knownGapMs)).toEqual([]);
    const cells = times.map((what) =>
      [real, simulated].map((runs) => median(runs.map((run) => run[what]))).join(" / "),
    );
    expect(documentedRows[Object.keys(situations).indexOf(name)]).toContain(
      `| ${real.length} | ${cells.join(" | ")} |`,
    );
  },
);

test.each(
  sample(
    Object.entries(situations).filter(([, { scenario }]) => scenario.protocol !== "etcd"),
    1,
  ),
)("the real clients of %s ping as often as simulated ones", (name, { scenario }) => {
  const realMs = median(readRecordedRuns(name).map(({ pingMs = 0 }) => pingMs));
  expect(Math.abs(realMs - pingIntervalMs(sessionMsOf(scenario)))).toBeLessThan(100);
});

test.each(["etcd-leader-isolated", "etcd-followers-killed", "etcd-link-cut-no-pre-vote"])(
  "%s disagrees with the real runs without check quorum",
  async (name) => {
    const situation = situations[name] as Situation;
    const scenario = { ...situation.scenario, raft: { ...situation.scenario.raft, checkQuorum: false } };
    const { real, simulated } = await measureBoth(name, { ...situation, scenario });
    expect(findDisagreements(real, simulated)).not.toEqual([]);
  },
);

test("every built-in scenario of Curator and the znode race is recorded", () => {
  const builtins = builtinScenarios().filter(({ protocol }) => protocol === "curator" || protocol === "znode-race");
  expect(Object.keys(situations)).toEqual(expect.arrayContaining(builtins.map(({ name }) => name)));
});
