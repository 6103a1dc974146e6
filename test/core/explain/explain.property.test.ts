/** Tests that every claim of an explanation is true of its trace, and that nothing that happened is left out. */

import { readFile } from "node:fs/promises";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { encodeLine } from "../../../src/core/trace/format/encode-as-ndjson.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { readTrace } from "../../../src/library/traces.ts";
import { builtin, readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { property } from "../../support/property-runs.ts";
import { sampleEach, sampleRuns, slowTest } from "../../support/tiers.ts";
import { zookeeperScenarios } from "../scenario/zookeeper-scenarios.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { linesOf } from "./build-trace.ts";
import { explain, findFalseClaims } from "./checker/check-explanation.ts";

const builtins = zookeeperScenarios.map(({ name }) => ({ name, lines: linesOf(builtin(name) as Cluster) }));

/** Writes trace lines as NDJSON and reads them back. */
async function readBack(lines: readonly TraceLine[]): Promise<TraceLine[]> {
  const read: TraceLine[] = [];
  for await (const line of readTrace(lines.map(encodeLine))) read.push(line);
  return read;
}

describe("every claim of an explanation is true", () => {
  slowTest("for any simulation", property, async () => {
    await fc.assert(
      fc.property(runOf(), ({ cluster }) => {
        const lines = linesOf(cluster);
        expect(findFalseClaims(explain(lines), lines)).toEqual([]);
      }),
      sampleRuns(150),
    );
  });

  test("if an empty leader commits new writes under the zxids of lost ones", async () => {
    const servers = [
      { sid: 1, zxid: "1:2" },
      { sid: 2, zxid: 0 },
      { sid: 3, zxid: 0 },
    ];
    const description = { servers, steps: [{ start: [2, 3] }, { start: [1] }, { write: 3 }] };
    const lines = linesOf(await readScenario(JSON.stringify(description), "cluster.json"));
    const explanation = explain(lines);
    expect(explanation.parts.flatMap(({ facts }) => facts.map(({ kind }) => kind))).toContain("lost");
    expect(findFalseClaims(explanation, lines)).toEqual([]);
  });

  test("if a server with a worse vote has just won an older election", async () => {
    const description = {
      servers: [
        { sid: 1, zxid: 0 },
        { sid: 2, zxid: "1:1", epoch: 1 },
        { sid: 3, zxid: 0, electionEpoch: 1 },
      ],
      network: { latency: [1, 5], loss: 0.3, seed: 242 },
      steps: [{ start: [1, 2, 3] }, { fail: [1, 3] }, { restart: [1, 3] }],
    };
    const lines = linesOf(await readScenario(JSON.stringify(description), "cluster.json"));
    const explanation = explain(lines);
    expect(explanation.others.at(-1)).toMatchObject({ sid: 3, criterion: "cut-off", how: "away" });
    expect(findFalseClaims(explanation, lines)).toEqual([]);
  });

  sampleEach(builtins)("for the built-in scenario $name", ({ lines }) => {
    expect(findFalseClaims(explain(lines), lines)).toEqual([]);
  });

  slowTest("for the cases recorded from ZooKeeper's own FastLeaderElection", property, async () => {
    const file = new URL("../../../fixtures/oracle/cases.ndjson", import.meta.url);
    const cases = (await readFile(file, "utf8")).split("\n").filter((line) => line !== "");
    for (const one of cases) {
      const { name, scenario } = JSON.parse(one) as { name: string; scenario: object };
      const lines = linesOf(await readScenario(JSON.stringify(scenario), `${name}.json`));
      expect({ name, wrong: findFalseClaims(explain(lines), lines) }).toEqual({ name, wrong: [] });
    }
  });
});

describe("a trace that is written and read back", () => {
  slowTest("gets the same explanation as its simulation", property, async () => {
    await fc.assert(
      fc.property(runOf(), async ({ cluster }) => {
        const lines = linesOf(cluster);
        expect(explain(await readBack(lines))).toEqual(explain(lines));
      }),
      sampleRuns(50),
    );
  });

  sampleEach(builtins)("gets the same explanation for the built-in scenario $name", async ({ lines }) => {
    expect(explain(await readBack(lines))).toEqual(explain(lines));
  });
});
