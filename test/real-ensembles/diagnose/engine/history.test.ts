/** Each way in which a problem ends, with the nearest case in which it does not. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import { follows, leads, looks, losesLeader, starts } from "../support/ensemble-logs.ts";
import { type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";

interface Found {
  readonly kind: string;
  readonly severity: string;
  readonly past?: true;
}

/** "past", the severity, or undefined if there is no such finding. */
async function stateOf(kind: string, ...logs: LogEntry[][]): Promise<string | undefined> {
  const files = Object.fromEntries(logs.map((entries, at) => [`zk${at + 1}.log`, logOf(at + 1, ...entries)]));
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const found = (JSON.parse(out).findings as Found[]).find((one) => one.kind === kind);
  return found?.past ? "past" : found?.severity;
}

const joins = (seconds: number): LogEntry[] => [starts(seconds, 1), ...follows(seconds, 1, 3)];
const session = (seconds: number): LogEntry => [seconds, "Established session 0x1000a1b2c3d0001 with timeout 30000"];
const exits = (seconds: number): LogEntry => [seconds, "Exiting JVM with code 1"];

describe("a failed start of a standalone server", () => {
  const begins = (seconds: number): LogEntry[] => [
    [seconds, "Reading configuration from: /conf/zoo.cfg"],
    [seconds, "Either no config or no quorum defined in config, running in standalone mode"],
    [seconds, "binding to port 0.0.0.0/0.0.0.0:2181"],
  ];
  const fails: LogEntry[] = [
    ...begins(0),
    [1, "Unexpected exception, exiting abnormally", "java.net.BindException: Address already in use"],
    exits(1),
  ];

  test.each<[string, LogEntry]>([
    ["opens a session", session(61)],
    ["writes its first snapshot", [61, "Snapshotting: 0x10 to /data/version-2/snapshot.10"]],
    ["runs for an hour", [3660, "Processing ruok command from /10.9.0.5:40000"]],
  ])("is over once the next process %s", async (_, line) => {
    expect(await stateOf("cannot-bind", [...fails, ...begins(60), line])).toBe("past");
  });

  test("is not over while the next process is starting, or if an earlier one serves on", async () => {
    expect(await stateOf("cannot-bind", [...fails, ...begins(60)])).toBe("error");
    expect(await stateOf("cannot-bind", [...fails, session(60)])).toBe("error");
  });
});

describe("a crash", () => {
  const crashes = (seconds: number): LogEntry[] => [
    [seconds, "Severe unrecoverable error, from thread : SyncThread:1", "java.lang.OutOfMemoryError: Java heap space"],
    exits(seconds),
  ];

  test("is a warning once the server serves again", async () => {
    const crashed = [...joins(0), ...crashes(50)];
    expect(await stateOf("out-of-memory", [...crashed, starts(60, 1), ...looks(60, 1)])).toBe("error");
    expect(await stateOf("out-of-memory", [...crashed, ...joins(60)])).toBe("warning");
  });

  test("that repeats is an error until the server outlasts the loop", async () => {
    const loop = [...[0, 60, 120].flatMap((at) => [...joins(at), ...crashes(at + 50)]), ...joins(180)];
    expect(await stateOf("out-of-memory", [...loop, session(240)])).toBe("error");
    expect(await stateOf("out-of-memory", [...loop, session(600)])).toBe("warning");
  });
});

test("a dead thread is over in the server's next role, not in the same one", async () => {
  const dies: LogEntry = [0.3, "Severe unrecoverable error, from thread : Acceptor", "java.io.IOException: failed"];
  const inRole = [starts(0, 1), ...leads(0, 1), dies].sort(([a], [b]) => a - b);
  expect(await stateOf("ended", [...inRole, session(60)])).toBe("error");
  expect(await stateOf("ended", [...inRole, ...follows(60, 1, 3)])).toBe("past");
});

describe("repeated elections", () => {
  const reelects = (seconds: number): LogEntry[] => [
    losesLeader(seconds),
    ...follows(seconds, 1, 3).map(([at, text]): LogEntry => [at, text.replace("n.round:0x1", `n.round:0x${seconds}`)]),
  ];
  const burst = (from: number, count: number) =>
    Array.from({ length: count }, (_, at) => reelects(from + 20 * at)).flat();
  const restless = [...joins(0), ...burst(20, 8)];

  slowTest(
    "are an error while one goes on, a warning while the servers serve, and over when they keep serving",
    async () => {
      expect(await stateOf("repeated-elections", [...restless, losesLeader(180), ...looks(180, 1)])).toBe("error");
      expect(await stateOf("repeated-elections", [...restless, session(175)])).toBe("warning");
      expect(await stateOf("repeated-elections", [...restless, session(600)])).toBe("past");
    },
  );

  test("are not over if a smaller burst follows", async () => {
    const again = [...restless, ...burst(7200, 3), losesLeader(7260), ...looks(7260, 1)];
    expect(await stateOf("repeated-elections", again)).toBe("error");
  });
});

