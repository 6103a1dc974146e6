/** Tests input as it appears in bug reports: a few pasted lines around the fault, often with start script output. */
import { describe, expect, test } from "vitest";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { cfg, findingsOf, type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const findKinds = async (text: string) =>
  (await diagnoseTexts({ "zookeeper-1.log": text })).findings.map(({ kind }) => kind);

/** Returns the findings of the `diagnose` command, which also checks how each log ends. */
async function runDiagnose(files: Record<string, string>): Promise<Finding[]> {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return (JSON.parse(out) as { findings: Finding[] }).findings;
}

describe("an error from a start script", () => {
  const start = logOf(1, [0, "Starting quorum peer, myid=1"], [1, "LOOKING"]);
  const missing = logOf(1, [
    0,
    "Invalid config, exiting abnormally",
    "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg",
    "Caused by: java.lang.IllegalArgumentException: /data/myid file is missing",
  ]);

  test.each([
    ["/usr/bin/configure.sh: line 30: /data/myid: Permission denied", "disk-failed"],
    ["mkdir: cannot create directory '/data/version-2': Read-only file system", "disk-failed"],
    ["keytool error: java.io.IOException: keystore password was incorrect", "key-store"],
    ["/conf/java.env: line 2: syntax error: unexpected end of file", "aborted"],
  ])("is reported unless the server starts anyway: %s", async (line, kind) => {
    expect(await findKinds(`Preparing\n${line}\n`)).toEqual([kind]);
    // If the script continues and the server starts, the error is not a fault.
    expect(await findKinds(`Preparing\n${line}\n${start}`)).toEqual([]);
  });

  test("hides the missing file that results from it", async () => {
    expect(await findKinds(`configure.sh: line 30: /data/myid: Permission denied\n${missing}`)).toEqual([
      "disk-failed",
    ]);
    expect(await findKinds(missing)).toEqual(["myid-missing"]);
  });
});

describe("a follower that cannot connect to its leader", () => {
  const tries = (cause: string, ...more: LogEntry[]) =>
    logOf(
      1,
      ...[0, 1, 2].map(
        (at): LogEntry => [
          at,
          `Unexpected exception, tries=${at}, remaining init limit=9${at}00, connecting to zk3/10.0.0.3:2888`,
          cause,
        ],
      ),
      ...more,
    );

  test("is reported after two attempts, but not after one", async () => {
    const lines = tries("java.net.ConnectException: Connection refused").split("\n");
    const afterAttempts = (count: number) => runDiagnose({ "zk1.log": `${lines.slice(0, 2 * count).join("\n")}\n` });
    expect(await afterAttempts(2)).toMatchObject([{ kind: "cannot-follow", count: 2 }]);
    expect(await afterAttempts(1)).not.toContainEqual(expect.objectContaining({ kind: "cannot-follow" }));
  });

  test("is reported even before it gives up", async () => {
    const refusal = await runDiagnose({ "zk1.log": tries("java.net.ConnectException: Connection refused") });
    expect(refusal).toMatchObject([{ kind: "cannot-follow", cause: "unreachable", sids: [1], count: 3 }]);
    const shut = await runDiagnose({
      "zk1.log": tries("javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake"),
    });
    expect(shut).toMatchObject([{ kind: "cannot-follow", cause: "tls" }]);
  });

  test("is not reported if it connects in the end", async () => {
    const log = tries("java.net.ConnectException: Connection refused", [
      3,
      "Getting a diff from the leader 0x100000001",
    ]);
    expect(await findKinds(log)).toEqual([]);
  });
});

test("the reason for a rejected certificate comes from the log of the rejecting server", async () => {
  const alert = "javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown";
  const opened: LogEntry = [0, "Cannot open secure channel to 2 at election address zk2/10.0.0.2:3888", alert];
  const refusal: LogEntry = [
    0,
    "Failed to verify hostname: 10-0-0-1.pod.local",
    "javax.net.ssl.SSLPeerUnverifiedException: Certificate for <10-0-0-1.pod.local> doesn't match any of the subject alternative names: [zk1]",
  ];
  const both = await diagnoseTexts({ "zk1.log": logOf(1, opened), "zk2.log": logOf(2, refusal) });
  expect(both.findings).toMatchObject([{ kind: "tls", problem: "name", sids: [1], peers: [2] }]);
  expect(both.findings[0]?.evidence.map(({ file }) => file)).toEqual(["zk1.log", "zk2.log"]);
  const one = await diagnoseTexts({ "zk2.log": logOf(2, refusal) });
  expect(one.findings).toMatchObject([{ kind: "tls", problem: "name", sids: [2], peers: [] }]);
  const other = await diagnoseTexts({ "zk1.log": logOf(1, opened) });
  expect(other.findings).toMatchObject([{ kind: "tls", problem: "refused" }]);
});

test("a data error at the exit of a standalone server is a database finding", async () => {
  const log = logOf(1, [
    0,
    "Unexpected exception, exiting abnormally",
    "java.io.IOException: No snapshot found, but there are log entries. Something is broken!",
  ]);
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([
    { kind: "database", problem: "no-snapshot" },
  ]);
});

test("an exception is read below a log line that has no timestamp", async () => {
  const log = `zk-1 fails with\n\n Unexpected exception, exiting abnormally\njava.lang.RuntimeException: My id 2 not in the peer list\n${logOf(2, [0, "Exiting JVM with code 1"])}`;
  expect(await findingsOf({ "zk2.log": log })).toEqual(["error not-in-list [2] zk2.log:3"]);
});

test("exceptions are read although a log viewer inserted its own lines", async () => {
  const log = logOf(1, [0, "LOOKING"], refusedEntry(0, 2), refusedEntry(20, 2)).replaceAll("\n", "\n I \n");
  const { findings } = await diagnoseTexts({ "zk1.log": log, "zoo.cfg": cfg([1, 2, 3]) });
  expect(findings[0]).toMatchObject({ kind: "no-quorum", missing: [{ sid: 2, why: "refused" }, { sid: 3 }] });
});

test("a one-way link is reported only for the server that receives nothing", async () => {
  const wait: LogEntry[] = [0, 60, 120].map((at) => [at, "Notification time out: 60000 ms"]);
  const two = logOf(2, notificationEntry(0, 3), notificationEntry(60, 3), notificationEntry(120, 3));
  const { findings } = await diagnoseTexts({ "zk2.log": two, "zk3.log": logOf(3, ...wait) });
  expect(findings).toMatchObject([{ kind: "one-way", sids: [3], peers: [2], mutual: false }]);
});

test("the startup errors of container images are classified", async () => {
  const said = async (line: string) => (await diagnoseTexts({ "zk1.log": `Preparing\n${line}\n` })).findings;
  expect(await said("Command [/usr/local/bin/dub path /var/lib/zookeeper/data writable] FAILED !")).toMatchObject([
    { kind: "disk-failed", problem: "denied" },
  ]);
  expect(await said("Error executing 'postInstallation': EROFS: read-only file system, utime '/x'")).toMatchObject([
    { kind: "disk-failed", problem: "read-only" },
  ]);
  expect(await said("zookeeper 11:38:55.88 ERROR ==> The variable ZOO_X is wrong.")).toMatchObject([
    { kind: "aborted", reason: "The variable ZOO_X is wrong" },
  ]);
});

test("a zoo.cfg mistake and the startup error that it causes are one finding", async () => {
  const log = logOf(1, [
    0,
    "Invalid config, exiting abnormally",
    "org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg",
    'Caused by: java.lang.NumberFormatException: For input string: "5 # ticks"',
  ]);
  const broken = cfg([1, 2, 3]).replace("syncLimit=5", "syncLimit=5 # ticks");
  expect(await findingsOf({ "zk1.log": log, "zoo.cfg": broken })).toEqual([
    "error misread-value [] zoo.cfg:3 zk1.log:1",
  ]);
  expect(await findingsOf({ "zk1.log": log, "zoo.cfg": cfg([1, 2, 3]) })).toEqual([
    "error invalid-config [1] zk1.log:1",
  ]);
});

test("the same mistake in several lines or servers is one finding", async () => {
  const lines = [1, 2, 3].map((id) => `server.${id}=2001:db8::${id}:2888:3888`);
  expect((await diagnoseTexts({ "zoo.cfg": cfg([], ...lines) })).findings).toMatchObject([
    { kind: "bad-server-line", keys: ["server.1", "server.2", "server.3"] },
  ]);
  const broken = (sid: number) => logOf(sid, [0, "Unable to load database on disk", "java.io.EOFException"]);
  expect(await findingsOf({ "zk1.log": broken(1), "zk2.log": broken(2) })).toEqual([
    "error database [1,2] zk1.log:1 zk2.log:1",
  ]);
});

test("a connection to the server's own id and a digest mismatch are each reported", async () => {
  const own = logOf(2, [0, "Connection broken for id 2, my id = 2, error = ", "java.io.EOFException"]);
  expect(await findingsOf({ "zk2.log": own })).toEqual(["error duplicate-sid [2] zk2.log:1"]);
  const digest = logOf(2, [
    0,
    "First digest mismatch on txn: 1,2,3,4,1, , expected digest is 2,5 , actual digest is 6, ",
  ]);
  expect(await findingsOf({ "zk2.log": digest })).toEqual(["error digest [2] zk2.log:1"]);
});

test("a log line is read if a mail program wrapped it before the message", async () => {
  const line = "> 2026-11-22 10:00:00,101 [myid:2] - WARN  [QuorumPeer[myid=2]/0.0.0.0:2181:QuorumCnxManager@584]\n";
  const text = `Hi,\n${line}> - Cannot open channel to 3 at election address zk3/10.0.0.3:3888\n> java.net.NoRouteToHostException: No route to host\n`;
  const [one] = await runDiagnose({ "mail.txt": text });
  expect(one).toMatchObject({ kind: "unreachable", sids: [2], cause: "no-route", evidence: [{ line: 3 }] });
});

test("a log line is read wherever a mail program wrapped it", async () => {
  const message = [
    0,
    "Exception when following the leader",
    "java.io.IOException: Leaders epoch, 4 is less than accepted epoch, 6",
  ];
  const lines = logOf(3, [
    ...message,
    "        at o.a.z.server.quorum.Learner.registerWithLeader(Learner.java:458)",
  ] as LogEntry).split("\n");
  const quoted = (text: string) => text.replace(/^(?=.)/gm, "> ");
  expect(await findingsOf({ "mail.txt": lines.join("\n") })).toEqual(["error cannot-follow [3] mail.txt:1"]);
  // The evidence points to the line on which the message begins.
  const known = expect.stringMatching(/^error cannot-follow \[3\] mail\.txt:[12]$/);
  for (const [at, line] of lines.slice(0, 2).entries()) {
    for (const { index } of line.slice(0, -1).matchAll(/(?<=.{45}) (?=\S)/g)) {
      const text = lines.with(at, `${line.slice(0, index)}\n${line.slice(index + 1)}`).join("\n");
      for (const mail of [text, quoted(text)]) expect(await findingsOf({ "mail.txt": mail }), mail).toEqual([known]);
    }
  }
});

test("a grep command is not treated as a log line", async () => {
  const asked = '$ kubectl logs zk-0 | grep "Unable to load database on disk" | tail -n1';
  const found =
    "2026-11-22 10:00:00,806 ERROR Unable to load database on disk (org.apache.zookeeper.server.quorum.QuorumPeer) [main]";
  const { out } = await run(["diagnose", "paste.txt"], { files: { "paste.txt": `${asked}\n${found}\n` } });
  expect(out).toContain("the files cannot be read.\n  paste.txt:2 ");
});

test("a port that Docker cannot publish is reported as in use", async () => {
  const line =
    "ERROR: for zookeeper  Cannot start service zookeeper: Bind for 0.0.0.0:2181 failed: port is already allocated";
  expect(await runDiagnose({ "up.log": `Creating zookeeper ... error\n${line}\n` })).toMatchObject([
    { kind: "cannot-bind", port: "client", address: "0.0.0.0:2181", why: "in-use" },
  ]);
});

test("transaction logs in the snapshot folder are reported as mixed up", async () => {
  const thrown =
    "org.apache.zookeeper.server.persistence.FileTxnSnapLog$SnapDirContentCheckException: Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct.";
  const log = logOf(1, [0, "Unexpected exception, exiting abnormally", thrown]);
  expect(await runDiagnose({ "zk1.log": log })).toMatchObject([{ kind: "database", problem: "mixed-up" }]);
});

test("a listener that exits because its name does not resolve is one finding", async () => {
  const log = logOf(
    1,
    [0, "Exception while listening", "java.net.SocketException: Unresolved address"],
    [
      3,
      "As I'm leaving the listener thread, I won't be able to participate in leader election any longer: zk1.prod:3888",
    ],
  );
  expect(await runDiagnose({ "zk1.log": log })).toMatchObject([
    { kind: "cannot-bind", port: "election", why: "unresolved" },
  ]);
});

test("a log that ends during startup is inconclusive", async () => {
  const log = logOf(1, [0, "Reading configuration from: /conf/zoo.cfg"], [1, "Empty contextPath"]);
  const { out, code } = await run(["diagnose", "zk1.log", "--json"], { files: { "zk1.log": log } });
  expect([code, JSON.parse(out).verdict]).toEqual([4, { kind: "undecided", doubt: { why: "starting" } }]);
});
