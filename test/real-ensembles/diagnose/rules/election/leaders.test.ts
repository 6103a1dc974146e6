import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { followerEntries, leaderEntries, lostLeaderEntry, startEntry } from "../../support/case-inputs.ts";
import { cfg, findingsOf, type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const threeServerConfig = { "zoo.cfg": cfg([1, 2, 3]) };
const fiveServerConfig = { "zoo.cfg": cfg([1, 2, 3, 4, 5]) };
const quorum = (at: number, sids: string): LogEntry => [
  at,
  `Have quorum of supporters, sids: [[${sids}]]; starting up and setting last processed zxid: 0x100000000`,
];

describe("two leaders", () => {
  const leads = (sid: number, at: number, sids: string, ...more: LogEntry[]) =>
    logOf(sid, [0, "LOOKING"], [at, "LEADING"], quorum(at + 0.3, sids), ...more);

  test("at the same time are reported first", async () => {
    const files = { ...fiveServerConfig, "zk4.log": leads(4, 1, "1, 2, 4"), "zk5.log": leads(5, 1, "2, 3, 5") };
    const { findings } = await diagnoseTexts(files);
    expect(findings[0]).toMatchObject({ kind: "two-leaders", leaders: [4, 5], both: [2] });
  });

  test("one after another are not reported, whether the first was killed or stepped down", async () => {
    const next = leads(5, 30, "2, 3, 5");
    expect(await findingsOf({ ...fiveServerConfig, "zk4.log": leads(4, 1, "1, 2, 4"), "zk5.log": next })).toEqual([]);
    const late: LogEntry = [
      40,
      "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [4] ]",
    ];
    const kinds = (
      await diagnoseTexts({ ...fiveServerConfig, "zk4.log": leads(4, 1, "1, 2, 4", late), "zk5.log": next })
    ).findings;
    expect(kinds.map(({ kind }) => kind)).not.toContain("two-leaders");
  });

  const snapshot = (at: number): LogEntry => [at, "Snapshotting: 0x100000006 to /data/version-2/snapshot.100000006"];
  const timesOut: LogEntry[] = [
    ...followerEntries,
    lostLeaderEntry(60, "java.net.SocketTimeoutException: Read timed out"),
    [60, "LOOKING"],
  ];
  const besideLeader3 = (...entries: LogEntry[]) =>
    diagnoseTexts({
      ...threeServerConfig,
      "zk2.log": logOf(2, startEntry(0, 2), ...entries),
      "zk3.log": logOf(3, startEntry(0, 3), ...leaderEntries, snapshot(300)),
    });

  test.each<[string, LogEntry[], LogEntry[]]>([
    ["timed out on the first, and restarted", [...timesOut, startEntry(80, 2)], []],
    ["cannot reach the first", [], [refusedEntry(301, 3)]],
  ])("are reported if the second %s, and no server is safe to stop", async (_, before, after) => {
    const term: LogEntry[] = [[80, "LOOKING"], [81, "LEADING"], quorum(81.3, "2, 4"), snapshot(300)];
    const { findings, situation, incidents } = await besideLeader3(...before, ...term, ...after);
    expect(findings[0]).toMatchObject({ kind: "two-leaders", leaders: [2, 3] });
    expect(situation).toMatchObject({ spare: [], isCertain: false });
    expect(incidents).not.toContainEqual(expect.objectContaining({ sids: [3] }));
  });

  sampleEach([1, 70, 200])("are not reported if a paused leader is replaced %i s after a timeout", async (delay) => {
    const { findings } = await besideLeader3(...timesOut, [60 + delay, "LEADING"], quorum(60.3 + delay, "1, 2"));
    expect(findings.map(({ kind }) => kind)).not.toContain("two-leaders");
  });
});

test.each([
  [
    "This leader is not the designated leader, it will be initialized with allowedToCommit = false",
    { kind: "cannot-commit" },
  ],
  [
    "NEWLEADER ACK from sid: 2 is from a different epoch - current 0x500000000 received 0x400000000",
    { kind: "other-epoch", from: 2 },
  ],
  [
    "Detected pause in JVM or host machine (eg GC): pause of approximately 12034ms, total pause: info level: 1, warn level: 1",
    { kind: "paused", longestMs: 12_034 },
  ],
])("a problem in the leader's log is reported: %s", async (message, expected) => {
  const log = logOf(3, [0, "LEADING"], quorum(0.2, "1, 3"), [1, message]);
  expect((await diagnoseTexts({ ...threeServerConfig, "zk3.log": log })).findings).toMatchObject([
    { ...expected, sids: [3] },
  ]);
});

test("a repeatedly lost leader is reported from logs with only warnings", async () => {
  const lost = (at: number): LogEntry[] => [
    [at, "Connection broken for id 3, my id = 1", "java.io.EOFException"],
    [at + 0.01, "Exception when following the leader", "java.io.EOFException"],
  ];
  const { findings } = await diagnoseTexts({
    ...threeServerConfig,
    "zk1.log": logOf(1, ...[0, 7200, 14_400].flatMap(lost)),
  });
  expect(findings).toMatchObject([{ kind: "leader-lost", sids: [1], leader: 3, times: 3 }]);
  expect(await findingsOf({ ...threeServerConfig, "zk1.log": logOf(1, ...lost(0)) })).toEqual([]);
});

test("a log that starts after the election shows a silent leader, not a failure to follow", async () => {
  const log = logOf(1, [0, "Exception when following the leader", "java.net.SocketTimeoutException: Read timed out"]);
  expect(await findingsOf({ ...threeServerConfig, "zk1.log": log })).toEqual(["warning leader-silent [1] zk1.log:1"]);
});

test("truncated transactions that remain in a snapshot are reported", async () => {
  const log = (snapshot: string) =>
    logOf(
      3,
      [0, `Snapshotting: 0x${snapshot} to /data/version-2/snapshot.${snapshot}`],
      [9, "Truncating log to get in sync with the leader 0x100000005"],
    );
  expect((await diagnoseTexts({ ...threeServerConfig, "zk3.log": log("100000006") })).findings).toMatchObject([
    { kind: "diverged", snapshot: "0x100000006", truncated: "0x100000005" },
  ]);
  expect(await findingsOf({ ...threeServerConfig, "zk3.log": log("100000005") })).toEqual([]);
});

describe("the verdict", () => {
  const follows = (sid: number) =>
    logOf(
      sid,
      [0, "LOOKING"],
      notificationEntry(0.1, 3, "LEADING", 3),
      [1, "FOLLOWING"],
      [1.2, "Peer state changed: following - broadcast"],
    );
  const verdictOf = async (files: Record<string, string>) =>
    (await diagnoseTexts({ ...threeServerConfig, ...files })).verdict;

  test("is healthy if a leader's log or two followers' logs show a quorum", async () => {
    const leader = logOf(3, [0, "LOOKING"], [1, "LEADING"], quorum(1.2, "1, 3"));
    expect(await verdictOf({ "zk3.log": leader, "zk1.log": follows(1) })).toEqual({ kind: "healthy" });
    expect(await diagnoseTexts({ ...threeServerConfig, "zk3.log": leader })).toMatchObject({
      verdict: { kind: "healthy" },
      service: { leader: 3, isSeen: true, following: [1], unlogged: [1, 2] },
    });
    const lost = `${leader}${logOf(3, [30, "Closing connection to peer due to transaction timeout."], [30.1, "Connection broken for id 1, my id = 3"], [30.2, "Synchronously closing socket to learner 1."])}`;
    expect(await verdictOf({ "zk3.log": lost })).not.toEqual({ kind: "healthy" });
    const { verdict, service } = await diagnoseTexts({
      ...threeServerConfig,
      "zk1.log": follows(1),
      "zk2.log": follows(2),
    });
    expect({ verdict, service }).toEqual({
      verdict: { kind: "healthy" },
      service: {
        leader: 3,
        elected: null,
        isSeen: true,
        following: [1, 2],
        missing: [],
        missingSince: null,
        unlogged: [3],
      },
    });
  });

  test("names the elected server if no other server is LOOKING", async () => {
    const elected = async (...more: LogEntry[]) => {
      const files = {
        "zk3.log": logOf(3, [0, "LOOKING"], [1, "LEADING"]),
        "zk1.log": logOf(1, [0, "LOOKING"], ...more),
      };
      return (await diagnoseTexts({ ...threeServerConfig, ...files })).service;
    };
    expect(await elected([1, "FOLLOWING"])).toMatchObject({ leader: null, elected: 3 });
    expect(await elected()).toMatchObject({ leader: null, elected: null });
  });

  test("is undecided for one follower's log, an ongoing election, or only warnings", async () => {
    const doubt = async (log: string) => {
      const verdict = await verdictOf({ "zk1.log": log });
      return verdict.kind === "undecided" ? verdict.doubt : verdict;
    };
    expect(await doubt(follows(1))).toEqual({ why: "one-view", leader: 3 });
    expect(await doubt(logOf(1, [0, "LOOKING"], notificationEntry(0.1, 2)))).toEqual({ why: "election" });
    expect(await doubt(logOf(1, [0, "Connection broken for id 3, my id = 1"]))).toEqual({ why: "no-states" });
  });

  test("is healthy if a follower saw the others follow its leader, and has served clients since", async () => {
    const joins = logOf(
      1,
      [0, "LOOKING"],
      notificationEntry(0.1, 2, "FOLLOWING", 3),
      notificationEntry(0.2, 3, "LEADING", 3),
      [1, "FOLLOWING"],
      [1.2, "Peer state changed: following - broadcast"],
    );
    const session = logOf(1, [9, "Established session 0x10000a1 with negotiated timeout 6000 for client /10.0.0.9:5"]);
    const codeOf = async (text: string) => (await run(["diagnose", "zk1.log"], { files: { "zk1.log": text } })).code;
    expect([await codeOf(joins), await codeOf(joins + session)]).toEqual([4, 0]);
  });

  test("is undecided while a server is still looking for the existing leader", async () => {
    const leader = logOf(3, [0, "LOOKING"], [1, "LEADING"], quorum(1.2, "2, 3"));
    const late = logOf(1, [5, "LOOKING"], [5.2, "Notification time out: 400 ms"]);
    const verdict = await verdictOf({ "zk3.log": leader, "zk2.log": follows(2), "zk1.log": late });
    expect(verdict).toMatchObject({ kind: "undecided", doubt: { why: "joining", sids: [1] } });
  });

  test("covers only the configurations if there is nothing else", async () => {
    expect(await verdictOf({})).toEqual({ kind: "healthy" });
  });

  test("says that there is no leader only if the logs of all servers show it", async () => {
    const looks = (sid: number, peers: readonly number[]) =>
      logOf(sid, [0, "LOOKING"], ...peers.map((peer) => refusedEntry(1, peer)), [
        20,
        "Notification time out: 25600 ms",
      ]);
    const alone = await diagnoseTexts({ ...threeServerConfig, "zk1.log": looks(1, [2, 3]) });
    expect(alone.findings).toMatchObject([{ kind: "no-quorum", looking: [1], perhaps: [2, 3] }]);
    const ended = logOf(2, [0, "FOLLOWING"], [0.5, "Exiting normally"]);
    const { findings } = await diagnoseTexts({ ...threeServerConfig, "zk1.log": looks(1, [2, 3]), "zk2.log": ended });
    expect(findings).toMatchObject([{ kind: "no-quorum", looking: [1], perhaps: [] }]);
  });
});

test("a timeout during a snapshot is a failure to follow, in a log without phases", async () => {
  const lost: LogEntry = [30, "Exception when following the leader", "java.net.SocketTimeoutException: Read timed out"];
  const log = (...between: LogEntry[]) =>
    logOf(1, [0, "LOOKING"], [1, "FOLLOWING"], [2, "Getting a snapshot from leader"], ...between, lost);
  const kinds = async (text: string) => (await diagnoseTexts({ "zk1.log": text })).findings.map(({ kind }) => kind);
  expect(await kinds(log())).toEqual(["cannot-follow"]);
  expect(await kinds(log([9, "Snapshotting: 0x500000010 to /data/version-2/snapshot.500000010"]))).toEqual([
    "leader-silent",
  ]);
});

test("a server whose log ends a day before the election is not a follower", async () => {
  const files = (first: number) => ({
    ...threeServerConfig,
    "zk1.log": logOf(1, [first, "LOOKING"], notificationEntry(first, 2, "LEADING", 2), [first + 1, "FOLLOWING"]),
    "zk2.log": logOf(2, [9000, "LOOKING"], [9001, "LEADING"], quorum(9001, "2, 3")),
    "zk3.log": logOf(3, [9000, "LOOKING"], notificationEntry(9000, 2, "LEADING", 2), [9001, "FOLLOWING"]),
  });
  expect((await diagnoseTexts(files(9000))).service).toMatchObject({ leader: 2, following: [1, 3], missing: [] });
  expect((await diagnoseTexts(files(0))).service).toMatchObject({ leader: 2, following: [3], missing: [1] });
});

describe("the leader's log alone identifies a silent follower", () => {
  const thread = "LearnerHandler-/10.0.0.1:45250";
  const line = (time: string, message: string) =>
    `2026-11-22 10:${time},000 [myid:2] - WARN  [${thread}:LearnerHandler@1] - ${message}\n`;
  const silence = `${line("09:00", "Unexpected exception causing shutdown while sock still open")}java.net.SocketTimeoutException: Read timed out\n`;
  const goodbye = line("09:00", "******* GOODBYE /10.0.0.1:45250 ********");
  const met = line("00:00", "Follower sid: 1 : info : org.apache.zookeeper.server.quorum.QuorumPeer$QuorumServer@5e4");
  const called = line("00:00", "Cannot open channel to 1 at election address zk1/10.0.0.1:3888");

  test.each([
    ["by its connection", met + silence],
    ["by its address, if only warnings are logged", called + silence + goodbye],
    [
      "if it did not acknowledge writes",
      met + line("09:00", "Closing connection to peer due to transaction timeout.") + goodbye,
    ],
  ])("%s", async (_, log) => {
    const { findings } = await diagnoseTexts({ "zk2.log": log });
    const silent = findings.filter(({ kind }) => kind === "follower-silent");
    expect(silent).toMatchObject([{ sids: [2], followers: [1] }]);
  });
});

test("mutual silence between a leader and a follower is one finding", async () => {
  const timedOut = "java.net.SocketTimeoutException: Read timed out";
  const leader = `${logOf(3, [0, "LOOKING"], [1, "LEADING"], quorum(1.3, "1, 2, 3"))}2026-11-22 10:09:00,000 [myid:3] - ERROR [LearnerHandler-/10.0.0.1:45250:LearnerHandler@1] - Unexpected exception in LearnerHandler.
${timedOut}
2026-11-22 10:09:00,001 [myid:3] - WARN  [LearnerHandler-/10.0.0.1:45250:LearnerHandler@1] - Synchronously closing socket to learner 1.
`;
  const followed = [
    [0, "LOOKING"],
    notificationEntry(0.5, 3, "LEADING"),
    [1, "FOLLOWING"],
    [1.2, "Peer state changed: following - broadcast"],
    [540, "Exception when following the leader", timedOut],
  ] satisfies LogEntry[];
  const back = [
    [541, "LOOKING"],
    notificationEntry(541.2, 3, "LEADING"),
    [541.5, "FOLLOWING"],
    [542, "Peer state changed: following - broadcast"],
  ] satisfies LogEntry[];
  const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, ...followed, ...back), "zk3.log": leader });
  expect(findings).toMatchObject([{ kind: "follower-silent", sids: [3], followers: [1], mutual: true }]);

  const calls = [545, 600, 660].flatMap((at) => [refusedEntry(at, 2), refusedEntry(at, 3)]);
  const alone = logOf(1, ...followed, [541, "LOOKING"], ...calls, [661, "Notification time out: 60000 ms"]);
  expect(await findingsOf({ "zk1.log": alone, "zoo.cfg": cfg([1, 2, 3]) })).toMatchObject([
    expect.stringMatching(/^error no-quorum \[1\]/),
  ]);
});