test("a failed authentication is over once that peer's votes arrive, not once the server serves", async () => {
  const fails: LogEntry = [
    1,
    "Exception while connecting, id: [2, zk2/10.0.0.2:3888], addr: {}, closing learner connection",
    "javax.security.sasl.SaslException: Authentication failed against server addr: zk2/10.0.0.2:3888",
  ];
  const serves = [
    starts(0, 1),
    ...looks(0, 1),
    fails,
    ...follows(2, 1, 3).filter(([, text]) => !/n\.sid:2/.test(text)),
  ];
  expect(await stateOf("sasl-failed", [...serves, session(600)])).toBe("error");
  expect(await stateOf("sasl-failed", [...serves, notificationEntry(600, 2)])).toBe("past");
});

test("a rejected certificate of an unknown sender is no problem once all voters have joined", async () => {
  const rejects: LogEntry = [
    0.1,
    "Exception reading or writing challenge",
    "javax.net.ssl.SSLHandshakeException: PKIX path building failed: unable to find valid certification path",
  ];
  const leader = [...leads(0, 1), rejects].sort(([a], [b]) => a - b);
  const learner = (sid: number): LogEntry => [0.8, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`];
  expect(await stateOf("tls", [...leader, learner(2)])).toBe("error");
  expect(await stateOf("tls", [...leader, learner(2), learner(3)])).toBeUndefined();
});

test("a quiet minute ends the rejection of clients, unless an excerpt has nothing else", async () => {
  const rejects = [1, 20, 40].map(
    (at): LogEntry => [at, "Exception causing close of session 0x0: ZooKeeperServer not running"],
  );
  const goesOn: LogEntry = [200, "Unable to read additional data from client, it probably closed the socket"];
  expect(await stateOf("not-serving", [...rejects, goesOn])).toBe("warning");
  expect(await stateOf("not-serving", [...looks(0, 1), ...rejects, goesOn])).toBeUndefined();
});

test("an election is not over while its server waits for the next timeout", async () => {
  const waits = [0, 60].flatMap((at): LogEntry[] => [
    refusedEntry(at, 2),
    refusedEntry(at, 3),
    [at, "Notification time out: 60000"],
  ]);
  expect(await stateOf("no-quorum", [...waits, [90, "Processing ruok command from /10.9.0.5:40000"]])).toBe("error");
});

test("a lack of file descriptors lasts until a restart", async () => {
  const lacks: LogEntry = [50, "Error accepting new connection", "java.io.IOException: Too many open files"];
  expect(await stateOf("open-files", [...joins(0), lacks, session(600)])).toBe("error");
  expect(await stateOf("open-files", [...joins(0), lacks, ...joins(600)])).toBe("warning");
});

slowTest("thousands of snapshots do not hide a later problem", async () => {
  const snapshots = Array.from({ length: 2500 }, (_, at): LogEntry => [10 + at, `Snapshotting: 0x1${at} to /data/s`]);
  const lacks: LogEntry = [3000, "Error accepting new connection", "java.io.IOException: Too many open files"];
  expect(await stateOf("open-files", [...joins(0), ...snapshots, lacks])).toBe("error");
});

test("a server that goes on electing after a failed load has not exited", async () => {
  const failed: LogEntry[] = [
    ...joins(0),
    losesLeader(60),
    [60, "LOOKING"],
    [
      60,
      "Unable to load database on disk",
      "java.io.FileNotFoundException: /zk/version-2/currentEpoch.tmp (No such file or directory)",
    ],
  ];
  const reportOf = async (...entries: LogEntry[]) =>
    (await run(["diagnose", "zk1.log"], { files: { "zk1.log": logOf(1, ...failed, ...entries) } })).out;
  expect(await reportOf(exits(60))).toContain("S1 exited");
  const electing = await reportOf(...looks(60, 1), [70, "Notification time out: 12800"]);
  expect(electing).toContain("S1 cannot write its files");
  expect(electing).not.toContain("exited");
});
