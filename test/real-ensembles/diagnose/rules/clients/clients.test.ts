import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

describe("clients that open more connections than maxClientCnxns", () => {
  const refused = "Too many connections from /10.0.0.7 - max is 60";

  sampleEach([
    ["3.4, and Netty", refused],
    ["3.5", `Error accepting new connection: ${refused}`],
    ["3.5, with a repeat count", `[12 times] Error accepting new connection: ${refused}`],
    ["3.6 to 3.9", `Message:Error accepting new connection: ${refused} Value:null`],
    ["3.6 to 3.9, with a repeat count", `[12 times] Message: Error accepting new connection: ${refused}`],
    ["3.4, with a resolved host name", refused.replace("/", "app7.example/")],
  ])("are recognized in the wording of %s", async (_, message) => {
    const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, [0, message]) });
    expect(findings).toMatchObject([
      {
        kind: "too-many-connections",
        severity: "warning",
        sids: [1],
        clients: ["10.0.0.7"],
        limit: 60,
        evidence: [{ file: "zk1.log", line: 1, text: message }],
      },
    ]);
  });

  test("are one finding for all servers", async () => {
    const other = refused.replace("10.0.0.7", "0:0:0:0:0:0:0:1");
    const { findings } = await diagnoseTexts({
      "zk1.log": logOf(1, [0, refused], [1, refused], [2, other]),
      "zk2.log": logOf(2, [3, refused]),
    });
    expect(findings).toMatchObject([
      { kind: "too-many-connections", sids: [1, 2], clients: ["10.0.0.7", "0:0:0:0:0:0:0:1"], count: 4 },
    ]);
  });

  test("are not confused with the limit on all connections", async () => {
    const all = "Error accepting new connection: Too many connections max allowed is 1000";
    expect((await diagnoseTexts({ "zk1.log": logOf(1, [0, all]) })).findings).toEqual([]);
  });
});

