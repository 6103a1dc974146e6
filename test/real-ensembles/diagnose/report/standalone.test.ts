/** What the report says of a standalone server, whose log Kafka often shares. */
import { describe, expect, test } from "vitest";
import { blocksToMarkdown } from "../../../../src/core/render/markdown.ts";
import { buildDiagnosisBlocks } from "../../../../src/real-ensembles/diagnose/report/render-report.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import type { LogEntry } from "../support/log-builder.ts";
import { day, runsAlone, slowWrite, startsAlone, withoutId, works } from "../support/long-logs.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

async function reportOf(files: Files, language: "en" | "zh-CN" = "en"): Promise<string> {
  const blocks = buildDiagnosisBlocks(await diagnoseFiles(files), diagnoseMessagesOf(language));
  expect(blocks).not.toEqual([]);
  return blocksToMarkdown(blocks);
}

async function problemsOf(files: Files): Promise<string[]> {
  const { findings } = await diagnoseFiles(files);
  return findings.filter(({ severity }) => severity !== "note").map(({ severity, kind }) => `${severity} ${kind}`);
}

const clientLog = (...entries: LogEntry[]) =>
  withoutId(...entries).replaceAll("[myid:] - WARN  [main:Some@1]", "WARN org.apache.zookeeper.ClientCnxn");
const serves: LogEntry[] = [...startsAlone(0), [0, "binding to port 0.0.0.0/0.0.0.0:2181"], works(1), works(60)];
const connects = (at: number): LogEntry => [
  at,
  "Session establishment complete on server localhost/127.0.0.1:2181, session id = 0x10000c40001, negotiated timeout = 18000",
];
const accepted = (at: number): LogEntry => [
  at,
  "Socket connection established, initiating session, client: /127.0.0.1:40000, server: localhost/127.0.0.1:2181",
];
const refused = (at: number, session = "0x10000c40000"): LogEntry => [
  at,
  `Session ${session} for server localhost/127.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.`,
  "java.net.ConnectException: Connection refused",
];

describe("the opening", () => {
  const stopped =
    "The server may have stopped: it served at 2026-01-05 00:01:00, but a client's connection was refused at 00:10:00.";

  slowTest("says when the server last served", async () => {
    const files = { "zookeeper.out": withoutId(...serves) };
    expect((await diagnoseFiles(files)).standalone).toEqual({ servedAt: "2026-01-05 00:01:00,000" });
    expect(await reportOf(files)).toMatch(/No problem found.* The server served until at least 2026-01-05 00:01:00\./);
    expect(await reportOf(files, "zh-CN")).toContain("至少到 2026-01-05 00:01:00 还在提供服务。");
  });

  test("says nothing of a start that has not served yet", async () => {
    expect(
      (await diagnoseFiles({ "zookeeper.out": withoutId(...serves, ...startsAlone(900)) })).standalone,
    ).toBeUndefined();
  });

  test("does not claim that the server still runs when a new client is refused later", async () => {
    const files = { "zookeeper.out": withoutId(...serves), "app.log": clientLog(refused(600, "0x0")) };
    expect(await problemsOf(files)).toEqual(["error client-cut-off"]);
    expect(await reportOf(files)).toContain("If the server still runs,");
  });

  test("does not claim that the server still runs when a new client times out later", async () => {
    const [at, closing] = refused(600, "0x0");
    const client = clientLog([at, closing, "java.net.ConnectException: Connection timed out"]);
    expect(await reportOf({ "zookeeper.out": withoutId(...serves), "app.log": client })).toContain(
      "If its host is still up,",
    );
  });

  slowTest("says that the server may have stopped if its client was refused later", async () => {
    const files = { "zookeeper.out": withoutId(...serves), "app.log": clientLog(refused(600)) };
    expect((await diagnoseFiles(files)).verdict.kind).toBe("healthy");
    expect(await reportOf(files)).toContain(stopped);
    expect(await reportOf(files)).not.toContain("No problem found");
    expect(await reportOf(files, "zh-CN")).toContain("服务器可能已经停止");
  });

  test("says so if the client is refused again after a connection", async () => {
    const client = clientLog(refused(600), accepted(610), refused(620));
    expect(await reportOf({ "zookeeper.out": withoutId(...serves), "app.log": client })).toContain(stopped);
  });

  test("says so beside a warning too", async () => {
    const files = { "zookeeper.out": withoutId(...serves, slowWrite(70)), "app.log": clientLog(refused(600)) };
    expect(await problemsOf(files)).toEqual(["warning slow-disk"]);
    expect(await reportOf(files)).toContain(stopped);
  });

  sampleEach([
    ["before the last service", [refused(30)]],
    ["and then got a session", [refused(600), connects(610)]],
    ["and then got a connection", [refused(600), accepted(610)]],
  ])("does not say so if the client was refused %s", async (_, entries) => {
    const files = { "zookeeper.out": withoutId(...serves), "app.log": clientLog(...entries) };
    expect(await reportOf(files)).not.toContain("may have stopped");
  });
});