test("a leader that steps down for a reconfiguration is not a problem", async () => {
  const before = logOf(
    3,
    [0, "LOOKING"],
    [1, "LEADING"],
    quorum(1.3, "1, 2, 3"),
    [
      9,
      "Committing a reconfiguration (reconfigEnabled=true); this leader is not the designated leader anymore, setting allowedToCommit=false",
    ],
    [9.5, "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [] ]"],
    [9.6, "FOLLOWING"],
  );
  const after = logOf(
    1,
    [0, "LOOKING"],
    [1, "FOLLOWING"],
    [
      9.1,
      "Exception when following the leader",
      "java.lang.Exception: changes proposed in reconfig",
      "\tat A.b(A.java:1)",
    ],
    [9.2, "LEADING"],
    quorum(9.4, "1, 2"),
  );
  const { findings, verdict } = await diagnoseTexts({ "zk1.log": after, "zk3.log": before });
  expect({ findings, verdict }).toEqual({ findings: [], verdict: { kind: "healthy" } });
});

test("a former leader that is LOOKING does not make other servers left out", async () => {
  const looks = (sid: number, other: number) =>
    logOf(
      sid,
      [0, "LOOKING"],
      notificationEntry(0.1, 2, "FOLLOWING", 3),
      notificationEntry(0.2, other),
      [1, "Notification time out: 25600 ms"],
      [14, "Notification time out: 51200 ms"],
    );
  const { findings } = await diagnoseTexts({ ...fiveServerConfig, "zk1.log": looks(1, 3), "zk3.log": looks(3, 1) });
  expect(findings.map(({ kind }) => kind)).toEqual(["no-quorum"]);
});

