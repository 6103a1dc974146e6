import { expect, test } from "vitest";
import {
  isRepeatedlyStopped,
  ProcessTracker,
} from "../../../../../src/real-ensembles/diagnose/evidence/server-log/process-tracker.ts";
import type { LogRecord } from "../../../../../src/real-ensembles/logs/records.ts";
import {
  aborts,
  binding,
  broadcast,
  bug,
  type Case,
  diskFull,
  eof,
  exit,
  type Line,
  maxCnxns,
  quorum,
  recordsOf,
  repeat,
  snapshot,
  standalone,
  start,
  upToDate,
} from "./lines.ts";

function track(...lines: Line[]): ProcessTracker {
  const records = recordsOf(lines);
  const tracker = new ProcessTracker(records[0] as LogRecord);
  for (const record of records) tracker.add(record);
  tracker.finish();
  return tracker;
}

const endsOf = (lines: Line) => [...track(lines).ends.values()];
const severe = (cause: string) => `Severe unrecoverable error, from thread : SyncThread:2\n${cause}`;
const causedBy = (cause: string) => `Caused by: ${cause}`;
const invalidConfig = "Invalid config, exiting abnormally";
const configError = "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Address unresolved";
const badAddress = "zk1:2888 does not have the form host:port:port";
const badDatabase = `Unable to load database on disk\n${eof}`;
const noHeap = "java.lang.OutOfMemoryError: Java heap space";
const noClass = "Could not find or load main class x";
const classError = "java.lang.ClassNotFoundException: x";
const noJvm = "Could not create the Java Virtual Machine.";
const denied = "mkdir: cannot create directory '/data': Permission denied";
const mainThreadDies = `Exception occurred from thread QuorumPeer[myid=2]\n${bug}`;

test.each<[string, Line, line: number, reason: string | null]>([
  ["an exception", aborts(eof), 1, eof],
  ["an exception on the same line", `Unexpected exception, exiting abnormally ${eof} at java.io.File`, 1, eof],
  ["an inner exception", [aborts(diskFull), causedBy(bug), causedBy(classError)], 1, classError],
  ["an inner exception of a thread", [severe(bug), causedBy(eof)], 1, eof],
  ["an inner configuration error", [aborts(eof), causedBy(configError)], 1, configError],
  ["a cause without an exception", [invalidConfig, causedBy(eof)], 1, null],
  ["a cause after a failed disk", [severe(diskFull), causedBy(eof)], 1, diskFull],
  ["an embedded server", causedBy(configError), 1, configError],
  ["a missing main class", [`Error: ${noClass}\n${classError}`, causedBy(classError), noJvm], 1, noClass],
  ["a JVM error with a cause", [noJvm, causedBy(eof)], 1, eof],
  ["a generic error, then a specific one", [noJvm, noClass], 2, noClass],
  ["a warning, then vague errors", [badAddress, `${invalidConfig}\n${bug}`, causedBy(bug)], 1, badAddress],
  ["a warning, then a clear error", [badAddress, `${invalidConfig}\n${configError}`], 2, configError],
  ["a warning, then a clear cause", [badAddress, invalidConfig, causedBy(eof)], 1, eof],
  ["a warning, then another kind of error", [badAddress, aborts(bug)], 2, bug],
  ["a specific error, then Invalid config", [aborts(eof), invalidConfig], 1, eof],
  ["a generic error, then Invalid config", [noJvm, invalidConfig], 2, noJvm],
  ["two specific errors", [aborts(eof), `${invalidConfig}\n${configError}`], 2, configError],
  ["a later lack of memory", [severe(bug), noHeap], 1, noHeap],
  ["a script's disk error", [denied, aborts(eof)], 1, denied],
  ["unreadable data after a disk error", [severe(diskFull), badDatabase], 1, diskFull],
  ["unreadable data after another error", [severe(bug), badDatabase], 2, eof],
  ["another error after a disk error", [severe(diskFull), aborts(eof)], 2, eof],
  ["one exception in two messages", [badDatabase, aborts(eof)], 1, eof],
  ["one message twice", [invalidConfig, invalidConfig], 1, null],
  ["the main thread's late exception", ["QuorumPeer main thread exited", mainThreadDies], 2, bug],
  ["errors during the shutdown", [aborts(eof), 5, exit(1), exit(0), 6, mainThreadDies], 1, eof],
  ["an error well after an exit", [exit(0), 2, aborts(eof)], 2, eof],
])("an exit is explained by its most telling line: %s", (_, lines, line, reason) => {
  expect(endsOf(lines)).toMatchObject([{ errorLine: { line }, reason }]);
});

