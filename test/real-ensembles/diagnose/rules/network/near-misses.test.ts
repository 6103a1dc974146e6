import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import {
  looking,
  lostLeaderEntry,
  myidFiles,
  repeatedRefusals,
  serverLog,
  startEntry,
  stillLooking,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { composeFile, officialServices, serverLines } from "../../support/compose-builder.ts";
import { broken, leads, looks } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry, timedOutEntry } from "../../support/log-builder.ts";
import { works } from "../../support/long-logs.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { listProblems } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const log = (sid: number, ...entries: LogEntry[]) => ({ [`zk${sid}.log`]: logOf(sid, ...entries) });
const fiveServers = { "zoo.cfg": cfg([1, 2, 3, 4, 5]) };

/** The server is LOOKING for 20 seconds, and receives only the votes of `senders`. */
function hears(sid: number, senders: number[], ...more: LogEntry[]) {
  const votes = [0.2, 6, 12, 19].flatMap((seconds) => senders.map((sender) => notificationEntry(seconds, sender)));
  return log(sid, ...[...looks(0.1, sid), ...votes, stillLooking, ...more].sort(([a], [b]) => a - b));
}

/** Of the three zoo.cfg files, only that of `owner` has these ports for server `id`. */
function listsPorts(owner: number, id: number, ports = "2888:3999") {
  const config = threeServers.replace(`zk${id}:2888:3888`, `zk${id}:${ports}`);
  return { ...myidFiles(1, 2, 3), [`zk${owner}/zoo.cfg`]: config };
}

/** S1 does not hear S3. Server `sid` also logs `entries`. */
const missesThird = (sid = 1, ...entries: LogEntry[]) => ({
  ...hears(1, [1, 2]),
  ...hears(3, [1, 2, 3]),
  ...hears(sid, sid === 1 ? [1, 2] : [1, 2, 3], ...entries),
});
const missesBoth = (...ofThird: LogEntry[]) => ({
  ...missesThird(3, ...ofThird),
  ...hears(1, [1]),
  ...hears(2, [1, 2, 3]),
});
const dies = (thread: string): LogEntry => [
  1,
  `Thread Thread[${thread},5,main] died`,
  "java.lang.NullPointerException",
];
const ignores = (sid: number): LogEntry => [20, `Ignoring notification for non-cluster member sid ${sid} from sid 2`];
for (const sid of [1, 3]) {
  testExplains(
    "members-differ",
    "one-way",
    { ...missesThird(), ...listsPorts(sid, sid) },
    { ...missesThird(), ...listsPorts(2, 2) },
    { ...missesThird(), ...listsPorts(sid, sid, "2888:3888:observer") },
  );
  testExplains(
    "ended",
    "one-way",
    missesThird(sid, dies("WorkerSender")),
    missesThird(2, dies("WorkerSender")),
    missesThird(sid, dies("SyncThread")),
    missesThird(sid, [20, "Severe unrecoverable error, from thread : WorkerSender"], [20, "Exiting JVM with code 1"]),
  );
  testExplains("members-disagree", "one-way", missesThird(2, ignores(sid)), {
    ...missesBoth(),
    ...hears(2, [1, 2, 3], ignores(3)),
  });
}
const slowSnapshot: LogEntry = [20, "Snapshot taken in 95000 ms"];
testExplains("standstill", "one-way", missesThird(3, slowSnapshot), missesBoth(slowSnapshot));