test("a leader's unresolved host name is reported instead of the files that differ", async () => {
  const failed = "java.io.IOException: Failed connect to zk9.invalid/<unresolved>:2888";
  const tries = [1, 2, 3].flatMap((at): LogEntry[] => [
    [at, "LOOKING"],
    notificationEntry(at, 3, "LEADING"),
    [at + 0.2, "FOLLOWING"],
    [at + 0.3, "Exception when following the leader", failed],
  ]);
  const wrong = cfg([1, 2, 3]).replace("server.3=zk3:", "server.3=zk9.invalid:");
  const { findings } = await diagnoseTexts({
    "1/zoo.cfg": wrong,
    "2/zoo.cfg": cfg([1, 2, 3]),
    "zk1.log": logOf(1, ...tries),
  });
  expect(findings).toMatchObject([{ kind: "cannot-follow", leader: 3, cause: "unresolved", address: "zk9.invalid" }]);
});

test("a follower whose log ends before the election counts if the leader logs that it joined", async () => {
  const came = "Follower sid: 2 : info : zk2:2888:3888:participant";
  const leader = (...said: LogEntry[]) =>
    logOf(3, [7200, "LOOKING"], [7201, "LEADING"], [7201.2, came], quorum(7201.3, "1, 3"), ...said);
  const files = {
    ...threeServerConfig,
    "zk1.log": logOf(1, [7200, "LOOKING"], [7201, "FOLLOWING"]),
    "zk2.log": logOf(2, [0, "FOLLOWING"]),
  };
  const { service } = await diagnoseTexts({ ...files, "zk3.log": leader() });
  expect(service).toMatchObject({ following: [1, 2], missing: [] });
  const gone = await diagnoseTexts({
    ...files,
    "zk3.log": leader([7300, "Synchronously closing socket to learner 2."]),
  });
  expect(gone.service).toMatchObject({ following: [1], missing: [2] });
});

