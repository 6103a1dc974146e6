import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { cfg, findingsOf, type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const threeServerConfig = { "zoo.cfg": cfg([1, 2, 3]) };
const timeoutLine: LogEntry = [20, "Notification time out: 25600 ms"];

test("a server that logs nothing more counts as running only if it is known to serve", async () => {
  const looks = logOf(1, [60, "LOOKING"], notificationEntry(60, 1), [90, "Notification time out: 25600 ms"]);
  const found = await findingsOf({
    ...threeServerConfig,
    "zk1.log": looks,
    "zk2.log": logOf(2, [0, "LOOKING"], [1, "FOLLOWING"]),
  });
  expect(found.join()).not.toContain("one-way");
});

test("servers that listen on loopback are reported if the others are on other hosts", async () => {
  const log = (sid: number, host: string) =>
    logOf(
      sid,
      [0, `My election bind port: ${host}:3888`],
      [0, "LOOKING"],
      refusedEntry(1, 3),
      refusedEntry(15, 3),
      timeoutLine,
    );
  const { findings } = await diagnoseTexts({
    ...threeServerConfig,
    "zk1.log": log(1, "zk1/127.0.1.1"),
    "zk2.log": log(2, "zk2/127.0.1.1"),
  });
  expect(findings).toMatchObject([{ kind: "loopback", sids: [1, 2], evidence: [{ line: 1 }, { line: 1 }] }]);
  const found = await findingsOf({ ...threeServerConfig, "zk1.log": log(1, "zk1/10.0.0.1") });
  expect(found.join()).not.toContain("loopback");
});

test("a server that listens on loopback and receives no votes is reported from its own log", async () => {
  const log = (host: string, ...more: LogEntry[]) =>
    logOf(3, [0, `My election bind port: ${host}:3888`], [0, "LOOKING"], ...more, timeoutLine);
  expect(await findingsOf({ "zk3.log": log("zk3/127.0.0.1") })).toEqual(["error loopback [3] zk3.log:1"]);
  // A peer that also uses the loopback address shows that all servers are on one host.
  const other = logOf(2, [0, "My election bind port: /127.0.0.1:3889"], [0, "LOOKING"], timeoutLine);
  expect((await findingsOf({ "zk3.log": log("/127.0.0.1"), "zk2.log": other })).join()).not.toContain("loopback");
  const peer = "Cannot open channel to 2 at election address /127.0.0.1:3889";
  const found = await findingsOf({
    "zk3.log": log("/127.0.0.1", [1, peer, "java.net.ConnectException: Connection refused"]),
  });
  expect(found.join()).not.toContain("loopback");
});

test("peers that a server looks for on its own host are reported as local", async () => {
  const call = (to: number): LogEntry => [
    1,
    `Cannot open channel to ${to} at election address /127.0.0.1:3888${to}`,
    "java.net.ConnectException: Connection refused",
  ];
  const { findings } = await diagnoseTexts({
    ...threeServerConfig,
    "zk1.log": logOf(1, [0, "LOOKING"], call(2), call(3), timeoutLine),
  });
  expect(findings).toMatchObject([
    {
      kind: "no-quorum",
      missing: [
        { sid: 2, why: "local" },
        { sid: 3, why: "local" },
      ],
    },
  ]);
});

test("a server that rejects unauthenticated peers is reported", async () => {
  const below = "javax.security.sasl.SaslException: Learner not trying to authenticate and authentication is required";
  const refuses: LogEntry[] = [
    [0, "FOLLOWING"],
    [2, "Failed to authenticate using SASL", below],
    [2, "Exception handling connection, addr: /10.0.0.1:40210, closing server connection"],
  ];
  const observer = { "zoo.cfg": cfg([2, 3], "server.1=zk1:2888:3888:observer") };
  const { findings } = await diagnoseTexts({
    ...observer,
    "zk1.log": logOf(1, [0, "LOOKING"], timeoutLine),
    "zk2.log": logOf(2, ...refuses),
  });
  expect(findings[0]).toMatchObject({
    kind: "sasl-refused",
    sids: [2],
    peer: 1,
    observes: true,
    addresses: ["10.0.0.1"],
  });
});

test("a server that cannot authenticate is reported from its own log", async () => {
  const fails = (reason: string): LogEntry => [
    1,
    "Exception while connecting, id: 2, addr: zk2/10.0.0.2:3888, closing learner connection",
    reason,
  ];
  const log = (reason: string) => logOf(1, [0, "LOOKING"], fails(reason), timeoutLine);
  const gss = "GSS initiate failed [Caused by GSSException: (Mechanism level: Clock skew too great (37))]";
  const { findings } = await diagnoseTexts({
    ...threeServerConfig,
    "zk1.log": log(`javax.security.sasl.SaslException: ${gss}`),
  });
  expect(findings[0]).toMatchObject({ kind: "sasl-failed", sids: [1], peers: [2], reason: "Clock skew too great" });
  const other = await findingsOf({ ...threeServerConfig, "zk1.log": log("java.net.SocketException: Broken pipe") });
  expect(other.join()).not.toContain("sasl-failed");
});

test("if servers cannot authenticate to each other, the one that differs is named", async () => {
  const said = "javax.security.sasl.SaslException: DIGEST-MD5: digest response format violation. Mismatched response.";
  const refuses: LogEntry = [1, "Failed to authenticate using SASL", said];
  const fails = (to: number): LogEntry => [
    1,
    `Exception while connecting, id: ${to}, addr: zk${to}/10.0.0.${to}:3888, closing learner connection`,
    "javax.security.sasl.SaslException: Authentication failed against server addr: /10.0.0.2:3888",
  ];
  const own = { "zk1.log": logOf(1, [0, "LOOKING"], fails(2), fails(3), refuses, timeoutLine) };
  const others = Object.fromEntries(
    [2, 3].map((sid) => [`zk${sid}.log`, logOf(sid, [0, "LOOKING"], refuses, fails(1), [3, "FOLLOWING"])]),
  );
  const all = await diagnoseTexts({ ...threeServerConfig, ...own, ...others });
  expect(all.findings).toMatchObject([{ kind: "sasl-refused", sids: [2, 3], peer: 1 }]);
  const alone = await diagnoseTexts({ ...threeServerConfig, ...own });
  expect(alone.findings).toMatchObject([{ kind: "sasl-failed", sids: [1], peers: [2, 3] }]);
});

test("connections that are accepted and then closed at once are reported", async () => {
  const lost = (at: number): LogEntry => [
    at,
    "Connection broken for id 1, my id = 2, error = ",
    "java.io.EOFException",
  ];
  const log = (count: number) =>
    logOf(2, [0, "LOOKING"], ...Array.from({ length: count }, (_, at) => lost(at + 1)), timeoutLine);
  const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk2.log": log(3) });
  expect(findings).toMatchObject([{ kind: "ends-at-once", sids: [2], peers: [1], count: 3 }]);
  expect((await findingsOf({ ...threeServerConfig, "zk2.log": log(2) })).join()).not.toContain("ends-at-once");
  // An excerpt may start with a broken connection, and show only later that the server is LOOKING.
  const piece = logOf(2, lost(0), [0.4, "Notification time out: 400"], lost(0.5), lost(1));
  expect((await diagnoseTexts({ "zk2.log": piece })).findings).toMatchObject([{ kind: "ends-at-once", count: 3 }]);
});

describe("a packet that is too long", () => {
  const log = (length: number) =>
    logOf(1, [0, "Exception when following the leader", `java.io.IOException: Unreasonable length = ${length}`]);

  test("is reported, unless its length is the text of another protocol", async () => {
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": log(5_242_880) });
    expect(findings).toMatchObject([{ kind: "too-long", length: 5_242_880 }]);
    // This length is the bytes "GET ".
    expect((await findingsOf({ ...threeServerConfig, "zk1.log": log(0x47455420) })).join()).not.toContain("too-long");
  });
});

describe("answers to srvr and mntr", () => {
  const srvr = (mode: string) =>
    `Zookeeper version: 3.8.4, built on 2024-02-12\nZxid: 0x900000009\nMode: ${mode}\nNode count: 5\n`;

  test("show a server's role, but are not enough for a verdict", async () => {
    const { findings, verdict, looked } = await diagnoseTexts({ "srvr-zk2.txt": srvr("follower") });
    const answers = [{ sid: 2, mode: "follower", zxid: "0x900000009", leader: null }];
    expect(findings).toMatchObject([{ kind: "answer", sids: [2], answers }]);
    expect({ verdict, answers: looked.answers }).toEqual({
      verdict: { kind: "undecided", doubt: { why: "answers" } },
      answers: 1,
    });
  });

  test("show two leaders, and a server that does not serve", async () => {
    const asked = (host: string, answer: string) => `$ echo srvr | nc ${host} 2181\n${answer}`;
    const two = asked("zk1", srvr("leader")) + asked("zk2", srvr("leader"));
    expect((await diagnoseTexts({ "all.txt": two })).findings[0]).toMatchObject({
      kind: "two-leaders",
      leaders: [1, 2],
    });
    const silent = asked("zk1", "This ZooKeeper instance is not currently serving requests\n");
    expect((await diagnoseTexts({ "all.txt": silent })).findings[0]).toMatchObject({ kind: "not-serving", sids: [1] });
  });

  test("from all servers show a leader with a quorum", async () => {
    const all = ["follower", "follower", "leader"].map(
      (mode, at) => `$ echo srvr | nc zk${at + 1} 2181\n${srvr(mode)}`,
    );
    const { verdict, service } = await diagnoseTexts({ "all.txt": all.join("") });
    expect({ verdict, leader: service.leader }).toEqual({ verdict: { kind: "healthy" }, leader: 3 });
  });
});

test("a Kerberos principal whose host is in no server line is reported", async () => {
  const log = logOf(
    1,
    [0, "SASL authorization completed, zk/b.example@EXAMPLE is not authorized to connect"],
    [0, "Failed to authenticate using SASL", "javax.security.sasl.SaslException: not authorized"],
  );
  expect((await diagnoseTexts({ "zk1.log": log })).findings).toMatchObject([
    { kind: "sasl-refused", principal: "zk/b.example@EXAMPLE" },
  ]);
});

test("a TLS handshake that fails at the first byte is reported from the receiver's log", async () => {
  const name = "javax.net.ssl.SSLException: CertificateException: Failed to verify both host address and host name";
  const said = (cause: string) => logOf(1, [0, "Exception reading or writing challenge", cause]);
  expect((await diagnoseTexts({ "zk1.log": said(name) })).findings).toMatchObject([{ kind: "tls", problem: "name" }]);
  expect((await diagnoseTexts({ "zk1.log": said("java.io.EOFException") })).findings).toEqual([]);
});

test("TLS failures of several servers with the same peer are reported once, with the remaining quorum", async () => {
  const below = "javax.net.ssl.SSLHandshakeException: Path does not chain with any of the trust anchors";
  const log = (sid: number) =>
    logOf(
      sid,
      [0, "LOOKING"],
      [1, "Cannot open secure channel to 3 at election address zk3/10.0.0.3:3888", below],
      [2, sid === 2 ? "LEADING" : "FOLLOWING"],
    );
  const { findings } = await diagnoseTexts({ "zk1.log": log(1), "zk2.log": log(2) });
  const standing = { without: [3], left: [1, 2], support: { have: 2, need: 2, of: 3 } };
  expect(findings).toMatchObject([{ kind: "tls", sids: [1, 2], peers: [3], problem: "untrusted", standing }]);
});

test("an unreadable key store is reported with its innermost exception, and explains the other failures", async () => {
  const opened = "Cannot open secure channel to 1 at election address zk1/10.0.0.1:3888";
  const store = [
    "org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager",
    "\tat org.apache.zookeeper.common.X509Util.createSSLContextAndOptionsFromConfig(X509Util.java:360)",
    "Caused by: org.apache.zookeeper.common.X509Exception$KeyManagerException: java.io.IOException: keystore password was incorrect",
  ];
  const ended = "javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake";
  const { findings } = await diagnoseTexts({
    "zk2.log": logOf(2, [0, "LOOKING"], [1, opened, ...store], [9, opened, ...store]),
    "zk1.log": logOf(1, [0, "LOOKING"], [1, "Cannot open channel to 2 at election address /10.0.0.2:3888", ended]),
  });
  expect(findings).toMatchObject([{ kind: "key-store", sids: [2], reason: "keystore password was incorrect" }]);
});

test("servers that cannot open TLS connections to each other are the only finding", async () => {
  const below = "javax.net.ssl.SSLHandshakeException: Received fatal alert: internal_error";
  const log = (sid: number) => {
    const calls = [1, 2, 3]
      .filter((to) => to !== sid)
      .flatMap((to) =>
        [1, 20].map(
          (at): LogEntry => [
            at,
            `Cannot open secure channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
            below,
          ],
        ),
      );
    return logOf(sid, [0, "LOOKING"], ...calls.sort(([one], [other]) => one - other), [
      40,
      "Notification time out: 51200 ms",
    ]);
  };
  const { findings } = await diagnoseTexts({ "zk1.log": log(1), "zk2.log": log(2), "zk3.log": log(3) });
  expect(findings).toMatchObject([{ kind: "tls", sids: [1, 2, 3], peers: [1, 2, 3] }]);
});

test("a failed secure channel to a server that is down is not a TLS problem", async () => {
  const said = (at: number, to: number): LogEntry => [
    at,
    `Cannot open secure channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
    "java.net.ConnectException: Connection refused",
  ];
  const { findings } = await diagnoseTexts({ "zk2.log": logOf(2, said(0, 1), said(0, 3), said(15, 1), said(15, 3)) });
  expect(findings).toMatchObject([{ kind: "unreachable", cause: "refused", peers: [1, 3] }]);
});

test("a DNS server that does not answer is reported, unless the names are those of containers", async () => {
  const log = (host: string) =>
    logOf(1, [
      0,
      `Cannot open channel to 2 at election address ${host}:3888`,
      `java.net.UnknownHostException: ${host}: Temporary failure in name resolution`,
    ]);
  for (const [host, unanswered] of [
    ["zk2.example.net", true],
    ["zoo2", false],
    ["zk-1.zk.prod.svc", false],
  ] as const) {
    const { out } = await run(["diagnose", "zk1.log", "--json"], { files: { "zk1.log": log(host) } });
    expect((JSON.parse(out) as Diagnosis).findings).toMatchObject([{ kind: "unresolved", unanswered }]);
  }
});
