import type { Release } from "./cluster.ts";

/**
 * Maps ZooKeeper 3.8.x and 3.9.x versions to the release that zk-elect simulates for them. The first matching row
 * applies.
 *
 * For example, `[[4, 1], "3.8.0"]` means that 3.8.0 to 3.8.4 and 3.9.0 to 3.9.1 are simulated as 3.8.0.
 */
const releaseRanges: readonly (readonly [upTo: readonly [eight: number, nine: number], first: Release])[] = [
  [[4, 1], "3.8.0"],
  [[6, 2], "3.8.5"],
  [[6, Number.POSITIVE_INFINITY], "3.9.3"],
];

/**
 * Returns the release that zk-elect simulates for a ZooKeeper version. For example, "3.8.4" gives "3.8.0". Versions 3.0
 * to 3.7 also give "3.8.0", and 3.10 or later gives "3.9.3".
 *
 * zk-elect knows the 3.8 series only up to 3.8.6. A later 3.8.x version is returned unchanged, and so is an incomplete
 * version such as "3.9".
 */
export function findEquivalentRelease(version: unknown): unknown {
  const numbers = typeof version === "string" ? /^3\.(\d+)\.(\d+)$/.exec(version.trim()) : null;
  if (!numbers) return version;
  const [minor = 0, patch = 0] = numbers.slice(1).map(Number);
  if (minor < 8) return "3.8.0";
  if (minor > 9) return "3.9.3";
  return releaseRanges.find(([[eight, nine]]) => patch <= (minor === 8 ? eight : nine))?.[1] ?? version;
}
