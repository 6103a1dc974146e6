/**
 * `npm test` is the quick tier, and `npm run test:slow` is the slow one. A file named NAME.slow.test.ts is only in the
 * slow tier. A test file that imports this file is in both: the quick tier runs a part of it, and the slow tier runs
 * all of it. `npx vitest run FILE` also runs all of it.
 */
import { test } from "vitest";
import { runs } from "./property-runs.ts";

/** A sample is too small for a check that the runs together covered enough, so the quick tier skips such a check. */
export const isQuickTier = process.env["TEST_TIER"] === "quick";

/** Returns all cases of a sweep. In the quick tier, returns `count` of them, evenly spaced. */
export function sample<Case>(cases: readonly Case[], count = 3): Case[] {
  const step = isQuickTier ? Math.ceil(cases.length / count) : 1;
  return cases.filter((_, index) => index % step === 0);
}

/** Like `runs`, for a long property test. The quick tier tries a tenth of the cases. */
export function sampleRuns(numRuns: number): { numRuns: number } {
  return runs(isQuickTier ? numRuns / 10 : numRuns);
}

/** Like `test`, for a test that the quick tier skips. */
export const slowTest = test.skipIf(isQuickTier);
