/**
 * Fixes the seed of property tests, so that `npm test` tries the same cases every time and a failure points to the
 * change that caused it. If FC_RUNS is set (it scales the number of cases), the seed is random, and a failure
 * prints that seed.
 */
import * as fc from "fast-check";
import "./english-errors.ts";

if (process.env["FC_RUNS"] === undefined) fc.configureGlobal({ seed: 1 });
