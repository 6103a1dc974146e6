import { describe, expect, test } from "vitest";
import { cfg, findingsOf, type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

// Tests each cause that appears in reports of real failures, using the log messages in ZooKeeper's source.

const threeServerConfig = { "zoo.cfg": cfg([1, 2, 3]) };
const looking: LogEntry = [0, "LOOKING"];
const following: LogEntry = [1, "FOLLOWING"];
const broadcast: LogEntry = [2, "Peer state changed: following - broadcast"];

/** Returns one log entry per second, from second `from` to second `to` inclusive. */
const repeatEverySecond = (from: number, to: number, each: (seconds: number) => LogEntry): LogEntry[] =>
  Array.from({ length: to - from + 1 }, (_, at) => each(from + at));

describe("a peer that is down or blocked", () => {
  test("refused connections are not reported if the peer starts later", async () => {
    const log = logOf(
      1,
      looking,
      ...repeatEverySecond(0, 300, (at) => refusedEntry(at, 2)),
      notificationEntry(301, 2),
      [302, "FOLLOWING"],
    );
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": log })).toEqual([]);
  });

  test("connections that are refused for only a few seconds are not reported", async () => {
    const log = logOf(1, looking, ...repeatEverySecond(0, 5, (at) => refusedEntry(at, 3)), notificationEntry(5, 2), [
      6,
      "FOLLOWING",
    ]);
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": log })).toEqual([]);
  });

  test("a peer that stays down is reported with the remaining quorum", async () => {
    const log = logOf(1, looking, ...repeatEverySecond(0, 12, (at) => refusedEntry(at, 3)), notificationEntry(5, 2), [
      13,
      "FOLLOWING",
    ]);
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": log });
    expect(findings).toMatchObject([
      {
        kind: "unreachable",
        severity: "warning",
        sids: [1],
        peer: 3,
        cause: "refused",
        peerRuns: false,
        count: 13,
        standing: { without: [3], left: [1, 2], support: { have: 2, need: 2, of: 3 } },
      },
    ]);
    expect(findings[0]?.first?.line).toBe(2);
    expect(findings[0]?.last?.at).toBe("2026-11-22 10:00:12,000");
  });

  test("a single refusal is reported if the peer is still silent a minute later", async () => {
    const log = (end: number) =>
      logOf(1, looking, refusedEntry(0, 3), notificationEntry(1, 2), [2, "FOLLOWING"], [end, "LOOKING"]);
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": log(59) })).toEqual([]);
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": log(60) })).toEqual([
      "warning unreachable [1] zk1.log:2",
    ]);
  });

  test("the peer's own log distinguishes a blocked port from a stopped server", async () => {
    const one = logOf(1, looking, ...repeatEverySecond(0, 20, (at) => refusedEntry(at, 3)), notificationEntry(5, 2), [
      21,
      "FOLLOWING",
    ]);
    const other = logOf(3, [0, "Starting quorum peer, myid=3"], looking, [22, "Notification time out: 12800 ms"]);
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": one, "zk3.log": other });
    expect(findings[0]).toMatchObject({ kind: "unreachable", severity: "error", sids: [1], peer: 3, peerRuns: true });
  });
});

test("a missing quorum is reported with the reason for each missing server", async () => {
  const five = { "zoo.cfg": cfg([1, 2, 3, 4, 5]) };
  const unresolved = (at: number): LogEntry => [
    at,
    "Cannot open channel to 4 at election address zk4/<unresolved>:3888",
    "java.net.UnknownHostException: zk4",
  ];
  const tried = repeatEverySecond(0, 20, (at) => refusedEntry(at, 3)).flatMap((one, at) => [
    one,
    unresolved(at),
    notificationEntry(at, 2),
  ]);
  const log = logOf(1, looking, ...tried, [21, "Notification time out: 12800 ms"]);
  const { findings } = await diagnoseTexts({
    ...five,
    "zk1.log": log,
    "zk2.log": logOf(2, looking, notificationEntry(0, 1), notificationEntry(10, 1), notificationEntry(20, 1)),
  });
  expect(findings).toMatchObject([
    { kind: "unresolved", sids: [1], peer: 4, host: "zk4", count: 21 },
    {
      kind: "no-quorum",
      looking: [1, 2],
      missing: [
        { sid: 3, why: "refused" },
        { sid: 4, why: "unresolved" },
        { sid: 5, why: "silent" },
      ],
      support: { have: 2, need: 3, of: 5 },
      ms: 21_000,
    },
  ]);
});

