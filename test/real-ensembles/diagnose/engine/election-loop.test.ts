import { expect, test } from "vitest";
import { slowTest } from "../../../support/tiers.ts";
import { threeServers } from "../support/case-inputs.ts";
import { problems } from "../support/ending-cases.ts";
import { leads, looks } from "../support/ensemble-logs.ts";
import type { LogEntry } from "../support/log-builder.ts";
import { ensembleOf, listProblems } from "../support/small-ensembles.ts";

/** S3 wins an election every 20 seconds, and loses its followers each time. */
const loop = [200, 220, 240, 260, 280].flatMap((seconds): LogEntry[] => [
  ...leads(seconds, 3).map(([time, text]): LogEntry => [time, text.replace("n.round:0x1", `n.round:0x${seconds}`)]),
  [seconds + 19, "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]"],
]);
const loopAfter = (...earlier: LogEntry[]) =>
  ensembleOf({ 3: [...earlier, ...leads(100, 3), ...loop, ...looks(300, 3)] });
const neverSynchronised = problems["never-synchronised"]?.logs?.[3] ?? [];

test("a loop of elections is one problem", async () => {
  expect(await listProblems(loopAfter())).toEqual(["error repeated-elections"]);
});

slowTest("a very short tickTime explains the loop", async () => {
  const files = { ...loopAfter(), "zoo.cfg": threeServers.replace("tickTime=2000", "tickTime=2") };
  expect(await listProblems(files)).toEqual([expect.stringContaining("short-ticks")]);
});

test("a fault that ended before the loop does not explain it", async () => {
  expect(await listProblems(loopAfter(...neverSynchronised))).toEqual(["error repeated-elections"]);
});
