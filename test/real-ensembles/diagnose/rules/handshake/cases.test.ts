import { expect, test } from "vitest";
import { followerEntries, looking, serverLog, stillLooking } from "../../support/case-inputs.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseFiles, testRule } from "../../support/test-rule.ts";

const sslQuorum = (first: boolean, second: boolean) => ({
  "zk1/zoo.cfg": cfg([1, 2, 3], `sslQuorum=${first}`),
  "zk2/zoo.cfg": cfg([1, 2, 3], `sslQuorum=${second}`),
});
const connectFails = (exception: string) =>
  serverLog(
    1,
    looking,
    [1, "Exception while connecting, id: 2, addr: zk2/10.0.0.2:3888, closing learner connection", exception],
    stillLooking,
  );
const lengthError = (length: number) =>
  serverLog(1, [0, `Exception causing close of session 0x1: Len error ${length}`]);

/** The bytes "GET " as a 32-bit length. */
const httpGet = 1195725856;
const fipsLine = (login: string) => `${login} will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.`;
const fips = (login: string) => serverLog(1, [0, fipsLine(login)], ...followerEntries);
const fipsRejection =
  "SaslServer failed to initialize (FIPS mode may have blocked DIGEST-MD5). Cannot authenticate client.";

testRule("tls", {
  valid: [{ name: "a connection without TLS is refused", files: serverLog(1, refusedEntry(0, 3)) }],
  invalid: [
    {
      name: "the TLS handshake with a peer fails",
      files: serverLog(1, [
        0,
        "Cannot open secure channel to 3 at election address zk3/10.0.0.3:3888",
        "javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure",
      ]),
      finding: { severity: "error", sids: [1], peers: [3] },
    },
  ],
});

testRule("tls-differs", {
  valid: [{ name: "all servers use TLS", files: sslQuorum(true, true) }],
  invalid: [
    {
      name: "only one server uses TLS",
      files: sslQuorum(false, true),
      finding: { severity: "error", with: [2], without: [1] },
    },
  ],
});

testRule("bad-greeting", {
  valid: [{ name: "the unknown id is a plausible server id", files: serverLog(1, [0, "Invalid server id: 4"]) }],
  invalid: [
    {
      name: "an old server reads a protocol version as a server id",
      files: serverLog(1, [0, "Invalid server id: -65536"]),
      finding: { severity: "warning", sids: [1], speaks: "much-newer" },
    },
  ],
});

testRule("sasl-refused", {
  valid: [
    {
      name: "the peer authenticates",
      files: serverLog(
        2,
        [0, "Successfully completed the authentication using SASL. learner addr: /10.0.0.1:40000"],
        ...followerEntries,
      ),
    },
  ],
  invalid: [
    {
      name: "the server requires SASL and a peer does not use it",
      files: serverLog(2, [
        0,
        "Failed to authenticate using SASL",
        "javax.security.sasl.SaslException: Learner not trying to authenticate and authentication is required",
      ]),
      finding: { severity: "error", sids: [2] },
    },
  ],
});

testRule("fips-digest", {
  valid: [{ name: "FIPS mode affects only a client", files: fips("Client") }],
  invalid: [
    {
      name: "FIPS mode keeps a server from using DIGEST-MD5",
      files: fips("QuorumLearner"),
      finding: { severity: "error", sids: [1] },
    },
    {
      name: "FIPS mode keeps a server from accepting another server",
      files: { "zk1.log": logOf(1, [0, fipsLine("SaslServer")]).replace("[main:", "[QuorumConnectionThread-1:") },
      finding: { severity: "error", sids: [1] },
    },
    {
      name: "FIPS mode would keep a client from logging in",
      files: fips("SaslServer"),
      finding: { severity: "note", sids: [1], onlyClients: true },
    },
    {
      name: "FIPS mode keeps a client from logging in",
      files: serverLog(1, ...followerEntries, [60, fipsLine("SaslServer")], [60, fipsRejection]),
      finding: { severity: "warning", sids: [1], onlyClients: true },
    },
  ],
});

