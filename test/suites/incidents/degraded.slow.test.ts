/** Grades `diagnose` on every recorded run, as operators would have its logs. README.md has the details. */

import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import * as library from "../../../src/index.ts";
import { grade } from "./checks.mjs";
import { groups, readRun } from "./degrade.mjs";

const root = "fixtures/incidents";
const runs = readdirSync(root)
  .sort()
  .map((name) => readRun(`${root}/${name}`));

/** Each part of a kind such as `aged+skew-40s` is tried alone on every run. So the combinations take turns. */
function runsFor(kind: string): typeof runs {
  const combinations = [...groups.complete, ...groups.lossy].filter((one) => one.includes("+"));
  if (!combinations.includes(kind)) return runs;
  return runs.filter((_, index) => index % 2 === combinations.indexOf(kind) % 2);
}

/** Returns the faults of each run that the kind applies to. */
async function gradeAll(kind: string): Promise<string[][]> {
  const tries: string[][] = [];
  for (const run of runsFor(kind)) {
    const faults: string[][] | undefined = await grade(run, kind, library);
    if (faults) tries.push(faults.map((fault) => `${fault.join(": ")} (${run.folder})`));
  }
  return tries;
}

// runs.slow.test.ts has the other kinds.
const isDegraded = (kind: string) => !/^(intact|no-cfg|without-\d)$/.test(kind);

test.each([...groups.complete, ...groups.lossy].filter(isDegraded))(
  "as %s, nothing is false, and at most one run in twenty has something missed",
  async (kind) => {
    const tries = await gradeAll(kind);
    const faults = tries.flat();
    expect(tries.length).toBeGreaterThan(10);
    expect(faults.filter((fault) => fault.startsWith("FALSE"))).toEqual([]);
    expect(faults.length, faults.join("\n")).toBeLessThanOrEqual(tries.length / 20);
  },
);
