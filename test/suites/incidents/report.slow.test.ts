/** The story that `diagnose` tells. `runs.slow.test.ts` checks its facts. */

import { expect, test } from "vitest";
import type { Diagnosis } from "../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run, runIn } from "../../cli/fake-io.ts";
import {
  broken,
  follows,
  leads,
  looks,
  losesLeader,
  starts,
} from "../../real-ensembles/diagnose/support/ensemble-logs.ts";
import {
  cfg,
  type LogEntry,
  logOf,
  notificationEntry,
  refusedEntry,
} from "../../real-ensembles/diagnose/support/log-builder.ts";
import { readLogs } from "../../real-ensembles/logs/support/all-recordings.ts";

const squeeze = (text: string) => text.replace(/\s+/g, " ");

async function runOn(name: string, command: string, ...options: string[]) {
  const { code, out } = await runIn(`fixtures/incidents/${name}`, [command, "zk1", "zk2", "zk3", ...options]);
  return { code, text: squeeze(out) };
}

async function diagnoseWithout(name: string, sid: number, ...options: string[]) {
  const folders = [1, 2, 3].filter((other) => other !== sid).map((other) => `zk${other}`);
  return squeeze((await runIn(`fixtures/incidents/${name}`, ["diagnose", ...folders, ...options])).out);
}

async function diagnoseLogs(logs: Readonly<Record<number, readonly LogEntry[]>>, ...options: string[]) {
  const texts = Object.entries(logs).map(([sid, entries]) => [`zk${sid}.log`, logOf(Number(sid), ...entries)]);
  const files = { ...Object.fromEntries(texts), "zoo.cfg": cfg([1, 2, 3]) };
  const argv = ["diagnose", ...Object.keys(files), ...options];
  const { code, out } = await run(argv, { files });
  const diagnosis: Diagnosis = JSON.parse((await run([...argv, "--json"], { files })).out);
  return { ...diagnosis, code, text: squeeze(out) };
}

test("a report without lasting problems begins with the present, and puts findings under their outage", async () => {
  const { code, text } = await runOn("01-majority-down", "diagnose");
  expect(text).toMatch(
    /^The ensemble works at the end of the logs: S3 leads, and S1 and S2 follow\. Earlier, the ensemble had 1 outage\. 19:03:03 to 19:03:43: No client could write for 40 s\. Cause: S1 and S2 stopped\..* Resolved \[other-epoch\]: S1 sent leader S3 an acknowledgement/,
  );
  expect(text).not.toMatch(/version-2|running/);
  expect(code).toBe(0);
});

test("the story is also told in Chinese", async () => {
  const { text } = await runOn("01-majority-down", "diagnose", "--lang", "zh-CN");
  expect(text).toContain("19:03:03 至 19:03:43：所有客户端都无法写入，持续 40 秒。");
});

test("lost writes come first, and name the empty voter", async () => {
  const { text } = await runOn("13-wipe-with-loss", "diagnose");
  expect(text).toMatch(/^Some writes .* Writes are lost: S2 replaced its data \(zxid 0x1000000fb\)/);
  expect(text).toContain("S1 won only with the vote of S3, which had no data at all.");
});

test("an absence alone does not change the exit code", async () => {
  const { code, text } = await runOn("21-kill-follower", "diagnose");
  expect(text).toContain("19:08:33 to 19:09:42: S3 served no clients for 1 min 9 s. Cause: S3 stopped.");
  expect(code).toBe(0);
});

test("a server that is gone is reported at once, although the logs end there", async () => {
  const { text } = await runOn("2016-kill-follower", "diagnose");
  expect(text).toContain("Since 20:03:45: S1 serves no clients.");
});

test("a follower that keeps failing to synchronize is missing, and its earlier stop is not the cause", async () => {
  const { text } = await runOn("2013-slow-snapshot", "diagnose");
  expect(text).toContain("Cause: S2 could not copy the leader's data within initLimit.");
  expect(text).toContain("S3 leads, and S1 follows. S2 is missing.");
});

test("--since leaves out the incidents that ended earlier", async () => {
  const { text } = await runOn("77-blocked-election-port", "diagnose", "--since", "2026-12-26 19:21:40");
  expect(text).toContain("19:21:42 to 19:22:25: No client could write");
  expect(text).not.toContain("19:21:18");
});

test("explain gives the length of an outage in which no quorum ran", async () => {
  expect((await runOn("01-majority-down", "explain")).text).toContain("Clients could not write for 39,528 ms");
});

test("after a handover, an outage does not begin at the stop of the removed leader", async () => {
  const diagnosis = JSON.parse((await runIn("fixtures/special-logs/handover", ["diagnose", ".", "--json"])).out);
  const elections = JSON.parse((await runIn("fixtures/special-logs/handover", ["trace", ".", "--list", "--json"])).out);
  // The removed S3 stops at 18:38:53. Its successor S2 stops at 18:39:01.4, and S4 serves at 18:39:02.0.
  for (const ms of [diagnosis.changes[0].recoveryMs, elections[4].withoutServiceMs]) {
    expect(ms).toBeGreaterThan(500);
    expect(ms).toBeLessThan(700);
  }
});

