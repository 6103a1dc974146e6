import { readFileSync } from "node:fs";
import { afterEach, describe, expect, test, vi } from "vitest";
import { runs } from "./property-runs.ts";
import { quickFiles, slowFiles, testFiles } from "./tier-files.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** tiers.ts reads the tier when it is loaded. The query gives each tier its own copy. */
function loadTier(mode: string): Promise<typeof import("./tiers.ts")> {
  vi.stubEnv("TEST_TIER", mode);
  return import(/* @vite-ignore */ `./tiers.ts?${mode}`);
}

const rows = [0, 1, 2, 3, 4, 5, 6];

test.each([
  ["quick", { isSkipped: true, table: [0, 5], sweep: [0, 3, 6], runs: runs(40) }],
  ["slow", { isSkipped: false, table: rows, sweep: rows, runs: runs(400) }],
  ["test", { isSkipped: false, table: rows, sweep: rows, runs: runs(400) }],
])("the mode %s runs its share of the tests", async (mode, expected) => {
  const skipIf = vi.spyOn(test, "skipIf");
  const each = vi.spyOn(test, "each");
  const { sample, sampleEach, sampleRuns } = await loadTier(mode);
  sampleEach(rows);
  expect(skipIf).toHaveBeenCalledExactlyOnceWith(expected.isSkipped);
  expect(each).toHaveBeenCalledExactlyOnceWith(expected.table);
  expect(sample(rows)).toEqual(expected.sweep);
  expect(sampleRuns(400)).toEqual(expected.runs);
});

describe("the slow tier runs", () => {
  const leftOut = testFiles.filter((file) => !slowFiles.includes(file));

  test("each file that the quick tier leaves out", () => {
    expect(leftOut.filter((file) => !quickFiles.includes(file))).toEqual([]);
  });

  test("each file that the quick tier samples", () => {
    const samples = /\b(?:sampleEach|sampleRuns|slowTest|isQuickTier)\b|(?<![.\w])(?:sample|testRule)\(/;
    expect(leftOut.filter((file) => samples.test(readFileSync(file, "utf8")))).toEqual([]);
  });
});
