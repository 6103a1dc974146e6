/** Tests servers that stall for minutes, followers that a leader loses, and the detection of which timeout expired. */
import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const findProblems = async (files: Readonly<Record<string, string>>) =>
  (await diagnoseTexts(files)).findings.filter(({ severity }) => severity !== "note");

describe("a server that stalls", () => {
  const quits: LogEntry = [
    0,
    "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]",
  ];
  const waits = [60, 120, 180, 240].map((at): LogEntry => [at, "Notification time out: 60000"]);

  test.each([
    ["as it reads its transaction logs", [240, "fastForwardFromEdits elapsed 230000ms"], 230_000],
    ["as it shuts down", [240, "LOOKING"], null],
  ] as const)("%s explains why another server has no quorum", async (_, back, dataMs) => {
    const found = await findProblems({ "zk2.log": logOf(2, ...waits), "zk3.log": logOf(3, quits, back) });
    expect(found.map(({ kind }) => kind)).toEqual(["standstill"]);
    expect(found[0]).toMatchObject({ sids: [3], ms: 240_000, dataMs, left: true });
  });

  sampleEach([
    ["1200345 txns loaded in 95000 ms"],
    ["Snapshot taken in 95000 ms"],
    ["Snapshot loaded in 95000 ms, highest zxid is 0x100000001, digest is 1371985504"],
  ])("is reported for %s, but not if that took only seconds", async (text) => {
    const log = (said: string) => ({ "zk1.log": logOf(1, [0, "LOOKING"], [1, said], [2, "FOLLOWING"]) });
    expect(await findProblems(log(text))).toMatchObject([{ kind: "standstill", severity: "warning", dataMs: 95_000 }]);
    expect(await findProblems(log(text.replace("95000", "15000")))).toEqual([]);
  });
});

test("followers that a leader loses are named by their addresses", async () => {
  const broken = "Unexpected exception causing shutdown while sock still open";
  const loses = (at: number, address: string, cause: string): LogEntry[] => [
    [at, broken, cause],
    [at, `******* GOODBYE /${address} ********`],
  ];
  const timeout = "java.net.SocketTimeoutException: Read timed out";
  const silent = logOf(2, ...loses(0, "10.0.0.1:4001", timeout), ...loses(1, "10.0.0.3:4002", timeout));
  expect(await findProblems({ "zk2.log": silent })).toMatchObject([
    { kind: "follower-silent", sids: [2], followers: [], hosts: ["10.0.0.1", "10.0.0.3"] },
  ]);
});

test("connections that close together are lost followers, unless they repeat like a health check", async () => {
  const ended = (at: number, address: string): LogEntry[] => [
    [at, "Unexpected exception causing shutdown while sock still open", "java.io.EOFException"],
    [at, `******* GOODBYE /${address} ********`],
  ];
  const reportOf = async (...said: LogEntry[]) => {
    const { code, out } = await run(["diagnose", "a.log", "--json"], { files: { "a.log": logOf(2, ...said) } });
    const { findings } = JSON.parse(out) as { findings: { kind: string; hosts?: string[] }[] };
    return { code, hosts: findings.flatMap(({ hosts = [] }) => hosts) };
  };
  const both = [...ended(0, "10.0.0.1:4001"), ...ended(1, "10.0.0.3:4002")];
  expect(await reportOf(...both)).toEqual({ code: 1, hosts: ["10.0.0.1", "10.0.0.3"] });
  const checks = [0, 5, 10, 15].flatMap((at) => [...ended(at, "10.0.0.8:4001"), ...ended(at + 1, "10.0.0.9:4002")]);
  expect(await reportOf(...checks)).toEqual({ code: 4, hosts: [] });
});

test("a peer that accepts a connection but does not connect back is not reported as down", async () => {
  const drops = (sid: number) => `Have smaller server identifier, so dropping the connection: (${sid}, 1)`;
  const log = logOf(1, [0, "Notification time out: 60000"], [0, drops(2)], [1, drops(3)]);
  expect(await findProblems({ "zk1.log": log })).toMatchObject([
    {
      kind: "no-quorum",
      missing: [
        { sid: 2, why: "mute" },
        { sid: 3, why: "mute" },
      ],
    },
  ]);
});

describe("in a log without state messages", () => {
  test("two lines of one failure count once", async () => {
    const timeout = "java.lang.InterruptedException: Timeout while waiting for epoch to be acked by quorum";
    const ends = (at: number): LogEntry[] => [
      [at, "Unexpected exception", timeout],
      [at + 0.001, "Shutdown called", "java.lang.Exception: shutdown Leader! reason: Forcing shutdown"],
    ];
    const countOf = async (...said: LogEntry[]) => (await findProblems({ "zk3.log": logOf(3, ...said) }))[0]?.count;
    expect(await countOf(...ends(0))).toBe(1);
    expect(await countOf(...ends(0), ...ends(30))).toBe(2);
  });

  test.each([
    ["registerWithLeader(Learner.java:276)", "cannot-follow"],
    ["syncWithLeader(Learner.java:410)", "cannot-follow"],
    ["readPacket(Learner.java:156)", "leader-silent"],
  ])("the stack trace shows which limit expired: %s", async (called, kind) => {
    const frames = [
      "java.net.SocketInputStream.read(SocketInputStream.java:141)",
      `org.apache.zookeeper.server.quorum.Learner.${called}`,
    ];
    const below = ["java.net.SocketTimeoutException: Read timed out", ...frames.map((one) => `\tat ${one}`)];
    const log = logOf(
      1,
      [0, "Exception when following the leader", ...below],
      [0.001, "shutdown called", "java.lang.Exception: shutdown Follower"],
    );
    expect(await findProblems({ "zk1.log": log })).toMatchObject([{ kind, sids: [1] }]);
  });
});
