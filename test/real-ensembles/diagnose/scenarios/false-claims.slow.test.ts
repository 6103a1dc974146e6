/** Inputs for which `diagnose` once stated something that no line shows, or reported a symptom as a second fault. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import {
  followerEntries,
  leaderEntries,
  looking,
  repeatedRefusals,
  startEntry,
  stillLooking,
  threeServers,
} from "../support/case-inputs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const kindsOf = (findings: readonly { readonly kind: string }[]) => findings.map(({ kind }) => kind);
const newElection = (sid: number): LogEntry => [0.1, `New election. My id = ${sid}, proposed zxid=0x0`];
const brokenConnectionEntry = (seconds: number, id: number, own: number): LogEntry => [
  seconds,
  `Connection broken for id ${id}, my id = ${own}`,
  "java.io.EOFException",
];

async function renderReport(files: Record<string, string>): Promise<string> {
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  return out.replace(/\s+/g, " ");
}

test("a running server that tries to connect to removed servers has an old list, however briefly it tries", async () => {
  const calls = [looking, refusedEntry(1, 4), refusedEntry(6, 5)];
  const findingsAfter = async (...before: LogEntry[]) =>
    (await diagnoseTexts({ "zoo.cfg": threeServers, "zk1.log": logOf(1, ...before, ...calls) })).findings;
  expect(await findingsAfter()).toMatchObject([{ kind: "old-list", how: "unread", strangers: [4, 5] }]);
  expect(kindsOf(await findingsAfter(startEntry(0, 1)))).not.toContain("old-list");
});

test("an observer is not reported as a follower", async () => {
  const observes: LogEntry[] = [
    looking,
    notificationEntry(0.5, 3, "LEADING"),
    [1, "OBSERVING"],
    [1.5, "Learner received UPTODATE message"],
  ];
  const files = {
    "zk1.log": logOf(1, ...followerEntries),
    "zk3.log": logOf(3, ...leaderEntries),
    "zk4.log": logOf(4, ...observes),
  };
  expect((await diagnoseTexts(files)).service).toMatchObject({ leader: 3, following: [1, 4], observing: [4] });
  expect(await renderReport(files)).toContain("S1 follows. S4 observes.");
});

test("an id that appears only in broken incoming connections is not a member", async () => {
  const strays = [2, 3, 4].map((seconds) => brokenConnectionEntry(seconds, 188_978_561_024, 1));
  const log = logOf(1, looking, newElection(1), ...strays, ...repeatedRefusals(2, 3).slice(2));
  const { findings, service } = await diagnoseTexts({ "zk1.log": log });
  expect(findings).toMatchObject([{ kind: "no-quorum", missing: [{ sid: 2 }, { sid: 3 }] }]);
  expect(service.unlogged).toEqual([2, 3]);
});

test("a smaller id in a broken connection is a member, because the server opened that connection", async () => {
  const { service } = await diagnoseTexts({ "zk3.log": logOf(3, ...leaderEntries, brokenConnectionEntry(5, 2, 3)) });
  expect(service.unlogged).toContain(2);
});

test("a failed connection without an exception is not reported as refused", async () => {
  const calls = repeatedRefusals(2, 3).map(([seconds, message]): LogEntry => [seconds, message]);
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, looking, newElection(1), ...calls) });
  expect(findings).toMatchObject([{ kind: "no-quorum", missing: [{ why: "other" }, { why: "other" }] }]);
});

test("a server that rejects clients after a silent restart is reported with that restart", async () => {
  const rejects = (seconds: number): LogEntry => [
    seconds,
    "Exception causing close of session 0x0 due to java.io.IOException: ZooKeeperServer not running",
  ];
  const served: LogEntry = [
    0,
    "Established session 0x2000000000001 with negotiated timeout 30000 for client /10.0.0.9:40000",
  ];
  const later = [startEntry(7, 2), [21, "LOOKING"], rejects(21), [22, "FOLLOWING"], rejects(900)] as const;
  expect(await renderReport({ "zk2.log": logOf(2, served, ...later) })).toContain("At 10:00:07, S2 restarted");
  expect(await renderReport({ "zk2.log": logOf(2, ...later) })).toContain("These lines do not show the cause.");
});

test("a single NullPointerException of the Netty server is explained", async () => {
  const log = logOf(1, [0, "Exception caught", "java.lang.NullPointerException: null"]);
  expect(await renderReport({ "zk1.log": log })).toContain("ZOOKEEPER-3988");
});

test.each([
  ['  echo "Failed to parse name and ordinal of Pod"', false],
  ["[ -n \"$ID\" ] || { printf 'Error: JAVA_HOME is not set'; exit 1; }", false],
  ["Failed to parse name and ordinal of Pod", true],
])("a message counts as output, but not as the text that a script would print: %s", async (line, isEvent) => {
  const { code } = await run(["diagnose", "a.txt"], { files: { "a.txt": `${line}\n` } });
  expect(code === 1).toBe(isEvent);
});

test("a dead thread is a past problem once the same process follows again, but a full disk stays a warning", async () => {
  const dies = (exception: string): LogEntry => [
    -5,
    "Severe unrecoverable error, from thread : SyncThread:1",
    exception,
  ];
  const findingsOf = async (...said: LogEntry[]) => {
    const own = said.map(([seconds, ...rest]): LogEntry => [seconds + 10, ...rest]);
    return (await diagnoseTexts({ "zk1.log": logOf(1, ...own) })).findings;
  };
  const bug = dies("java.lang.NullPointerException");
  expect(await findingsOf(bug, ...followerEntries)).toMatchObject([{ kind: "ended", severity: "note", past: true }]);
  expect(await findingsOf(bug, looking)).toMatchObject([{ kind: "ended", severity: "error" }]);
  expect(await findingsOf(dies("java.io.IOException: No space left on device"), ...followerEntries)).toMatchObject([
    { kind: "disk-failed", severity: "warning" },
  ]);
});

test("a leader's timeout is only a symptom if its follower cannot write the epoch", async () => {
  const unwritten = "java.io.FileNotFoundException: /data/version-2/acceptedEpoch.tmp (No such file or directory)";
  const timeout = "java.lang.InterruptedException: Timeout while waiting for epoch to be acked by quorum";
  const { findings, explained } = await diagnoseTexts({
    "zk1.log": logOf(1, ...followerEntries.slice(0, 3), [1.2, "Exception when following the leader", unwritten]),
    "zk3.log": logOf(
      3,
      [1, "LEADING"],
      [1.1, "Follower sid: 1 : info : zk1:2888:3888:participant"],
      [21, "Unexpected exception", timeout],
    ),
  });
  expect(kindsOf(findings)).toEqual(["disk-failed"]);
  expect(kindsOf(explained)).toContain("never-synchronised");
});

test("a server whose vote receiver died is not also reported for receiving no votes", async () => {
  const dies: LogEntry = [
    0,
    "Exception occurred from thread WorkerReceiver[myid=1]",
    "java.nio.BufferUnderflowException",
  ];
  const { findings, explained } = await diagnoseTexts({
    "zoo.cfg": threeServers,
    "zk1.log": logOf(1, dies, looking, newElection(1), stillLooking),
    "zk2.log": logOf(2, looking, newElection(2), ...[1, 7, 13, 20].map((seconds) => notificationEntry(seconds, 1))),
  });
  expect(kindsOf(findings)).toEqual(["ended"]);
  expect(kindsOf(explained)).toContain("one-way");
});

test.each([
  ["does not count towards a quorum", [], [1], "S2 and S3 may still be running"],
  ["counts again once it votes", [notificationEntry(300.4, 2)], [1, 2], "2 of 3 voting servers are up"],
])("a peer whose connection broke %s", async (_, later, left, text) => {
  const log = logOf(
    1,
    startEntry(0, 1),
    looking,
    newElection(1),
    notificationEntry(0.2, 2, "FOLLOWING", 3),
    ...followerEntries.slice(1),
    brokenConnectionEntry(300, 2, 1),
    brokenConnectionEntry(300.3, 3, 1),
    [300.301, "Exception when following the leader", "java.io.EOFException"],
    [300.305, "LOOKING"],
    refusedEntry(300.31, 3),
    ...later,
  );
  const { findings } = await diagnoseTexts({ "zk1.log": log });
  expect(findings).toMatchObject([{ kind: "server-down", sids: [3], standing: { left } }]);
  const report = await renderReport({ "zk1.log": log });
  expect(report).toContain(text);
  expect(report).not.toContain("1 of 3");
});

test("a server that was added and never connected is not reported as a missing voter", async () => {
  const log = logOf(
    3,
    startEntry(0, 3),
    looking,
    newElection(3),
    notificationEntry(0.1, 1, "LOOKING", 3),
    notificationEntry(0.1, 2, "LOOKING", 3),
    [1, "LEADING"],
    [1.2, "Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x100000000"],
    refusedEntry(60, 4),
    [60.1, "Restarting Leader Election"],
    [300, "Committing global session 0x100001eb6bf0001"],
  );
  expect(await renderReport({ "zk3.log": log })).not.toMatch(/of (?:the )?4 voting|S4 cannot vote|just enough/);
});
