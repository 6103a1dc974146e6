import type { Release } from "./cluster.ts";

/**
 * Says which simulated release stands in for each ZooKeeper 3.8.x and 3.9.x version. The first matching row applies.
 *
 * The two numbers in a row are the highest x for 3.8.x and for 3.9.x. So `[4, 1]` covers the versions up to 3.8.4, and
 * those up to 3.9.1.
 */
const releaseRanges: readonly (readonly [upTo: readonly [eight: number, nine: number], first: Release])[] = [
  [[4, 1], "3.8.0"],
  [[6, 2], "3.8.5"],
  [[6, Number.POSITIVE_INFINITY], "3.9.3"],
];

/**
 * Maps a ZooKeeper version to the simulated version that behaves the same. For example, "3.8.4" behaves like "3.8.0".
 * An unknown or incomplete version, such as "3.9", is returned unchanged.
 */
export function findEquivalentRelease(version: unknown): unknown {
  const numbers = typeof version === "string" ? /^3\.(\d+)\.(\d+)$/.exec(version.trim()) : null;
  if (!numbers) return version;
  const [minor = 0, patch = 0] = numbers.slice(1).map(Number);
  if (minor < 8) return "3.8.0";
  if (minor > 9) return "3.9.3";
  return releaseRanges.find(([[eight, nine]]) => patch <= (minor === 8 ? eight : nine))?.[1] ?? version;
}
