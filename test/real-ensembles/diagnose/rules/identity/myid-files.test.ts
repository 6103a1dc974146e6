import { configWith, followerEntries, looking, myidFiles, serverLog, terminal } from "../../support/case-inputs.ts";
import { cfg, type LogEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { aborts, ensembleOf, logsOf } from "../../support/small-ensembles.ts";

const cat = (path: string) => [`[root@zk1 ~]# cat ${path}`, `cat: ${path}: No such file or directory`];
testInputs("myid-missing", [
  ["cat fails in dataDir", terminal(...cat("/data/myid")), { cut: false }],
  ["cat fails in another folder", terminal(...cat("/other/myid"))],
  ["cat fails, and dataDir is unknown", { "paste.txt": cat("/other/myid").join("\n") }, { severity: "error" }],
]);

testInputs("duplicate-sid", [
  ["one id is unused", myidFiles(1, 3, 3), { sids: [3], free: [2] }],
  ["the third server may have any id", myidFiles(1, 1), { free: [] }],
  ["the ids do not count from 1", myidFiles(0, 1, 1), { free: [] }],
  ["the ids have a gap", myidFiles(1, 1, 7), { free: [] }],
  [
    "a server meets its own id",
    serverLog(1, [0, "We got a connection request from a server with our own ID"]),
    { how: "connection", sids: [1] },
  ],
]);

const unlisted = logsOf({ 7: aborts(0, "java.lang.RuntimeException: My id 7 not in the peer list") });
testInputs("not-in-list", [
  [
    "the log and the file show one id",
    { ...configWith(), myid: "7", ...unlisted },
    { ids: [7], listed: [1, 2, 3], removed: undefined, dynamic: undefined, refused: undefined },
  ],
  ["a standalone server ignores its id", { ...myidFiles(1, 2, 7), "zk3/zoo.cfg": cfg([1]) }],
  ["only another server is standalone", { ...myidFiles(1, 2, 7), "zk1/zoo.cfg": cfg([1]) }, { ids: [7] }],
  ["the server's own list has the id", { ...myidFiles(1, 2, 7), "zk3/zoo.cfg": cfg([1, 2, 7]) }],
  ["the server takes part in an election", { myid: "7", ...serverLog(7, looking) }],
]);

const runsOn = (host: string, seconds = 0): LogEntry => [seconds, `Server environment:host.name=${host}`];
testInputs("ids-moved", [
  [
    "the host is that of another id",
    serverLog(1, runsOn("zk2"), looking),
    { hosts: [{ host: "zk2", id: 1, wanted: 2 }] },
  ],
  ["the server serves anyway", serverLog(1, runsOn("zk2"), ...followerEntries)],
  ["two servers share the host", ensembleOf({ 1: [runsOn("zk2"), looking], 2: [runsOn("zk2"), looking] })],
  ["the host is not listed", serverLog(1, runsOn("other"), looking)],
]);