describe("clients that are rejected throughout the log", () => {
  const every = (message: string, count: number) =>
    logOf(2, ...Array.from({ length: count }, (_, at) => [at * 10, message] as const));

  test("are reported if the server has no leader", async () => {
    const message = "Exception causing close of session 0x0 due to java.io.IOException: ZooKeeperServer not running";
    expect((await diagnoseTexts({ "zk2.log": every(message, 9) })).findings).toMatchObject([
      { kind: "not-serving", sids: [2], count: 9 },
    ]);
    expect((await diagnoseTexts({ "zk2.log": every(message, 1) })).findings).toEqual([]);
  });

  test("are reported if they have seen newer data", async () => {
    const message =
      "Refusing session request for client /10.0.0.9:5000 as it has seen zxid 0x700000001 our last zxid is 0x30000000a client must try another server";
    expect((await diagnoseTexts({ "zk2.log": every(message, 9) })).findings).toMatchObject([
      { kind: "client-ahead", seen: "0x700000001", own: "0x30000000a" },
    ]);
    // A follower may lag for a moment.
    expect((await diagnoseTexts({ "zk2.log": every(message, 3) })).findings).toEqual([]);
    // A server with no data at all is not merely lagging.
    const empty = message.replace("0x30000000a", "0x0");
    expect((await diagnoseTexts({ "zk2.log": every(empty, 3) })).findings).toMatchObject([{ kind: "client-ahead" }]);
    // Zxids in epoch 0 come from a standalone server, which has no leader to lag behind.
    const alone = message.replace("0x700000001", "0x3f1").replace("0x30000000a", "0x6b");
    expect((await diagnoseTexts({ "zk2.log": every(alone, 1) })).findings).toMatchObject([
      { kind: "client-ahead", alone: true },
    ]);
    // The empty first snapshot shows that the server started without the data that the clients have seen.
    const fresh = logOf(2, [0, "Snapshotting: 0x0 to /data/version-2/snapshot.0"]) + every(alone, 1);
    expect((await diagnoseTexts({ "zk2.log": fresh })).findings).toMatchObject([{ kind: "client-ahead", fresh: true }]);
  });

  describe("by an emptied standalone server", () => {
    const snapshot = (time: number, zxid: string): LogEntry => [
      time,
      `Snapshotting: ${zxid} to /data/version-2/snapshot.${zxid.slice(2)}`,
    ];
    const start = (time: number, zxid: string): LogEntry[] => [
      [time, "Either no config or no quorum defined in config, running in standalone mode"],
      snapshot(time + 1, zxid),
    ];
    const refusal = (time: number): LogEntry => [
      time,
      "Refusing session request for client /10.0.0.9:5000 as it has seen zxid 0x4 our last zxid is 0x0 client must try another server",
    ];
    const logWith = (later: LogEntry[]) => ({ "zk1.log": logOf(1, ...start(0, "0x0"), refusal(2), ...later) });

    sampleEach([
      ["compare", "it restarts with data", logWith(start(100, "0x5"))],
      ["restore", "it restarts without data", logWith(start(100, "0x0"))],
      ["restore", "it rejects them after a restart too", logWith([...start(100, "0x2"), refusal(110)])],
      ["restore", "it writes a snapshot without a restart", logWith([snapshot(100, "0x5")])],
      ["restore", "another server starts with data", { ...logWith([]), "zk2.log": logOf(2, ...start(100, "0x5")) }],
    ])("lead to the advice to %s if %s", async (action, _, files) => {
      const { findings } = await diagnoseTexts(files);
      expect(findings.find(({ kind }) => kind === "client-ahead")).toMatchObject({ dataAdvice: { action } });
    });

    test("still lead to a backup after a restart, which may have restored nothing", async () => {
      const { out } = await run(["diagnose", "zk1.log"], { files: logWith(start(100, "0x5")) });
      expect(out.replace(/\s+/g, " ")).toContain("still missing, restore a backup: zk-elect rules rebuild");
    });
  });

  test("show a standalone server by zxids of epoch 0 only if it has not joined an ensemble since", async () => {
    const refusal =
      "Refusing session request for client /10.0.0.9:5000 as it has seen zxid 0x3f1 our last zxid is 0x6b client must try another server";
    const joins = "FOLLOWING - LEADER ELECTION TOOK - 200 MS";
    const standalone = "Either no config or no quorum defined in config, running in standalone mode";
    const isAloneAfter = async (first: string, second: string) => {
      const { findings } = await diagnoseTexts({ "zk2.log": logOf(2, [0, first], [10, second], [20, refusal]) });
      return "alone" in (findings.find(({ kind }) => kind === "client-ahead") ?? expect.fail("no finding"));
    };
    expect(await isAloneAfter(standalone, joins)).toBe(false);
    expect(await isAloneAfter(joins, standalone)).toBe(true);
  });

  sampleEach([
    ["en", /Fix: If S2 has the data that you want, restart the clients,.* only if several standalone servers .* 1\. /s],
    ["zh-CN", /如果 S2 上的数据正是你需要的，重启这些客户端.*只有要把多台单机服务器组成集群时.* 1\. /s],
  ])("of a standalone server are restarted before any step touches data, in %s", async (language, fix) => {
    const refusal =
      "Refusing session request for client /127.0.0.1:5000 as it has seen zxid 0x79 our last zxid is 0x16 client must try another server";
    const files = { "zk2.log": every(refusal, 3) };
    expect((await run(["diagnose", "zk2.log", "-f", "markdown", "--lang", language], { files })).out).toMatch(fix);
    expect((await diagnoseTexts(files)).findings).toMatchObject([{ alone: true, dataAdvice: { action: "rebuild" } }]);
  });
});

test("repeated plain connections to the TLS port are reported", async () => {
  const log = (count: number) =>
    logOf(
      1,
      ...Array.from(
        { length: count },
        (_, at): LogEntry => [
          at * 10,
          "Exception caught",
          "io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 0000002d",
        ],
      ),
    );
  expect((await diagnoseTexts({ "zk1.log": log(4) })).findings).toMatchObject([
    { kind: "client-refused", plain: true },
  ]);
  expect((await diagnoseTexts({ "zk1.log": log(1) })).findings).toEqual([]);
});

