import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { serverLog, terminal } from "../../support/case-inputs.ts";
import { badChecksum, badDigest, logs } from "../../support/data-inputs.ts";
import { broken, follows, leads } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { slowWrite, works } from "../../support/long-logs.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { listProblems, logsOf } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";

const badData = serverLog(1, badChecksum);
const line = (second: number, message: string) => `Mon May 06 07:00:${second} UTC 2019 INFO ${message}\n`;
const stop = line(10, "Attempting to stop instance");
const restart = stop + line(40, "State: serving");
const down = { "a.txt": line(11, "State: down") };
testExplains(
  "database",
  "supervised",
  { ...badData, ...down },
  { ...badData, "a.txt": restart, "b.txt": restart, "c.txt": restart },
);

const refusedJoin: LogEntry = [1, "Reconfig failed - new configuration must include at least 2 followers"];
const exit = "zoo1 exited with code 1";
const outOfMemory = "zk-0  0/1  OOMKilled  5 (2m ago)  1d";
testExplains(
  "reconfig-refused",
  "killed",
  { ...logs([refusedJoin]), ...terminal(exit) },
  { ...logs([], [refusedJoin]), ...terminal(exit) },
);
test("a refused join explains the exit of a pod, but not its lack of memory", async () => {
  expect(await listProblems({ ...logs([refusedJoin]), ...terminal(exit, outOfMemory) })).toEqual([
    "error reconfig-refused",
    "error killed",
  ]);
});
const crash = terminal("zoo1 exited with code 139");
testExplains("database", "killed", { ...badData, ...crash }, { ...badData, ...terminal(outOfMemory) });

const dies = (...trace: string[]): LogEntry => [5, "Thread Thread[WorkerSender[myid=1],5,main] died", ...trace];
const bug = "java.lang.IllegalStateException: it broke";
testExplains(
  "digest",
  "ended",
  logs([dies(), badDigest]),
  logs([dies()], [badDigest]),
  logs([dies(bug), badDigest]),
  logs([badDigest, [10, "Exiting JVM with code 1"]]),
);
const atLimit: LogEntry = [0, "Error accepting new connection: Too many open files"];
const noSocket = dies("java.lang.RuntimeException: Too many open files");
testExplains("open-files", "ended", logs([atLimit, noSocket]), logs([atLimit, dies(bug)]));

/** S3 leads, and loses these followers. The others cannot call S1 and S2 at 0.0.0.0. */
function leadsWithout(...peers: number[]) {
  const connects = peers.map((sid): LogEntry => [1, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`]);
  const leader = [...leads(0, 3), ...connects, ...peers.map((sid) => broken(100, sid, 3)), works(600)];
  return {
    ...logsOf({ 3: leader, ...Object.fromEntries(peers.map((sid) => [sid, follows(0, sid, 3)])) }),
    "zoo.cfg": cfg([1, 2, 3, 4, 5]).replace(/zk[12]/g, "0.0.0.0"),
  };
}
testExplains("no-such-host", "server-down", leadsWithout(1), leadsWithout(4), leadsWithout(1, 4));

const closedSocket: LogEntry = [
  9,
  "Severe unrecoverable error, from thread : FollowerRequestProcessor:1",
  "java.net.SocketException: Socket closed",
];
sampleEach([
  ["slow-disk", "supervised", { ...down, ...logs([slowWrite(1)]) }],
  ["slow-disk", "ended", logs([slowWrite(1), dies()])],
  ["ended", "killed", { ...crash, ...logs([closedSocket]) }],
])("the warning %s does not explain %s", async (warning, error, files) => {
  expect(await listProblems(files)).toEqual([`error ${error}`, `warning ${warning}`]);
});

const exits = finding("killed", { by: "itself", restarts: null });
const ready = (have: number) => {
  const standing = { support: { unit: "votes", have, need: 3, of: 5 }, mayFail: Math.max(0, have - 3) } as const;
  return { ensemble: { namespace: "", ready: have, of: 5, standing } };
};
testWording({ ...exits, ...ready(2) }, ["No client is served"], ready(3), ready(4));
const twoOfThreeGroups = { support: { unit: "groups", have: 2, need: 2, of: 3 }, mayFail: 0 } as const;
const inGroups = { ensemble: { ...ready(3).ensemble, standing: twoOfThreeGroups } };
testWording({ ...exits, ...ready(3) }, ["The next failure stops", "集群就停止服务"], ready(2), ready(4), inGroups);
testWording({ ...exits, ...inGroups }, ["The next failure may stop", "集群就可能停止服务"], ready(3));
testWording(finding("killed", { by: "uncalled" }), ["S1 cannot vote", "S1 不能投票"], { by: "memory" });
testWording(exits, ["cannot vote while it is down"], { by: "memory" }, { restarts: 3 });
testWording(finding("killed-by-hand", { port: 8080 }), ["the process that held port"], { port: null });
testWording(finding("supervised", { problem: "together" }), ["In future, restart"], { problem: "down" });

test("a supervisor's log may end before its server is back", async () => {
  const files = {
    "a.txt": stop + line(11, "State: down"),
    "b.txt": line(12, "State: serving"),
    "c.txt": line(12, "State: serving"),
  };
  expect(await listed("supervised", files)).toMatchObject([{ problem: "down", evidence: [{ file: "a.txt" }] }]);
});

test.each([
  [60, [{ sids: [3], thread: true, flaw: "bug", reason: expect.stringContaining("it broke") }]],
  [15, []],
])(
  "a leader without its request thread is reported if it goes on leading: until second %i",
  async (seconds, expected) => {
    const files = serverLog(
      3,
      ...leads(0, 3),
      [10, "Unexpected exception", "java.lang.IllegalStateException: it broke"],
      [10, "PrepRequestProcessor exited loop!"],
      notificationEntry(seconds, 1),
    );
    expect(await listed("ended", files)).toMatchObject(expected);
  },
);

test("servers that left at different times are reported apart", async () => {
  const connects = [1, 2, 4, 5].map(
    (sid): LogEntry => [1, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`],
  );
  const log = logOf(3, ...leads(0, 3), ...connects, broken(100, 2, 3), broken(280, 1, 3), [
    310,
    "Committing global session 0x100000a1b2c0000",
  ]);
  const files = {
    "zoo.cfg": cfg([1, 2, 3, 4, 5]),
    "zk1.log": logOf(1, ...follows(0, 1, 3)),
    "zk2.log": logOf(2, ...follows(0, 2, 3)),
    "zk3.log": log,
  };
  expect((await listed("server-down", files)).map(({ sids }) => sids)).toEqual([[2], [1]]);
});

testVariants(finding("unit-returns", { by: "systemd" }), { by: "supervisor" });
testWording(finding("unit-returns", { by: "systemd" }), ["Type=forking"], { by: "supervisor" });
testVariants(finding("out-of-memory", { reason: "Java heap space" }), { heapVariable: "ZOO_HEAP_SIZE" });
