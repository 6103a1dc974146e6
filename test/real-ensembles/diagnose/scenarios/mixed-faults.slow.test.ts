import { expect, test } from "vitest";
import {
  cfg,
  findingsOf,
  type LogEntry,
  logOf,
  notificationEntry,
  refusedEntry,
  timedOutEntry,
} from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

// Reports with one cause and several symptoms. Only the cause is shown, with its fix.

const threeServerConfig = { "zoo.cfg": cfg([1, 2, 3]) };
const repeatEntries = (count: number, each: (at: number) => readonly LogEntry[]): LogEntry[] =>
  Array.from({ length: count }, (_, at) => each(at)).flat();

test("a refused command is an error only if the server is restarted repeatedly", async () => {
  const refused = "Command ruok is not executed because it is not in the whitelist.";
  const lives = (count: number) =>
    logOf(
      1,
      ...repeatEntries(count, (at) => [[at * 90, "Starting quorum peer, myid=1"] as const, [at * 90 + 50, refused]]),
    );
  expect((await diagnoseTexts({ ...threeServerConfig, "zk1.log": lives(5) })).findings).toMatchObject([
    { kind: "command-blocked", severity: "error", commands: ["ruok"], probed: true },
  ]);
  expect((await diagnoseTexts({ ...threeServerConfig, "zk1.log": lives(1) })).findings).toMatchObject([
    { kind: "command-blocked", severity: "warning", probed: false },
  ]);
});

test("a gap in the leader's transactions is why a follower cannot follow", async () => {
  const attempt = (at: number): LogEntry[] => [
    notificationEntry(at, 3, "LEADING"),
    [at + 0.1, "FOLLOWING"],
    [at + 0.2, "Peer state changed: following - synchronization"],
    [at + 0.3, "DIFF sync got proposal 0x400000007, last queued 0x400000004, expected 0x400000005"],
    [at + 0.4, "Exception when following the leader", "java.lang.Exception: DIFF sync got proposal 0x400000007"],
    [at + 0.5, "LOOKING"],
  ];
  const log = logOf(1, [0, "LOOKING"], ...repeatEntries(3, (at) => attempt(1 + at)));
  expect((await diagnoseTexts({ ...threeServerConfig, "zk1.log": log })).findings).toMatchObject([
    { kind: "cannot-follow", sids: [1], leader: 3, cause: "gap", count: 3, first: { line: 5 } },
  ]);
});

test("a firewall around one server is reported while the quorum keeps serving", async () => {
  const first = logOf(1, [0, "LOOKING"], notificationEntry(0.1, 2), [1, "FOLLOWING"], timedOutEntry(5, 3));
  const broadcast: LogEntry = [1.5, "Peer state changed: leading - broadcast"];
  const second = logOf(2, [0, "LOOKING"], notificationEntry(0.1, 1), [1, "LEADING"], broadcast, timedOutEntry(5, 3));
  const third = logOf(
    3,
    [0, "LOOKING"],
    ...repeatEntries(12, (at) => [timedOutEntry(5 + 10 * at, 1), timedOutEntry(10 + 10 * at, 2)]),
  );
  const { findings, service } = await diagnoseTexts({ "zk1.log": first, "zk2.log": second, "zk3.log": third });
  expect(findings).toMatchObject([{ kind: "unreachable", sids: [3], peers: [1, 2], peerRuns: true }]);
  expect(service).toMatchObject({ leader: 2, following: [1], missing: [3] });
});

test("two containers with the same id in one log are a duplicate id, not a copy", async () => {
  const line = (name: string, at: number, message: string) =>
    `${name} | 2026-11-22 10:00:${String(at).padStart(2, "0")},000 [myid:2] - INFO  [main:Some@1] - ${message}`;
  const messages = ["Starting quorum peer, myid=2", "LOOKING", ...Array.from({ length: 9 }, () => "LOOKING")];
  const log = messages.flatMap((message, at) => [line("zk-1", at, message), line("zk-2", at, message)]).join("\n");
  expect(await findingsOf({ "all.log": `${log}\n` })).toEqual(["error duplicate-sid [2] all.log:1 all.log:2"]);
});

test("a rejected ticket or password is reported with its reason", async () => {
  const said = "Failed to authenticate using SASL";
  const refusing = async (cause: string) => {
    const log = logOf(2, [0, said, `javax.security.sasl.SaslException: ${cause}`]);
    return (await diagnoseTexts({ ...threeServerConfig, "zk2.log": log })).findings;
  };
  const ticket = "GSS initiate failed [Caused by GSSException: Failure (Mechanism level: Checksum failed)]";
  expect(await refusing(ticket)).toMatchObject([{ kind: "sasl-refused", reason: "Checksum failed" }]);
  const password = "DIGEST-MD5: digest response format violation. Mismatched response.";
  expect(await refusing(password)).toMatchObject([{ reason: password.slice(0, -1) }]);
  const none = "Learner not trying to authenticate and authentication is required";
  expect(await refusing(none)).toMatchObject([{ reason: null }]);
});