describe("the log of a client", () => {
  const reportOf = async (log: string) => {
    const { code, out } = await run(["diagnose", "kafka.log", "--json"], { files: { "kafka.log": `${log}\n` } });
    const { findings, verdict } = JSON.parse(out) as { findings: object[]; verdict: object };
    return { code, findings, verdict };
  };
  const at = "[2026-11-22 10:11:00,111]";
  const opening = `${at} INFO Opening socket connection to server zoo1/10.0.0.3:2181. (org.apache.zookeeper.ClientCnxn)`;

  sampleEach([
    [
      "refused",
      `${at} INFO Socket error occurred: zoo1/10.0.0.3:2181: Connection refused (org.apache.zookeeper.ClientCnxn)`,
    ],
    ["closed", `${at} INFO Unable to read additional data from server sessionid 0x0, likely server has closed socket`],
    ["silent", `${at} WARN Client session timed out, have not heard from server in 6666ms for sessionid 0x10`],
    ["unreached", "java.net.ConnectException: Connection timed out: no further information"],
    ["unreached", `${at} WARN Client session timed out, have not heard from server in 6666ms for sessionid 0x0`],
    ["refused", "java.net.ConnectException: 拒绝连接"],
    ["closed", "INFO [main-EventThread] o.a.c.f.state.ConnectionStateManager State change: SUSPENDED"],
    ["silent", "org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss"],
    ["none", `${at} INFO Session establishment complete on server zoo1/10.0.0.3:2181`],
  ])("shows which server fails, but not why: %s", async (trouble, line) => {
    expect(await reportOf(`${opening}\n${line}`)).toMatchObject({
      code: 4,
      findings: [{ kind: "client-log", severity: "note", trouble, servers: ["zoo1/10.0.0.3:2181"] }],
      verdict: { kind: "undecided", doubt: { why: "client" } },
    });
  });

  sampleEach([
    ["unreached", "LOG3[1:1]: connect_blocking: s_poll_wait 10.0.0.3:2181: TIMEOUTconnect exceeded"],
    [
      "unreached",
      'upstream timed out (110: Connection timed out) while connecting to upstream, server: 0.0.0.0:2181, upstream: "10.0.0.3:2181"',
    ],
    ["refused", "socat[11] E connect(5, AF=2 10.0.0.3:2181, 16): Connection refused"],
  ])("may be the log of a proxy: %s", async (trouble, line) => {
    expect(await reportOf(line)).toMatchObject({
      code: 4,
      findings: [{ kind: "client-log", trouble, servers: ["10.0.0.3:2181"] }],
    });
  });

  test("may be a ClickHouse log with an expired session", async () => {
    const log =
      "2024.08.25 17:20:12.037182 [ 3634395 ] {} <Warning> my_db.t: ZooKeeper session has expired. Switching to a new session.";
    expect(await reportOf(log)).toMatchObject({ code: 4, findings: [{ kind: "client-log", trouble: "silent" }] });
  });

  test("may be the output of zkCli.sh or of the Strimzi operator", async () => {
    const shown = "2019-02-12 08:22:02,88";
    const cli = `${shown}2 [myid:] - INFO  [main:ZooKeeper@442] - Initiating client connection, connectString=localhost:2181
${shown}5 [myid:] - INFO  [main-SendThread(localhost:2181):ClientCnxn$SendThread@1162] - Unable to read additional data from server sessionid 0x0, likely server has closed socket
Exception in thread "main" org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /`;
    expect(await reportOf(cli)).toMatchObject({ code: 4, findings: [{ kind: "client-log", trouble: "closed" }] });
    const operator = `2019-01-27 22:51:05 INFO  ZookeeperSetOperator:327 - my-cluster-zookeeper-0 is not a leader
io.vertx.core.impl.NoStackTraceThrowable: Zookeeper leader could not be found`;
    expect(await reportOf(operator)).toMatchObject({
      code: 4,
      findings: [{ kind: "client-log", trouble: "leaderless" }],
    });
  });

  test.each([
    ["0x0", false],
    ["0x35a384d476e093b", true],
  ])("shows from the session id %s whether there was a session", async (id, hadSession) => {
    const line = `${at} INFO Unable to read additional data from server sessionid ${id}, likely server has closed socket`;
    expect(await reportOf(`${opening}\n${line}`)).toMatchObject({
      code: 4,
      findings: [{ trouble: "closed", hadSession }],
    });
  });

  sampleEach([
    ["too-long", null, "java.io.IOException: Packet len17315950 is out of range!"],
    ["foreign", "http", "java.io.IOException: Packet len 1213486160 is out of range!"],
    // These bytes are a TLS alert: the server expects TLS.
    ["foreign", "tls", "java.io.IOException: Packet len352518912 is out of range!"],
    ["too-new", null, "KeeperException$UnimplementedException: KeeperErrorCode = Unimplemented for /consumers"],
    ["unknown-user", null, "KeeperException$AuthFailedException: KeeperErrorCode = AuthFailed for /consumers"],
    ["unknown-user", null, "ERROR SASL authentication failed using login context 'Client'."],
    ["forbidden", null, "KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /consumers"],
    ["unresolved", null, "IllegalArgumentException: Unable to canonicalize address x:1 because it's not resolvable"],
    ["paused", null, "Client session timed out, have not heard from server in 431000ms for sessionid 0x10"],
  ])("can show a problem of the client itself: %s", async (trouble, speaks, line) => {
    const closing = `${at} WARN Session 0x0 for server zoo1/10.0.0.3:2181, unexpected error, closing socket connection`;
    expect(await reportOf(`${opening}\n${closing}\n${line}`)).toMatchObject({
      code: 1,
      findings: [{ kind: "client-log", severity: "error", trouble, speaks, servers: ["zoo1/10.0.0.3:2181"] }],
    });
  });

  sampleEach([
    [
      "2016-11-03 19:20:01,101:17(0x7f1d):ZOO_ERROR@handle_socket_error_msg@1697: Socket [10.0.3.2:2181] zk retcode=-4, errno=111(Connection refused): server refused to accept the client",
      "10.0.3.2:2181",
    ],
    [
      "INFO:kazoo.client:Connecting to zk2(10.0.0.2):2181, use_ssl: False\nWARNING:kazoo.client:Connection dropped: socket connection error: Connection refused",
      "zk2(10.0.0.2):2181",
    ],
    [
      "Coordination::Exception: All connection tries failed while connecting to ZooKeeper. nodes: 10.0.1.5:2181\nCode: 210. DB::NetException: Connection refused (10.0.1.5:2181)",
      "10.0.1.5:2181",
    ],
    [
      "2021/05/05 10:10:10 Failed to connect to zk1:2181: dial tcp 10.0.0.1:2181: connect: connection refused",
      "zk1:2181",
    ],
  ])("may be from a client that is not written in Java: %s", async (log, server) => {
    expect(await reportOf(log)).toMatchObject({ code: 4, findings: [{ trouble: "refused", servers: [server] }] });
  });
});