test.each<Case<object[]>>([
  ["a normal stop", [start, exit(0), severe(bug), causedBy(configError)], []],
  ["a cause of a harmless error", causedBy(eof), []],
  ["a script error before a start", [denied, start], []],
  ["a script error before a start at level WARN", [denied, maxCnxns], []],
  ["an exit code alone", exit(14), [{ code: 14, errorLine: null, isExitLogged: true }]],
  ["an error with exit code 0", [severe(bug), exit(0)], [{ code: null, isExitLogged: true }]],
  [
    "one error in two processes",
    [aborts(`${eof}: 0x1`), exit(1), start, aborts(`${eof}: 0x2`)],
    [{ code: 1, seen: { count: 2 } }],
  ],
  [
    "one error in two threads' names",
    [severe(bug), start, `Severe unrecoverable error, exiting\n${bug}`],
    [{ seen: { count: 2 } }],
  ],
  [
    "one error for two ports",
    [aborts(eof), start, `Unable to start AdminServer, exiting abnormally\n${eof}`],
    [{ reason: eof }, { reason: eof }],
  ],
  ["two standalone processes", [severe(bug), 5, standalone, severe(eof)], [{ reason: bug }, { reason: eof }]],
  ["repeats more than 30 s apart", repeat(severe(bug), 1, 31, 32, 40), [{ seen: { count: 2, last: { ms: 32_000 } } }]],
])("abnormal exits are counted by cause: %s", (_, lines, ends) => {
  expect(endsOf(lines)).toMatchObject(ends);
});

test.each<Case<boolean>>([
  ["broadcast", [severe(bug), "FOLLOWING", broadcast], false],
  ["UPTODATE", [severe(bug), "FOLLOWING", upToDate], false],
  ["a quorum", [severe(bug), "LEADING", quorum()], false],
  ["no new role", [severe(bug), "LOOKING", broadcast], true],
  ["no sync", [severe(bug), "FOLLOWING", "Peer state changed: following - discovery", snapshot("0x1")], true],
  ["a full disk", [severe(diskFull), "FOLLOWING", broadcast], true],
  ["a full heap", [severe(noHeap), "FOLLOWING", broadcast], true],
  ["the main thread", [mainThreadDies, "FOLLOWING", broadcast], true],
])("a server recovers from a dead request thread only by serving in a new role: %s", (_, lines, hasExited) => {
  expect(track(lines).hasExited).toBe(hasExited);
});

test.each<Case<number[]>>([
  ["starts within an hour", repeat(start, 1, 3601, 7202, 7203), [1, 3601]],
  ["logged exits", repeat([start, exit(0)], 1, 2), [1]],
  ["level WARN", repeat(maxCnxns, 1, 2), [1, 2]],
  ["two lines per start", [1, start, 601, maxCnxns], [1]],
  ["a change to level WARN", [1, start, 602, binding, 603, maxCnxns], [1, 603]],
  [
    "a later series that suggests a probe",
    repeat(start, 1, 2, 3, 4, 5, 9000, 9020, 9040, 9060),
    [9000, 9020, 9040, 9060],
  ],
])("unexplained restarts form a series: %s", (_, lines, seconds) => {
  expect(track(lines).restarts.map(({ evidence }) => Number(evidence.ms) / 1000)).toEqual(seconds);
});

test("a probe is suspected after three runs of at least 20 s", () => {
  expect([60, 61].map((last) => isRepeatedlyStopped(track(repeat(start, 1, 21, 41, last))))).toEqual([false, true]);
});

test("a restart says whether it ended a leader", () => {
  const { restarts } = track("LEADING", start, "LEADING", start, start, "FOLLOWING", start);
  expect(restarts.map(({ wasLeader }) => wasLeader)).toEqual([false, true, false, false]);
});

test("a start without its usual line is quoted by its mode or its port", () => {
  const quotedLines = (...lines: Line[]) => track(lines).restarts.map(({ clearerLine }) => clearerLine?.line);
  expect(quotedLines(binding, standalone, maxCnxns, binding, maxCnxns, binding, maxCnxns)).toEqual([2, 6, undefined]);
  expect(quotedLines(standalone, start, binding)).toEqual([undefined]);
});

test("processes overlap if one still logs more than a second after the next has started", () => {
  const overlapOf = (...starts: number[]) => track(1, start, 10, "LOOKING", repeat(start, ...starts)).overlap;
  expect(overlapOf(5, 8)).toMatchObject({ starts: [{ ms: 1000 }, { ms: 5000 }, { ms: 8000 }], shortestMs: 2000 });
  expect([overlapOf(9), overlapOf(1)]).toEqual([undefined, undefined]);
});