test("an unresolved name is recognized in the wording of 3.4 and 3.5", async () => {
  const log = logOf(
    1,
    ...repeatEverySecond(0, 3, (at) => [
      at,
      "Failed to resolve address: zk3.example",
      "java.net.UnknownHostException: zk3.example",
    ]),
  );
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": log });
  expect(findings).toMatchObject([{ kind: "unresolved", peer: 3, host: "zk3.example", count: 4 }]);
});

test("an id that is not in the server list is reported", async () => {
  const log = logOf(
    4,
    [0, "Starting quorum peer, myid=4"],
    [1, "Unexpected exception, exiting abnormally", "java.lang.RuntimeException: My id 4 not in the peer list"],
  );
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk4.log": log });
  expect(findings).toMatchObject([{ kind: "not-in-list", id: 4, listed: [1, 2, 3], evidence: [{ line: 2 }] }]);
});

describe("myid", () => {
  test("two overlapping logs with the same id show a duplicate id", async () => {
    const start = (at: number): LogEntry => [at, "Starting quorum peer, myid=2"];
    const one = logOf(2, start(0), [0, "LOOKING"], [9, "FOLLOWING"]);
    const other = logOf(2, start(1), [1, "LOOKING"], [8, "LOOKING"]);
    expect(await findingsOf({ ...threeServerConfig, "a.log": one, "b.log": other })).toEqual([
      "error duplicate-sid [2] a.log:1 b.log:1",
    ]);
  });

  test("consecutive logs with the same id, such as rolled logs, are not a duplicate id", async () => {
    const one = logOf(2, [0, "Starting quorum peer, myid=2"], [0, "LOOKING"], [9, "FOLLOWING"]);
    const other = logOf(2, [9.5, "LOOKING"], [18, "FOLLOWING"]);
    expect(await findingsOf({ ...threeServerConfig, "zk.log.1": one, "zk.log": other })).toEqual([]);
  });

  test("a connection from a server with the same id shows a duplicate id", async () => {
    const text =
      "We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.";
    expect(await findingsOf({ "zk2.log": logOf(2, [0, text]) })).toEqual(["error duplicate-sid [2] zk2.log:1"]);
  });

  test.each([
    ["myid file is missing", "myid-missing"],
    ["/var/lib/zookeeper/myid file is missing", "myid-missing"],
    ["serverid zk1 is not a number", "myid-not-number"],
    ["serverid is not a number", "myid-not-number"],
    ["initLimit is not set", "invalid-config"],
  ])("a rejected configuration is classified by its cause: %s", async (reason, kind) => {
    const below = [
      "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /etc/zoo.cfg",
      "\tat org.apache.zookeeper.server.quorum.QuorumPeerConfig.parse(QuorumPeerConfig.java:198)",
      `Caused by: java.lang.IllegalArgumentException: ${reason}`,
    ];
    const { findings } = await diagnoseTexts({
      "zk3.log": logOf(3, [0, "Invalid config, exiting abnormally", ...below]),
    });
    expect(findings).toMatchObject([{ kind, sids: [3] }]);
    if (kind === "invalid-config") expect(findings).toMatchObject([{ reason }]);
  });
});

