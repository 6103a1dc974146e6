import type { Release } from "./cluster.ts";

/** The first matching row applies. `[[4, 1], "3.8.0"]` covers 3.8.0 to 3.8.4 and 3.9.0 to 3.9.1. */
const releaseRanges: readonly (readonly [upTo: readonly [eight: number, nine: number], first: Release])[] = [
  [[4, 1], "3.8.0"],
  [[6, 2], "3.8.5"],
  [[6, Number.POSITIVE_INFINITY], "3.9.3"],
];

/**
 * Returns the release that is simulated for a version: "3.8.4" gives "3.8.0". An incomplete version such as "3.9" is
 * returned unchanged, and so is an unknown one after 3.8.6.
 */
export function findEquivalentRelease(version: unknown): unknown {
  const numbers = typeof version === "string" ? /^3\.(\d+)\.(\d+)$/.exec(version.trim()) : null;
  if (!numbers) return version;
  const [minor = 0, patch = 0] = numbers.slice(1).map(Number);
  if (minor < 8) return "3.8.0";
  if (minor > 9) return "3.9.3";
  return releaseRanges.find(([[eight, nine]]) => patch <= (minor === 8 ? eight : nine))?.[1] ?? version;
}
