import { expect } from "vitest";
import type { Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { srvr, threeServers } from "../support/case-inputs.ts";
import { badDigest } from "../support/data-inputs.ts";
import { problems } from "../support/ending-cases.ts";
import { cfg, type LogEntry, refusedEntry } from "../support/log-builder.ts";
import { joins, logOf, slowWrite, withoutId } from "../support/long-logs.ts";
import { aborts, cannotLoad, ensembleOf, logsOf } from "../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const breaks = (seconds: number) => aborts(seconds, "java.lang.IllegalStateException: it broke");
const unlisted = (seconds: number, sid: number) =>
  aborts(seconds, `java.lang.RuntimeException: My id ${sid} not in the peer list`);
const outOfMemory: LogEntry = [
  50,
  "Severe unrecoverable error, from thread : SyncThread:1",
  "java.lang.OutOfMemoryError: Java heap space",
];
const overwritten = problems.overwritten?.logs?.[1] ?? [];
const restarts = [0, 65, 130, 195].flatMap((seconds) => joins(seconds));
const differentTicks = {
  "a/zoo.cfg": threeServers,
  "b/zoo.cfg": threeServers.replace("tickTime=2000", "tickTime=30000"),
};
const differentLists = { "a/zoo.cfg": threeServers, "b/zoo.cfg": cfg([1, 2, 3, 4, 5]) };
const twoLeaders = { "a.txt": `${srvr("zk2", "leader")}\n${srvr("zk3", "leader")}\n` };

sampleEach<[string, Files, Kind[]]>([
  ["an error before an earlier warning", logsOf({ 1: [slowWrite(0)], 2: breaks(50) }), ["aborted", "slow-disk"]],
  [
    "a fault of the host before an earlier error",
    logsOf({ 1: breaks(0), 2: [outOfMemory] }),
    ["out-of-memory", "aborted"],
  ],
  [
    "lost data before a fault of the host",
    logsOf({ 1: overwritten, 2: [outOfMemory] }),
    ["overwritten", "out-of-memory"],
  ],
  [
    "two leaders before lost data",
    { ...ensembleOf({ 1: overwritten }), ...twoLeaders },
    ["two-leaders", "overwritten"],
  ],
  ["the earlier failure of two servers first", logsOf({ 1: breaks(0), 2: cannotLoad(50) }), ["aborted", "database"]],
  [
    "the earlier failure first, whatever its kind",
    logsOf({ 1: breaks(50), 2: cannotLoad(0) }),
    ["database", "aborted"],
  ],
  [
    "the earlier failure of two servers in one file first",
    { "all.log": logOf(1, ...breaks(0)) + logOf(2, ...cannotLoad(50)) },
    ["aborted", "database"],
  ],
  [
    "the last failed start of one server first",
    logsOf({ 1: [...unlisted(0, 1), ...cannotLoad(50)] }),
    ["database", "not-in-list"],
  ],
  [
    "the last failed start first after a change of id",
    { "a.log": logOf(7, ...unlisted(0, 7)) + logOf(1, ...cannotLoad(50)) },
    ["database", "not-in-list"],
  ],
  [
    "the last failed start first in a log without ids",
    { "a.log": withoutId(...cannotLoad(0), ...aborts(50, "java.net.BindException: Address already in use")) },
    ["cannot-bind", "database"],
  ],
  [
    "the earlier failure first if another server has an unlisted id",
    logsOf({ 1: cannotLoad(0), 7: unlisted(50, 7) }),
    ["database", "not-in-list"],
  ],
  [
    "an error at run time before a later failed start",
    logsOf({ 1: [badDigest, ...breaks(50)] }),
    ["digest", "aborted"],
  ],
  [
    "an observed error before an inferred one",
    logsOf({ 1: [...restarts, [200, badDigest[1]]] }),
    ["digest", "stopped-outside"],
  ],
  [
    "an inferred error before a symptom",
    logsOf({ 1: [...restarts, refusedEntry(200, 2), refusedEntry(240, 2)] }),
    ["stopped-outside", "unreachable"],
  ],
  [
    "a logged error before a difference between files",
    { ...differentTicks, ...logsOf({ 1: breaks(0) }) },
    ["aborted", "ticks-differ"],
  ],
  [
    "a difference between files before a logged warning",
    { ...differentLists, ...logsOf({ 1: [slowWrite(0)] }) },
    ["members-differ", "slow-disk"],
  ],
])("the report lists %s, in either order of the files", async (_, files, kinds) => {
  for (const entries of [Object.entries(files), Object.entries(files).reverse()]) {
    const { findings } = await diagnoseFiles(Object.fromEntries(entries));
    expect(findings.map(({ kind }) => kind).filter((kind) => kinds.includes(kind))).toEqual(kinds);
  }
});