sampleEach([
  ["kazoo.client WARNING Cannot resolve zk-hs: [Errno -2] Name or service not known", "zk-hs"],
  ["2026/11/22 10:00:01 error connecting: lookup zk-hs.ops on 10.96.0.10:53: no such host", "zk-hs.ops"],
  ["org.apache.curator.X: Failed\nCaused by: java.net.UnknownHostException: zk-hs: Name or service not known", "zk-hs"],
])("an unresolved name is recognized for other clients: %s", async (text, server) => {
  const { code, out } = await run(["diagnose", "a.log", "--json"], { files: { "a.log": `${text}\n` } });
  const { findings } = JSON.parse(out) as { findings: unknown[] };
  expect([code, findings]).toMatchObject([1, [{ kind: "client-log", trouble: "unresolved", servers: [server] }]]);
});

test("a timeout that is far longer than the session means that the client paused", async () => {
  const session = "INFO Session establishment complete on server zk1/10.0.0.1:2181, negotiated timeout = 18000\n";
  const unheard = (ms: number) =>
    `${session}WARN Client session timed out, have not heard from server in ${ms}ms for sessionid 0x1 (x.ClientCnxn)\n`;
  const slept =
    "WARN util.Sleeper: We slept 97452ms instead of 3000ms\norg.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired\n";
  const reportOf = async (text: string) => {
    const { code, out } = await run(["diagnose", "a.log", "--json"], { files: { "a.log": text } });
    const { findings } = JSON.parse(out) as { findings: { trouble: string; pausedMs?: number }[] };
    return [code, findings[0]?.trouble, findings[0]?.pausedMs];
  };
  expect(await reportOf(unheard(43_000))).toEqual([1, "paused", 43_000]);
  expect(await reportOf(unheard(12_004))).toEqual([4, "silent", undefined]);
  expect(await reportOf(`${session}${slept}`)).toEqual([1, "paused", 97_452]);
});

