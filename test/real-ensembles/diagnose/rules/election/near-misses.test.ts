import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import {
  looking,
  lostLeaderEntry,
  myidFiles,
  serverLog,
  srvr,
  stillLooking,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { serverLines } from "../../support/compose-builder.ts";
import { logs, withConfig } from "../../support/data-inputs.ts";
import { follows, leads, looks, rejoins, starts } from "../../support/ensemble-logs.ts";
import { cfg, type LogEntry, notificationEntry, refusedEntry, timedOutEntry } from "../../support/log-builder.ts";
import { works } from "../../support/long-logs.ts";
import { finding, listed, testVariants } from "../../support/near-misses.ts";
import { listProblems } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";

const waits = (...entries: LogEntry[]) => logs([looking, ...entries, stillLooking]);
const refused = waits(refusedEntry(1, 2), refusedEntry(1, 3));
const refusesJoin = (sid: number) =>
  serverLog(sid, [1, "Reconfig failed - new configuration must include at least 2 followers"]);
testExplains(
  "reconfig-refused",
  "no-quorum",
  { ...refused, ...refusesJoin(2), ...terminal("zoo2 exited with code 1") },
  { ...refused, ...refusesJoin(4), ...terminal("zoo4 exited with code 1") },
  { ...refused, ...refusesJoin(2) },
);

/** The zoo.cfg of server `sid` differs from the other two. */
const edited = (sid: number, from: string, to: string) => ({
  ...myidFiles(1, 2, 3),
  [`zk${sid}/zoo.cfg`]: threeServers.replace(from, to),
});
testExplains(
  "members-differ",
  "no-quorum",
  { ...refused, ...edited(1, "zk1:2888:3888", "zk1:2888:3999") },
  { ...refused, ...edited(2, "zk1:2888:3888", "zk1:2888:3999") },
  { ...refused, ...edited(1, "zk1:2888:3888", "$&:observer") },
);
testExplains(
  "members-differ",
  "no-quorum",
  { ...waits(), ...edited(2, "server.1", "#") },
  { ...waits(), ...edited(2, "server.3", "#") },
  { ...waits(), ...edited(2, "zk1:2888:3888", "$&:observer") },
  { ...waits(refusedEntry(1, 3)), ...edited(2, "server.1", "#") },
);
testExplains("members-differ", "no-quorum", { ...waits(), ...edited(2, "server.1", "server.4") });

const withObservers = cfg([1, 2, 3], "server.4=zk4:2888:3888:observer", "server.5=zk5:2888:3888:observer");
const withIds = (...ids: number[]) => ({
  ...refused,
  "zoo.cfg": withObservers,
  ...Object.fromEntries(ids.map((id, index) => [`zk${index + 1}/myid`, `${id}\n`])),
});
testExplains("duplicate-sid", "no-quorum", withIds(1, 4, 3, 4, 5), withIds(1, 2, 3, 4, 4));

const noPorts = {
  "run.txt": `docker run -p 2181:2181 -e ZOO_MY_ID=1 -e "ZOO_SERVERS=${serverLines("10.0.0.").replace("10.0.0.1", "0.0.0.0")}" zookeeper:3.8\n`,
};
testExplains(
  "unpublished",
  "no-quorum",
  { ...noPorts, ...refused },
  { ...noPorts, ...waits(refusedEntry(1, 2), timedOutEntry(1, 3)) },
);

const badKey: LogEntry = [
  2,
  "Failed to initialize a channel. Closing: [id: 0x1]",
  "org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager",
];
testExplains(
  "key-store",
  "no-quorum",
  withConfig(waits(badKey)),
  { ...refused, ...serverLog(2, badKey) },
  withConfig(waits(badKey, notificationEntry(3, 5)), [1, 2, 3, 4, 5]),
);

const calls = (peer: number) => [1, 8, 15].map((seconds) => timedOutEntry(seconds, peer));
const alone = (seconds: number, until = seconds + 25): LogEntry[] => [
  ...looks(seconds, 1),
  notificationEntry(seconds, 1),
  refusedEntry(seconds, 2),
  refusedEntry(seconds, 3),
  works(until),
];
testExplains(
  "unreachable",
  "no-quorum",
  withConfig(logs(alone(0), calls(1), calls(1))),
  withConfig(logs(alone(0), calls(1))),
  { ...logs(alone(17), calls(4), calls(4), [looking, works(16)]), "zoo.cfg": withObservers },
);
test("failed calls to a server that may not have been running are not put before its lack of a quorum", async () => {
  const files = withConfig(logs(alone(8, 15), calls(1), calls(1)));
  expect(await listProblems(files)).toEqual(["error no-quorum", "warning unreachable"]);
});

/** Up to 3.5.7, a server sends no votes while it waits for a peer that does not answer. */
const oldVote = (seconds: number, from: number): LogEntry => [
  seconds,
  `Notification: 1 (message format version), 2 (n.leader), 0x0 (n.zxid), 0x1 (n.round), LOOKING (n.state), ${from} (n.sid), 0x0 (n.peerEpoch) LOOKING (my state)`,
];
const stalls = (call = timedOutEntry): LogEntry[] => [
  [30, "LOOKING"],
  oldVote(31, 2),
  call(35, 3),
  call(40, 3),
  oldVote(50, 2),
];
const givesUp: LogEntry[] = [
  [0, "LEADING"],
  [24, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
];
testExplains(
  "no-quorum",
  "never-synchronised",
  serverLog(1, ...givesUp, ...stalls()),
  withConfig(logs([...givesUp, ...stalls()]), [1, 2, 3, 4, 5]),
  withConfig(logs(stalls(), [], givesUp)),
);
const readTimeout = "java.net.SocketTimeoutException: Read timed out";
const failsTwice = (error: string) =>
  [0, 10].flatMap((seconds): LogEntry[] => [
    [seconds, "LOOKING"],
    [seconds + 1, "FOLLOWING"],
    lostLeaderEntry(seconds + 5, error),
  ]);
testExplains(
  "no-quorum",
  "cannot-follow",
  serverLog(1, ...failsTwice("java.net.ConnectException: Connection refused"), ...stalls()),
);
const hearsAtFirst = (peer: number): LogEntry[] => [[30, "LOOKING"], oldVote(31, peer), oldVote(40, 2), oldVote(50, 2)];
testExplains(
  "no-quorum",
  "one-way",
  withConfig(logs([...stalls(), [50, "Notification time out: 400"]], hearsAtFirst(1))),
);
slowTest("a missing peer is not blamed for the silence of a server that has left the election", async () => {
  const first: LogEntry[] = [...stalls(), oldVote(31, 4), oldVote(31, 5), oldVote(45, 4), refusedEntry(50, 4)];
  const fourth: LogEntry[] = [
    [30, "LOOKING"],
    ...[31, 35, 39, 44].flatMap((seconds) => [1, 2, 4, 5].map((sid) => oldVote(seconds, sid))),
    [45, "Notification time out: 400"],
    [46, "Exiting JVM with code 0"],
  ];
  first.sort(([a], [b]) => a - b);
  const files = withConfig(logs(first, [], [], fourth), [1, 2, 3, 4, 5]);
  expect(await listed("one-way", files)).toMatchObject([{ sids: [1], peers: [4] }]);
  expect(await listProblems(files)).toEqual(["error one-way"]);
});

sampleEach([
  ["the members are unknown", "never-synchronised", logs([...givesUp, ...stalls()])],
  ["the peer refuses at once", "never-synchronised", serverLog(1, ...givesUp, ...stalls(refusedEntry))],
  ["the leader accepted the connection", "cannot-follow", serverLog(1, ...failsTwice(readTimeout), ...stalls())],
  ["no vote of S1 ever arrived", "one-way", withConfig(logs(stalls(), hearsAtFirst(2)))],
])("a missing peer is not blamed for delayed votes if %s", async (_, kind, files) => {
  expect(await listProblems(files)).toEqual([`error ${kind}`]);
});

const diskFull: LogEntry = [
  9,
  "Unexpected exception causing shutdown while sock still open",
  "java.io.IOException: No space left on device",
];
const leftOut = withConfig(waits(notificationEntry(1, 3, "LEADING")));
testExplains(
  "disk-failed",
  "left-out",
  { ...leftOut, ...logs([], [], [...leads(0, 3), diskFull]) },
  { ...leftOut, ...logs([], [diskFull], leads(0, 3)) },
);

const wins = (seconds: number, sid: number, follower: number): LogEntry[] => [
  ...looks(seconds, sid),
  [seconds + 0.1, "LEADING"],
  [
    seconds + 0.5,
    `Have quorum of supporters, sids: [[${follower}, ${sid}]]; starting up and setting last processed zxid: 0x100000000`,
  ],
  [seconds + 0.5, "Peer state changed: leading - broadcast"],
];
const stepsDown = (seconds: number, synced = "2"): LogEntry[] => [
  [seconds, `Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [${synced}] ]`],
  [seconds, "LOOKING"],
];
/** S2 keeps only one follower, and S3 takes over. S1 finds no leader. */
const partition = (kept: number) =>
  withConfig(
    logs(
      [...looks(200, 1), [230, "Notification time out: 25600 ms"]],
      [...wins(0, 2, 1), ...stepsDown(200, `2, ${kept}`)],
      [...follows(0, 3, 2), lostLeaderEntry(200, readTimeout), ...wins(201, 3, 4)],
    ),
    [1, 2, 3, 4, 5],
  );
testExplains("partition", "left-out", partition(1), partition(5));

/** S2 leads S1 from the start, and S4 leads S3 from second 100. */
const splitBrain = (second: LogEntry[], fourth: LogEntry[] = []) =>
  withConfig(
    logs(
      [...follows(0, 1, 2), works(300)],
      [...wins(0, 2, 1), works(300), ...second],
      [
        starts(99, 3),
        ...looks(100, 3),
        notificationEntry(100, 4, "LEADING"),
        ...rejoins(100, 3, 4).slice(3),
        works(300),
      ],
      [starts(99, 4), ...wins(100, 4, 3), works(300), ...fourth],
    ),
    [1, 2, 3, 4],
  );
testExplains(
  "two-leaders",
  "quorum-lost",
  splitBrain(stepsDown(301)),
  splitBrain(rejoins(301, 2, 4), stepsDown(400, "4")),
  splitBrain([...stepsDown(301), ...wins(310, 2, 1), ...stepsDown(400)]),
  { ...serverLog(2, ...wins(0, 2, 1), ...stepsDown(20)), ...terminal(srvr("zk1", "leader"), srvr("zk2", "leader")) },
);

const electionEnds = (sid: number, count: number, periodSeconds: number) =>
  serverLog(
    sid,
    ...Array.from(
      { length: count },
      (_, index): LogEntry => [index * periodSeconds, "FOLLOWING - LEADER ELECTION TOOK - 210 MS"],
    ),
  );

test("of logs with only the ends of elections, the one with the most frequent elections is reported", async () => {
  const files = { ...electionEnds(1, 8, 30), ...electionEnds(2, 9, 30), ...electionEnds(3, 10, 3600) };
  expect(await listed("repeated-elections", files)).toMatchObject([
    { sids: [2], elections: 9, withinMs: 240_000, endsOnly: true },
  ]);
});

testVariants(finding("repeated-elections"), { endsOnly: true });
testVariants(
  finding("no-quorum", { missing: [{ sid: 3, why: "timeout" }] }),
  { unwalled: true },
  { missing: [{ sid: 3, why: "mute" }] },
  { missing: [{ sid: 3, why: "unheard" }] },
);
