/** Multiplies the number of runs of property tests. FC_RUNS=10 gives each test ten times its usual number. */
const scale = Number(process.env["FC_RUNS"] ?? 1);

export function runs(numRuns: number): { numRuns: number } {
  return { numRuns: Math.ceil(numRuns * scale) };
}

/** Test options for a property test, which needs a longer timeout than other tests. */
export const property = { timeout: 30_000 * Math.max(1, scale) };