/** S1 hears neither S2 nor S3, while `leader` waits with one follower, because S4 has changed its vote. */
function deserted(leader: number, follower: number) {
  const changedVote = notificationEntry(0.5, 4, "LOOKING", 6)[1].replace("my state:LOOKING", "my state:LEADING");
  const waits = log(
    leader,
    looking,
    ...[1, follower, 4].map((sid) => notificationEntry(0.1, sid, "LOOKING", leader)),
    [0.3, "LEADING"],
    [0.4, `Follower sid: ${follower} : info : zk${follower}:2888:3888:participant`],
    [0.5, changedVote],
    [20, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
    [20, "LOOKING"],
  );
  const all = [1, 2, 3, 4, 5];
  return { ...fiveServers, ...hears(1, [1, 4, 5]), ...hears(2, all), ...hears(3, all), ...waits };
}
testExplains("never-synchronised", "one-way", deserted(3, 2), deserted(3, 5), deserted(5, 2));

const readTimeout = (seconds: number) => lostLeaderEntry(seconds, "java.net.SocketTimeoutException: Read timed out");
const keepsOnly = (seconds: number, sids: string): LogEntry => [
  seconds,
  `Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [${sids}] ]`,
];
/** S2 loses its leader S3, which keeps S4. */
const splitsAt = (seconds: number) => ({
  ...fiveServers,
  ...log(2, readTimeout(seconds)),
  ...log(3, keepsOnly(seconds, "3, 4")),
});
testExplains(
  "partition",
  "unreachable",
  { ...splitsAt(0), ...log(4, ...repeatedRefusals(2)) },
  { ...splitsAt(0), ...log(4, ...repeatedRefusals(2, 3)) },
  { ...splitsAt(30), ...log(4, ...repeatedRefusals(2)) },
);
const afterSplit = (...heard: number[]) => ({
  ...fiveServers,
  ...hears(1, heard, readTimeout(0)),
  ...hears(2, [1, 2, 3], readTimeout(0)),
  ...hears(3, [1, 2, 3], keepsOnly(0, "3, 4")),
});
testExplains("partition", "one-way", afterSplit(1, 2), afterSplit(1));

const halves = { ...hears(1, [1, 2]), ...hears(2, [1, 2]), ...hears(3, [3, 4]), ...hears(4, [3, 4]) };
const halvesTwice = Object.fromEntries(
  Object.entries(halves).map(([file, text], index) => [
    file,
    text + logOf(index + 1, [21, "FOLLOWING"]) + text.replaceAll(" 10:", " 11:"),
  ]),
);
sampleEach([
  [
    "votes and a leader",
    { ...halves, ...hears(2, [1, 2], readTimeout(0)), ...hears(3, [3, 4], keepsOnly(0, "3, 4")) },
    [{ leader: null }],
  ],
  ["votes at two times", halvesTwice, []],
  ["two leaders", { ...splitsAt(0), ...log(1, readTimeout(600)), ...log(5, keepsOnly(600, "4, 5")) }, []],
])("a partition is left out only if votes show it and a leader's log does too: %s", async (_, logs, expected) => {
  const { findings, explained } = await diagnoseFiles({ ...fiveServers, ...logs });
  expect(findings.map(({ kind }) => kind)).toContain("partition");
  expect(explained.filter(({ kind }) => kind === "partition")).toMatchObject(expected);
});

const unknown = (host: string): LogEntry => [
  0,
  `Failed to resolve address: ${host}`,
  `java.net.UnknownHostException: ${host}`,
];
const ownNameUnknown: LogEntry = [1, "Exception while listening", "java.net.SocketException: Unresolved address"];
testExplains(
  "cannot-bind",
  "unresolved",
  log(1, unknown("alpha"), ownNameUnknown),
  { ...log(1, unknown("alpha")), ...log(2, ownNameUnknown) },
  log(1, unknown("alpha"), [1, "Exception while listening", "java.net.BindException: Address already in use"]),
  log(1, unknown("alpha"), unknown("beta"), ownNameUnknown),
  serverLog(1, unknown("zk3"), ownNameUnknown),
);
const misspelled = composeFile(officialServices({ ZOO_SERVERS: serverLines().replace("zk3", "zk9") }));
testExplains(
  "no-such-host",
  "unresolved",
  { ...misspelled, ...log(1, unknown("zk9")) },
  { ...misspelled, ...log(1, unknown("zk2"), unknown("zk9")) },
);

const refusals = log(1, ...repeatedRefusals(3));
const timeouts = log(1, timedOutEntry(0, 3), timedOutEntry(20, 3), timedOutEntry(40, 3));
const refusalsWhileRunning = { ...refusals, ...log(3, ...leads(0, 3), works(60)) };
const onLoopback = (prompt: string) => terminal(`${prompt} ss -ltn`, "LISTEN 0 50 127.0.0.1:3888 *:*");
testExplains(
  "loopback",
  "unreachable",
  { ...onLoopback("$"), ...refusals },
  { ...onLoopback("$"), ...timeouts },
  { ...onLoopback("[root@zk2 ~]#"), ...refusals },
);
const withSetting = (sid: number, line = "server.x=zk4:2888:3888") => ({
  ...myidFiles(1, 2, 3),
  [`zk${sid}/zoo.cfg`]: cfg([1, 2, 3], line),
});
testExplains(
  "bad-server-line",
  "unreachable",
  { ...withSetting(3), ...refusals },
  { ...withSetting(2), ...refusals },
  { ...withSetting(3), ...timeouts },
  { ...withSetting(3), ...refusalsWhileRunning },
);
const badSwitchIn = (version: string) => ({
  ...withSetting(3, "sslQuorum=yes"),
  ...log(1, [0, `Server environment:zookeeper.version=${version}`], ...repeatedRefusals(3)),
});
// Version 3.5 starts despite the value.
testExplains("misread-value", "unreachable", badSwitchIn("3.8.4"), badSwitchIn("3.5.9"));
testExplains(
  "members-differ",
  "unreachable",
  { ...listsPorts(3, 3), ...refusals },
  { ...listsPorts(2, 2), ...refusals },
  { ...listsPorts(3, 3), ...timeouts },
);
testExplains(
  "members-differ",
  "unreachable",
  { ...listsPorts(1, 3), ...refusalsWhileRunning },
  { ...listsPorts(1, 3), ...refusals },
);
const configs = (...texts: string[]) => Object.fromEntries(texts.map((text, index) => [`conf${index}/zoo.cfg`, text]));
const [withoutThird, thirdObserves] = [cfg([1, 2]), cfg([1, 2], "server.3=zk3:2888:3888:observer")];
testExplains(
  "members-differ",
  "unreachable",
  { ...configs(threeServers, withoutThird, withoutThird), ...refusals },
  { ...configs(threeServers, withoutThird, withoutThird), ...refusalsWhileRunning },
  { ...configs(threeServers, withoutThird), ...refusals },
  { ...configs(threeServers, cfg([1, 3]), cfg([1, 3])), ...refusals },
  { ...configs(...Array(4).fill(threeServers), ...Array(3).fill(thirdObserves)), ...refusals },
);

const drops = [1, 5, 15].map(
  (seconds): LogEntry => [seconds, "Have smaller server identifier, so dropping the connection: (3, 1)"],
);
const notCalledBack = hears(1, [1], ...drops);
const ownWildcard = { "zk1/zoo.cfg": threeServers.replace("zk1:", "0.0.0.0:"), "zk1/myid": "1\n" };
testExplains(
  "members-differ",
  "wildcard-address",
  { ...listsPorts(3, 1), ...notCalledBack },
  { ...listsPorts(2, 1), ...notCalledBack },
  { ...listsPorts(3, 1), ...ownWildcard },
);
testExplains(
  "duplicate-sid",
  "wildcard-address",
  { ...myidFiles(1, 1, 3), ...notCalledBack },
  { ...myidFiles(1, 2, 2), ...notCalledBack },
  { ...myidFiles(1, 1, 3), ...ownWildcard },
);
const cannotFollow = log(2, [1, "FOLLOWING"], lostLeaderEntry(5, "java.net.ConnectException: Connection refused"));
const olderLeader = log(2, [1, "Proposed leader epoch 0x1 is less than our accepted epoch 0x2"]);
testExplains(
  "cannot-follow",
  "wildcard-address",
  { ...ownWildcard, ...cannotFollow },
  { ...ownWildcard, ...olderLeader },
);

test("a follower's failure does not hide that a server on 0.0.0.0 is never called back", async () => {
  const problems = await listProblems({ ...ownWildcard, ...cannotFollow, ...notCalledBack });
  expect(problems).toEqual(["error wildcard-address", "error cannot-follow"]);
});

const closedByThird = serverLog(1, looking, broken(1, 3, 1), broken(2, 3, 1), broken(3, 3, 1), stillLooking);
for (const [kind, entry] of [
  ["bad-greeting", [1, "Invalid server id: -65536"]],
  ["out-of-memory", [1, "Unexpected exception", "java.lang.OutOfMemoryError: Java heap space"]],
] as const)
  testExplains(kind, "ends-at-once", { ...closedByThird, ...log(3, entry) }, { ...closedByThird, ...log(2, entry) });

const oneWay = finding("one-way", { peer: 3, peers: [3], mutual: false });
const refused = finding("unreachable", { peer: 3, peers: [3], cause: "refused", peerRuns: false });
const suspected = finding("wildcard-address", { peer: 3, peers: [3], proven: false });
const configured = finding("wildcard-address", { peer: null, peers: [], severity: "note" });
testWording(oneWay, ["a firewall or NAT blocks the election port in either direction"], { isHeard: true });
testWording(configured, ["S1 has 0.0.0.0 as its own election address"], suspected);
testWording(finding("firewalled", { ports: [3888] }), ["没有开放端口"], { ports: [] });
testWording(finding("loopback", { addresses: ["zk1/127.0.1.1:3888"] }), ["不指向 127.0.1.1"], {
  addresses: ["localhost/127.0.0.1:3888"],
});

test("only the peer that closed three connections is named", async () => {
  const closed = [broken(1, 2, 1), broken(2, 2, 1), broken(3, 3, 1), broken(4, 3, 1), broken(5, 3, 1)];
  const files = serverLog(1, startEntry(0, 1), ...looks(0, 1), notificationEntry(0.1, 1), ...closed, stillLooking);
  expect(await listed("ends-at-once", files)).toMatchObject([{ peers: [3] }]);
});

test.each([
  ["timeouts to its host", 2, { severity: "error", callers: [1], peers: [2] }],
  ["timeouts to another host", 3, { severity: "warning", callers: [] }],
])("a firewall is blamed only for connections that it can block: %s", async (_, peer, expected) => {
  const files = {
    ...terminal("[root@zk2 ~]# firewall-cmd --list-ports", "2181/tcp"),
    ...serverLog(1, timedOutEntry(0, peer), timedOutEntry(20, peer), timedOutEntry(40, peer)),
  };
  expect(await listed("firewalled", files)).toMatchObject([expected]);
});

testWording({ ...refused, address: "zk3:3888" }, ["If S3 is running, check that S3 listens on zk3:3888"], {
  cause: "timeout",
});

testVariants(finding("one-way", { mutual: false, silentMs: null }), { silentMs: 30_000 });
testVariants(
  finding("firewalled", { ports: [2888], callers: [2], peers: [1] }),
  { ports: [] },
  { peers: [] },
  { callers: [] },
);
testVariants({ ...refused, cause: "timeout" }, { unwalled: true }, { pinged: "all" }, { pinged: "none" });
testVariants(
  finding("loopback", { addresses: ["zk1/127.0.1.1:3888"] }),
  { addresses: ["/127.0.0.1:3888"] },
  { reached: ["10.0.0.1"] },
  { unlisted: true },
);
