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

/** Returns the faults of each run that the kind applies to. */
async function gradeAll(kind: string): Promise<string[][]> {
  const tries: string[][] = [];
  for (const run of runs) {
    const faults: string[][] | undefined = await grade(run, kind, library);
    if (faults) tries.push(faults.map((fault) => `${fault.join(": ")} (${run.folder})`));
  }
  return tries;
}

// runs.slow.test.ts has the other kinds.
const isDegraded = (kind: string) => !/^(intact|no-cfg|without-\d)$/.test(kind);

test.each(
  [...groups.complete, ...groups.lossy].filter(isDegraded),
)("as %s, nothing is false, and at most one run in twenty has something missed", async (kind) => {
  const tries = await gradeAll(kind);
  const faults = tries.flat();
  expect(tries.length).toBeGreaterThan(10);
  expect(faults.filter((fault) => fault.startsWith("FALSE"))).toEqual([]);
  expect(faults.length, faults.join("\n")).toBeLessThanOrEqual(tries.length / 20);
});
