/** Tests other protocols on ZooKeeper's ports, and TLS failures between servers. */
import { expect, test } from "vitest";
import { detectProtocol } from "../../../../../src/real-ensembles/diagnose/parse/foreign-traffic.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const diagnoseLines = async (...logEntries: readonly LogEntry[]) =>
  (await diagnoseTexts({ "zk.log": logOf(1, ...logEntries) })).findings;

test.each<[string, 4 | 8, ReturnType<typeof detectProtocol>]>([
  ["1195725856", 4, "http"],
  ["1347375956", 4, "http"],
  ["369296129", 4, "tls"],
  ["1397966893", 4, "ssh"],
  ["1936028015", 4, "text"],
  ["1586112601866174465", 8, "tls"],
  ["5135603447297300564", 8, "http"],
  ["6559049", 4, undefined],
  ["-65536", 8, undefined],
  ["0x1", 4, undefined],
])("the number %s of %i bytes is %s", (number, bytes, speech) => {
  expect(detectProtocol(number, bytes)).toBe(speech);
});

test.each<[string, LogEntry]>([
  ["3.4", [0, "Exception causing close of session 0x0: Len error 1195725856"]],
  [
    "3.8",
    [
      0,
      "Close of session 0x0",
      "java.io.IOException: Len error. A message from /10.0.0.9:51428 with advertised length of 1195725856 is either a malformed message or too large to process (length is greater than jute.maxbuffer=1048575)",
    ],
  ],
])("HTTP on the client port is not blamed on jute.maxbuffer: %s", async (_, said) => {
  const [finding, ...others] = await diagnoseLines(said);
  expect(others).toEqual([]);
  expect(finding).toMatchObject({ kind: "other-protocol", speaks: "http", port: "client", sids: [1] });
  expect(finding?.first?.at).toBe("2026-11-22 10:00:00,000");
});

test("text instead of a length is only a note if it occurs once", async () => {
  const stray: LogEntry = [0, "Close of session 0x0", "java.io.IOException: Len error 794913900"];
  expect(await diagnoseLines(stray)).toMatchObject([{ kind: "other-protocol", speaks: "text", severity: "note" }]);
  expect(await diagnoseLines(stray, stray)).toMatchObject([{ kind: "other-protocol", severity: "warning" }]);
});

test("a client request that is really too long is reported as too long", async () => {
  expect(await diagnoseLines([0, "Exception causing close of session 0x1: Len error 1300456"])).toMatchObject([
    { kind: "too-long", length: 1_300_456 },
  ]);
});

const lengthError = (length: number) => `java.io.IOException: Unreasonable length = ${length}`;

async function adviseOn(...logEntries: readonly LogEntry[]): Promise<string> {
  const { out } = await run(["diagnose", "zk.log"], { files: { "zk.log": logOf(1, ...logEntries) } });
  return out.replace(/\s+/g, " ");
}

sampleEach([
  [6_559_049, "too-long"],
  [1_911_900_001, "cut-short"],
  // The bytes of this length are "grub".
  [1_735_554_402, "cut-short"],
  [-5, "cut-short"],
])("the length %i in a transaction log is no packet", async (length, problem) => {
  const said: LogEntry = [0, "Unable to load database on disk", lengthError(length)];
  const { findings, explained } = await diagnoseTexts({ "zk.log": logOf(1, said) });
  expect([...findings, ...explained]).toMatchObject([{ kind: "database", problem }]);
});

sampleEach([
  "Unable to load database on disk",
  "Exception when following the leader",
  "Unable to read txnlog from disk",
])("jute.maxbuffer is not advised for a length that no packet has, after: %s", async (message) => {
  expect(await adviseOn([0, message, lengthError(1_911_900_001)])).not.toContain("jute.maxbuffer");
});

test("the fix for a long transaction allows for a damaged length", async () => {
  const advice = await adviseOn([0, "Unable to load database on disk", lengthError(6_559_049)]);
  expect(advice).toContain("Check whether jute.maxbuffer was ever raised");
  expect(advice).toContain("If not, or if the error stays, a data file may be damaged. Save and check the data.");
});

sampleEach([
  ["javax.net.ssl.SSLException: Unsupported or unrecognized SSL message", "plain"],
  ["javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown", "refused"],
  [
    "javax.net.ssl.SSLHandshakeException: PKIX path building failed: unable to find valid certification path",
    "untrusted",
  ],
  ["javax.net.ssl.SSLHandshakeException: No subject alternative DNS name matching zk2 found", "name"],
  ["javax.net.ssl.SSLHandshakeException: PKIX path validation failed: NotAfter: Mon Jan 01 00:00:00 UTC 2024", "time"],
  ["javax.net.ssl.SSLHandshakeException: Received fatal alert: protocol_version", "version"],
  ["javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake", "other"],
])("a TLS failure with several servers is one finding, with its cause: %s", async (exception, problem) => {
  const to = (peer: number): LogEntry => [
    peer,
    `Cannot open channel to ${peer} at election address zk${peer}/10.0.0.${peer}:3888`,
    exception,
  ];
  expect(await diagnoseLines(to(2), to(3))).toMatchObject([{ kind: "tls", peer: 2, peers: [2, 3], problem }]);
});

test("a TLS failure explains the bad greeting in the peer's log", async () => {
  const tls: LogEntry = [
    1,
    "Cannot open channel to 2 at election address zk2/10.0.0.2:3888",
    "javax.net.ssl.SSLException: Unsupported or unrecognized SSL message",
  ];
  const greeting: LogEntry = [
    1,
    "Initial message parsing error!",
    "org.apache.zookeeper.server.quorum.QuorumCnxManager$InitialMessage$InitialMessageException: Got unrecognized protocol version 1586112601866174465",
  ];
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, tls), "zk2.log": logOf(2, greeting) });
  expect(findings.map(({ kind }) => kind)).toEqual(["tls"]);
  const alone = await diagnoseTexts({ "zk2.log": logOf(2, greeting) });
  expect(alone.findings).toMatchObject([{ kind: "bad-greeting", speaks: "tls" }]);
});

test("a client log with only its environment and a closed session is inconclusive", async () => {
  const says = (text: string) => `2026-11-22 10:00:00 | INFO | [main] | ${text} | org.apache.zookeeper.ZooKeeper\n`;
  const log = says("Client environment:os.name=Linux") + says("Session: 0x250e7a6128d0131 closed");
  const { code, out } = await run(["diagnose", "app.log"], { files: { "app.log": log } });
  expect([code, out]).toEqual([4, expect.stringContaining("This is a client log")]);
});