test("a server whose own log says that it observes is not a voter, and its silence is not a fault", async () => {
  const waits = (sid: number, ...more: LogEntry[]) =>
    logOf(
      sid,
      ...more,
      [20, "LOOKING"],
      refusedEntry(20.1, 1),
      refusedEntry(20.2, 2),
      [33, "Notification time out: 25600 ms"],
      refusedEntry(40, 1),
      refusedEntry(40, 2),
    );
  const files = {
    "zk3.log": waits(3, notificationEntry(0, 1), notificationEntry(0, 2)),
    "zk4.log": waits(4, notificationEntry(0, 3, "LEADING"), [0.1, "OBSERVING"]),
  };
  const { findings } = await diagnoseTexts(files);
  expect(findings.find(({ kind }) => kind === "no-quorum")).toMatchObject({
    looking: [3],
    support: { have: 1, of: 3 },
  });
  expect(findings.some((one) => "peers" in one && one.peers.includes(4))).toBe(false);
});

test("a refused reconfiguration is listed before its consequences", async () => {
  const refuses = (why: string) => logOf(3, [0, "LOOKING"], [1, "LEADING"], [20, why]);
  const off = refuses("Reconfig operation requested but reconfig feature is disabled.");
  const joins = logOf(4, [
    9,
    "Unexpected exception, exiting abnormally",
    "java.lang.RuntimeException: My id 4 not in the peer list",
  ]);
  const { findings } = await diagnoseTexts({ "zk3.log": off, "zk4.log": joins });
  expect(findings).toMatchObject([{ kind: "reconfig-refused" }, { kind: "not-in-list", id: 4, refused: true }]);
});