test("a test server whose port is in use is reported", async () => {
  const said = "From testing server (random state: false) for instance: InstanceSpec{port=2181, serverId=1}";
  const log = logOf(1, [0, said, "java.net.BindException: Address already in use"]);
  expect((await diagnoseTexts({ "build.log": log })).findings).toMatchObject([
    { kind: "cannot-bind", port: "client", why: "in-use" },
  ]);
});

test("a configuration with only observers is reported", async () => {
  const log = logOf(1, [
    0,
    "Invalid config, exiting abnormally",
    "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg",
    "Caused by: java.lang.IllegalArgumentException: Observers w/o quorum is an invalid configuration",
  ]);
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([
    { kind: "invalid-config", problem: "voters" },
  ]);
});

test("an empty member list is attributed to the id that the start script prints", async () => {
  const log = `+ EXISTING_ID=2
2023-11-20 11:25:44,803 [myid:] - INFO  [main:QuorumPeerConfig@174] - Reading configuration from: /data/conf/zoo.cfg
2023-11-20 11:25:44,808 [myid:] - ERROR [main:QuorumPeerMain@99] - Invalid config, exiting abnormally
org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /data/conf/zoo.cfg
Caused by: java.lang.IllegalArgumentException: standaloneEnabled = false then number of participants should be >0
`;
  const { findings } = await diagnoseTexts({ "zookeeper-1.log": log });
  expect(findings).toMatchObject([{ kind: "invalid-config", sids: [2], problem: "nobody" }]);
});

test("a pod's log without an id is not attributed to a server that it connects to", async () => {
  const line = (at: number, to: number) =>
    `2026-11-22 10:00:${at} WARN Cannot open channel to ${to} at election address zk${to}/10.0.0.${to}:3888 (org.apache.zookeeper.server.quorum.QuorumCnxManager)\njava.net.ConnectException: Connection refused`;
  const log = Array.from({ length: 30 }, (_, at) => line(10 + at, at % 2 === 0 ? 1 : 3)).join("\n");
  const { findings } = await diagnoseTexts({ "kafka-zookeeper-1.log": `${log}\n` });
  expect(findings).toMatchObject([{ kind: "unreachable", sids: [2], peers: [1, 3] }]);
});

test("a partition of five servers is reported while three keep serving", async () => {
  const vote = (at: number, sid: number, leader: number): LogEntry => [
    at,
    `Notification: my state:LOOKING; n.sid:${sid}, n.state:LOOKING, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`,
  ];
  const serves = (at: number, sid: number, leader: number): LogEntry[] => [
    [at, "LOOKING"],
    vote(at + 0.1, sid, leader),
    [at + 1, sid === leader ? "LEADING" : "FOLLOWING"],
    [at + 2, `Peer state changed: ${sid === leader ? "leading" : "following"} - broadcast`],
  ];
  const lost = "Exception when following the leader";
  const silence: LogEntry = [100, lost, "java.net.SocketTimeoutException: Read timed out"];
  const few = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [1, 2] ]";
  const alone = repeatEntries(8, (at) => [
    ...[1, 2].map((sid) => vote(110 + 8 * at, sid, 2)),
    ...[3, 4, 5].map((to) => timedOutEntry(110 + 8 * at, to)),
  ]);
  const small = (sid: number, end: LogEntry) => logOf(sid, ...serves(0, sid, 2), end, [105, "LOOKING"], ...alone);
  const large = (sid: number) => logOf(sid, ...serves(0, sid, 2), silence, ...serves(101, sid, 5));
  const { findings, service } = await diagnoseTexts({
    "zoo.cfg": cfg([1, 2, 3, 4, 5]),
    "zk1.log": small(1, [104, lost, "java.io.EOFException"]),
    "zk2.log": small(2, [104, few]),
    "zk3.log": large(3),
    "zk4.log": large(4),
    "zk5.log": large(5),
  });
  expect(findings[0]).toMatchObject({ kind: "partition", leader: 2 });
  expect(findings.filter(({ kind }) => kind === "no-quorum" || kind === "left-out")).toEqual([]);
  expect(service).toMatchObject({ leader: 5, following: [3, 4], missing: [1, 2] });
});

