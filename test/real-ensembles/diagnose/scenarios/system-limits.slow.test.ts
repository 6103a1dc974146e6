/** Tests failures that are caused by the operating system, the JVM or a different ZooKeeper version. */
import { expect, test } from "vitest";
import { type LogEntry, logOf } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const diagnoseEntries = async (...entries: readonly LogEntry[]) =>
  (await diagnoseTexts({ "zk.log": logOf(1, ...entries) })).findings;

test("too many open files is reported instead of the listener errors that follow", async () => {
  const accept: LogEntry = [0, "Error accepting new connection: Too many open files"];
  const listen: LogEntry = [
    9,
    "Exception while listening to address zk1/10.0.0.1:3888",
    "java.net.SocketException: Too many open files (Accept failed)",
  ];
  expect((await diagnoseEntries(accept, listen)).map(({ kind }) => kind)).toEqual(["open-files"]);
  const end = "Severe unrecoverable error, from thread : LearnerCnxAcceptor-zk1/10.0.0.1:2888";
  const ended: LogEntry = [10, end, "java.net.SocketException: Too many open files (Accept failed)"];
  expect((await diagnoseEntries(accept, ended)).map(({ kind }) => kind)).toEqual(["open-files"]);
});

test("a leader's file limit explains why its followers time out", async () => {
  const leads = logOf(
    3,
    [0, "LEADING"],
    [1, "Have quorum of supporters, sids: [[2, 3],[2, 3]]; starting up and setting last processed zxid: 0x900000000"],
    [2, "Error accepting new connection: Too many open files"],
  );
  const tries: LogEntry[] = [10, 40, 70].flatMap((at): LogEntry[] => [
    [at, "FOLLOWING"],
    [at + 20, "Exception when following the leader", "java.net.SocketTimeoutException: Read timed out"],
    [at + 20, "LOOKING"],
  ]);
  const { findings } = await diagnoseTexts({ "zk3.log": leads, "zk1.log": logOf(1, ...tries) });
  expect(findings.map(({ kind }) => kind)).toEqual(["open-files"]);
});

test("the multi-address greeting of 3.6 is recognized in an older server's log", async () => {
  const said: LogEntry = [
    0,
    "Initial message parsing error!",
    "org.apache.zookeeper.server.quorum.QuorumCnxManager$InitialMessage$InitialMessageException: Got unrecognized protocol version -65535",
  ];
  expect(await diagnoseEntries(said)).toMatchObject([{ kind: "bad-greeting", speaks: "newer" }]);
});

test("an invalid configuration quotes the first line, which has the reason", async () => {
  const said: LogEntry = [
    0,
    "Invalid config, exiting abnormally",
    "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg",
    'Caused by: java.lang.NumberFormatException: For input string: "3888;2181"',
    "Invalid config, exiting abnormally",
  ];
  const [finding] = await diagnoseEntries(said);
  expect(finding).toMatchObject({ kind: "invalid-config", reason: 'For input string: "3888;2181"' });
  expect(finding?.evidence[0]?.line).toBe(1);
});

test.each([
  ["C:\toolszk-data\\myid", true],
  ["C: oolszk-data\\myid", true],
  ["C:\\zk-data\\myid", false],
  ["/var/lib/zookeeper/myid", false],
])("lost backslashes are detected in the path %j: %s", async (path, cut) => {
  const said: LogEntry = [0, "x", `Caused by: java.lang.IllegalArgumentException: ${path} file is missing`];
  expect(await diagnoseEntries(said)).toMatchObject([{ kind: "myid-missing", cut }]);
});

test.each([
  [
    'Exception in thread "main" java.lang.NoClassDefFoundError: org/apache/zookeeper/metrics/MetricsProvider',
    "aborted",
  ],
  ["#  SIGBUS (0x7) at pc=0x00007f2b1d0a1c3e, pid=1, tid=35", "ended"],
])("a JVM failure before any logging is reported: %s", async (line, kind) => {
  const { findings } = await diagnoseTexts({ "zk.out": `${line}\n` });
  expect(findings).toMatchObject([{ kind, reason: expect.stringMatching(/NoClassDefFoundError|SIGBUS/) }]);
});
