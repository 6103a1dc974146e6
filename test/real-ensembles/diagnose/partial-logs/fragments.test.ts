/** Tests excerpts of a few lines from the middle of a log. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../cli/fake-io.ts";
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