test("a server that one peer reaches at the wrong address still counts as following", async () => {
  const other: LogEntry = [
    5,
    "Cannot open channel to 2 at election address zk2/10.0.0.99:3888",
    "java.net.ConnectException: Connection refused",
  ];
  const serves = (sid: number): LogEntry[] => [
    [0, `${sid} is accepting connections now, my election bind port: zk${sid}/10.0.0.${sid}:3888`],
    [0.1, "LOOKING"],
    notificationEntry(0.2, 3, "LEADING"),
    [1, sid === 3 ? "LEADING" : "FOLLOWING"],
    [2, `Peer state changed: ${sid === 3 ? "leading" : "following"} - broadcast`],
  ];
  const { findings, service } = await diagnoseTexts({
    "zk1.log": logOf(1, ...serves(1), other, [20, ...other.slice(1)] as unknown as LogEntry),
    "zk2.log": logOf(2, ...serves(2)),
    "zk3.log": logOf(3, ...serves(3)),
  });
  expect(findings).toMatchObject([{ kind: "unreachable", peerRuns: true, movedTo: "zk2/10.0.0.2:3888" }]);
  expect(service).toMatchObject({ leader: 3, following: [1, 2], missing: [] });
});

test("a log that cannot be truncated is a database finding", async () => {
  const log = logOf(
    1,
    [0, "LOOKING"],
    [1, "Not able to truncate the log 0x500000a00"],
    [2, "Exiting JVM with code 13"],
  );
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([{ kind: "database", problem: "uncut" }]);
});

test("a short tickTime explains why leaders lose their followers", async () => {
  const few = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]";
  const log = logOf(
    3,
    ...repeatEntries(6, (at) => [[at * 60, "LOOKING"] as const, [at * 60 + 1, "LEADING"], [at * 60 + 50, few]]),
  );
  const config = cfg([1, 2, 3]).replace("tickTime=2000", "tickTime=20");
  expect((await diagnoseTexts({ "zoo.cfg": config, "zk3.log": log })).findings).toMatchObject([
    { kind: "short-ticks" },
  ]);
});

test("a server that is missing from its own member list is reported", async () => {
  const ignored = "Ignoring notification for non-cluster member sid 1 from sid 1";
  const waits: LogEntry = [40, "Notification time out: 25600 ms"];
  const log = logOf(
    1,
    [0, "LOOKING"],
    notificationEntry(0.1, 1),
    ...repeatEntries(4, (at) => [[1 + at * 9, ignored] as const]),
    waits,
  );
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([
    { kind: "members-disagree", sids: [1], stranger: 1 },
  ]);
});

test("a myid that looks like a number but is rejected has a byte-order mark", async () => {
  const said = "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing zoo.cfg";
  const cause = "Caused by: java.lang.IllegalArgumentException: serverid 1 is not a number";
  const log = logOf(1, [0, "Invalid config, exiting abnormally", said, cause]);
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([
    { kind: "myid-not-number", found: "ï»¿1" },
  ]);
});

test("a failure to write the epoch is a disk finding for leaders and followers", async () => {
  const cause = (why: string) => `java.io.FileNotFoundException: /data/version-2/acceptedEpoch.tmp (${why})`;
  const follows = repeatEntries(3, (at) => [
    [at * 4, "LOOKING"] as const,
    [at * 4 + 1, "FOLLOWING"],
    [at * 4 + 2, "Exception when following the leader", cause("Read-only file system")],
  ]);
  expect((await diagnoseTexts({ "zk1.log": logOf(1, ...follows) })).findings).toMatchObject([
    { kind: "disk-failed", problem: "read-only", runs: true, count: 3 },
  ]);
  const leads = repeatEntries(3, (at) => [
    [at * 4, "LOOKING"] as const,
    [at * 4 + 1, "LEADING"],
    [at * 4 + 2, "Unexpected exception", cause("Permission denied")],
  ]);
  expect((await diagnoseTexts({ "zk3.log": logOf(3, ...leads) })).findings).toMatchObject([
    { kind: "disk-failed", problem: "denied", runs: true, count: 3 },
  ]);
});

test("clients that repeatedly fail to authenticate are reported", async () => {
  const said = [
    "Closing client connection due to server requires client SASL authentication,but client SASL authentication has failed, or client is not configured with SASL authentication.",
    "Client authentication scheme(s) [ip] does not match with any of the expected authentication scheme [sasl], closing session.",
  ];
  const log = (count: number) => logOf(3, ...repeatEntries(count, (at) => said.map((text) => [at, text] as const)));
  expect((await diagnoseTexts({ ...threeServerConfig, "zk3.log": log(1) })).findings).toEqual([]);
  expect((await diagnoseTexts({ ...threeServerConfig, "zk3.log": log(2) })).findings).toMatchObject([
    { kind: "client-refused", severity: "warning", sids: [3], count: 4 },
  ]);
});

test("the quorum is unknown if there are groups but no zoo.cfg", async () => {
  const counts = logOf(1, [0, "9, 9, 3"]).replace("main:Some", "main:QuorumHierarchical");
  const log =
    counts +
    logOf(1, [0, "LOOKING"], notificationEntry(0.1, 3), refusedEntry(1, 2), refusedEntry(15, 2), [20, "FOLLOWING"]);
  const { findings } = await diagnoseTexts({ "zk1.log": log });
  expect(findings).toMatchObject([{ standing: { support: { guessed: "weights" } } }]);
});

