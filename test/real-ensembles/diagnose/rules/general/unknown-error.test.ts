/** Tests that an error which no rule recognises is reported if nothing else is, so that the user is not misled. */
import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { slowTest } from "../../../../support/tiers.ts";

const line = (at: number, level: string, text: string) =>
  `2026-11-22 10:00:0${at},000 [myid:1] - ${level.padEnd(5)} [QuorumPeer[myid=1]:Some@1] - ${text}`;

async function summariseFindings(...lines: readonly string[]): Promise<[number, string[]]> {
  const { code, out } = await run(["diagnose", "zk1.log", "--json"], { files: { "zk1.log": `${lines.join("\n")}\n` } });
  const { findings } = JSON.parse(out) as {
    findings: { kind: string; reason: string; evidence: { line: number }[] }[];
  };
  return [code, findings.map(({ kind, reason, evidence }) => `${kind} ${reason} :${evidence[0]?.line}`)];
}

const error = [line(2, "ERROR", "Nobody foresaw this"), "java.lang.IllegalStateException: it broke"];

test("an unknown error is reported for a LOOKING server, and for a log with no known message", async () => {
  expect(await summariseFindings(line(1, "INFO", "LOOKING"), ...error)).toEqual([1, ["unknown-error it broke :2"]]);
  expect(await summariseFindings(line(1, "INFO", "Something"), ...error)).toEqual([1, ["unknown-error it broke :2"]]);
});

test("the first of several related errors is reported", async () => {
  const next = line(2, "ERROR", "That came of it");
  expect(await summariseFindings(line(1, "INFO", "LOOKING"), ...error, next)).toEqual([
    1,
    ["unknown-error it broke :2"],
  ]);
  expect(await summariseFindings(line(1, "INFO", "Something"), ...error, next)).toEqual([
    1,
    ["unknown-error it broke :2"],
  ]);
  // An error that is several seconds older is unrelated, so the later one is reported.
  const later = line(9, "ERROR", "That is another one");
  expect((await summariseFindings(line(1, "INFO", "LOOKING"), ...error, later))[1]).toEqual(["unknown-error null :4"]);
});

test("errors about single clients, or from before the server began to serve, are not reported", async () => {
  const ofClient = line(2, "ERROR", "Unsuccessful handshake with session 0x0");
  expect(await summariseFindings(line(1, "INFO", "LOOKING"), ofClient)).toEqual([4, []]);
  const follows = [line(3, "INFO", "FOLLOWING"), line(4, "INFO", "Getting a diff from the leader 0x100000001")];
  expect((await summariseFindings(line(1, "INFO", "LOOKING"), ...error, ...follows))[1]).toEqual([]);
});

describe("in an ensemble that serves", () => {
  const follows = (sid: number, ...more: readonly string[]) =>
    [
      `[myid:${sid}] - INFO  [Q:Some@1] - FOLLOWING`,
      `[myid:${sid}] - INFO  [Q:Some@1] - Peer state changed: following - broadcast`,
    ]
      .map((text) => `2026-11-22 10:00:02,000 ${text}`)
      .concat(more)
      .join("\n");
  const leads = [
    "2026-11-22 10:00:01,000 [myid:3] - INFO  [Q:Some@1] - LEADING",
    "2026-11-22 10:00:02,000 [myid:3] - INFO  [Q:Some@1] - Have quorum of supporters, sids: [[1, 3]]; starting up and setting last processed zxid: 0x100000000",
    "2026-11-22 10:00:02,100 [myid:3] - INFO  [Q:Some@1] - Peer state changed: leading - broadcast",
  ].join("\n");
  const found = async (...more: readonly string[]) => {
    const files = { "zk1.log": `${follows(1, ...more)}\n`, "zk2.log": `${follows(2)}\n`, "zk3.log": `${leads}\n` };
    const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
    const { findings } = JSON.parse(out) as { findings: { severity: string; kind: string; reason?: string }[] };
    return [code, ...findings.map(({ severity, kind, reason }) => `${severity} ${kind} ${reason}`)];
  };
  const said = (text: string) => line(9, "ERROR", text);

  slowTest("a lasting error is reported even if much was logged after it", async () => {
    const since = Array.from({ length: 600 }, () => line(9, "INFO", "Processing ruok command from /10.0.0.9:50000"));
    const broken = [said("Cannot boot MetricsProvider org.example.Meter"), "java.lang.ClassNotFoundException: Meter"];
    expect(await found(...broken, ...since)).toEqual([1, "warning unknown-error Meter"]);
    expect(await found(...since, ...broken)).toEqual([1, "warning unknown-error Meter"]);
  });

  test("a lasting error is over after a restart, but not if it has the timestamp of the start", async () => {
    const start = "2026-11-22 10:00:01,000 [myid:1] - INFO  [main:QuorumPeerMain@1] - Starting quorum peer, myid=1";
    const broken = (at: number) => line(at, "ERROR", "Cannot boot MetricsProvider org.example.Meter");
    const kindsWith = async (...first: string[]) => {
      const files = {
        "zk1.log": `${[...first, line(1, "INFO", "LOOKING"), follows(1)].join("\n")}\n`,
        "zk3.log": `${leads}\n`,
      };
      const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
      return JSON.parse(out).findings.map(({ kind }: { kind: string }) => kind);
    };
    expect(await kindsWith(start, broken(1))).toContain("unknown-error");
    expect(await kindsWith(broken(0), start)).not.toContain("unknown-error");
  });

  slowTest("an unknown error is reported with its innermost cause", async () => {
    const deep = [
      "java.lang.RuntimeException: outer",
      "Caused by: java.io.IOException: keystore password was incorrect",
    ];
    expect(await found()).toEqual([0]);
    expect(await found(said("Nobody foresaw this"), ...deep)).toEqual([
      1,
      "warning unknown-error keystore password was incorrect",
    ]);
    expect(await found(said("Error from callback"), ...deep)).toEqual([
      1,
      "warning mishap keystore password was incorrect",
    ]);
    expect(await found(said("Error reconfiguring client port to /0.0.0.0:2182"))).toEqual([
      1,
      "warning unknown-error null",
    ]);
  });

  slowTest("errors about closed connections and other harmless errors are not reported", async () => {
    for (const text of [
      "Unhandled scenario for peer sid: 2 fall back to use snapshot",
      "Failed connect to zk3/10.0.0.3:2888",
      "Exception while sending packets in LearnerHandler",
      "Unexpected exception during unregister of [InMemoryDataTree]. It should be reviewed and fixed.",
    ])
      expect(await found(said(text), "java.io.IOException: it broke"), text).toEqual([0]);
  });

  test("failed client requests do not displace an error, before or after it", async () => {
    const requests = (at: number) =>
      ["create", "delete", "setData"].map((type) => line(at, "ERROR", `Failed to process sessionid:0x1 type:${type}`));
    const broken = [line(8, "ERROR", "Nobody foresaw this"), "java.lang.IllegalStateException: it broke"];
    expect(await found(...requests(7), ...broken)).toContain("warning unknown-error it broke");
    expect(await found(...broken, ...requests(9))).toContain("warning unknown-error it broke");
  });

  test("errors before --since do not displace a later one", async () => {
    const old = ["Alpha", "Kilo", "Zulu"].map((name) => line(7, "ERROR", `${name} went wrong`));
    const files = { "zk1.log": `${follows(1, ...old, said("Nobody foresaw this"))}\n`, "zk3.log": `${leads}\n` };
    const { out } = await run(["diagnose", ...Object.keys(files), "--json", "--since", "10:00:08"], { files });
    expect(JSON.parse(out).findings).toMatchObject([{ severity: "warning", said: "Nobody foresaw this" }]);
  });

  test("a failed client request and a failed AdminServer are not problems", async () => {
    expect(await found(said("Failed to process sessionid:0x1 type:create"))).toEqual([0, "note unknown-error null"]);
    const admin = [
      line(2, "WARN", "Problem starting AdminServer"),
      "org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands",
      "Caused by: java.net.BindException: Address already in use",
    ];
    expect(await found(...admin)).toEqual([0, "note harmless undefined"]);
  });

  test("a digest mismatch after loading a snapshot is reported", async () => {
    expect(await found(line(9, "WARN", "Message:Digests are not matching. Value is Zxid. Value:4294967301"))).toEqual([
      1,
      "error digest undefined",
    ]);
  });
});

