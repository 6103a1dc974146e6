import fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { GapFinder } from "../../../src/core/trace/read/detect-missing-lines.ts";
import { property, runs } from "../../support/property-runs.ts";
import { slowTest } from "../../support/tiers.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { zabRun } from "../simulation/zab/arbitrary.ts";
import { linesOf } from "./helpers.ts";

function findGap(lines: readonly TraceLine[]) {
  const gaps = new GapFinder();
  for (const [at, line] of lines.entries()) gaps.add(line, at + 1);
  return gaps.first;
}

function traceOf(cluster: Cluster): TraceLine[] {
  const lines: TraceLine[] = [traceHeader(cluster)];
  const result = simulate(cluster, (event) => lines.push(event));
  return [...lines, result];
}

slowTest("no complete trace is said to lack lines", property, () => {
  fc.assert(
    fc.property(fc.oneof(zabRun, runOf()), ({ cluster }) => {
      const lines = traceOf(cluster);
      const gap = findGap(lines);
      expect(gap && "writesBefore" in gap ? lines[gap.writesBefore - 1] : gap).toBeUndefined();
    }),
    runs(300),
  );
});

const lost = await linesOf({
  servers: 3,
  leader: 3,
  steps: ["write 2", "fail 1,2,3", "wipe 2,3", "restart 2,3", "restart 1"],
});

test.each([
  "step",
  "phase",
  "propose",
  "logged",
  "commit",
  "propose logged commit",
  "synchronization",
  "broadcast",
])("a trace with lost writes and without %s has a gap", (names) => {
  const kept = lost.filter(
    (line) => !names.split(" ").some((name) => name === line.type || ("phase" in line && name === line.phase)),
  );
  expect(findGap(kept)).toHaveProperty("writesBefore");
});