test("a missing myid file is reported although the log has no server id", async () => {
  const log = logOf(1, [0, "Invalid config, exiting abnormally", "a.b.ConfigException: Error processing zoo.cfg"]);
  const cause = "Caused by: java.lang.IllegalArgumentException: myid file is missing\n";
  const { findings, looked } = await diagnoseTexts({ "zk.log": log.replace("[myid:1]", "[myid:]") + cause });
  expect(findings).toMatchObject([{ kind: "myid-missing", sids: [], evidence: [{ file: "zk.log", line: 3 }] }]);
  expect(looked).toMatchObject({ logs: 1, servers: [] });
});

test("dropped connections point to 0.0.0.0 only if the peer never connects back", async () => {
  const dropped = (at: number): LogEntry => [
    at,
    "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:3)",
  ];
  const own = { "zoo-1.cfg": cfg([2, 3], "server.1=0.0.0.0:2888:3888") };
  const waiting = repeatEverySecond(0, 12, dropped).flatMap((one, at) => [one, notificationEntry(at, 2)]);
  const other = logOf(3, looking, [15, "Notification time out: 12800 ms"]);
  const { findings } = await diagnoseTexts({ ...own, "zk1.log": logOf(1, looking, ...waiting), "zk3.log": other });
  expect(findings[0]).toMatchObject({ kind: "wildcard-address", sids: [1], peer: 3, proven: true, count: 13 });
  const well = logOf(1, looking, dropped(0), dropped(1), dropped(2), notificationEntry(3, 3), [4, "FOLLOWING"]);
  expect(await findingsOf({ ...threeServerConfig, "zk1.log": well })).toEqual([]);
});

test("two dropped connections far apart in an excerpt point to a wildcard address", async () => {
  const dropped = (at: number): LogEntry => [
    at,
    "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:3)",
  ];
  const wait = (at: number, ms: number): LogEntry => [at, `Notification time out: ${ms} ms`];
  const piece = logOf(1, dropped(0), wait(12, 12_800), dropped(25), wait(38, 25_600));
  expect((await diagnoseTexts({ "zk1.log": piece })).findings[0]).toMatchObject({ kind: "wildcard-address", peer: 3 });
});

test("a server that receives nothing from a peer that receives its votes has a one-way link", async () => {
  const one = logOf(1, looking, ...repeatEverySecond(0, 20, (at) => notificationEntry(at, 2)), [
    21,
    "Notification time out: 25600 ms",
  ]);
  const other = logOf(
    3,
    looking,
    notificationEntry(0, 2),
    ...repeatEverySecond(0, 20, (at) => notificationEntry(at, 1)),
    [22, "FOLLOWING"],
  );
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": one, "zk3.log": other });
  expect(findings).toMatchObject([{ kind: "one-way", sids: [1], peer: 3, mutual: false, longestWaitMs: 12_800 }]);
});

describe("a port that cannot be bound", () => {
  test.each([
    ["Exception while listening", "election", ""],
    ["Exception while listening to address /10.0.0.2:3888", "election", "/10.0.0.2:3888"],
    ["Couldn't bind to /10.0.0.2:2888", "quorum", "/10.0.0.2:2888"],
    ["Couldn't bind to port 2888", "quorum", "2888"],
  ])("is identified from the message: %s", async (message, port, address) => {
    const log = logOf(2, [0, message, "java.net.BindException: Address already in use"]);
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk2.log": log });
    expect(findings).toMatchObject([{ kind: "cannot-bind", sids: [2], port, address, inUse: true }]);
  });

  test.each([
    "As I'm leaving the listener thread, I won't be able to participate in leader election any longer: 10.0.0.2:3888",
    "As I'm leaving the listener thread after 3 errors. I won't be able to participate in leader election any longer: 10.0.0.2:3888. Use zookeeper.electionPortBindRetry property to increase retry count.",
  ])("is reported when the listener thread exits: %s", async (message) => {
    const { findings } = await diagnoseTexts({ "zk2.log": logOf(2, [0, message]) });
    expect(findings).toMatchObject([{ kind: "cannot-bind", port: "election", address: "10.0.0.2:3888" }]);
  });
});

