import { expect, test } from "vitest";
import {
  FailureCounts,
  keepLatestProcess,
} from "../../../../../src/real-ensembles/diagnose/evidence/server-log/failure-counts.ts";
import { evidenceOf } from "../../../../../src/real-ensembles/diagnose/model/occurrence.ts";
import {
  aborts,
  broadcast,
  broken,
  bug,
  type Case,
  cannotOpen,
  diskFull,
  election,
  eof,
  exit,
  handlerFails,
  type Line,
  leaves,
  loaded,
  maxCnxns,
  recordsOf,
  smallerId,
  snapshot,
  start,
  summarize,
  took,
  upToDate,
} from "./lines.ts";

function countFailures(...logs: Line[]): FailureCounts {
  const counts = new FailureCounts();
  for (const [stream, lines] of logs.entries()) {
    const records = recordsOf(lines);
    for (const record of records) {
      const lastStart = records.slice(0, record.line).findLast(({ entry }) => entry.kind === "start");
      counts.add({ ...record, stream }, evidenceOf(record), lastStart && evidenceOf(lastStart));
    }
  }
  return counts;
}

const pause = (ms: number) => `Detected pause in JVM or host machine (eg GC): pause of approximately ${ms}ms`;
const slowFsync = (ms: number) => `fsync-ing the write ahead log in SyncThread:2 took ${ms}ms`;

test.each<[signature: string, Line, counts: number[]]>([
  ["smaller-id", [smallerId(3), smallerId(4), smallerId(3), maxCnxns], [2, 1]],
  ["pause", [pause(2000), `${pause(3000)}\n${eof}`], [2]],
  ["snapshot", ["0x0", "0x1", "0x2"].map(snapshot), [1, 2]],
  ["aborted", [bug, `${eof}: 1`, `${eof}: 2`, ""].map(aborts), [1, 3]],
])("%s messages are counted together unless they mean different things", (signature, lines, counts) => {
  expect(
    countFailures(lines)
      .of(signature)
      .map(({ count }) => count),
  ).toEqual(counts);
});

test("a restart outdates the earlier errors of its own log only", () => {
  const counts = countFailures([aborts(bug), 5, start, aborts(eof)], aborts(diskFull));
  expect(keepLatestProcess(counts.of("aborted")).map(({ cause }) => cause)).toEqual([eof, diskFull]);
});

test("forgetting the events of one log keeps its lasting errors, and the other logs", () => {
  const event = "Quit leading due to voter changed mind";
  const counts = countFailures([event, aborts(eof)], event);
  counts.forgetEvents(0);
  expect(counts.of("aborted", "voter-left")).toMatchObject([{ stream: 0, signature: "aborted" }, { stream: 1 }]);
});

test.each<Case<number>>([
  ["ten minutes", [601, upToDate], 2],
  ["a longer time", 602, 1],
  ["a start", [exit(0), start], 1],
  ["a start at level WARN", maxCnxns, 1],
])("elections form a series within one process and ten minutes: %s", (_, between, count) => {
  expect(summarize(1, took("LEADING"), between, took("LEADING")).loops.elections?.count).toBe(count);
});

test.each<Case<number>>([
  ["other lines", ["Peer state changed: following - discovery", broken(1), `shutdown Follower\n${bug}`], 2],
  ["UPTODATE", upToDate, 1],
  ["broadcast", broadcast, 1],
  ["an error after the sync", leaves(eof), 1],
])("broken syncs form a series until one succeeds: %s", (_, between, count) => {
  const brokenSync = { text: leaves(eof), joining: true };
  expect(summarize(brokenSync, between, brokenSync).loops.brokenSyncs?.count).toBe(count);
});

test("only the exceptions of quorum threads are counted, without lost connections and strangers", () => {
  const counted = [leaves(bug), broken(1, bug), handlerFails(bug), `Unexpected exception\n${bug}`];
  const others = [
    leaves(eof),
    aborts(bug),
    cannotOpen(1, bug),
    broken(2 ** 32, bug),
    { text: handlerFails(bug), args: { unnamed: "yes" } },
    "Unexpected exception\nEndOfStreamException",
  ];
  expect([...summarize(counted, others).loops.exceptions.values()]).toMatchObject([{ exception: bug, count: 4 }]);
});

test("pauses and slow writes each have their count and their longest time", () => {
  const { stalls } = summarize(pause(3000), slowFsync(9000), pause(2000));
  expect(stalls).toMatchObject({
    pause: { count: 2, longestMs: 3000 },
    slowDisk: { count: 1, longestMs: 9000 },
    slowDataAccess: undefined,
  });
});

test.each([
  [20_000, 30_000, 2],
  [30_000, 30_000, 1],
  [90_000, 59_000, 1],
  [90_000, 60_000, 2],
])("of stalls of %i and %i ms, the longer is kept unless the later lasts a minute", (first, second, line) => {
  expect(summarize(loaded("0x0", first), `Snapshot taken in ${second} ms`).stalls.slowDataAccess?.from.line).toBe(line);
});

test.each<Case<number | undefined>>([
  ["LOOKING", [0.5, "shutdown Follower", 5, broken(1), 9, "LOOKING"], 9000],
  ["New election", [9, election(), 20, election()], 9000],
  ["a slow snapshot", [20, "Snapshot taken in 19000 ms"], 20_000],
  ["a second role that ends", [1, leaves(eof), 9, "LOOKING"], 8000],
  ["other activity", [5, "FOLLOWING", 9, "LOOKING"], undefined],
])("a shutdown lasts from the end of a role to the next election: %s", (_, lines, ms) => {
  expect(summarize(leaves(eof), lines).stalls.slowShutdown?.ms).toBe(ms);
});
