import { createHash } from "node:crypto";
import { type UniversalPlugin, unbiased } from "fast-check";

/** Multiplies the number of runs of property tests. FC_RUNS=10 gives each test ten times its usual number. */
const scale = Number(process.env["FC_RUNS"] ?? 1);

export function runs(numRuns: number): { numRuns: number } {
  return { numRuns: Math.ceil(numRuns * scale) };
}

/** The timeout of every test. It only ends a test that hangs, so even a slow and busy machine must not reach it. */
export const hangLimitMs = 600_000;

/** Test options for a property test, whose timeout grows with FC_RUNS. */
export const property = { timeout: hangLimitMs * Math.max(1, scale) };

/** The seed for the random cuts of one recording. It depends only on the name, and on SEED if that is set. */
export function seedOf(name: string): number {
  const text = `${process.env["SEED"] ?? 1} ${name}`;
  return createHash("sha1").update(text).digest().readInt32BE();
}

/** Options for a property test of one recording. With so few runs, fast-check would try only small values. */
export function seededBy(name: string): { seed: number; plugins: UniversalPlugin[] } {
  return { seed: seedOf(name), plugins: [unbiased()] };
}
