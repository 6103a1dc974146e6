import { followerEntries, leaderEntries, serverLog, srvr, startEntry, terminal } from "../../support/case-inputs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const election = (seconds: number, zxid: string): LogEntry[] => [
  startEntry(seconds, 1),
  [seconds + 1, `New election. My id = 1, proposed zxid=${zxid}`],
];
const restartsWith = (zxid: string) =>
  serverLog(1, ...election(0, "0x100000003"), ...election(10, zxid), [12, "FOLLOWING"]);
const leaderVote = (zxid: string): LogEntry => [
  2,
  notificationEntry(2, 3, "LEADING")[1].replace("n.zxid:0x0", `n.zxid:${zxid}`),
];
const takesSnapshot = (own: string, leaders: string, snapshot: string) =>
  serverLog(
    1,
    ...election(0, own),
    leaderVote(leaders),
    [3, "FOLLOWING"],
    [4, `Getting a snapshot from leader ${snapshot}`],
  );
const truncatesAfterSnapshot = (snapshot: string) =>
  serverLog(
    3,
    [0, `Snapshotting: 0x${snapshot} to /data/version-2/snapshot.${snapshot}`],
    [9, "Truncating log to get in sync with the leader 0x100000005"],
  );
const statuses = (zxid: string, nodes: number) =>
  terminal(
    srvr("zk1", "follower", `Zxid: ${zxid}`, `Node count: ${nodes}`),
    srvr("zk2", "leader", "Zxid: 0x500000002", "Node count: 7"),
    srvr("zk3", "follower", "Zxid: 0x500000002", "Node count: 7"),
  );
const withReleases = (releases: readonly string[], nodesOfFirst: number) =>
  terminal(
    ...releases.map((release, at) =>
      srvr(
        `zk${at + 1}`,
        at === 1 ? "leader" : "follower",
        "Zxid: 0x500000002",
        `Node count: ${at === 0 ? nodesOfFirst : 7}`,
      ).replace("3.8.4", release),
    ),
  );
const dropsFollower = (exception: string) =>
  serverLog(3, [0, "Unexpected exception causing shutdown while sock still open", exception]);

const wrongAck = "NEWLEADER ACK from sid: 2 is from a different epoch - current 0x500000000 received 0x400000000";

testRule("other-epoch", {
  valid: [
    {
      name: "the follower acknowledges the epoch of the leader",
      files: serverLog(3, ...leaderEntries, [1, "Received NEWLEADER-ACK message from 2"]),
    },
  ],
  invalid: [
    {
      name: "a follower acknowledges the wrong epoch once",
      files: serverLog(3, ...leaderEntries, [1, wrongAck]),
      finding: { severity: "note", sids: [3], from: 2 },
    },
    {
      name: "a follower keeps acknowledging another epoch",
      files: serverLog(3, ...leaderEntries, [1, wrongAck], [21, wrongAck]),
      finding: { severity: "error", sids: [3], from: 2 },
    },
  ],
});

testRule("diverged", {
  valid: [
    { name: "the truncated transactions are newer than the snapshot", files: truncatesAfterSnapshot("100000004") },
  ],
  invalid: [
    {
      name: "a snapshot contains truncated transactions",
      files: truncatesAfterSnapshot("100000006"),
      finding: { severity: "error", snapshot: "0x100000006", truncated: "0x100000005" },
    },
  ],
});

testRule("digest", {
  valid: [
    {
      name: "digests are only enabled",
      files: serverLog(2, [0, "zookeeper.digest.enabled = true"], ...followerEntries),
    },
  ],
  invalid: [
    {
      name: "the digest of a transaction does not match",
      files: serverLog(2, [
        0,
        "First digest mismatch on txn: 1,2,3,4,1, , expected digest is 2,5 , actual digest is 6, ",
      ]),
      finding: { severity: "error", sids: [2] },
    },
  ],
});

testRule("data-lost", {
  valid: [{ name: "the server restarts with its data", files: restartsWith("0x100000003") }],
  invalid: [
    {
      name: "the server restarts without its data",
      files: restartsWith("0x0"),
      finding: { severity: "warning", lost: [{ sid: 1, had: "0x100000003", now: "0x0" }] },
    },
  ],
});

testRule("overwritten", {
  valid: [
    { name: "the snapshot of the leader is newer", files: takesSnapshot("0x100000005", "0x200000009", "0x200000009") },
  ],
  invalid: [
    {
      name: "an empty leader replaces the data of a follower",
      files: takesSnapshot("0x5", "0x0", "0x100000000"),
      finding: { severity: "error", sids: [1], had: "0x5", leader: 3 },
    },
  ],
});

testRule("znodes-differ", {
  valid: [
    { name: "all servers have the same number of znodes", files: statuses("0x500000002", 7) },
    { name: "the server with fewer znodes is at an older zxid", files: statuses("0x500000001", 5) },
    { name: "a 3.4 server lacks the znode that 3.5 adds", files: withReleases(["3.4.14", "3.8.4", "3.8.4"], 6) },
  ],
  invalid: [
    {
      name: "a 3.4 server has two znodes fewer than the others, and its older version explains only one",
      files: withReleases(["3.4.14", "3.8.4", "3.8.4"], 5),
      finding: { sids: [1] },
    },
    {
      name: "one of three 3.4 servers lacks a znode",
      files: withReleases(["3.4.14", "3.4.14", "3.4.14"], 6),
      finding: { sids: [1] },
    },
    {
      name: "servers at the same zxid have different numbers of znodes",
      files: statuses("0x500000002", 5),
      finding: { severity: "error", sids: [1], nodes: 5, usual: 7 },
    },
  ],
});

testRule("ahead-of-leader", {
  valid: [
    {
      name: "the leader drops a follower for another reason",
      files: dropsFollower("java.io.IOException: Broken pipe"),
    },
  ],
  invalid: [
    {
      name: "a follower has a newer epoch than the leader",
      files: dropsFollower(
        "java.io.IOException: Follower is ahead of the leader, leader summary: 1 (current epoch), 4294967296 (last zxid)",
      ),
      finding: { severity: "error", sids: [3] },
    },
  ],
});

testRule("zxid-rollover", {
  valid: [
    {
      name: "the leader steps down for another reason",
      files: serverLog(1, [0, "Quit leading due to voter changed mind."]),
    },
  ],
  invalid: [
    {
      name: "the counter of the zxid overflows",
      files: serverLog(1, [
        0,
        "zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start",
      ]),
      finding: { severity: "warning", sids: [1] },
    },
  ],
});
