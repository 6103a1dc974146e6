/** Errors after which a server keeps running. Each is reported with its fix, unless another finding says more. */
import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { findingsOf, type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const summariseFindings = async (...logEntries: readonly LogEntry[]) =>
  (await diagnoseTexts({ "zk1.log": logOf(1, ...logEntries) })).findings.map((one) =>
    one.kind === "mishap" ? `${one.severity} ${one.what} ${one.about}`.trim() : one.kind,
  );

sampleEach([
  [[0, "Error writing next dynamic config file to disk: "], "members-unwritten"],
  [[0, "Error writing next dynamic config file to disk", "java.io.IOException: Read-only"], "members-unwritten"],
  [[0, "setLastSeenQuorumVerifier called with stale config 4. Current version: 7"], "members-stale"],
  [[0, "Failed to write new file /data/version-2/currentEpoch"], "epoch-unwritten /data/version-2/currentEpoch"],
  [[0, "problem reading snap file /d/snapshot.1", "java.io.EOFException"], "snapshot-damaged /d/snapshot.1"],
  [[0, "Unable to read txnlog from disk", "java.io.EOFException"], "log-damaged"],
  [[0, "Enough followers present. Perhaps the initTicks need to be increased."], "init-short"],
  [[0, "too many concurrent snapshots: org.a.SnapshotThrottleException: 11; maximum is 10"], "syncs-limited"],
  [[0, "Error occurred while purging.", "java.io.IOException: Permission denied"], "unpurged"],
  [[0, "User 'peer' not found in list of DIGEST-MD5 authenticateable users."], "user-unknown peer"],
  [[0, "cnxn.saslServer is null: cnxn object did not initialize its saslServer properly."], "no-login"],
  [[0, "Error from callback", "java.lang.RuntimeException: org.a.SSLContextException: No"], "keys-unread"],
  [[0, "Failed to create trust manager", "org.a.TrustManagerException: No such file"], "keys-unread"],
  [[0, "Watch key no longer valid, maybe the directory is inaccessible?"], "keys-unwatched"],
  [[0, "Could not refresh TGT for principal: zookeeper/zk1@EXAMPLE.ORG."], "login-ended"],
  [[0, "Could not renew TGT due to problem running shell command: 'kinit -R'. Exiting refresh thread."], "login-ended"],
  [[0, "Error in runLoop()", "java.nio.file.ClosedWatchServiceException"], "keys-unwatched"],
  [[0, "Unable to delete tmp file /d/version-2/currentEpoch.tmp"], "epoch-unwritten /d/version-2/currentEpoch"],
  [
    [0, "Problems loading org.example.Tickets", "java.lang.ClassNotFoundException"],
    "auth-unloaded org.example.Tickets",
  ],
  [[0, "Unexpected ensemble name: ensemble name: blue client ip: 10.1.1.1"], "ensemble-strange blue"],
  [[0, "Unable to truncate /d/version-2/log.300000001"], "log-uncut /d/version-2/log.300000001"],
  [
    [0, "Highest txn zxid 0x3 is not covering the snapshot digest zxid 0x9, which might lead to inconsistent state"],
    "log-short",
  ],
  [[0, "Committing 300000004 without seeing txn"], "proposal-missed"],
  [[0, "Committing 0x300000004, but next proposal is 0x300000003"], "proposal-missed"],
  [[0, "Got zxid 0x30000000b expected 0x300000009"], "proposal-missed"],
  [[0, "Message:Quota exceeded: /a [current bytes=9, hardByteLimit=8] Value:null"], "quota-exceeded /a"],
  [
    [0, "Skipping the processing of a partial / malformed response message sent by sid=3 (message length: 9)"],
    "vote-unread 3",
  ],
  [
    [0, "nextRefresh:Sun Nov 22 10:00:00 UTC 2026 is in the past: exiting refresh thread. Check clock sync between …"],
    "login-ended",
  ],
] as const)("a non-fatal error is reported as a warning: %s", async (said, expected) => {
  expect(await summariseFindings(said)).toEqual([`warning ${expected}`]);
});

test("a damaged file is a note if the server starts, and is part of the startup failure otherwise", async () => {
  const partial: LogEntry = [0, "Last transaction was partial."];
  const serves: LogEntry[] = [
    [1, "Starting quorum peer, myid=1"],
    [1, "FOLLOWING"],
    [2, "Peer state changed: following - broadcast"],
  ];
  expect(await summariseFindings(partial, ...serves)).toEqual(["note log-damaged"]);
  const log = logOf(1, partial, [0.1, "Unable to load database on disk"]);
  const { findings } = await diagnoseTexts({ "zk1.log": log });
  expect(findings).toMatchObject([{ kind: "database", problem: "cut-short" }]);
});

test("a common error is a note unless it is frequent", async () => {
  const unknown = "No authentication provider for scheme: jwt has ip digest ";
  for (const [text, what] of [
    [unknown, "auth-refused jwt"],
    ["Too busy to snap, skipping", "snapshots-skipped"],
  ] as const) {
    expect(await summariseFindings([0, text])).toEqual([`note ${what}`]);
    expect(await summariseFindings([0, text], [5, text], [9, text])).toEqual([`warning ${what}`]);
  }
  // The provider class that failed to load explains the unknown scheme.
  const unloaded: LogEntry = [0, "Problems loading org.example.Tickets"];
  expect(await summariseFindings(unloaded, [1, unknown], [2, unknown], [3, unknown])).toEqual([
    "warning auth-unloaded org.example.Tickets",
  ]);
  expect(await summariseFindings([0, "Quota exceeded: /a bytes=9 limit=8"])).toEqual(["note quota-exceeded /a"]);
});

test("a learner's first proposal and a repeated proposal are not a gap", async () => {
  for (const text of [
    "Got zxid 0x30000000b expected 0x1",
    "Got zxid 0x300000001 expected 0x200000009",
    "Got zxid 0x300000002 expected 0x300000009",
  ])
    expect(await summariseFindings([0, text])).toEqual([]);
});

test("clients that misread the responses of 3.9.0 to 3.9.2 are reported", async () => {
  const release = (text: string): LogEntry => [
    0,
    `Server environment:zookeeper.version=${text}-1234567, built on 2023-10-05 10:34 UTC`,
  ];
  const from = (seconds: number, port = 40000 + seconds): LogEntry => [
    seconds,
    `Connection request from old client /10.4.4.4:${port}; will be dropped if server is in r-o mode`,
  ];
  const often = [1, 2, 3, 4, 5].map((at) => from(at));
  expect(await summariseFindings(release("3.9.1"), ...often)).toEqual(["warning answer-misread 10.4.4.4"]);
  expect(await summariseFindings(release("3.9.1"), ...[1, 99, 200, 300, 400].map((at) => from(at)))).toEqual([
    "note answer-misread 10.4.4.4",
  ]);
  expect(await summariseFindings(release("3.9.3"), ...often)).toEqual([]);
  expect(await summariseFindings(release("3.8.4"), ...often)).toEqual([]);
});

test("a server without its own key cannot use TLS", async () => {
  const missing: LogEntry = [0, "zookeeper.ssl.quorum.keyStore.location not specified"];
  const fails: LogEntry = [
    1,
    "Cannot open secure channel to 2 at election address zk2/10.0.0.2:3888",
    "javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure",
  ];
  expect(await summariseFindings(missing, fails)).toEqual(["key-store"]);
  // A client needs no key store, and Java has a default trust store.
  expect(
    await summariseFindings(
      [0, "zookeeper.ssl.keyStore.location not specified"],
      [0, "zookeeper.ssl.quorum.trustStore.location not specified"],
    ),
  ).toEqual([]);
});

test("a server that is too old for its peers' connections is reported", async () => {
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, [0, "Invalid server id: -65536"]) });
  expect(findings).toMatchObject([{ kind: "bad-greeting", speaks: "much-newer" }]);
});

const toWindowsLineEndings = (text: string) => text.replace(/\n/g, "\r\n");
const plain = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n";

test("Windows line endings in zoo.cfg are found, also in the output of cat -A", async () => {
  expect(await findingsOf({ "zoo.cfg": toWindowsLineEndings(plain) })).toEqual(["warning line-ends [] zoo.cfg:1"]);
  expect(await findingsOf({ "zoo.cfg": plain.replace(/\n/g, "^M$\n") })).toEqual(["warning line-ends [] zoo.cfg:1"]);
  expect(await findingsOf({ "zoo.cfg": plain.replace(/\n/g, "$\n") })).toEqual([]);
  expect(await findingsOf({ "zookeeper.properties": toWindowsLineEndings(plain) })).toEqual([]);
  // Windows line endings are correct on Windows, which the drive letter indicates.
  expect(await findingsOf({ "zoo.cfg": toWindowsLineEndings(plain).replace("/data", "D:/zk") })).toEqual([]);
});