test.each([
  ["few", "Reconfig failed - new configuration must include at least 2 followers"],
  ["quorum", "Reconfig failed - there must be a connected and synced quorum in new configuration"],
  ["groups", "Incremental reconfiguration requested but last configuration seen has a non-majority quorum system"],
])("the reason for a refused reconfiguration is reported: %s", async (why, said) => {
  expect((await diagnoseTexts({ "zk3.log": logOf(3, [0, "LEADING"], [1, said]) })).findings).toMatchObject([{ why }]);
});

test("the leader's log alone does not show which limit a new follower exceeded", async () => {
  const thread = "[LearnerHandler-/10.0.0.1:45250:LearnerHandler@1]";
  const leader = (
    at: string,
  ) => `${logOf(3, [0, "LOOKING"], [1, "LEADING"], quorum(1.3, "2, 3"))}2026-11-22 10:01:10,000 [myid:3] - INFO  ${thread} - Follower sid: 1 : info : zk1:2888:3888:participant
2026-11-22 ${at} [myid:3] - ERROR ${thread} - Unexpected exception in LearnerHandler:
java.net.SocketTimeoutException: Read timed out
2026-11-22 ${at} [myid:3] - WARN  ${thread} - Synchronously closing socket to learner 1.
`;
  const { findings } = await diagnoseTexts({ "zk3.log": leader("10:01:21,000") });
  expect(findings).toMatchObject([{ kind: "follower-silent", followers: [1], isLimitUnknown: true }]);
  expect(findings[0]).not.toHaveProperty("loading");
  const later = await diagnoseTexts({ "zk3.log": leader("10:41:21,000") });
  expect(later.findings[0]).not.toHaveProperty("loading");
  expect(later.findings[0]).not.toHaveProperty("isLimitUnknown");
});

test("a quorum port that is blocked on all servers is one finding", async () => {
  const follows = (at: number, leader: number): LogEntry[] => [
    [at, "FOLLOWING"],
    [
      at + 5,
      `Unexpected exception, tries=0, remaining init limit=15000, connecting to zk${leader}/10.0.0.${leader}:2888`,
    ],
    [at + 20, "Exception when following the leader", "java.net.SocketTimeoutException: connect timed out"],
    [at + 20.1, "LOOKING"],
  ];
  const leads = (at: number): LogEntry[] => [
    [at, "LEADING"],
    [at + 20, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
    [at + 20.1, "LOOKING"],
  ];
  const logs = {
    "zk1.log": logOf(1, [0, "LOOKING"], ...follows(1, 3), ...follows(23, 2)),
    "zk2.log": logOf(2, [0, "LOOKING"], ...follows(1, 3), ...leads(23)),
    "zk3.log": logOf(3, [0, "LOOKING"], ...leads(1), ...follows(23, 2)),
  };
  const { findings } = await diagnoseTexts(logs);
  expect(findings).toMatchObject([{ kind: "cannot-follow", sids: [1, 2, 3], elected: [2, 3], ports: [2888] }]);
});
