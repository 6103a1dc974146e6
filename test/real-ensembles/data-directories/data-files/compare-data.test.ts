import { expect, test } from "vitest";
import {
  compareData,
  findLastSharedWrite,
  lacksWritesOf,
  mayLackWritesOf,
} from "../../../../src/real-ensembles/data-directories/data-files/compare-data.ts";
import { disk, five, nine, withHole } from "../disks.ts";

const after = (snapshot: string, writes = "") => disk(writes, { snapshot });

test.each([
  ["is ahead", nine, five, "comparable", false],
  ["is equal", five, disk("1:1-1:5"), "comparable", false],
  ["is behind", five, nine, "comparable", true],
  ["began an epoch without the last writes", disk("1:1-1:5 2:1"), nine, "comparable", true],
  ["began an epoch with all writes", disk("1:1 2:1"), disk("1:1"), "comparable", false],
  ["shares a write after the other's snapshot", nine, after("1:5", "1:6"), "comparable", false],
  ["shares a write after the other's new epoch", disk("2:1"), after("2:0", "2:1"), "comparable", false],
  ["shares a write after its own snapshot", after("1:5", "1:6"), nine, "comparable", true],
  ["logged the last write of its snapshot", { ...after("1:5"), timedRuns: five.timedRuns }, nine, "comparable", true],
  ["has a snapshot after all shared writes", { ...after("1:9"), timedRuns: nine.timedRuns }, five, "comparable", false],
  ["has a snapshot before the other's writes", after("1:0"), five, "comparable", true],
  ["has the other's only write in a snapshot", after("1:1"), disk("1:1"), "unverified", false],
  ["has the other's first epoch in a snapshot", after("1:5"), disk("1:1-1:5 2:1"), "unverified", true],
  ["is behind the other's snapshot", five, after("1:9"), "unverified", true],
  ["ends in the other's hole", five, withHole, "unverified", true],
  ["logged other writes", nine, disk("1:1", { timeMs: 1 }), "conflicting", false],
])("a server that %s is compared with another", (_, own, other, comparison, lacksZxids) => {
  expect(compareData(own, other)).toBe(comparison);
  expect(lacksWritesOf(own, other)).toBe(lacksZxids);
  expect(mayLackWritesOf(own, other)).toBe(lacksZxids || comparison !== "comparable");
});

const run = (first: number, ...timesMs: number[]) => ({
  first: BigInt(first),
  last: BigInt(first + timesMs.length - 1),
  timesMs,
});

test.each([
  ["overlap", [run(3, 30, 40, 50)], 4n],
  ["share one write", [run(1, 10, 20)], 2n],
  ["share none", [run(5, 50)], 0n],
  ["repeat an earlier write", [run(4, 40), run(2, 20)], 4n],
  ["differ in one time", [run(2, 20, 31, 40)], "conflicting"],
])("the last shared write of logs that %s is the same from both sides", (_, other, shared) => {
  const own = [run(2, 20, 30, 40)];
  expect([findLastSharedWrite(own, other), findLastSharedWrite(other, own)]).toEqual([shared, shared]);
});
