import { expect, test } from "vitest";
import { looking, serverLog, startEntry, stillLooking } from "../../support/case-inputs.ts";
import { cfg, type LogEntry } from "../../support/log-builder.ts";
import { finding, listed, testWording } from "../../support/near-misses.ts";
import { cannotLoad } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";

const tlsFails = (reason = "Remote host terminated the handshake") =>
  serverLog(1, [
    0,
    "Cannot open secure channel to 3 at election address zk3/10.0.0.3:3888",
    `javax.net.ssl.SSLException: ${reason}`,
  ]);
const wrongPassword = "Preparing\nkeytool error: java.io.IOException: keystore password was incorrect\n";
testExplains(
  "key-store",
  "tls",
  { ...tlsFails(), "zookeeper-3.log": wrongPassword },
  { ...tlsFails(), "zookeeper-2.log": wrongPassword },
  { ...tlsFails("Unrecognized SSL message, plaintext connection?"), "zookeeper-3.log": wrongPassword },
);

const greetedWith = (bytes: string) => ({
  ...tlsFails(),
  ...serverLog(3, [0, `Got unrecognized protocol version ${Buffer.from(bytes).readBigInt64BE()}`]),
});
testExplains("tls", "bad-greeting", greetedWith("\x16\x03\x03\x01\x20\x01\x00\x01"), greetedWith("GET / HT"));

const blocksPeers: LogEntry = [
  0,
  "QuorumLearner will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.",
];
const blocksClients: LogEntry = [
  0,
  "SaslServer failed to initialize (FIPS mode may have blocked DIGEST-MD5). Cannot authenticate client.",
];
const loginFails: LogEntry = [
  1,
  "Exception while connecting, id: 2, addr: zk2/10.0.0.2:3888, closing learner connection",
  "javax.security.sasl.SaslException: Authentication failed",
];
const failsAfter = (entry: LogEntry) => ({ ...serverLog(2, entry), ...serverLog(1, startEntry(0.5, 1), loginFails) });
testExplains("fips-digest", "sasl-failed", failsAfter(blocksPeers), failsAfter(blocksClients));
const dies = (thread: string): LogEntry => [
  1,
  `Thread Thread[${thread},5,main] died`,
  "java.lang.NullPointerException",
];
testExplains(
  "fips-digest",
  "ended",
  serverLog(1, blocksPeers, dies("QuorumConnectionThread-1")),
  serverLog(1, blocksClients, dies("QuorumConnectionThread-1")),
  serverLog(1, blocksPeers, dies("SyncThread:1")),
);

const textAsLength: LogEntry = [0, "Exception causing close of session 0x1: Len error 1195725856"];
testExplains("database", "other-protocol", serverLog(1, textAsLength, ...cannotLoad(1)), {
  ...serverLog(1, textAsLength),
  ...serverLog(2, ...cannotLoad(1)),
});

const tls = finding("tls", { peer: 3, peers: [3], problem: "other", certificate: undefined });
const certificate = { of: [3], by: [1], ends: null, begins: null };
const rejected = finding("tls", { peer: 3, peers: [3], problem: "time", certificate });

const several = { ...certificate, of: [2, 3] };
const sasl = finding("sasl-refused", { principal: null, observes: false, reason: "Clock skew too great" });
testWording(sasl, ["NTP", "SASL authentication fails (Clock skew"], { reason: "Checksum failed" }, { reason: null });
testWording(
  { ...sasl, reason: null, observes: true },
  ["the highest id"],
  { observes: false },
  { reason: "Checksum failed" },
);
testWording({ ...rejected, certificate: { ...certificate, begins: "2030-01-01" } }, ["Synchronize the clocks"], {
  certificate,
});
testWording({ ...rejected, certificate: { ...several, ends: "2026-01-01" } }, ["最早的在"], {
  certificate: { ...certificate, ends: "2026-01-01" },
});
testWording({ ...tls, peer: null, peers: [] }, ["S1 rejects TLS connections"], { peers: [3] });
testWording(finding("bad-greeting", { speaks: "http" }), ["not a ZooKeeper server"], { speaks: "tls" });
testWording(finding("bad-greeting", { speaks: "ipv6" }), ["host names instead of addresses", "用主机名代替地址"], {
  speaks: "http",
});
testWording(
  finding("other-protocol", { speaks: "text", port: "client" }),
  ["give it a broker's port"],
  { speaks: "ssh" },
  { port: "quorum" },
);

testWording({ ...rejected, problem: "other" }, ["the reason in the log of S1"], {
  certificate: { ...certificate, by: [] },
});
testWording({ ...tls, problem: "version" }, ["cipher in common", "没有共同的协议版本"], { problem: "other" });

test.each([
  [true, true, 0],
  [true, false, 1],
  [false, true, 1],
])("sslQuorum may differ only if both sides have portUnification: %s and %s", async (first, second, count) => {
  const files = {
    "zk1/zoo.cfg": cfg([1, 2, 3], "sslQuorum=TRUE", `portUnification=${first}`),
    "zk2/zoo.cfg": cfg([1, 2, 3], `portUnification=${second}`),
  };
  expect(await listed("tls-differs", files)).toHaveLength(count);
});

test.each([
  [[1], 1],
  [[1, 3], null],
])("the server that SASL rejects is named if no other is LOOKING: %j", async (sids, peer) => {
  const rejection: LogEntry = [
    5,
    "Failed to authenticate using SASL",
    "javax.security.sasl.SaslException: Learner not trying to authenticate and authentication is required",
  ];
  const files = Object.assign(
    serverLog(2, looking, rejection),
    ...sids.map((sid) => serverLog(sid, looking, stillLooking)),
  );
  expect(await listed("sasl-refused", files)).toMatchObject([
    { sids: [2], peer, observes: false, principal: null, reason: null },
  ]);
});