describe("synchronization after an election", () => {
  test.each([
    ["Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [3] ]", [3]],
    [
      "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [2, 3],[3] ]",
      [2, 3],
    ],
  ])("a leader without a synchronized quorum is reported: %s", async (message, synced) => {
    const { findings } = await diagnoseTexts({
      ...threeServerConfig,
      "zk3.log": logOf(3, [0, "LEADING"], [20, message]),
    });
    expect(findings).toMatchObject([{ kind: "never-synchronised", sids: [3], synced, need: 2, count: 1 }]);
  });

  test("repeated failures to synchronize are one finding", async () => {
    const once = (at: number): LogEntry[] => [
      [at, "LEADING"],
      [at + 20, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
      [at + 20, "Shutdown called. For the reason Forcing shutdown"],
      [at + 20, "LOOKING"],
    ];
    const log = logOf(3, ...once(0), ...once(21), [42, "LEADING"], [43, "Peer state changed: leading - broadcast"]);
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk3.log": log });
    expect(findings).toMatchObject([{ kind: "never-synchronised", sids: [3], synced: null, count: 2 }]);
  });

  test("a follower that connected but synchronized too slowly is named", async () => {
    const came = "Follower sid: 1 : info : zk1:2888:3888:participant";
    const ends = "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [3] ]";
    const { findings } = await diagnoseTexts({ "zk3.log": logOf(3, [0, "LEADING"], [10, came], [20, ends]) });
    expect(findings).toMatchObject([{ kind: "never-synchronised", synced: [3], late: [1] }]);
  });

  test("a leader that later loses its quorum is a warning", async () => {
    const message = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]";
    const { findings } = await diagnoseTexts({
      ...threeServerConfig,
      "zk3.log": logOf(3, [0, "LEADING"], [20, message]),
    });
    expect(findings).toMatchObject([{ kind: "quorum-lost", severity: "warning", synced: [3], need: 2 }]);
  });

  const readTimeout = "java.net.SocketTimeoutException: Read timed out";
  const gaveUp = (at: number, cause: string): LogEntry => [at, "Exception when following the leader", cause];

  test("a read timeout is a different finding before and after synchronization", async () => {
    const before = logOf(1, notificationEntry(0, 1, "LOOKING", 3), following, gaveUp(20, readTimeout));
    const after = logOf(1, notificationEntry(0, 1, "LOOKING", 3), following, broadcast, gaveUp(20, readTimeout));
    expect((await diagnoseTexts({ ...threeServerConfig, "zk1.log": before })).findings).toMatchObject([
      { kind: "cannot-follow", sids: [1], leader: 3, cause: "read-timeout" },
    ]);
    expect((await diagnoseTexts({ ...threeServerConfig, "zk1.log": after })).findings).toMatchObject([
      { kind: "leader-silent", sids: [1], leader: 3 },
    ]);
  });

  test("a follower that cannot connect is reported only at the second failure", async () => {
    const failed = gaveUp(5, "java.net.ConnectException: Connection refused");
    const once = logOf(1, following, failed);
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": once })).toEqual([]);
    const twice = logOf(1, following, failed, [6, "LOOKING"], [7, "FOLLOWING"], gaveUp(11, failed[2] ?? ""));
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": twice })).toEqual(["error cannot-follow [1] zk1.log:2"]);
  });

  test("a connection that breaks because the leader exits is not reported", async () => {
    const log = logOf(
      1,
      following,
      broadcast,
      gaveUp(20, "java.io.EOFException"),
      gaveUp(30, "java.net.SocketException: Connection reset"),
    );
    expect(await findingsOf({ ...threeServerConfig, "zk1.log": log })).toEqual([]);
  });

  test("a slow disk is reported, but not a single slightly slow write", async () => {
    const fsync = (at: number, ms: number): LogEntry => [
      at,
      `fsync-ing the write ahead log in SyncThread:2 took ${ms}ms which will adversely effect operation latency.File size is 67108880 bytes. See the ZooKeeper troubleshooting guide`,
    ];
    const slow = await diagnoseTexts({ "zk2.log": logOf(2, fsync(0, 1100), fsync(5, 3932)) });
    expect(slow.findings).toMatchObject([{ kind: "slow-disk", sids: [2], longestMs: 3932, count: 2 }]);
    expect(await findingsOf({ "zk2.log": logOf(2, fsync(0, 1100)) })).toEqual([]);
  });
});