test("a client that FIPS mode rejects does not hide a missing quorum", async () => {
  const log = serverLog(1, looking, [1, fipsLine("SaslServer")], [1, fipsRejection], stillLooking);
  const { findings } = await diagnoseFiles({ ...log, "zoo.cfg": cfg([1, 2, 3]) });
  expect(findings.map(({ severity, kind }) => `${severity} ${kind}`)).toEqual([
    "error no-quorum",
    "warning fips-digest",
  ]);
});

testRule("sasl-failed", {
  valid: [
    {
      name: "the connection fails for a reason other than SASL",
      files: connectFails("java.net.SocketException: Connection reset"),
    },
  ],
  invalid: [
    {
      name: "Kerberos rejects the login",
      files: connectFails(
        "javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: (Mechanism level: Clock skew too great (37))]",
      ),
      finding: { severity: "error", peers: [2], reason: "Clock skew too great" },
      explains: ["no-quorum"],
    },
  ],
});

testRule("too-long", {
  valid: [{ name: "the length is the start of an HTTP request", files: lengthError(httpGet) }],
  invalid: [
    {
      name: "a request is larger than jute.maxbuffer",
      files: lengthError(1_300_456),
      finding: { severity: "error", sids: [1], length: 1_300_456 },
    },
  ],
});

const kafkaLength = "java.io.IOException: Unreasonable length = 308375649";
const connectRequestFrames = [
  "\tat org.apache.jute.BinaryInputArchive.checkLength(BinaryInputArchive.java:166)",
  "\tat org.apache.jute.BinaryInputArchive.readBuffer(BinaryInputArchive.java:127)",
  "\tat org.apache.zookeeper.proto.ConnectRequest.deserialize(ConnectRequest.java:91)",
];
const kafkaClient = (message: string, ...below: string[]) =>
  serverLog(1, ...[0, 1, 2].map((second): LogEntry => [second, message, ...below]));

testRule("other-protocol", {
  valid: [{ name: "the length is that of a large request", files: lengthError(1_300_456) }],
  invalid: [
    {
      name: "an HTTP request arrives at the client port",
      files: lengthError(httpGet),
      finding: { severity: "warning", sids: [1], speaks: "http", port: "client" },
    },
    {
      name: "a Kafka client connects to the client port",
      files: kafkaClient("Close of session 0x0", kafkaLength),
      finding: { severity: "warning", sids: [1], speaks: "text", port: "client", count: 3 },
    },
    {
      name: "a Kafka client connects to a server of 3.4",
      files: kafkaClient(`Exception causing close of session 0x0 due to ${kafkaLength}`),
      finding: { severity: "warning", port: "client" },
    },
    {
      name: "a Kafka client connects to a server that uses Netty",
      files: kafkaClient("Closing connection to /10.0.0.9:40000", kafkaLength, ...connectRequestFrames),
      finding: { severity: "warning", port: "client" },
    },
  ],
});

test("only a client with a session can send a packet that is really too long", async () => {
  const kindsOf = async (session: string) => {
    const { findings } = await diagnoseFiles(kafkaClient(`Close of session ${session}`, kafkaLength));
    return findings.map(({ kind }) => kind);
  };
  expect(await kindsOf("0x0")).toEqual(["other-protocol"]);
  expect(await kindsOf("0x100003900a10000")).toEqual(["too-long"]);
});

test("a Kafka client on the client port does not explain the error of a ZooKeeper client", async () => {
  const client = "2026-11-22 10:00:05,000 WARN [main-SendThread(zk2:2181):ClientCnxn@1] - Connection refused\n";
  const { findings } = await diagnoseFiles({ ...kafkaClient("Close of session 0x0", kafkaLength), "app.log": client });
  expect(findings.map(({ kind }) => kind)).toEqual(["other-protocol", "client-log"]);
});