describe("a client", () => {
  const beside = (...entries: LogEntry[]) => ({
    "zookeeper.out": withoutId(...serves),
    "app.log": clientLog(...entries),
  });

  test("that never had a session is cut off", async () => {
    expect(await problemsOf(beside(refused(600, "0x0")))).toEqual(["error client-cut-off"]);
  });

  test("whose session expired is not cut off", async () => {
    const expired: LogEntry = [
      600,
      "Request failed",
      "org.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired for /jobs",
    ];
    expect(await problemsOf(beside(expired))).toEqual([]);
  });

  const paused = (at: number, ms: number): LogEntry => [
    at,
    `Client session timed out, have not heard from server in ${ms}ms for session id 0x10000c40000`,
  ];

  sampleEach<[string, number, LogEntry[], string]>([
    ["a minute later", 660, [], "error"],
    ["two days later", 2 * day, [], "past"],
    ["a minute after a shorter pause", 2 * day, [paused(2 * day - 60, 400_000)], "error"],
  ])("that was paused, and has a session %s", async (_, at, later, state) => {
    const { findings, verdict } = await diagnoseFiles({
      "server.log.1": withoutId(...serves) + clientLog(paused(600, 950_000), ...later),
      "server.log": withoutId(works(at)) + clientLog(connects(at)),
    });
    const pauses = findings.filter(({ kind }) => kind === "client-log");
    expect(pauses.map(({ past, severity }) => (past ? "past" : severity))).toEqual([state]);
    expect(verdict.kind).toBe(state === "past" ? "healthy" : "problems");
  });
});

describe("a start", () => {
  const portTaken = (at: number): LogEntry[] => [
    ...startsAlone(at),
    [at, "binding to port 0.0.0.0/0.0.0.0:2181"],
    [at, "Unexpected exception, exiting abnormally", "java.net.BindException: Address already in use"],
    [at, "Exiting JVM with code 1"],
  ];

  test.each([
    ["two hours", 7200, "warning cannot-bind"],
    ["two days", 2 * day, "error cannot-bind"],
  ])("that finds its port taken %s after the last service", async (_, at, problem) => {
    const log = withoutId(...serves, ...portTaken(at)).replace(/WARN (?=.*exiting abnormally)/, "ERROR");
    expect(await problemsOf({ "server.log": log })).toEqual([problem]);
  });

  test("that was denied its folder is over at the next good start", async () => {
    const denied = withoutId(
      ...startsAlone(0),
      [
        1,
        "Unable to access datadir, exiting abnormally",
        "org.apache.zookeeper.server.persistence.FileTxnSnapLog$DatadirException: Unable to create data directory /data/version-2",
      ],
      [1, "Exiting JVM with code 3"],
    );
    const failed = { "zookeeper-app-server-ash.out": denied };
    expect(await problemsOf(failed)).toEqual(["error disk-failed"]);
    expect(await problemsOf({ ...failed, "zookeeper-root-server-ash.out": withoutId(...runsAlone(120)) })).toEqual([]);
  });

  sampleEach([
    ["ash", "ash.lan", []],
    ["ash", "birch", ["error stand-alone"]],
    ["zk.east.example", "zk.west.example", ["error stand-alone"]],
  ])("on %s and a later one on %s", async (one, other, problems) => {
    const logOn = (host: string, at: number) =>
      withoutId([at, `Server environment:host.name=${host}`], ...runsAlone(at));
    const files = {
      [`zookeeper-app-server-${one}.out`]: logOn(one, 0),
      [`zookeeper-app-server-${other}.out`]: logOn(other, day),
    };
    expect(await problemsOf(files)).toEqual(problems);
  });
});

test.each([
  ["before any session is another protocol", "0x0", false],
  ["in a session is too long a request", "0x10000c40000", true],
])("a long packet %s", async (_, session, isReported) => {
  const rejected = (at: number): LogEntry => [
    at,
    `Close of session ${session}`,
    "java.io.IOException: Len error. A message from /127.0.0.1:33962 with advertised length of 50331667 is either a malformed message or too large to process (length is greater than jute.maxbuffer=1048575)",
  ];
  const { findings } = await diagnoseFiles({ "zookeeper.out": withoutId(...serves, ...[70, 71, 72].map(rejected)) });
  expect(findings.some(({ kind }) => kind === "too-long")).toBe(isReported);
});