describe("epochs and data that disagree", () => {
  test.each([
    ["The current epoch, 1, is older than the last zxid, 8589934595", "current-epoch"],
    ["The accepted epoch, 1 is less than the current epoch, 2", "accepted-epoch"],
    ["The current epoch, 1 is less than the accepted epoch, 2", "accepted-epoch"],
    ["No snapshot found, but there are log entries. Something is broken!", "no-snapshot"],
  ])("a load failure is classified: %s", async (reason, problem) => {
    const log = logOf(
      1,
      [0, "Unable to load database on disk", `java.io.IOException: ${reason}`],
      [0, "Unexpected exception, exiting abnormally", "java.lang.RuntimeException: Unable to run quorum server "],
    );
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": log });
    expect(findings).toMatchObject([{ kind: "database", sids: [1], problem, reason: reason.replace("!", "") }]);
  });

  test.each(["Leaders epoch, 1 is less than accepted epoch, 2", "Error: Epoch of leader is lower"])(
    "a leader with a lower epoch is reported: %s",
    async (reason) => {
      const log = logOf(1, following, [5, "Exception when following the leader", `java.io.IOException: ${reason}`]);
      const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": log });
      expect(findings).toMatchObject([{ kind: "cannot-follow", cause: "leader-older" }]);
    },
  );

  test("a follower that is ahead of its leader is reported", async () => {
    const cause =
      "java.io.IOException: Follower is ahead of the leader, leader summary: 1 (current epoch), 4294967296 (last zxid)";
    const log = logOf(3, [0, "Unexpected exception causing shutdown while sock still open", cause]);
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk3.log": log });
    expect(findings).toMatchObject([{ kind: "ahead-of-leader", sids: [3] }]);
  });
});

test.each([
  ["Ignoring notification for non-cluster member sid 4 from sid 2", "vote"],
  ["Ignoring notification for sid 2 from non-quorum member sid 4", "sender"],
  ["Invalid server id: 4 ", "target"],
  ["Couldn't find the leader with id = 4", "leader"],
])("servers that disagree about the members are reported: %s", async (message, how) => {
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": logOf(1, [0, message]) });
  expect(findings).toMatchObject([{ kind: "members-disagree", sids: [1], stranger: 4, how }]);
});

test.each([
  ["Cannot open secure channel to 3 at election address zk3/10.0.0.3:3888", "tls"],
  ["Quit leading due to voter changed mind.", "voter-left"],
  ["zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start", "zxid-rollover"],
  ["Command mntr is not executed because it is not in the whitelist.", "command-blocked"],
])("a rare message gives its finding: %s", async (message, kind) => {
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": logOf(1, [0, message]) });
  expect(findings).toMatchObject([{ kind, sids: [1] }]);
});

test.each([
  ["PARTICIPANT", "OBSERVER", "error observer-votes [4] zk4.log:1"],
  ["OBSERVER", "PARTICIPANT", "note observer-untold [4] zk4.log:1"],
])("a server that is listed as %s but has peerType %s is reported", async (listed, type, finding) => {
  const message = `Peer type from servers list (${listed}) doesn't match peerType (${type}). Defaulting to servers list.`;
  expect(await findingsOf({ "zk4.log": logOf(4, [0, message]) })).toEqual([finding]);
});

test("an unknown protocol version on the election port is reported", async () => {
  const cause =
    "org.apache.zookeeper.server.quorum.QuorumCnxManager$InitialMessage$InitialMessageException: Got unrecognized protocol version 369295616";
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, [0, "Initial message parsing error!", cause]) });
  expect(findings).toMatchObject([{ kind: "bad-greeting", version: "369295616" }]);
});
