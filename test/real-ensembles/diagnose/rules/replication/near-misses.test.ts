import { expect, test } from "vitest";
import {
  looking,
  lostLeaderEntry,
  myidFiles,
  serverLog,
  srvr,
  startEntry,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { badChecksum, logs, withConfig } from "../../support/data-inputs.ts";
import { follows, leads, looks } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { slowWrite, works } from "../../support/long-logs.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { listProblems } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";
import type { Files } from "../../support/test-rule.ts";

const onLeader = { sids: [3] };
const closed = finding("cannot-follow", { leader: 3, cause: "closed", reason: "", observes: false });
const neverSynchronized = finding("never-synchronised", { ...onLeader, late: [1], deserted: undefined });
testWording({ ...neverSynchronized, count: 3 }, ["was elected 3 times"], { count: 1 });
testWording({ ...closed, observes: true }, ["是观察者"], { observes: false });

const refusal = "java.net.ConnectException: Connection refused";
const joins = (seconds: number, sid = 1, leader = 3): LogEntry[] => [
  ...looks(seconds, sid),
  notificationEntry(seconds, leader, "LEADING"),
  [seconds + 0.2, "FOLLOWING"],
];
const failures = (exception: string, times: readonly number[], sid = 1, leader = 3) =>
  times.flatMap((seconds) => [...joins(seconds, sid, leader), lostLeaderEntry(seconds + 5, exception)]);
const failsToFollow = (exception: string, times: readonly number[], sid = 1, leader = 3) =>
  serverLog(sid, startEntry(0, sid), ...failures(exception, times, sid, leader));

const eof = "java.io.EOFException";
const readTimeout = "java.net.SocketTimeoutException: Read timed out";
const failsWith = (exception: string, leader = 3) => failsToFollow(exception, [10, 20], 1, leader);
const withoutVotes = (entries: LogEntry[]) => entries.filter(([, text]) => !text.startsWith("Notification: "));
/** Only the status output names the leader. */
const failsUnnamed = (exception: string) => ({
  ...logs(withoutVotes(failures(exception, [10, 20]))),
  ...terminal(srvr("zk3", "leader")),
});

const wrongPort = { ...myidFiles(1, 2, 3), "zk1/zoo.cfg": threeServers.replace("zk3:2888", "zk3:2999") };
testExplains(
  "members-differ",
  "cannot-follow",
  { ...wrongPort, ...failsWith(refusal) },
  { ...wrongPort, ...failsWith(eof) },
  { ...wrongPort, ...failsWith(refusal, 2) },
);
const inUse = "java.net.BindException: Address already in use";
const noQuorumPort = serverLog(3, [9, "Couldn't bind to zk3/10.0.0.3:2888", inUse]);
const atLimit: LogEntry = [9, "Error accepting new connection: Too many open files"];
for (const fails of [failsWith, failsUnnamed]) {
  testExplains(
    "cannot-bind",
    "cannot-follow",
    { ...fails(refusal), ...noQuorumPort },
    { ...fails(refusal), ...serverLog(3, [9, "Exception while listening", inUse]) },
    { ...failsWith(refusal, 2), ...noQuorumPort },
  );
  testExplains(
    "database",
    "cannot-follow",
    { ...fails(eof), ...serverLog(3, badChecksum) },
    { ...fails(eof), ...serverLog(2, badChecksum) },
    { ...fails(refusal), ...serverLog(3, badChecksum) },
  );
  testExplains(
    "open-files",
    "cannot-follow",
    { ...fails(refusal), ...serverLog(3, atLimit) },
    { ...fails(refusal), ...serverLog(2, atLimit) },
  );
}

const threadEnds = (exception: string) => ({
  ...failsWith(eof),
  ...serverLog(3, [9, "Severe unrecoverable error, from thread : SyncThread:3", exception]),
});
testExplains(
  "ended",
  "cannot-follow",
  threadEnds("java.lang.NullPointerException"),
  threadEnds("java.net.SocketException: Socket closed"),
);

/** A read of leader S3 from this follower times out. */
function drops(follower: number, seconds = 24) {
  const log = logOf(
    3,
    ...leads(0, 3),
    [21, `Follower sid: ${follower} : info : zk${follower}:2888:3888:participant`],
    [seconds, "Unexpected exception causing shutdown while sock still open", readTimeout],
  );
  return {
    "zk3.log": log.replace(/\[main(?=.* - (?:Follower sid|Unexpected))/g, `[LearnerHandler-/10.0.0.${follower}:40000`),
  };
}
const secondLoads = serverLog(2, ...joins(20, 2), [21, "Peer state changed: following - synchronization"], works(30));
testExplains(
  "follower-silent",
  "cannot-follow",
  { ...drops(1), ...failsWith(eof) },
  { ...drops(1), ...failsWith(eof, 2) },
  { ...drops(2), ...failsWith(eof), ...secondLoads },
  {
    ...drops(1, 300),
    ...serverLog(
      1,
      ...joins(20),
      [22, "Peer state changed: following - broadcast"],
      works(290),
      lostLeaderEntry(301),
      ...failures(eof, [310, 320]),
    ),
  },
  { ...drops(1), ...failsWith(refusal) },
  { ...drops(1), ...failsToFollow(eof, [10, 20, 3600]) },
);
testExplains("too-long", "cannot-follow", failsWith("java.io.IOException: Unreasonable length = 1300456"), {
  ...failsWith(eof),
  ...serverLog(3, [9, "Exception causing close of session 0x1: Len error 1300456"]),
});
const unknownHost = "java.net.UnknownHostException: zk3";
function withUnresolved(files: Files, sid: number, peer: number): Files {
  const call = logOf(
    sid,
    [26, "LOOKING"],
    [
      40,
      `Cannot open channel to ${peer} at election address zk${peer}:3888`,
      `java.net.UnknownHostException: zk${peer}`,
    ],
  );
  return { ...files, [`zk${sid}.log`]: (files[`zk${sid}.log`] ?? "") + call };
}
testExplains(
  "unresolved",
  "cannot-follow",
  withUnresolved(failsWith(unknownHost), 1, 3),
  withUnresolved(failsWith(unknownHost), 2, 3),
  withUnresolved(failsWith(unknownHost), 1, 2),
  withUnresolved(failsWith(eof), 1, 3),
);
const hearsThird = [looking, notificationEntry(10, 3), notificationEntry(20, 3)];
const looksAlone: LogEntry[] = [...looks(0, 3), refusedEntry(1, 2), [40, "Notification time out: 25600 ms"]];
testExplains(
  "no-quorum",
  "cannot-follow",
  withConfig(logs([...hearsThird, ...failures(eof, [32, 38])], [], looksAlone)),
  withConfig(logs([...hearsThird, ...failures(eof, [32, 38], 1, 2)], [], looksAlone)),
  withConfig(logs(hearsThird, failures(eof, [32, 38], 2), looksAlone)),
);

const stepsDown = (seconds: number, synced = "3"): LogEntry => [
  seconds,
  `Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [${synced}] ]`,
];
const timesOutUnder = (leader: number, seconds = 0) => [
  ...follows(seconds, 1, leader),
  lostLeaderEntry(seconds + 200, readTimeout),
];
/** Leader S3 keeps only S4. Then S1 logs these entries. */
const afterPartition = (entries: LogEntry[]) =>
  withConfig(
    logs(
      [...timesOutUnder(3), ...entries],
      [...follows(0, 2, 3), lostLeaderEntry(200, readTimeout)],
      [...leads(0, 3), stepsDown(200, "3, 4"), [200, "LOOKING"]],
    ),
    [1, 2, 3, 4],
  );
testExplains(
  "partition",
  "cannot-follow",
  afterPartition(failures(eof, [210, 220])),
  afterPartition(failures(refusal, [210, 220])),
  afterPartition(failures(eof, [210, 220], 1, 2)),
);

const losesQuorum = (...before: LogEntry[]) => serverLog(3, ...leads(0, 3), ...before, stepsDown(200));
testExplains(
  "leader-silent",
  "quorum-lost",
  { ...losesQuorum(), ...logs(timesOutUnder(3)) },
  { ...losesQuorum(), ...logs(timesOutUnder(2, 600)) },
  { ...losesQuorum(), ...logs([...timesOutUnder(2, 600), ...timesOutUnder(3, 900)]) },
);
const pause = (seconds: number): LogEntry => [
  seconds,
  "Detected pause in JVM or host machine (eg GC): pause of approximately 12000ms",
];
testExplains("paused", "quorum-lost", losesQuorum(pause(199)), { ...losesQuorum(), ...logs([pause(199)]) });
testExplains("slow-disk", "quorum-lost", losesQuorum(slowWrite(199)), losesQuorum(slowWrite(20)));
test("a slow disk does not explain the later loss of another leader's quorum", async () => {
  const files = { ...losesQuorum(slowWrite(199)), ...serverLog(2, ...leads(300, 2), stepsDown(900, "2")) };
  expect(await listProblems(files)).toEqual(["warning slow-disk", "warning quorum-lost"]);
});
const staysAlone = (seconds: number): LogEntry[] => [
  ...looks(seconds, 3),
  [seconds + 30, "Notification time out: 25600 ms"],
];
testExplains(
  "no-quorum",
  "quorum-lost",
  serverLog(3, ...leads(0, 3), stepsDown(200), ...staysAlone(200)),
  serverLog(3, ...leads(0, 3), stepsDown(200), ...staysAlone(800)),
  serverLog(3, ...leads(0, 3), stepsDown(100), ...leads(101, 3), stepsDown(200), ...staysAlone(200)),
);
const restarts = (sid: number) =>
  [0, 65, 130, 195].flatMap((seconds) => [
    startEntry(seconds, sid),
    ...(sid === 3 ? leads(seconds, 3) : follows(seconds, sid, 3)),
  ]);
testExplains(
  "stopped-outside",
  "quorum-lost",
  { ...losesQuorum(), ...logs(restarts(1)) },
  serverLog(3, ...restarts(3), stepsDown(200)),
);

const diskFull: LogEntry = [21, "Unexpected exception", "java.io.IOException: No space left on device"];
const givesUp: LogEntry[] = [
  [0, "LEADING"],
  [20, "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [3] ]"],
];
testExplains(
  "disk-failed",
  "never-synchronised",
  serverLog(3, ...givesUp, diskFull),
  withConfig(logs([], [diskFull], givesUp)),
);
const paused = serverLog(1, pause(300));
testExplains("paused", "follower-silent", { ...paused, ...drops(1, 300) }, { ...paused, ...drops(2, 300) });
testExplains("paused", "follower-silent", {
  ...paused,
  ...serverLog(3, ...leads(0, 3), [300, "Unexpected exception causing shutdown while sock still open", readTimeout]),
});

test.each([
  [refusal, [10], []],
  [refusal, [10, 20], [{ cause: "unreachable", leader: 3, count: 2 }]],
  ["java.net.SocketTimeoutException: Read timed out", [10], [{ cause: "read-timeout" }]],
])("in a whole log, a follower must fail twice or time out: %s at %j", async (exception, times, expected) => {
  expect(await listed("cannot-follow", failsToFollow(exception, times))).toMatchObject(expected);
});

test.each<[string, LogEntry[]]>([
  ["leading", [...leads(0, 3), notificationEntry(30, 1)]],
  ["not-leading", [...looks(0, 3), [30, "Notification time out: 25600 ms"]]],
  ["unknown", looks(0, 3)],
  ["unknown", looks(60, 3)],
])("the log of a leader that refuses connections shows its state at that time: %s", async (refused, entries) => {
  expect(
    await listed("cannot-follow", { ...failsToFollow(refusal, [10, 20]), ...serverLog(3, ...entries) }),
  ).toMatchObject([{ refused }]);
});

test("a follower that fails for another reason is not among those that reach no leader", async () => {
  const files = {
    ...failsToFollow(refusal, [10, 20], 1, 3),
    ...failsToFollow(refusal, [30, 40], 3, 1),
    ...failsToFollow("javax.net.ssl.SSLHandshakeException: PKIX path building failed", [10, 20], 2, 3),
  };
  const found = await listed("cannot-follow", files);
  expect(found.filter(({ cause }) => cause === "unreachable")).toMatchObject([{ sids: [1, 3], elected: [1, 3] }]);
});

test.each([
  ["a whole log", 3, 1],
  ["a whole log", 1, 0],
  ["an excerpt", 1, 1],
])(
  "a follower that is still connecting gives the leader time to open its port: %s, %i s",
  async (input, seconds, count) => {
    const attempts = [1, 1 + seconds].map(
      (time, tries): LogEntry => [
        time,
        `Unexpected exception, tries=${tries}, remaining init limit=19000, connecting to zk3/10.0.0.3:2888`,
        refusal,
      ],
    );
    const before = input === "an excerpt" ? [] : [startEntry(0, 1), ...joins(0)];
    expect(await listed("cannot-follow", serverLog(1, ...before, ...attempts))).toHaveLength(count);
  },
);

test("if a follower does not name its leader, that is the only server that leads", async () => {
  const files = {
    ...serverLog(1, [10, "FOLLOWING"], lostLeaderEntry(15, refusal)),
    ...serverLog(2, ...follows(0, 2, 3)),
    ...serverLog(3, ...leads(0, 3)),
  };
  expect(await listed("cannot-follow", files)).toMatchObject([{ sids: [1], leader: 3 }]);
});

test("a follower that has synchronized is not called late", async () => {
  const connections = [1, 2].map(
    (sid): LogEntry => [1, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`],
  );
  const log = logOf(5, [0, "LEADING"], ...connections, [
    20,
    "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [1, 5] ]",
  ]);
  expect(await listed("never-synchronised", { "zoo.cfg": cfg([1, 2, 3, 4, 5]), "zk5.log": log })).toMatchObject([
    { late: [2], need: 3 },
  ]);
});

test("one loss of the leader is no pattern, even if another follower logs it twice", async () => {
  const files = { ...serverLog(1, lostLeaderEntry(0)), ...serverLog(2, lostLeaderEntry(0), lostLeaderEntry(1)) };
  expect(await listed("leader-lost", files)).toEqual([]);
});

const silent = finding("follower-silent", { ...onLeader, followers: [1], hosts: ["10.0.0.2"] });
testWording(silent, ["10.0.0.2 上的跟随者"], { hosts: [] });

test.each([
  [2, undefined],
  [3, true],
])("broken synchronizations are a loop from the third on: %i", async (count, expected) => {
  const trace =
    "java.io.EOFException\n\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:565)";
  const found = await listed("cannot-follow", failsToFollow(trace, [10, 20, 30].slice(0, count)));
  expect(found.map(({ repeats }) => repeats)).toEqual([expected]);
});

test.each([
  ["synchronization", "error"],
  ["broadcast", "warning"],
])("the log of a follower that timed out shows whether it was still loading: %s", async (phase, severity) => {
  const files = {
    ...serverLog(
      3,
      ...leads(0, 3),
      [11, "Follower sid: 1 : info : zk1:2888:3888:participant"],
      [
        31,
        "Unexpected exception causing shutdown while sock still open",
        "java.net.SocketTimeoutException: Read timed out",
      ],
    ),
    ...serverLog(1, ...joins(10), [11, `Peer state changed: following - ${phase}`], notificationEntry(40, 2)),
  };
  const leaderLog = `${files["zk3.log"]}`.replace(
    /\[main(?=.* - (?:Follower sid|Unexpected))/g,
    "[LearnerHandler-/10.0.0.1:40000",
  );
  expect(await listed("follower-silent", { ...files, "zk3.log": leaderLog })).toMatchObject([
    { followers: [1], severity },
  ]);
});

testVariants(
  finding("cannot-follow", { cause: "unreachable", leader: 3, address: "zk3:2888" }),
  { refused: "not-leading" },
  { refused: "unknown" },
  { cause: "unresolved" },
  { cause: "other", reason: "" },
  { cause: "closed", repeats: true },
);
testVariants(
  finding("follower-silent", { followers: [2], late: false, mutual: false, ended: false }),
  { isLimitUnknown: true },
  { loading: true },
);
