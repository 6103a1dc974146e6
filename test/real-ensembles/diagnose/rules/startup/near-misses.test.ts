import { expect, test } from "vitest";
import {
  configWith,
  followerEntries,
  leaderEntries,
  serverLog,
  srvr,
  startEntry,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { composeFile, officialServices, serverLines } from "../../support/compose-builder.ts";
import { logs } from "../../support/data-inputs.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";
import { startsAlone, withoutId } from "../../support/long-logs.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { aborts, listProblems } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const inUse = "java.net.BindException: Address already in use";
const notLocal = "java.net.BindException: Cannot assign requested address";
const socketClosed = "java.net.SocketException: Socket closed";
const electionPort = (error: string): LogEntry => [1, "Exception while listening", error];
const quorumPort = (error: string): LogEntry => [2, "Couldn't bind to zk1/10.0.0.1:2888", error];
const clientPort = (error: string): LogEntry[] => [[3, "binding to port 0.0.0.0/0.0.0.0:2181"], ...aborts(3, error)];

const mixedTls = { "zk1/zoo.cfg": cfg([1, 2, 3], "sslQuorum=true"), "zk3/zoo.cfg": threeServers };
testExplains(
  "tls-differs",
  "cannot-bind",
  { ...mixedTls, ...logs([electionPort(socketClosed)]) },
  { ...mixedTls, ...logs([], [electionPort(socketClosed)]) },
  { ...mixedTls, ...logs([electionPort(notLocal)]) },
);
testExplains(
  "cannot-bind",
  "cannot-bind",
  logs([electionPort(notLocal), quorumPort(notLocal)]),
  logs([quorumPort(notLocal)], [electionPort(notLocal)]),
  logs([electionPort(inUse), quorumPort(notLocal)]),
  logs([quorumPort(notLocal), ...clientPort(notLocal)]),
  logs([...clientPort(inUse), [600, "Exception while listening", inUse]]),
);
const besideFirst = (ports: string) => ({ "zoo.cfg": cfg([1, 3], `server.2=zk1:${ports}`) });
testExplains(
  "port-collision",
  "cannot-bind",
  { ...besideFirst("3888:3889"), ...logs([electionPort(inUse)]) },
  { ...besideFirst("3888:3889"), ...logs([quorumPort(inUse)]) },
  { ...besideFirst("3888:3889"), ...logs([], [electionPort(inUse)]) },
  { ...besideFirst("2888:3889"), ...logs([quorumPort(inUse)]) },
);

const noPorts = cfg([1, 2, 3], "server.4=zk4");
const outOfBounds = logs(aborts(1, "java.lang.ArrayIndexOutOfBoundsException: 1"));
const rejection: LogEntry = [
  0,
  "Invalid config, exiting abnormally",
  "Caused by: java.lang.IllegalArgumentException: it broke",
];
for (const file of ["zk1/zoo.cfg", "zoo.cfg"]) {
  testExplains(
    "bad-server-line",
    "aborted",
    { [file]: noPorts, ...outOfBounds },
    { "zk2/zoo.cfg": noPorts, ...outOfBounds },
    { [file]: noPorts, ...logs(aborts(1, "java.lang.IllegalStateException: it broke")) },
  );
  testExplains(
    "bad-server-line",
    "invalid-config",
    { [file]: noPorts, ...logs([rejection]) },
    { "zk2/zoo.cfg": noPorts, ...logs([rejection]) },
  );
}
testExplains("bad-server-line", "invalid-config", { "zk1/zoo.cfg": noPorts, "server.log": withoutId(rejection) });
test("a mere warning about zoo.cfg does not explain why the server rejects it", async () => {
  const files = {
    ...configWith("sslQuorum=yes"),
    ...logs([[0, "Server environment:zookeeper.version=3.5.9"], rejection]),
  };
  expect(await listProblems(files)).toEqual(["error invalid-config", "warning misread-value"]);
});

const alone = logs(startsAlone(0));
testExplains(
  "ignored-variable",
  "stand-alone",
  { ...alone, ...composeFile(officialServices({ ZOO_SERVERS: undefined, ZOOKEEPER_SERVERS: serverLines() })) },
  { ...alone, ...composeFile(officialServices({ ZOO_MY_ID: undefined, ZOO_SERVER_ID: 1 })) },
);
testExplains(
  "id-twice",
  "stand-alone",
  { ...alone, "zoo.cfg": threeServers.replace(/server\.\d/g, "server.1") },
  { ...alone, ...configWith("server.2=zk4:2888:3888") },
);
const heldPort = { "old.log": logOf(1, ...startsAlone(0)), ...serverLog(1, startEntry(2, 1), ...clientPort(inUse)) };
testExplains("cannot-bind", "stand-alone", heldPort, { ...heldPort, ...logs([electionPort(inUse)]) });
test("a standalone process that holds the port of S1 does not explain the mode of S2", async () => {
  const { findings } = await diagnoseFiles({ ...heldPort, ...terminal(srvr("zk2", "standalone")) });
  expect(findings.map(({ kind, sids }) => `${kind} ${sids}`)).toEqual(["cannot-bind 1", "stand-alone 2"]);
});

const noClientPort = threeServers.replace("clientPort=2181\n", "");
testExplains(
  "misread-key",
  "no-client-port",
  { "zoo.cfg": `\ufeffclientPort=2181\n${noClientPort}` },
  { "zoo.cfg": `\ufeff${noClientPort}` },
);

const foreign = finding("cannot-bind", { port: "election", why: "foreign", inUse: false, address: "/10.0.0.1:3888" });
const invalid = finding("invalid-config", { reason: "it broke" });
const standalone = finding("stand-alone", { meant: true, hosts: [] });
testWording({ ...foreign, sids: [1, 2] }, ["are not local addresses"], { sids: [1] }, { why: "in-use" });
testWording({ ...foreign, why: "unresolved" }, ["did not resolve at startup"], foreign);
testWording({ ...foreign, why: "in-use", holder: "nginx" }, ["nginx holds the port"], { holder: undefined });
testWording({ ...standalone, hosts: ["db7"] }, ["The servers are not an ensemble"], { hosts: [] });
testWording({ ...invalid, problem: "number", reason: 'For input string: "5s"' }, ["应该写数字的地方"], {
  problem: "other",
});

test.each([
  ["zk1.log", undefined],
  ["zk2.log", true],
  ["server.log", undefined],
])("S1 is suspected of another server's id only if the name of its log has another: %s", async (file, expected) => {
  const log = logOf(1, startEntry(0, 1), [
    1,
    "Exception while listening",
    "java.net.BindException: Cannot assign requested address",
  ]);
  expect((await listed("cannot-bind", { [file]: log })).map(({ swapped }) => swapped)).toEqual([expected]);
});

test("of two logs that end early, only the one without an election ends during startup", async () => {
  const begins = (sid: number): LogEntry[] => [startEntry(0, sid), [0, "zookeeper.snapshot.trust.empty : false"]];
  const files = {
    ...serverLog(1, ...begins(1)),
    ...serverLog(2, ...begins(2), ...followerEntries),
    ...serverLog(3, ...leaderEntries, [15, "Peer state changed: leading - broadcast"]),
  };
  expect(await listed("start-unfinished", files)).toMatchObject([{ sids: [1] }]);
});

const standaloneLog = logOf(1, [
  0,
  "Either no config or no quorum defined in config, running in standalone mode",
]).replace("myid:1", "myid:");

test.each([
  ["zookeeper", 3, true],
  ["zookeeper", 1, false],
  ["kafka", 3, false],
])("standalone mode is a mistake only if ZooKeeper has several replicas: %s has %i", async (name, count, meant) => {
  const sets = `$ kubectl get statefulset\nNAME   READY   AGE\n${name}   ${count}/${count}   5d\n`;
  expect(await listed("stand-alone", { "zookeeper.log": standaloneLog + sets })).toMatchObject([{ meant }]);
});

test.each([
  ["org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager", 1],
  ["java.lang.IllegalStateException: it broke", 0],
])(
  "a channel that cannot be initialized is blamed on the key store only if that is named: %s",
  async (exception, count) => {
    const files = serverLog(1, ...followerEntries, [
      9,
      "Failed to initialize a channel. Closing: [id: 0x1]",
      exception,
    ]);
    expect(await listed("key-store", files)).toHaveLength(count);
  },
);

testWording({ ...foreign, why: "family" }, ["去掉该选项"], { why: "denied" });

test("a standalone server that is started twice probably still serves", async () => {
  const mode = "Either no config or no quorum defined in config, running in standalone mode";
  const binds = "binding to port 0.0.0.0/0.0.0.0:2181";
  const log = logOf(
    1,
    [0, mode],
    [1, binds],
    [2, "Snapshotting: 0x0 to /data/version-2/snapshot.0"],
    [60, mode],
    [61, binds],
    [61, "Unexpected exception, exiting abnormally", "java.net.BindException: Address already in use"],
  );
  expect(
    await listed("cannot-bind", {
      "zookeeper.log": log.replaceAll("myid:1", "myid:").replace(/WARN (?=.*exiting)/, "ERROR"),
    }),
  ).toMatchObject([{ severity: "warning", port: "client", serves: true, presumed: true }]);
});

testVariants(
  finding("cannot-bind", { port: "client", why: "in-use", inUse: true }),
  { serves: true },
  { serves: true, presumed: true },
  { port: "metrics" },
  { holder: "nginx" },
  { loner: "old.log" },
);
