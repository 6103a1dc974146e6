/** The report says what the lines show, and no more. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { broken, follows, looks, losesLeader, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

async function reportOf(files: Files, language = "en"): Promise<string> {
  const { out } = await run(["diagnose", ...Object.keys(files), "--lang", language], { files });
  return out.replace(/\s+/g, language === "en" ? " " : "");
}

const joins: LogEntry[] = [starts(0, 1), ...follows(10, 1, 3)];

describe("the log of one follower", () => {
  const commits = (at: number) =>
    logOf(1, [at, "Committing global session 0x100001a7a0f0000"]).replace(
      "main:Some",
      "CommitProcessor:1:LearnerSessionTracker",
    );
  const establishes = (at: number): LogEntry => [at, "Established session 0x100001a7a0f0000 with timeout 30000"];
  const release = (name: string): LogEntry => [0, `Server environment:zookeeper.version=${name}-1, built on 2020`];
  const withSession = { "zk1.log": logOf(1, ...joins, establishes(60)) };

  test.each<[string, Files]>([
    ["it commits a global session", { "zk1.log": logOf(1, ...joins) + commits(60) }],
    ["3.4 establishes a session", { "zk1.log": logOf(1, release("3.4.14"), ...joins, establishes(60)) }],
    ["it commits one after it lost a peer", { "zk1.log": logOf(1, ...joins, broken(50, 2, 1)) + commits(60) }],
    ["its zoo.cfg has no local sessions", { ...withSession, "zoo.cfg": cfg([1, 2, 3]) }],
  ])("shows a quorum if %s", async (_, files) => {
    const { verdict, service } = await diagnoseFiles(files);
    expect([verdict.kind, service.leader, service.following]).toEqual(["healthy", 3, [1]]);
  });

  test.each<[string, Files]>([
    ["it has no session", { "zk1.log": logOf(1, ...joins) }],
    ["the session may be local", withSession],
    ["it has since lost a peer", { "zk1.log": logOf(1, ...joins) + commits(60) + logOf(1, broken(61, 2, 1)) }],
    ["local sessions are enabled", { ...withSession, "zoo.cfg": cfg([1, 2, 3], "localSessionsEnabled=true") }],
    [
      "the session is from the election, and so read-only",
      { "zk1.log": logOf(1, release("3.4.14"), starts(0, 1), ...looks(1, 1), establishes(5), ...follows(10, 1, 3)) },
    ],
    [
      "the session is from an earlier leader",
      { "zk1.log": logOf(1, ...joins) + commits(60) + logOf(1, losesLeader(70), ...follows(70, 1, 2)) },
    ],
    [
      "it lost its leader",
      { "zk1.log": logOf(1, ...joins) + commits(60) + logOf(1, losesLeader(70), ...looks(70, 1)) },
    ],
  ])("shows no quorum if %s", async (_, files) => {
    expect((await diagnoseFiles(files)).service.isSeen).toBe(false);
  });

  test("shows the quorum but not the leader if it has only sessions", async () => {
    const files = { "zk1.log": commits(60) + commits(90) };
    expect((await diagnoseFiles(files)).verdict).toMatchObject({ doubt: { leader: null, hasQuorum: true } });
    expect(await reportOf(files)).toContain("the leader has a quorum. The input does not show which server leads.");
    expect(await reportOf(files, "zh-CN")).toContain("得到过半支持");
  });

  test.each([
    ["en", "Or also provide the logs of S2 and S3.", "Or provide the complete logs of all servers."],
    ["zh-CN", "或者同时提供S2、S3的日志。", "或者提供所有服务器的完整日志。"],
  ])(
    "is followed by a request for the other logs, by name if the members are known, in %s",
    async (language, named, all) => {
      const files = { "zk1.log": commits(60) + commits(90) };
      expect(await reportOf({ ...files, "zoo.cfg": cfg([1, 2, 3]) }, language)).toContain(named);
      expect(await reportOf(files, language)).toContain(all);
    },
  );
});

test("clients that disconnect are no exception in the election", async () => {
  const kindsAfter = async (exception: string) => {
    const thrown = [20, 23, 26].map((at): LogEntry => [at, "Unexpected exception", exception]);
    return (await diagnoseFiles({ "zk1.log": logOf(1, ...joins, ...thrown) })).findings.map(({ kind }) => kind);
  };
  const disconnect =
    "org.apache.zookeeper.server.ServerCnxn$EndOfStreamException: Unable to read additional data from client";
  expect(await kindsAfter(disconnect)).toEqual(["harmless"]);
  expect(await kindsAfter("java.lang.IllegalStateException: it broke")).toEqual(["unknown-error"]);
});

describe("a pasted error about damaged data", () => {
  const header = logOf(1, [0, "Unexpected exception, exiting abnormally"]).replace("myid:1", "myid:");
  const trace = (frame: string) => `java.io.IOException: CRC check failed\n\tat org.apache.zookeeper.server.${frame}\n`;
  const standalone = trace("ZooKeeperServerMain.runFromConfig(ZooKeeperServerMain.java:160)");
  const member = trace("quorum.QuorumPeerMain.runFromConfig(QuorumPeerMain.java:229)");

  test.each([
    [
      "a standalone server's logger",
      "restore",
      `${header.replace("Some", "ZooKeeperServerMain")}${trace("X.y(X.java:1)")}`,
    ],
    ["a standalone server's stack trace", "restore", header + standalone],
    ["that stack trace alone", "restore", standalone],
    ["a member's stack trace", "replace", header + member],
  ])("with %s gets the advice to %s", async (_, action, text) => {
    const { findings } = await diagnoseFiles({ "paste.log": text });
    expect(findings).toMatchObject([{ kind: "database", dataAdvice: { action } }]);
  });
});

test("a data directory that cannot be created does not prove a denied permission", async () => {
  const failsWith = (message: string) => ({
    "zk1.log": logOf(1, [0, "Unexpected exception, exiting abnormally", `java.io.IOException: ${message}`]),
  });
  const uncreated = failsWith("Unable to create data directory /srv/zk/version-2");
  expect((await diagnoseFiles(uncreated)).findings).toMatchObject([{ kind: "disk-failed", basis: "inferred" }]);
  expect(await reportOf(uncreated)).toContain("could not create its data directory. A missing permission is the like");
  expect(await reportOf(uncreated, "zh-CN")).toContain("无法创建数据目录");

  const denied = failsWith("/srv/zk/version-2/log.1 (Permission denied)");
  expect((await diagnoseFiles(denied)).findings).toMatchObject([{ kind: "disk-failed", basis: "observed" }]);
  expect(await reportOf(denied)).toContain("permission is denied.");
});

describe("read-only mode", () => {
  const begins = (at: number): LogEntry => [at, "Read-only server started"];
  const waits = (at: number): LogEntry[] => [
    refusedEntry(at, 2),
    refusedEntry(at, 3),
    [at + 20, "Notification time out: 25600 ms"],
  ];
  const filesOf = (...entries: LogEntry[]) => ({ "zoo.cfg": cfg([1, 2, 3]), "zk1.log": logOf(1, ...entries) });

  test("serves reads without a quorum", async () => {
    const files = filesOf(starts(0, 1), ...looks(1, 1), begins(3), ...waits(4));
    const report = await reportOf(files);
    expect(report).toContain("S1 accepts no writes.");
    expect(report).toContain("S1 still serves reads");
    expect(report).not.toMatch(/serves (?:no )?clients/);
    expect(await reportOf(files, "zh-CN")).toContain("S1处于只读模式");
  });

  test("ends with its election", async () => {
    const earlier = [starts(0, 1), ...looks(1, 1), begins(3), ...follows(10, 1, 3)];
    const report = await reportOf(filesOf(...earlier, starts(100, 1), ...looks(101, 1), ...waits(102)));
    expect(report).toContain("S1 serves no clients.");
    expect(report).not.toContain("read-only");
  });
});
