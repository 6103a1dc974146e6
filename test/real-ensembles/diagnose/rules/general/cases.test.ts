import {
  followerEntries,
  leaderEntries,
  looking,
  repeatedRefusals,
  serverLog,
  startEntry,
  threeServers,
} from "../../support/case-inputs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const election: LogEntry[] = [
  [0.1, "LOOKING"],
  [0.1, "New election. My id = 2, proposed zxid=0x0"],
  notificationEntry(1, 1),
  notificationEntry(2, 3),
  [9, "FOLLOWING"],
];
const shiftTimes = (seconds: number, logEntries: readonly LogEntry[]) =>
  logEntries.map(([time, ...lines]): LogEntry => [time + seconds, ...lines]);
const withSecondLog = (logEntries: readonly LogEntry[]) => ({
  "zoo.cfg": threeServers,
  "second.log": logOf(2, ...logEntries),
  "zk.log": logOf(2, startEntry(0, 2), ...election),
});

/** Servers 1 and 3 log two hours into the day, and server 2 at the given time. */
const secondServerAt = (seconds: number) => ({
  ...serverLog(1, ...shiftTimes(7200, followerEntries)),
  "zk2.log": logOf(2, ...shiftTimes(seconds, followerEntries)),
  "zk3.log": logOf(3, ...shiftTimes(7200.5, leaderEntries)),
});
const buildUnknownErrorLog = (level: string) => ({
  "zk1.log":
    logOf(1, looking) +
    logOf(1, [2, "Nobody foresaw this", "java.lang.IllegalStateException: it broke"])
      .replace("WARN ", level)
      .replace("main:", "QuorumPeer[myid=1]:"),
});
const newElection: LogEntry = [0, "New election. My id = 1, proposed zxid=0x0"];

testRule("log-copy", {
  valid: [
    {
      name: "the second log is of a later run",
      files: withSecondLog(shiftTimes(600, [startEntry(0, 2), ...election])),
    },
  ],
  invalid: [
    {
      name: "the second log repeats a part of the first",
      files: withSecondLog(election),
      finding: { severity: "note", files: [{ file: "second.log", of: "zk.log" }] },
    },
  ],
});

testRule("harmless", {
  valid: [
    {
      name: "the peers keep refusing connections",
      files: { "zk.log": logOf(1, newElection, ...repeatedRefusals(2, 3)) },
    },
  ],
  invalid: [
    {
      name: "a peer refuses a connection at the start of an election",
      files: { "zk.log": logOf(1, newElection, refusedEntry(0.1, 3)) },
      finding: { severity: "note", what: "early" },
    },
  ],
});

testRule("mishap", {
  valid: [
    {
      name: "the server takes a snapshot",
      files: serverLog(1, ...followerEntries, [9, "Snapshotting: 0x100000006 to /data/version-2/snapshot.100000006"]),
    },
  ],
  invalid: [
    {
      name: "the server skips a snapshot",
      files: serverLog(1, ...followerEntries, [9, "Too busy to snap, skipping"]),
      finding: { severity: "note", sids: [1], what: "snapshots-skipped" },
    },
  ],
});

testRule("other-times", {
  valid: [{ name: "all logs cover the same time", files: secondServerAt(7200) }],
  invalid: [
    {
      name: "one log ends hours before the others begin",
      files: secondServerAt(0),
      finding: { severity: "note", spans: [{ sid: 2 }, { sid: 1 }, { sid: 3 }] },
    },
  ],
});

testRule("unknown-error", {
  valid: [{ name: "the unknown message is only information", files: buildUnknownErrorLog("INFO ") }],
  invalid: [
    {
      name: "the server logs an unknown error",
      files: buildUnknownErrorLog("ERROR"),
      finding: { severity: "warning", sids: [1], said: "Nobody foresaw this", reason: "it broke" },
    },
  ],
});
