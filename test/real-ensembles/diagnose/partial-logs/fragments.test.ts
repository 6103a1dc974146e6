/** Tests excerpts of a few lines from the middle of a log. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";

const refusal = "java.net.ConnectException: Connection refused";

async function diagnoseLines(...logEntries: readonly LogEntry[]) {
  const { code, out } = await run(["diagnose", "zk.log", "--json"], { files: { "zk.log": logOf(1, ...logEntries) } });
  const { findings } = JSON.parse(out) as { findings: { kind: string }[] };
  return { code, kinds: findings.map(({ kind }) => kind), out };
}

describe("a problem that must last ten seconds in a complete log", () => {
  test.each<[string, LogEntry]>([
    ["unreachable", refusedEntry(0, 3)],
    [
      "unresolved",
      [0, "Cannot open channel to 3 at election address zk3.prod:3888", "java.net.UnknownHostException: zk3.prod"],
    ],
    [
      "client-ahead",
      [
        0,
        "Refusing session request for client /10.0.0.9:4 as it has seen zxid 0x300000001 our last zxid is 0x200000009 client must try another server",
      ],
    ],
  ])("is reported immediately in an excerpt: %s", async (kind, said) => {
    expect(await diagnoseLines(said)).toMatchObject({ code: 1, kinds: [kind] });
  });

  test("is not reported immediately if the excerpt starts with an election, or a client is only a few writes ahead", async () => {
    const begun = await diagnoseLines([0, "New election. My id = 1, proposed zxid=0x0"], refusedEntry(0.1, 3));
    expect(begun).toMatchObject({ code: 4, kinds: ["harmless"] });
    const lag =
      "Refusing session request for client /10.0.0.9:4 as it has seen zxid 0x200000010 our last zxid is 0x200000009 client must try another server";
    expect(await diagnoseLines([0, lag])).toMatchObject({ code: 4, kinds: [] });
  });
});

test("notification timeouts show that a server is LOOKING, even if the log starts later", async () => {
  const waits: LogEntry[] = [12_800, 25_600, 51_200].map((ms, at) => [at * 20, `Notification time out: ${ms} ms`]);
  const { code, kinds } = await diagnoseLines(...waits);
  expect({ code, kinds }).toEqual({ code: 1, kinds: ["no-quorum"] });
  const { out } = await run(["diagnose", "zk.log"], { files: { "zk.log": logOf(1, ...waits) } });
  expect(out).toContain("S1 has been looking for a leader for 46 s");
  expect(out.replace(/\s+/g, " ")).toContain("Only the logs of the other servers can show whether there is a leader");
});

test("no quorum size is stated if an excerpt may not name all members", async () => {
  const lost: LogEntry = [
    0,
    "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [1],[1] ]",
  ];
  const { out } = await run(["diagnose", "zk.log"], { files: { "zk.log": logOf(1, lost) } });
  expect(out).toContain("lost its quorum");
  expect(out).not.toMatch(/are needed|a quorum needs|no leader can be elected/);
});

test("excerpts from two servers that cannot reach each other give one finding", async () => {
  const away = (to: number): LogEntry => [
    to,
    `Cannot open channel to ${to} at election address /10.0.0.${to}:3888`,
    "java.net.NoRouteToHostException: No route to host",
  ];
  const text = logOf(1, away(2)) + logOf(2, away(1));
  const { out } = await run(["diagnose", "both.txt"], { files: { "both.txt": text } });
  expect(out).toMatch(/^S1 and S2 cannot reach each other: /m);
});

describe("log lines without a server id, such as Kafka's", () => {
  const kafka = (...lines: readonly string[]) =>
    lines.map((line) => (line.startsWith("java.") ? line : `[2026-11-22 10:00:01,703] WARN ${line}`)).join("\n");
  const reportOf = async (text: string, ...options: string[]) => {
    const { code, out } = await run(["diagnose", "server.log", ...options], { files: { "server.log": `${text}\n` } });
    return { code, out: out.replace(/\s+/g, " ") };
  };
  const unresolved = kafka(
    "Cannot open channel to 2 at election address kafka-2.local:3888 (org.apache.zookeeper.server.quorum.QuorumCnxManager)",
    "java.net.UnknownHostException: kafka-2.local",
  );

  test("are reported for an unnamed server", async () => {
    const { code, out } = await reportOf(unresolved);
    expect(code).toBe(1);
    expect(out).toContain("A server cannot reach S2: the host name kafka-2.local does not resolve.");
    expect(out).toContain(
      "Correct server.2 in zoo.cfg on the server, or correct the host's entry in /etc/hosts or DNS.",
    );
    const chinese = await reportOf(unresolved, "--lang", "zh");
    expect(chinese.out).toContain("某台服务器连不上 S2");
    expect(out + chinese.out).not.toMatch(/S-\d/);
  });

  test("have no server id in JSON", async () => {
    const { out } = await reportOf(unresolved, "--json");
    expect(JSON.parse(out)).toMatchObject({ looked: { servers: [] }, findings: [{ kind: "unresolved", sids: [] }] });
  });

  test("take the id from a thread name", async () => {
    const slow =
      "fsync-ing the write ahead log in SyncThread:3 took 5122ms which will adversely effect operation latency.";
    expect((await reportOf(kafka(`${slow} (org.apache.zookeeper.server.persistence.FileTxnLog)`))).out).toContain(
      "The disk of S3 is slow",
    );
  });

  test("belong to two servers if they are in two files, unless the files agree to the millisecond", async () => {
    const kindsWith = async (other: string) => {
      const files = { "a.log": `${unresolved}\n`, "b.log": `${other}\n` };
      const { out } = await run(["diagnose", "a.log", "b.log", "--json"], { files });
      return (JSON.parse(out) as { findings: { kind: string }[] }).findings.map(({ kind }) => kind);
    };
    expect(await kindsWith(unresolved.replace(/,\d{3}/, ",777"))).toEqual(["unresolved"]);
    expect(await kindsWith(unresolved)).toEqual(["unresolved", "log-copy"]);
  });
});

test("an id that comes only from a file name never shows a duplicate id", async () => {
  const line = (time: string, message: string) =>
    `[2026-11-22 10:${time},000] WARN ${message} (org.apache.zookeeper.X)\n`;
  const log = ["00:00", "00:30", "01:00"]
    .map((time) => `${line(time, "Cannot open channel to 3 at election address zk3/10.0.0.3:3888")}${refusal}\n`)
    .join("");
  const calls = [1, 2].map(
    (id) => `${line("01:10", `Cannot open channel to ${id} at election address zk/10.0.0.1:3888`)}${refusal}\n`,
  );
  for (const files of [
    { "zookeeper-1.log.1": log, "zookeeper-1.log.2": log.replaceAll(":00,000", ":05,000") },
    { "zookeeper-1.log": log + calls.join("") },
  ]) {
    const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
    expect(JSON.parse(out)).toMatchObject({ looked: { servers: [] }, findings: [{ kind: "unreachable", sids: [] }] });
  }
});

test("file names that count from 0 are pod names, whose server ids count from 1", async () => {
  const line =
    "[2026-11-22 10:00:01,703] WARN Too many connections from /10.0.0.9 - max is 60 (org.apache.zookeeper.server.NIOServerCnxnFactory)\n";
  const sids = async (...names: string[]) => {
    const files = Object.fromEntries(names.map((name) => [name, line]));
    const { out } = await run(["diagnose", ...names, "--json"], { files });
    return (JSON.parse(out) as { looked: { servers: number[] } }).looked.servers;
  };
  expect(await sids("zookeeper-0.log", "zookeeper-2.log")).toEqual([1, 3]);
  expect(await sids("zookeeper-1.log", "zookeeper-2.log")).toEqual([1, 2]);
});

test("losing the leader without a logged reason is reported only if it happens often", async () => {
  const lost = (at: number): LogEntry[] => [
    [at, "Exception when following the leader"],
    [at, "PeerState set to LOOKING"],
  ];
  expect(await diagnoseLines(...lost(0), ...lost(7200))).toMatchObject({ code: 4, kinds: [] });
  const often = [0, 1, 2, 3].flatMap((time) => lost(7200 * time));
  expect(await diagnoseLines(...often)).toMatchObject({ code: 1, kinds: ["leader-lost"] });
});

slowTest("refusals at startup are harmless in a log with only warnings, unless they continue", async () => {
  const begins: LogEntry = [0, "maxCnxns is not configured, using default value 0."];
  expect(await diagnoseLines(begins, refusedEntry(0.2, 2), refusedEntry(2, 2))).toMatchObject({
    code: 4,
    kinds: ["harmless"],
  });
  expect(await diagnoseLines(begins, refusedEntry(0.2, 2), refusedEntry(60, 2))).toMatchObject({
    code: 1,
    kinds: ["unreachable"],
  });
});

test("a server whose log has no election messages still counts as a member", async () => {
  const waits: LogEntry[] = [400, 25_600].map((ms, at) => [at * 30, `Notification time out: ${ms} ms`]);
  const files = {
    "a.log": logOf(1, [0, "LOOKING"], refusedEntry(0.1, 2), ...waits),
    "b.log": logOf(3, [1, "caught end of stream exception"], [31, "caught end of stream exception"]),
  };
  const { out } = await run(["diagnose", "a.log", "b.log", "--json"], { files });
  const { findings, looked, service } = JSON.parse(out) as Diagnosis;
  expect(findings[0]).toMatchObject({ kind: "no-quorum", missing: [{ sid: 2 }, { sid: 3 }] });
  expect({ servers: looked.servers, unlogged: service.unlogged }).toEqual({ servers: [1, 3], unlogged: [2] });
});

test("a LearnerHandler exception does not show a recent election", async () => {
  const broken: LogEntry = [0, "Unexpected exception in LearnerHandler: ", "java.io.EOFException"];
  const { out } = await run(["diagnose", "a.log", "--json"], { files: { "a.log": logOf(2, broken, [10, broken[1]]) } });
  expect((JSON.parse(out) as Diagnosis).verdict).toMatchObject({ kind: "undecided", doubt: { why: "no-states" } });
});

test("peer state messages are enough to identify the leader", async () => {
  const phases = (...names: string[]): LogEntry[] => names.map((name, at) => [at / 10, `Peer state changed: ${name}`]);
  const follows = phases("looking", "following", "following - synchronization - diff", "following - broadcast");
  const quorum: LogEntry = [
    0.2,
    "Have quorum of supporters, sids: [[1, 3],[1, 3]]; starting up and setting last processed zxid: 0x500000000",
  ];
  const leads = [...phases("looking", "leading"), quorum, [0.3, "Peer state changed: leading - broadcast"] as const];
  const all = { "zk1.log": logOf(1, ...follows), "zk2.log": logOf(2, ...follows), "zk3.log": logOf(3, ...leads) };
  const { code, out } = await run(["diagnose", ...Object.keys(all), "--json"], { files: all });
  expect([code, (JSON.parse(out) as Diagnosis).service.leader]).toEqual([0, 3]);
});

test("an unreachable peer explains the lost quorum of a two-server ensemble", async () => {
  const lost: LogEntry = [
    0,
    "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [1] ]",
  ];
  const files = { "zk1.log": logOf(1, lost, [0.1, "LOOKING"], refusedEntry(0.2, 2)), "zoo.cfg": cfg([1, 2]) };
  const { out } = await run(["diagnose", "zk1.log", "zoo.cfg", "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: { kind: string; explained?: true }[] };
  expect(findings.flatMap(({ kind, explained }) => (explained ? [] : [kind]))).toEqual([
    "unreachable",
    "tiny-ensemble",
  ]);
});

describe("in a sorted log, which has all exceptions at the end", () => {
  const sorted = async (...logs: readonly string[]) => {
    const lines = logs.flatMap((log) => log.split("\n").filter(Boolean)).sort();
    const { out } = await run(["diagnose", "all.log", "--json"], { files: { "all.log": `${lines.join("\n")}\n` } });
    const { findings } = JSON.parse(out) as { findings: { kind: string; sids: number[]; explained?: true }[] };
    return findings.flatMap(({ kind, sids, explained }) => (explained ? [] : [`${kind} ${sids}`]));
  };
  const broken = (sid: number) => logOf(sid, [1, `Connection broken for id 4, my id = ${sid}`, refusal]);
  const others = [2, 3].map(broken);

  test("a server that exited because of a full disk is still reported", async () => {
    const said = "Severe unrecoverable error, from thread : SyncThread:1";
    const full = logOf(1, [0.5, said, "java.io.IOException: No space left on device", "\tat A.b(A.java:1)"]);
    expect(await sorted(full, ...others)).toEqual(["disk-failed 1"]);
  });

  test("a detached exception belongs to no server, and is reported once", async () => {
    const below = ["a.ConfigException: Error processing /zoo.cfg", "Caused by: a.SomeException: myid file is missing"];
    const missing = logOf(1, [0.5, "Invalid config, exiting abnormally", ...below]).replace("[myid:1]", "[myid:]");
    expect(await sorted(missing, ...others)).toEqual(["myid-missing "]);
  });
});

describe("grep output from a healthy restart is inconclusive", () => {
  const folder = `${import.meta.dirname}/../../../../fixtures/logs/follower-restarts`;
  const logs = [1, 2, 3].map((id) => [`zookeeper-${id}.log`, readFileSync(`${folder}/zookeeper-${id}.log`, "utf8")]);

  sampleEach([/leader/i, /notification/i])("for the pattern %s", async (sought) => {
    const files = Object.fromEntries(
      logs.map(([name, text = ""]) => [
        name,
        `${text
          .split("\n")
          .filter((line) => sought.test(line))
          .join("\n")}\n`,
      ]),
    );
    const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
    expect(code).toBe(4);
    expect(JSON.parse(out)).toMatchObject({ findings: [], verdict: { doubt: { why: "excerpt" } } });
  });
});
