/** Servers that are started from one installation write to one file. */

import { expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { broken, follows, leads, looks, losesLeader, rejoins, starts } from "../support/ensemble-logs.ts";
import { type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";

/** Kafka's layout shows neither the id nor the thread. */
const inKafkaLayout = (...entries: readonly LogEntry[]) =>
  logOf(0, ...entries).replace(
    /^(\S+ \S+) \[myid:0\] .*? - (?!WARN)(.*)$/gm,
    "[$1] INFO $2 (org.apache.zookeeper.server.Some)",
  );
/** Since 3.8, only the name of a thread may show the id. */
const onThread = (thread: string, ...entries: readonly LogEntry[]) =>
  logOf(0, ...entries).replaceAll("[myid:0] - WARN  [main:", `[myid:] - WARN  [${thread}:`);
const ofPeer = (sid: number, ...entries: readonly LogEntry[]) => onThread(`QuorumPeer[myid=${sid}]`, ...entries);

const begins = (seconds: number, sid: number): LogEntry[] => [
  starts(seconds, sid),
  [seconds, "tickTime set to 2000"],
  [seconds, `${sid} is accepting connections now, my election bind port: /127.0.0.1:388${sid}`],
  [seconds + 1, "LOOKING"],
  [seconds + 1, `New election. My id = ${sid}, proposed zxid=0x0`],
];
const threeStarts: LogEntry[] = [
  ...begins(0, 1),
  ...begins(5, 2),
  [7, "FOLLOWING"],
  [7, "LEADING"],
  ...begins(10, 3),
  [12, "FOLLOWING"],
];
const timeout: LogEntry = [
  20,
  "Unexpected exception in LearnerHandler: ",
  "java.net.SocketTimeoutException: Read timed out",
];
const diskFull: LogEntry = [20, "Severe unrecoverable error, exiting", "java.io.IOException: No space left on device"];

async function diagnose(file: string, text: string) {
  const { out, err } = await run(["diagnose", file, "--json"], { files: { [file]: text } });
  return { ...(JSON.parse(out) as Diagnosis), err };
}

test("a shared file whose lines name no server is inconclusive, and the report says why", async () => {
  const files = { "server.log": inKafkaLayout(...threeStarts) };
  const { verdict, service, findings, err } = await diagnose("server.log", files["server.log"]);
  expect(verdict).toEqual({ kind: "undecided", doubt: { why: "shared", files: ["server.log"] } });
  expect({ findings, missing: service.missing }).toEqual({ findings: [], missing: [] });
  expect(err).toContain("S1, S2 and S3 write to this file at the same time");
  expect((await run(["diagnose", "server.log"], { files })).out).toContain("ZOO_LOG_DIR");
  expect((await run(["diagnose", "server.log", "--lang", "zh"], { files })).out).toContain("ZOO_LOG_DIR");
});

test.each([
  ["follower-silent", timeout],
  ["disk-failed", diskFull],
])("a fault without an id is reported, but not for the server that started last: %s", async (kind, fault) => {
  const { findings, service } = await diagnose("server.log", inKafkaLayout(...threeStarts, fault));
  expect(findings).toMatchObject([{ kind, sids: [] }]);
  expect(service.missing).toEqual([]);
});

test("a server that is started again with another id does not share its file", async () => {
  const log = inKafkaLayout(...begins(0, 1), ...begins(5, 2), ...begins(10, 1), [12, "FOLLOWING"], diskFull);
  const { findings, err } = await diagnose("server.log", log);
  expect(findings).toContainEqual(expect.objectContaining({ kind: "disk-failed", sids: [1] }));
  expect(err).toBe("");
});

test("logs that are only concatenated keep their servers", async () => {
  const [first, second] = [
    inKafkaLayout(...begins(0, 1), [9, "FOLLOWING"]),
    inKafkaLayout(...begins(5, 2), [9, "LEADING"]),
  ];
  const { findings, err } = await diagnose("server.log", first + second + inKafkaLayout(diskFull));
  expect(findings).toContainEqual(expect.objectContaining({ kind: "disk-failed", sids: [2] }));
  expect(err).toBe("");
});

const mixedWithIds = [
  ...[1, 2, 3].map((sid) => ofPeer(sid, starts(0, sid))),
  ...[1, 2, 3].map((sid) => ofPeer(sid, ...looks(1, sid))),
  ofPeer(3, ...leads(2, 3)),
  ...[1, 2].map((sid) => ofPeer(sid, ...follows(2, sid, 3))),
].join("");

test("mixed lines that all have an id are diagnosed as usual", async () => {
  expect(await diagnose("all.log", mixedWithIds)).toMatchObject({
    verdict: { kind: "healthy" },
    service: { leader: 3 },
    err: "",
  });
});

test("a collector's timestamp does not make the rest of a long message a line without an id", async () => {
  const log = (mixedWithIds + ofPeer(1, diskFull)).replace(/^(?=.)/gm, "2026-11-22T10:00:30.000000000Z ");
  expect(await diagnose("all.log", log)).toMatchObject({ findings: [{ kind: "disk-failed", sids: [1] }], err: "" });
});

slowTest("among lines with ids, a leader's thread belongs to the leader, and other threads to no server", async () => {
  const ofLeader = await diagnose("all.log", mixedWithIds + onThread("LearnerHandler-/127.0.0.1", timeout));
  expect(ofLeader.findings).toMatchObject([{ kind: "follower-silent", sids: [3] }]);

  const ofAny = await diagnose("all.log", mixedWithIds + onThread("Snapshot Thread", diskFull));
  expect(ofAny.findings).toMatchObject([{ kind: "disk-failed", sids: [] }]);
  expect(ofAny.err).toContain("a line without a server id counts for none of them");
});

test("a leader's thread belongs to no server while two servers lead", async () => {
  const twoLead = mixedWithIds + ofPeer(2, ...looks(5, 2), ...leads(6, 2));
  const { findings, explained } = await diagnose("all.log", twoLead + onThread("LearnerHandler-/127.0.0.1", timeout));
  expect([...findings, ...(explained ?? [])].filter(({ kind }) => kind === "follower-silent")).toMatchObject([
    { sids: [] },
  ]);
});

test("an unknown error without an id does not leave mixed lines healthy", async () => {
  const error = onThread("Snapshot Thread", [20, "Something odd has happened"]).replace("WARN ", "ERROR");
  const routine = onThread("main", [3, "My election bind port: /127.0.0.1:3881"]);
  const { findings } = await diagnose("all.log", mixedWithIds + routine + error);
  expect(findings).toMatchObject([{ kind: "unknown-error" }]);
});

test("the output of zkServer.sh is shared if a second server appears in it without a start", async () => {
  const overwritten = logOf(3, starts(0, 3), ...looks(1, 3)) + logOf(1, ...follows(2, 1, 2));
  const { verdict } = await diagnose("zookeeper-ops-server-laptop.out", overwritten);
  expect(verdict).toMatchObject({ doubt: { why: "shared" } });
  expect((await diagnose("pasted.log", overwritten)).err).toBe("");
});

test("a shared output of zkServer.sh that shows every role is still healthy", async () => {
  const { verdict, err } = await diagnose("zookeeper.out", mixedWithIds);
  expect(verdict.kind).toBe("healthy");
  expect(err).toContain("may overwrite each other's lines");
});

test("a shared output of zkServer.sh still names a leader that is losing its followers", async () => {
  const ofHandler = (...entries: LogEntry[]) =>
    logOf(1, ...entries).replaceAll("[main:", "[LearnerHandler-/10.0.0.3:40000:");
  const log =
    logOf(3, starts(0, 3), ...looks(1, 3), ...follows(2, 3, 1)) +
    logOf(1, ...leads(2, 1)) +
    ofHandler(
      [3, "Follower sid: 3 : info : 10.0.0.3:2888:3888:participant"],
      [30, "Unexpected exception causing shutdown while sock still open", "java.io.EOFException"],
      [30, "******* GOODBYE /10.0.0.3:40000 ********"],
    );
  const { verdict, err } = await diagnose("zookeeper.out", log);
  expect(verdict).toMatchObject({ doubt: { why: "one-view", leader: 1 } });
  expect(err).toContain("may overwrite each other's lines");
});

test.each([
  ["goes back after it", 3, true],
  ["does not show its end", 9, false],
])("the first block of zkServer.sh's output, if the time %s", async (_, seconds, keepsRoles) => {
  const log = inKafkaLayout(...begins(0, 3), [8, "LEADING"], [seconds, "FOLLOWING"], ...begins(10, 1).slice(-1));
  const { out } = await run(["explain", "zookeeper.out"], { files: { "zookeeper.out": log } });
  expect(out.includes("S3 is LEADING")).toBe(keepsRoles);
});

test.each([[["explain"]], [["explain", "--full"]], [["trace", "-f", "table"]]])(
  "%j does not say that there is no leader if the roles have no id",
  async (command) => {
    const { out } = await run([...command, "server.log"], { files: { "server.log": inKafkaLayout(...threeStarts) } });
    expect(out.split("\n")[0]).toMatch(/logs do not show/);
  },
);

test("if some roles have no id, a replaced leader is not called silent, and its overlap gets no duration", async () => {
  const log = [
    ofPeer(1, ...leads(1, 1)),
    ofPeer(2, ...follows(1, 2, 1)),
    ofPeer(3, ...follows(1, 3, 1)),
    ofPeer(2, ...follows(10, 2, 3)),
    ofPeer(3, ...leads(10, 3)),
    onThread("QuorumPeer", [10.6, "LOOKING"]),
    ofPeer(1, ...looks(10.8, 1)),
  ].join("");
  const { out } = await run(["explain", "zookeeper.out"], { files: { "zookeeper.out": log } });
  const text = out.replace(/\s+/g, " ");
  expect(text).toContain("For a while, S1 and S3 were LEADING");
  expect(text).toContain("S1 still LEADING at that time");
});

const listProblems = async (text: string) =>
  (await diagnose("server.log", text)).findings
    .filter(({ severity }) => severity !== "note")
    .map(({ severity, kind }) => `${severity} ${kind}`);
const took = (seconds: number): LogEntry => [seconds, "FOLLOWING - LEADER ELECTION TOOK - 40 MS"];
const rejects = (seconds: number): LogEntry => [
  seconds,
  "Exception causing close of session 0x0: ZooKeeperServer not running",
];
const at = (times: readonly number[], entry: (seconds: number) => LogEntry) => times.map(entry);
const boots = (seconds: number): LogEntry => [seconds, "maxCnxns is not configured, using default value 0."];
const blocked: LogEntry = [200, "Command ruok is not executed because it is not in the whitelist."];
const noEpoch = "java.lang.InterruptedException: Timeout while waiting for epoch from quorum";

sampleEach<[string, LogEntry[]]>([
  ["repeated-elections", at([20, 21, 22, 23, 24], took)],
  ["stopped-outside", at([30, 60, 90, 120, 150], boots)],
  ["command-blocked", [...at([30, 60, 90, 120, 150], boots), blocked]],
  ["never-synchronised", at([20, 40, 60], (seconds) => [seconds, "Unexpected exception", noEpoch])],
])("lines without an id show the error %s only in the log of one server", async (kind, entries) => {
  expect(await listProblems(inKafkaLayout(...entries))).toContain(`error ${kind}`);
  expect(await listProblems(inKafkaLayout(...threeStarts, ...entries))).not.toContain(`error ${kind}`);
});

slowTest("a server whose votes have no id is not said to get none", async () => {
  const losses = at([13, 14, 15], (seconds) => broken(seconds, 2, 1));
  expect(await listProblems(inKafkaLayout(...looks(11, 1), refusedEntry(12, 2), ...losses))).toContain(
    "error ends-at-once",
  );
  expect(await listProblems(inKafkaLayout(...threeStarts, ...losses))).toEqual([]);
});

slowTest("lines with an id count for their server, although other lines of the file have none", async () => {
  const elections = [20, 40, 60, 80].flatMap((seconds) => [
    ofPeer(3, ...leads(seconds, 3)),
    ...[1, 2].map((sid) => ofPeer(sid, losesLeader(seconds), ...follows(seconds, sid, 3))),
  ]);
  const text = mixedWithIds + onThread("NIOWorkerThread-1", rejects(3)) + elections.join("");
  const { findings, err } = await diagnose("server.log", text);
  expect(err).toContain("a line without a server id counts for none of them");
  expect(findings).toMatchObject([{ kind: "repeated-elections", sids: [1, 2, 3] }]);
});

test("rejected clients without an id count only if they outlast the last election", async () => {
  const rejections = [...threeStarts, ...at([20, 25, 30, 35], rejects), took(36)];
  expect(await listProblems(inKafkaLayout(...rejections, rejects(37)))).toEqual([]);
  expect(await listProblems(inKafkaLayout(...rejections, ...at([37, 47], rejects)))).toEqual(["error not-serving"]);
});

test("if the roles have no id, a request thread is replaced when any election ends", async () => {
  const dies: LogEntry = [
    20,
    "Severe unrecoverable error, from thread : SyncThread:3",
    "java.io.IOException: it broke",
  ];
  expect(await listProblems(inKafkaLayout(...threeStarts, took(13), dies))).toEqual(["error ended"]);
  expect(await listProblems(inKafkaLayout(...threeStarts, dies, took(21)))).toEqual([]);
});

const failsToStart = onThread("main", [
  20,
  "Invalid config, exiting abnormally",
  "Caused by: java.lang.IllegalArgumentException: /data/myid file is missing",
]);
const restarts = onThread("main", starts(30, 1)) + ofPeer(1, ...rejoins(31, 1, 3));

sampleEach([
  ["is over once a member has started, and all serve", restarts, []],
  ["stays if no member has started since", "", ["error myid-missing"]],
  ["stays if a member does not serve", restarts + ofPeer(2, ...looks(40, 2)), ["error myid-missing"]],
])("a failed start without an id %s", async (_, later, problems) => {
  expect(await listProblems(mixedWithIds + failsToStart + later)).toEqual(problems);
});