describe("a client log next to server output", () => {
  const reportOf = async (files: Readonly<Record<string, string>>) => {
    const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
    const { findings } = JSON.parse(out) as { findings: { kind: string; explained?: true }[] };
    return { code, kinds: findings.flatMap(({ kind, explained }) => (explained ? [] : [kind])) };
  };
  const answer =
    "$ echo srvr | nc zk 2181\nZookeeper version: 3.4.6-1569965\nZxid: 0x1c\nMode: standalone\nNode count: 7\n";
  const reset =
    "WARN Session 0x0 for server zk/10.0.0.3:2181, closing socket (x.ClientCnxn)\nConnection reset by peer\n";

  test("keeps its finding even if a server responds", async () => {
    const old =
      "ERROR x - it broke\norg.apache.zookeeper.KeeperException$UnimplementedException: KeeperErrorCode = Unimplemented for /a\n";
    expect(await reportOf({ "a.txt": `${old}\n${answer}` })).toEqual({ code: 1, kinds: ["client-log", "stand-alone"] });
    expect(await reportOf({ "a.txt": `${reset}\n${answer}` })).toMatchObject({ code: 4 });
  });

  test("is not reported separately if a server's problem explains it", async () => {
    const server = logOf(1, [0, "Too many connections from /10.0.0.7 - max is 60"]);
    expect(await reportOf({ "zk.log": server, "app.log": reset })).toEqual({
      code: 1,
      kinds: ["too-many-connections"],
    });
    const login = logOf(1, [0, "cnxn.saslServer is null: cnxn object did not initialize its saslServer properly."]);
    const failed = "ERROR SASL authentication failed using login context 'Client'. (x.ClientCnxn)\n";
    expect(await reportOf({ "zk.log": login, "app.log": failed })).toEqual({ code: 1, kinds: ["mishap"] });
  });
});

test("the connection failures of Kafka, HBase, Dubbo and ZkClient are recognized as client logs", async () => {
  const texts = [
    "kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING",
    "x.SomeException: Failed\nCaused by: org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /hbase",
    "java.lang.IllegalStateException: zookeeper not connected",
    "x.ZkTimeoutException: Unable to connect to zookeeper server within timeout: 5000",
  ];
  for (const text of texts) {
    const { code, out } = await run(["diagnose", "node1.log", "--json"], { files: { "node1.log": `${text}\n` } });
    const { verdict } = JSON.parse(out) as { verdict: object };
    expect([text, code, verdict]).toMatchObject([text, 4, { kind: "undecided", doubt: { why: "client" } }]);
  }
});