test("no missing quorum is reported if enough servers have only just connected", async () => {
  const looks = (sid: number, from: number, peer: number, heardFrom: number) => {
    const hears = repeatEntries(20 - heardFrom, (at) => [notificationEntry(heardFrom + at, peer)]);
    return logOf(sid, [from, "LOOKING"], refusedEntry(from, 3), ...hears, [20, "Notification time out: 6400 ms"]);
  };
  const config = { "zoo.cfg": cfg([1, 2, 3]) };
  expect(await findingsOf({ ...config, "zk1.log": looks(1, 0, 2, 18), "zk2.log": looks(2, 18, 1, 18) })).toEqual([]);
  const found = await findingsOf({ ...config, "zk1.log": looks(1, 0, 2, 1), "zk2.log": looks(2, 1, 1, 1) });
  expect(found.join()).toContain("no-quorum [1,2]");
});

test("an observer is not counted as a voter, even if only the logs show its role", async () => {
  const looks = [
    ...repeatEntries(9, (at) => [refusedEntry(at * 2, 3)]),
    [20, "Notification time out: 6400 ms"] as const,
  ];
  const votes = logOf(
    1,
    [0, "New election. My id = 1, proposed zxid=0x0"],
    notificationEntry(0, 4, "OBSERVING", 3),
    notificationEntry(0, 2),
  );
  const { findings } = await diagnoseTexts({ "zk1.log": votes + logOf(1, ...looks) });
  expect(findings).toMatchObject([{ kind: "no-quorum", support: { of: 3 } }]);
});

test("a partition before the first election is one finding that names both sides", async () => {
  const sides = [
    [1, 2],
    [3, 4],
  ];
  const log = (sid: number, side: readonly number[]) =>
    logOf(
      sid,
      [0, "LOOKING"],
      [0.1, `New election. My id = ${sid}, proposed zxid=0x0`],
      ...[0.2, 6, 12, 19].flatMap((at) =>
        side.map((peer) => notificationEntry(at, peer, "LOOKING", Math.max(...side))),
      ),
      [20, "Notification time out: 12800 ms"],
    );
  const logs = sides.flatMap((side) => side.map((sid) => [`zk${sid}.log`, log(sid, side)]));
  const { findings } = await diagnoseTexts({ ...Object.fromEntries(logs), "zoo.cfg": cfg([1, 2, 3, 4]) });
  expect(findings).toMatchObject([
    { kind: "partition", leader: null, groups: sides, halved: true },
    { kind: "even-ensemble" },
  ]);
});

test("a server that missed the election is reported as waiting for its next retry", async () => {
  const looks = (at: number, next: number): LogEntry[] => [
    refusedEntry(at, 1),
    refusedEntry(at, 2),
    refusedEntry(at, 3),
    [at + 0.1, `Notification time out: ${next} ms`],
  ];
  const waits = [400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200];
  const fourth = logOf(4, [0, "LOOKING"], ...waits.flatMap((next) => looks(next / 1000, next)));
  const third = (at: number) =>
    logOf(
      3,
      [at, "Starting quorum peer, myid=3"],
      [at + 0.5, "LOOKING"],
      notificationEntry(at + 0.6, 1, "LOOKING", 3),
      notificationEntry(at + 0.7, 2, "LOOKING", 3),
      [at + 1, "LEADING"],
      [at + 2, "Have quorum of supporters, sids: [[1, 3]]; starting up and setting last processed zxid: 0x100000000"],
    );
  const found = async (at: number) => (await diagnoseTexts({ "zk3.log": third(at), "zk4.log": fourth })).findings;
  expect(await found(60)).toMatchObject([
    { kind: "left-out", sids: [4], leader: 3, why: { is: "waits", asksInMs: 40_500 } },
  ]);
  // If S4 has retried since the leader was elected, it is no longer just waiting.
  const [early] = await found(20);
  expect(early).toMatchObject({ sids: [4] });
  expect(early).not.toMatchObject({ why: { is: "waits" } });
});

test("two connection timeouts between running servers are enough for a finding", async () => {
  const all = [1, 2, 3];
  const files = all.map((sid) => {
    const calls = [6, 15].flatMap((at) => all.filter((to) => to !== sid).map((to) => timedOutEntry(at, to)));
    return [`zk${sid}.log`, logOf(sid, [0, "LOOKING"], ...calls, [20, "Notification time out: 25600 ms"])] as const;
  });
  expect((await diagnoseTexts(Object.fromEntries(files))).findings).toMatchObject([
    { kind: "unreachable", sids: all, peers: all, cause: "timeout", peerRuns: true },
  ]);
});