test("of many outages, the five longest are shown in time order, and the others are counted", async () => {
  const lengths = [3, 1, 8, 4, 2, 7, 6];
  const log = (sid: number) => {
    const joins = (seconds: number) => (sid === 3 ? leads(seconds, 3) : follows(seconds, sid, 3));
    const outages = lengths.flatMap((length, at) => [...looks((at + 1) * 900, sid), ...joins((at + 1) * 900 + length)]);
    return [starts(0, sid), ...joins(0), ...outages];
  };
  const { text, incidents } = await diagnoseLogs({ 1: log(1), 2: log(2), 3: log(3) });
  expect(incidents).toHaveLength(7);
  expect(text.match(/(?<=could write for )[\d.]+/g)).toEqual(["3.5", "8.5", "4.5", "7.5", "6.5"]);
  expect(text).toContain("Not shown: 2 outages, of up to 2.5 s.");
});

test("a restart of the whole ensemble is an outage of unknown start, but its first start is none", async () => {
  const log = (sid: number) =>
    [0, 600].flatMap((at) => [starts(at, sid), ...(sid === 3 ? leads(at + 20, 3) : follows(at + 20, sid, 3))]);
  const { incidents } = await diagnoseLogs({ 1: log(1), 2: log(2), 3: log(3) });
  expect(incidents).toMatchObject([{ kind: "outage", ms: 20_500, isLowerBound: true, cause: "stopped" }]);
});

test("a long exclusion that has ended is a note", async () => {
  const waits = [60, 120, 180, 240].flatMap((at): LogEntry[] => [
    [at, "Notification time out: 60000 ms"],
    notificationEntry(at, 3, "LEADING"),
  ]);
  const joins: LogEntry[] = [
    [241, "FOLLOWING"],
    [241, "Peer state changed: following - broadcast"],
  ];
  const { findings } = await diagnoseLogs({ 1: [starts(0, 1), ...looks(0, 1), ...waits, ...joins] });
  expect(findings).toMatchObject([{ kind: "left-out", severity: "note", past: true }]);
});

test("failures to follow that are over do not come before a present lack of quorum", async () => {
  const refused = "java.net.ConnectException: Connection refused";
  const fails = (at: number): LogEntry[] => [...follows(at, 1, 3).slice(0, -1), losesLeader(at + 4, refused)];
  const alone = [1, 5, 13].flatMap((after): LogEntry[] => [
    refusedEntry(900 + after, 2),
    refusedEntry(900 + after, 3),
    [900 + after, "Notification time out: 12800 ms"],
  ]);
  const entries = [...fails(0), ...fails(4), ...follows(8, 1, 3), losesLeader(900), ...looks(900, 1), ...alone];
  const { findings } = await diagnoseLogs({ 1: [starts(0, 1), ...entries] });
  expect(findings.map(({ kind, past }) => [kind, past])).toEqual([
    ["no-quorum", undefined],
    ["cannot-follow", true],
  ]);
});

test("a server that keeps running after a fatal error has not exited", async () => {
  const fatal: LogEntry = [
    30,
    "Severe unrecoverable error, from thread : LearnerCnxAcceptor-1",
    "java.io.IOException: accept failed",
  ];
  const { findings } = await diagnoseLogs({ 3: [starts(0, 3), ...leads(0, 3), fatal, broken(90, 1, 3)] });
  expect(findings[0]).toMatchObject({ kind: "ended", severity: "error", thread: true });
});

test("votes that a peer never sent are not called lost", async () => {
  const resends = (sid: number) =>
    [5, 15, 35].flatMap((at): LogEntry[] => [[at, "Notification time out: 25600 ms"], notificationEntry(at, sid)]);
  const first = [starts(0, 1), ...looks(1, 1), ...resends(1)];
  const hears = [5, 15, 35].map((at) => notificationEntry(at, 1));
  const third = (later: LogEntry[]) => [starts(0, 3), ...looks(0, 3), notificationEntry(0, 3), ...later];
  const isLost = async (later: LogEntry[]) => {
    const { findings } = await diagnoseLogs({ 1: first, 3: third(later) });
    return findings.some(({ kind }) => kind === "one-way");
  };
  expect(await isLost([...hears, ...resends(3)].sort(([a], [b]) => a - b))).toBe(true);
  expect(await isLost(hears)).toBe(false);
});

/** S1 wins with zxid 5 and the vote of S2. Later S3 returns with zxid 9, and drops the difference. */
async function findingsAfterTruncation(zxidOfVoter: string): Promise<string[]> {
  const quorum = "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000";
  const { findings } = await diagnoseLogs({
    1: [...looks(0, 1, "0x100000005"), [1, "LEADING"], [1, quorum]],
    2: [...looks(0, 2, zxidOfVoter), [1, "FOLLOWING"], [1, "Getting a snapshot from leader 0x100000005"]],
    3: [
      ...looks(60, 3, "0x100000009"),
      [61, "FOLLOWING"],
      [61, "Truncating log to get in sync with the leader 0x100000005"],
    ],
  });
  return findings.map(({ kind }) => kind);
}