test("a single not-running exception shows that a server is not serving", async () => {
  const line =
    "2026-11-22 10:00:00,608 [myid:2] - WARN  [nioEventLoopGroup-7-2:NettyServerCnxn@9] - Closing connection";
  for (const cause of ["ZK down", "ZooKeeperServer not running"]) {
    const text = `${line}\njava.io.IOException: ${cause}\n`;
    const { code, out } = await run(["diagnose", "zk2.log"], { files: { "zk2.log": text } });
    expect([code, out.split("\n")[0]]).toEqual([1, "Server zk2 reports that it is not serving requests."]);
  }
});

test("a refusal at ::1 is ignored if a session follows", async () => {
  const client = (text: string) =>
    `2021-11-02 21:15:02,152 [myid:localhost:2181] - INFO  [main-SendThread(localhost:2181):ClientCnxn$SendThread@1112] - ${text}\n`;
  const refused = client("Socket error occurred: localhost/0:0:0:0:0:0:0:1:2181: Connection refused");
  const done = client("Session establishment complete on server localhost/127.0.0.1:2181, sessionid = 0x1");
  const kindOf = async (text: string) => {
    const { out } = await run(["diagnose", "a.txt", "--json"], { files: { "a.txt": text } });
    return (JSON.parse(out) as { findings: { trouble: string }[] }).findings[0]?.trouble;
  };
  expect(await kindOf(refused)).toBe("refused");
  expect(await kindOf(refused + done)).toBe("none");
  expect(await kindOf(done + refused)).toBe("refused");
  const python =
    "kazoo.client WARNING Cannot resolve zk1: not known\nkazoo.client INFO Zookeeper connection established\n";
  expect(await kindOf(python)).toBe("none");
});

test("a client log with an error before its last session is not called free of problems", async () => {
  const text =
    "kazoo.client WARNING Cannot resolve zk1: not known\nkazoo.client INFO Zookeeper connection established\n";
  const { out } = await run(["diagnose", "a.txt"], { files: { "a.txt": text } });
  expect(out).toContain("no problem at the end of the log");
  expect(out.replace(/\s+/g, " ")).toContain("Errors before the client's last successful connection are not reported.");
});

test("zkCli.sh output without a session is read as a client log", async () => {
  const text =
    "Connecting to localhost:2181\n[zk: localhost:2181(CONNECTING) 0] ls /\nKeeperErrorCode = ConnectionLoss for /\n";
  const { out, code } = await run(["diagnose", "a.txt", "--json"], { files: { "a.txt": text } });
  const { findings } = JSON.parse(out) as { findings: { kind: string; trouble: string }[] };
  expect([code, findings[0]?.kind, findings[0]?.trouble]).toEqual([4, "client-log", "silent"]);
});

test("a server's log shows that a client's session expired", async () => {
  const client = (id: string) =>
    `2026-11-22 10:00:00,000 INFO [org.apache.zookeeper.ClientCnxn] - Unable to read additional data from server sessionid ${id}, likely server has closed socket, closing socket connection\n`;
  const server = logOf(3, [7, "Expiring session 0x205f, timeout of 5000ms exceeded"]);
  const findings = async (id: string) => {
    const files = { "client.log": client(id), "zk3.log": server };
    const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
    return (JSON.parse(out) as { findings: unknown[] }).findings;
  };
  expect(await findings("0x205f")).toMatchObject([{ kind: "client-log", severity: "warning", expiredMs: 5000 }]);
  expect(await findings("0x1111")).toMatchObject([{ kind: "client-log", severity: "note" }]);
});

test("clients that have seen the start of a newer epoch are recognized", async () => {
  const refusal = (at: number): LogEntry => [
    at,
    "Refusing session request for client /10.0.0.9:4 as it has seen zxid 0x300000000 our last zxid is 0x200000009 client must try another server",
  ];
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, refusal(0), refusal(90)) });
  expect(findings).toMatchObject([{ kind: "client-ahead", begun: true }]);
});

