import type { Release } from "./cluster.ts";

/** The last patches before ZooKeeper's learners changed, in 3.8 and in 3.9, and the releases that stand for what they did. */
const changes: readonly (readonly [upTo: readonly [eight: number, nine: number], first: Release])[] = [
  [[4, 1], "3.8.0"],
  [[6, 2], "3.8.5"],
  [[6, Number.POSITIVE_INFINITY], "3.9.3"],
];

/**
 * The first release of ZooKeeper that does as that version, `3.8.4`. What is no whole version stays what it is: `3.9` may be either
 * side of a change.
 */
export function findEquivalentRelease(version: unknown): unknown {
  const numbers = typeof version === "string" ? /^3\.(\d+)\.(\d+)$/.exec(version.trim()) : null;
  if (!numbers) return version;
  const [minor = 0, patch = 0] = numbers.slice(1).map(Number);
  if (minor < 8) return "3.8.0";
  if (minor > 9) return "3.9.3";
  return changes.find(([[eight, nine]]) => patch <= (minor === 8 ? eight : nine))?.[1] ?? version;
}