test("a truncation loses writes only if the leader needed the vote of an empty server", async () => {
  expect(await findingsAfterTruncation("0x0")).toContain("overwritten");
  expect(await findingsAfterTruncation("0x100000004")).not.toContain("overwritten");
});

/** S1 and leader S5 are cut off from the others, who elect S4. No file gives syncLimit. */
async function diagnosePartition(...options: string[]) {
  const timesOut = losesLeader(60, "java.net.SocketTimeoutException: Read timed out");
  const stepsDown: LogEntry = [
    60,
    "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [1, 5] ]",
  ];
  const joins = (at: number, sid: number, leader: number): LogEntry[] => {
    const votes = [1, 2, 3, 4, 5].map((from) => notificationEntry(at, from, "LOOKING", leader));
    const role = sid === leader ? leads(at, sid) : follows(at, sid, leader);
    return [...looks(at, sid), ...votes, ...role.filter(([seconds]) => seconds > at)];
  };
  const later: LogEntry[][] = [
    [losesLeader(60), ...looks(60, 1), ...joins(90, 1, 4).slice(3)],
    [timesOut, ...joins(60, 2, 4)],
    [timesOut, ...joins(60, 3, 4)],
    [timesOut, ...joins(60, 4, 4)],
    [stepsDown, ...looks(60, 5), ...joins(90, 5, 4).slice(3)],
  ];
  const logs = later.map((entries, index) => {
    const sid = index + 1;
    return [`zk${sid}.log`, logOf(sid, starts(0, sid), ...joins(0, sid, 5), ...entries)];
  });
  const files = Object.fromEntries(logs);
  return (await run(["diagnose", ...Object.keys(files), ...options], { files })).out;
}

test("without syncLimit, an outage after a silence is a lower bound, and the silence is told once", async () => {
  const { incidents, changes }: Diagnosis = JSON.parse(await diagnosePartition("--json"));
  expect(incidents[0]).toMatchObject({ kind: "outage", ms: 500, isLowerBound: true });
  expect(incidents[0]?.events[0]).toMatchObject({ kind: "silent", sids: [5], count: 1, beganEarlier: true });
  expect(changes).toMatchObject([{ recoveryMs: 500, isLowerBound: true }]);
});

test("the incidents of a partition have the cause that its finding names", async () => {
  const { incidents, findings }: Diagnosis = JSON.parse(await diagnosePartition("--json"));
  expect(findings[0]?.kind).toBe("partition");
  expect(incidents.map(({ cause }) => cause)).toEqual(["network", "network", "network"]);
});

test.each([
  ["en", "10:01:00: No client could write for at least 500 ms.", "4 times at 10:01:00"],
  ["zh-CN", "10:01:00：所有客户端都无法写入", "时间 10:01:00，共 4 次"],
])("what begins and ends within one second has one time: %s", async (language, heading, seen) => {
  const text = await diagnosePartition("--lang", language);
  expect(text.split("\n").some((line) => line.startsWith(heading))).toBe(true);
  expect(text).toContain(seen);
});

test.each([
  ["2006-partition-follower", 2],
  ["2013-slow-snapshot", 2],
])("without the follower's log, the report names both limits: %s", async (name, sid) => {
  expect(await diagnoseWithout(name, sid)).toContain("during synchronization (initLimit) or after it (syncLimit)");
});

test("lost votes are resolved only if the logs show that they arrive again", async () => {
  // S1 gets a vote from S2 at 20:02:28. The failed connections are left out, because they would be told instead.
  const logs = Object.entries(readLogs("fixtures/incidents/2012-blocked-election-port"));
  const failures = /^.*Cannot open channel to 1 .*\n(?:\D.*\n)*/gm;
  const files = Object.fromEntries(logs.map(([file, log]) => [file, log.replace(failures, "")]));
  const repaired = await run(["diagnose", ...Object.keys(files)], { files });
  expect(squeeze(repaired.out)).toMatch(
    /Resolved \[one-way\]: S1 and S2 received no votes from each other [^.]*\. Those votes arrived again later\./,
  );
  expect(repaired.code).toBe(0);
  const bypassed = await runOn("77-blocked-election-port", "diagnose");
  expect(bypassed.text).toContain("the logs do not show that these votes arrive again");
  expect(bypassed.text).not.toMatch(/Resolved|has ended/);
});

test.each([
  ["2003-pause-leader", 3, /S2 (leads|was elected)/],
  ["17-blocked-election-port", 2, /S3 (leads|was elected|is the leader)/],
])("a leader whose log ends before its followers leave it does not lead: %s", async (name, sid, claim) => {
  expect(await diagnoseWithout(name, sid)).not.toMatch(claim);
});