test("a client that cannot resolve its server is a problem even without server logs", async () => {
  const said = [1, 2, 3].map(
    (second) =>
      `[2026-11-22 10:00:0${second},113] ERROR Unable to resolve address: zookeeper:2181 (org.apache.zookeeper.client.StaticHostProvider)\njava.net.UnknownHostException: zookeeper: Name or service not known\n`,
  );
  const { code, out } = await run(["diagnose", "a.log"], { files: { "a.log": said.join("") } });
  expect([code, out.split("\n")[0]]).toEqual([1, "A client cannot resolve the host name of zookeeper:2181."]);
});

describe("TLS failures with clients", () => {
  const caught = "Exception caught";
  const unsuccessful: LogEntry = [1, "Unsuccessful handshake with session 0x0"];
  const thrice = (...said: LogEntry[]) => logOf(2, ...said, ...said, ...said);
  const netty = (exception: string, ...causes: string[]): LogEntry => [
    1,
    caught,
    `io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: ${exception}`,
    `Caused by: javax.net.ssl.SSLHandshakeException: ${exception}`,
    ...causes.map((cause) => `Caused by: ${cause}`),
  ];

  sampleEach<[string, string, "server" | "client", LogEntry[]]>([
    [
      "a certificate that has expired",
      "time",
      "server",
      [
        netty(
          "PKIX path validation failed",
          "java.security.cert.CertificateExpiredException: NotAfter: Sat Nov 21 10:00:00 UTC 2026",
        ),
        unsuccessful,
      ],
    ],
    [
      "the client's certificate is not trusted",
      "untrusted",
      "server",
      [netty("PKIX path building failed: unable to find valid certification path")],
    ],
    [
      "the client does not trust the server's certificate",
      "refused",
      "client",
      [unsuccessful, netty("Received fatal alert: unknown_ca")],
    ],
    ["the client has no certificate", "missing", "server", [netty("Empty client certificate chain"), unsuccessful]],
    [
      "the client has no certificate, as logged by 3.5",
      "missing",
      "server",
      [[1, "Error getting peer certificates", "javax.net.ssl.SSLPeerUnverifiedException: peer not authenticated"]],
    ],
    [
      "an old version of TLS",
      "version",
      "server",
      [netty("The client supported protocol versions[TLSv1] are not accepted by server preferences [TLS12]")],
    ],
  ])("are classified: %s", async (_, problem, by, said) => {
    const { findings } = await diagnoseTexts({ "zk2.log": thrice(...said) });
    expect(findings).toMatchObject([
      { kind: "client-refused", severity: "warning", sids: [2], count: 3, tls: { problem, by } },
    ]);
  });

  test("are not attributed to servers if the host name does not match", async () => {
    const failed: LogEntry[] = [
      [
        1,
        "Failed to verify hostname: app1",
        "javax.net.ssl.SSLPeerUnverifiedException: Certificate for <app1> doesn't match any of the subject alternative names: [app2]",
      ],
      netty("Failed to verify both host address and host name"),
    ];
    const { findings } = await diagnoseTexts({ "zk2.log": thrice(...failed) });
    expect(findings).toMatchObject([{ kind: "client-refused", tls: { problem: "name" } }]);
    const { out } = await run(["diagnose", "zk2.log"], { files: { "zk2.log": thrice(...failed) } });
    expect(out.replace(/\s+/g, " ")).toContain("a stolen client certificate is accepted from any host");
  });

  test("are reported without a reason if warnings are not logged", async () => {
    const { findings } = await diagnoseTexts({ "zk2.log": thrice(unsuccessful) });
    expect(findings).toMatchObject([{ kind: "client-refused", count: 3, tls: { problem: "other", reason: null } }]);
  });

  test("are ignored if the client only disconnects", async () => {
    const reset: LogEntry = [1, caught, "java.io.IOException: Connection reset by peer"];
    expect((await diagnoseTexts({ "zk2.log": thrice(unsuccessful, reset) })).findings).toEqual([]);
  });
});
