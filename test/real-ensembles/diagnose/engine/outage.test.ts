import { expect, test } from "vitest";
import { repeatedRefusals } from "../support/case-inputs.ts";
import { follows, looks, losesLeader } from "../support/ensemble-logs.ts";
import { type LogEntry, refusedEntry } from "../support/log-builder.ts";
import { slowWrite } from "../support/long-logs.ts";
import { cannotLoad, ensembleOf, listProblems, logsOf, notServing, serves } from "../support/small-ensembles.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

const refusals = (seconds: number) => [refusedEntry(seconds, 2), refusedEntry(seconds + 1, 3)];

test("a warning that explains an outage comes before it, and other warnings after it", async () => {
  const files = { ...logsOf({ 1: [slowWrite(0), ...refusals(1)] }), ...notServing(1) };
  expect(await listProblems(files)).toEqual(["warning unreachable", "error not-serving", "warning slow-disk"]);
  expect((await diagnoseFiles(files)).explained).toEqual([]);
});

test("a warning about a fault that ended hours before an outage comes after it", async () => {
  const log: LogEntry[] = [
    ...looks(0, 1),
    [1, "Invalid server id: -65536"],
    ...follows(100, 1, 3),
    losesLeader(9000),
    ...looks(9000, 1),
  ];
  expect(await listProblems({ ...ensembleOf({ 1: log }), ...notServing(1) })).toEqual([
    "error not-serving",
    "warning bad-greeting",
  ]);
});

test("an error that explains an outage replaces it", async () => {
  expect(await listProblems({ ...logsOf({ 1: cannotLoad(0) }), ...notServing(1) })).toEqual(["error database"]);
});

test("a warning is enough while the other servers have a leader", async () => {
  const files = ensembleOf({ 1: serves(1, ...repeatedRefusals(2)), 3: serves(3) });
  expect(await listProblems({ ...files, ...notServing(2) })).toEqual(["warning unreachable"]);
});
