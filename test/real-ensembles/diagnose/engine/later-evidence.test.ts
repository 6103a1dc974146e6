/** Later lines end an earlier problem. Each case has the nearest one in which the fault goes on. */
import { describe, expect, test } from "vitest";
import type { Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { slowTest } from "../../../support/tiers.ts";
import { follows, leads, looks, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

/** "past" or the severity, for each finding of the kind. */
async function statesOf(kind: Kind, files: Files): Promise<string[]> {
  const { findings } = await diagnoseFiles(files);
  return findings.filter((one) => one.kind === kind).map(({ past, severity }) => (past ? "past" : severity));
}

const logged = (...entries: LogEntry[]): Files => ({ "zk1.log": logOf(1, ...entries) });
const joins = (at: number): LogEntry[] => [starts(at, 1), ...follows(at + 1, 1, 3)];
const routine = (at: number): LogEntry => [at, "Processing srvr command from /10.9.0.5:40000"];
const hours = 3600;

const runsAlone = (at: number): LogEntry[] => [
  [at, "Either no config or no quorum defined in config, running in standalone mode"],
  [at, "maxCnxns is not configured, using default value 0."],
  [at + 1, "Snapshotting: 0x40 to /data/version-2/snapshot.40"],
];

describe.each([
  ["a standalone server", runsAlone],
  ["a member", joins],
])("the restarts of %s", (_, runs) => {
  const loop = (from: number, count: number) => Array.from({ length: count }, (_, at) => runs(from + 90 * at)).flat();

  slowTest("are over after a start hours later", async () => {
    expect(await statesOf("stopped-outside", logged(...loop(0, 8)))).toEqual(["error"]);
    expect(await statesOf("stopped-outside", logged(...loop(0, 8), ...runs(5 * hours)))).toEqual(["past"]);
  });

  test("are over once the last run has lasted three of their intervals", async () => {
    const runsFor = (seconds: number): LogEntry => [7 * 90 + seconds, "Snapshotting: 0x41 to /data/snapshot.41"];
    expect(await statesOf("stopped-outside", logged(...loop(0, 8), runsFor(260)))).toEqual(["error"]);
    expect(await statesOf("stopped-outside", logged(...loop(0, 8), runsFor(280)))).toEqual(["past"]);
  });

  test("stay an error if a shorter series follows", async () => {
    expect(await statesOf("stopped-outside", logged(...loop(0, 8), ...loop(5 * hours, 4)))).toEqual(["error"]);
  });

  slowTest("stay an error if there are more than the tracker keeps", async () => {
    expect(await statesOf("stopped-outside", logged(...loop(0, 190)))).toEqual(["error"]);
  });
});

slowTest("a blocked probe is not over while the restarted server waits for the next probe", async () => {
  const blocked = (at: number): LogEntry => [at, "Command ruok is not executed because it is not in the whitelist."];
  const loop = [0, 90, 180, 270].flatMap((at) => [...joins(at), blocked(at + 60), blocked(at + 70)]);
  expect(await statesOf("command-blocked", logged(...loop, ...joins(360), routine(415)))).toEqual(["error"]);
  expect(await statesOf("command-blocked", logged(...loop, ...joins(360), routine(2 * hours)))).toEqual(["past"]);
});

describe("a wrong peerType", () => {
  const warns: LogEntry = [
    0,
    "Peer type from servers list (PARTICIPANT) doesn't match peerType (OBSERVER). Defaulting to servers list.",
  ];

  slowTest("is not ended by its own slow start", async () => {
    expect(await statesOf("observer-votes", logged(warns, ...joins(40)))).toEqual(["error"]);
    expect(await statesOf("observer-votes", logged(warns, ...joins(40), ...joins(200)))).toEqual(["past"]);
  });

  test("stays an error while zoo.cfg has it", async () => {
    const files = { "zk1/zoo.cfg": cfg([1, 2, 3], "peerType=observer"), "zk1/myid": "1\n" };
    const log = logOf(1, warns, ...joins(1), ...joins(200));
    expect(await statesOf("observer-votes", { ...files, "zk1/zk.log": log })).toEqual(["error", "past"]);
  });
});

describe("a missing client port", () => {
  const portless = (at: number) =>
    logOf(1, starts(at, 1)) +
    logOf(1, ...follows(at + 1, 1, 3)).replaceAll("[main:", "[QuorumPeer[myid=1](plain=disabled)(secure=disabled):");
  const unset = (at: number) => logOf(1, [at, "clientPort is not set"]);

  test("stays if only the thread names of the next process show it", async () => {
    expect(await statesOf("no-client-port", { "zk1.log": portless(0) + portless(600) })).toEqual(["error"]);
  });

  test("is over once the server line has the port", async () => {
    const log = unset(0) + portless(0) + unset(600) + logOf(1, ...joins(600));
    expect(await statesOf("no-client-port", { "zk1.log": log })).toEqual(["past"]);
  });
});

slowTest("swapped addresses are over only if the server follows one of those peers", async () => {
  const listens = (sid: number): LogEntry => [0, `My election bind port: /10.0.0.${sid}:3888`];
  const calls = (to: number, host: number): LogEntry => [
    1,
    `Cannot open channel to ${to} at election address /10.0.0.${host}:3888`,
    "java.net.ConnectException: Connection refused",
  ];
  const ledBy = (leader: number) =>
    Object.fromEntries(
      [1, 2, 3].map((sid) => {
        const before = [
          starts(0, sid),
          listens(sid),
          ...looks(0, sid),
          ...(sid === 1 ? [calls(2, 3), calls(3, 2)] : []),
        ];
        const serves = sid === leader ? leads(601, sid) : follows(601, sid, leader);
        return [`zk${sid}.log`, logOf(sid, ...before, starts(600, sid), ...serves)];
      }),
    );
  expect(await statesOf("addresses-exchanged", ledBy(1))).toEqual(["warning"]);
  expect(await statesOf("addresses-exchanged", ledBy(3))).toEqual(["past"]);
});

test("a wildcard address stays a warning after a restart, unless the release has the fix", async () => {
  const drops = (at: number): LogEntry[] => [
    [at, "Have smaller server identifier, so dropping the connection: (3, 1)"],
    [at, "Notification time out: 25600"],
  ];
  const stuck = [starts(0, 1), ...looks(0, 1), ...[1, 10, 20, 30, 40].flatMap(drops)];
  const restartsAs = (release: string) =>
    logged(...stuck, [600, `Server environment:zookeeper.version=${release}-1, built on 2020`], ...joins(600));
  expect(await statesOf("wildcard-address", restartsAs("3.5.6"))).toEqual(["warning"]);
  expect(await statesOf("wildcard-address", restartsAs("3.5.8"))).toEqual(["past"]);
});

test("the last attempt to connect says why a peer is missing", async () => {
  const reaches = (at: number): LogEntry => [
    at,
    "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:2)",
  ];
  const reasonAfter = async (first: LogEntry, second: LogEntry) => {
    const waits: LogEntry = [61, "Notification time out: 60000 ms"];
    const files = logged(starts(0, 1), ...looks(0, 1), first, refusedEntry(1, 3), second, waits);
    const { findings, explained } = await diagnoseFiles(files);
    const election = [...findings, ...explained].find((one) => one.kind === "no-quorum");
    return election?.missing.find(({ sid }) => sid === 2)?.why;
  };
  expect(await reasonAfter(refusedEntry(1, 2), reaches(60))).toBe("mute");
  expect(await reasonAfter(reaches(1), refusedEntry(60, 2))).toBe("refused");
});

describe("a client's error", () => {
  const line = (day: number, text: string) =>
    `[2026-11-${day} 12:00:00,000] INFO ${text} (org.apache.zookeeper.ClientCnxn)\n`;
  const fails = (day: number) => line(day, "Socket error occurred: zk1/10.0.0.1:2181: Connection refused");
  const connects = (day: number) =>
    line(
      day,
      "Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x1000001, negotiated timeout = 6000",
    );
  const isReported = async (files: Files) =>
    (await diagnoseFiles(files)).findings.some((one) => "trouble" in one && one.trouble === "refused");

  test("is over if a later rotation of its log has a session", async () => {
    expect(await isReported({ "server.log.1": fails(21), "server.log": connects(22) })).toBe(false);
  });

  test("is over if that rotation is a server's log too", async () => {
    const server = logOf(1, ...runsAlone(0)).replaceAll("myid:1", "myid:");
    expect(await isReported({ "server.log.1": fails(21), "server.log": server })).toBe(true);
    expect(await isReported({ "server.log.1": fails(21), "server.log": server + connects(22) })).toBe(false);
  });

  slowTest("is over if the session is far from the end of that rotation", async () => {
    const server = logOf(1, ...runsAlone(0)).replaceAll("myid:1", "myid:");
    const more = line(23, "Processing srvr command").repeat(1000);
    const files = (session: string) => ({ "server.log.1": fails(21), "server.log": server + session + more });
    expect(await isReported(files(connects(22)))).toBe(false);
    expect(await isReported(files(connects(20)))).toBe(true);
    expect(await isReported(files(""))).toBe(true);
  });

  test("stays if the session is earlier, or belongs to another client", async () => {
    expect(await isReported({ "server.log.1": connects(21), "server.log": fails(22) })).toBe(true);
    expect(await isReported({ "broker1/server.log": fails(21), "broker2/server.log": connects(22) })).toBe(true);
  });
});