test("a refused reconfiguration is reported", async () => {
  const off = line(2, "ERROR", "Reconfig operation requested but reconfig feature is disabled.");
  expect((await summariseFindings(line(1, "INFO", "LEADING"), off))[1]).toEqual(["reconfig-refused undefined :2"]);
});

test("a follower that keeps rejoining is found from the leader's log alone", async () => {
  const comes = (minute: number) =>
    `2026-11-22 10:${String(minute).padStart(2, "0")}:00,000 [myid:1] - INFO  [LearnerHandler-/10.0.0.2:4100:LearnerHandler@346] - Follower sid: 2 : info : org.apache.zookeeper.server.quorum.QuorumPeer$QuorumServer@4fc3a4a`;
  const lines = [line(0, "INFO", "LEADING"), ...Array.from({ length: 8 }, (_, at) => comes(at))];
  expect((await summariseFindings(...lines))[1]).toEqual(["follower-returns undefined :2"]);
  expect((await summariseFindings(...lines.slice(0, 4)))[1]).toEqual([]);
});

test("a refused reconfiguration is found in the output of zkCli.sh", async () => {
  const said =
    "No quorum of new config is connected and up-to-date with the leader of last commmitted config - try invoking reconfiguration";
  expect((await summariseFindings(said))[1]).toEqual(["reconfig-refused undefined :1"]);
});

test("errors of other programs in the same log, or of a standalone server, are not reported", async () => {
  const kafka = "[2026-11-22 10:00:09,410] ERROR Fatal error during KafkaServer startup (kafka.server.KafkaServer)";
  expect((await summariseFindings(line(1, "INFO", "LOOKING"), kafka))[1]).toEqual([]);
  const alone = line(1, "WARN", "Either no config or no quorum defined in config, running in standalone mode");
  expect((await summariseFindings(alone, ...error))[1]).toEqual(["stand-alone undefined :1"]);
});

test("an observer that never reaches its leader's quorum port is found in a few lines", async () => {
  const lines = [
    line(
      1,
      "ERROR",
      "Unexpected exception, retries exceeded. tries=4, remaining init limit=998, connecting to zk2/10.0.0.2:2888",
    ),
    "java.net.ConnectException: Connection timed out",
    line(2, "WARN", "Exception when observing the leader"),
    "java.net.ConnectException: Connection timed out",
  ];
  expect((await summariseFindings(...lines))[1]).toEqual(["cannot-follow Connection timed out :3"]);
  const { out } = await run(["diagnose", "zk.log"], { files: { "zk.log": `${lines.join("\n")}\n` } });
  expect(out).toContain("S1 is an observer and does not vote");
});

test("a server that writes no log is not mistaken for one with a short log", async () => {
  const text =
    "log4j:WARN No appenders could be found for logger (org.apache.zookeeper.server.quorum.QuorumPeerConfig).\n";
  const { code, out } = await run(["diagnose", "zookeeper.out"], { files: { "zookeeper.out": text } });
  expect([code, out.split("\n")[0]]).toEqual([
    4,
    "Inconclusive: The server writes no log, because it cannot find a logging",
  ]);
});
