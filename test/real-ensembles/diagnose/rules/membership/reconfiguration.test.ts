import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

// Tests membership changes at run time. The log lines are those that ZooKeeper 3.8.0 writes after such changes.

const follows = (at: number): LogEntry[] => [
  [at, "FOLLOWING"],
  [at + 0.5, "Peer state changed: following - broadcast"],
];
const joins = (at: number, sid: number, role = "participant"): LogEntry => [
  at,
  `Follower sid: ${sid} : info : zk${sid}:2888:3888:${role};0.0.0.0:2181`,
];
const isUnlisted = (at: number, sid: number, version: string): LogEntry => [
  at,
  `Follower sid: ${sid} not in the current config ${version}`,
];
const leads = (at: number, sids: string): LogEntry[] => [
  [at, `Have quorum of supporters, sids: [[${sids}]]; starting up and setting last processed zxid: 0x200000000`],
  [at + 0.1, "Peer state changed: leading - broadcast"],
];
const loses = (at: number, sid: number): LogEntry => [at, `Synchronously closing socket to learner ${sid}.`];

test("a server that lists only removed members is told to update its list, not to start them", async () => {
  const waits = [0.4, 0.8, 1.6, 3.2, 6.4, 12.8].map(
    (wait): LogEntry => [20 + wait, `Notification time out: ${wait * 1000} ms`],
  );
  const { findings, service } = await diagnoseTexts({
    "zk3.log": logOf(
      3,
      [20, "LOOKING"],
      refusedEntry(20.1, 1),
      refusedEntry(20.2, 2),
      ...waits,
      refusedEntry(33, 1),
      refusedEntry(33.1, 2),
    ),
    "zk4.log": logOf(
      ...([4, [0, "LEADING"], joins(0.2, 5), ...leads(0.4, "4, 5")] as const),
      isUnlisted(0.6, 1, "100000009"),
      isUnlisted(0.7, 2, "100000009"),
      loses(4, 1),
      loses(4.1, 2),
      joins(30, 5),
    ),
    "zk5.log": logOf(5, ...follows(0.1)),
  });
  expect(findings).toMatchObject([
    { kind: "left-out", sids: [3], leader: 4, why: { is: "old-list", removed: [1, 2] } },
  ]);
  expect(service).toMatchObject({ leader: 4, following: [5], missing: [3] });
});

test("a follower that its leader lost is missing, although no server tries to reach it", async () => {
  const { service } = await diagnoseTexts({
    "zk1.log": logOf(1, [0, "LEADING"], joins(0.2, 2), joins(0.3, 4), ...leads(0.4, "1, 2"), loses(4, 4), joins(20, 2)),
    "zk2.log": logOf(2, ...follows(0.1)),
    "zk4.log": logOf(4, ...follows(0.1)),
  });
  expect(service).toMatchObject({ leader: 1, isSeen: true, following: [2], missing: [4] });
});

test.each([
  ["0", "warning", true],
  ["100000000", "note", false],
])("an unlisted follower has no vote: version %s", async (version, severity, isStatic) => {
  const { findings, service } = await diagnoseTexts({
    "zk1.log": logOf(1, [0, "LEADING"], joins(0.2, 2), joins(0.2, 3), ...leads(0.4, "1, 2"), isUnlisted(9, 4, version)),
    "zk2.log": logOf(2, ...follows(0.1)),
    "zk3.log": logOf(3, ...follows(0.1)),
    "zk4.log": logOf(4, ...follows(8)),
  });
  expect(findings).toMatchObject([{ kind: "no-vote", severity, sids: [4], leader: 1, isStatic }]);
  expect(service).toMatchObject({ isSeen: true, following: [2, 3, 4] });
});

test("a joining server is unknown until the membership changes", async () => {
  const stranger: LogEntry = [5, "Invalid server id: 4"];
  const log = (...more: LogEntry[]) => ({ "zk1.log": logOf(1, ...follows(0), stranger, ...more) });
  expect((await diagnoseTexts(log())).findings).toMatchObject([{ kind: "members-disagree", stranger: 4 }]);
  expect((await diagnoseTexts(log([9, "Restarting Leader Election"]))).findings).toEqual([]);
});

test("an observer that its leader counts as a voter is reported", async () => {
  const { findings } = await diagnoseTexts({
    "zk1.log": logOf(1, [0, "LEADING"], joins(0.2, 2), joins(0.2, 4), ...leads(0.4, "1, 2")),
    "zk2.log": logOf(2, ...follows(0.1)),
    "zk4.log": logOf(4, [0.1, "OBSERVING"], [0.6, "Peer state changed: observing - broadcast"]),
  });
  expect(findings).toMatchObject([{ kind: "observer-counted", sids: [4], leader: 1 }]);
});

test("observers alone cannot elect a leader", async () => {
  const waits = [0.4, 0.8, 1.6, 3.2, 6.4, 12.8].map(
    (wait): LogEntry => [wait, `Notification time out: ${wait * 1000} ms`],
  );
  const calls = [0.1, 13].flatMap((at) => [1, 2, 3].map((sid) => refusedEntry(at + sid / 100, sid)));
  const { findings } = await diagnoseTexts({
    "zoo.cfg": `${cfg([1, 2, 3])}server.4=zk4:2888:3888:observer\n`,
    "zk4.log": logOf(4, [0, "LOOKING"], ...calls.slice(0, 3), ...waits, ...calls.slice(3)),
  });
  expect(findings).toMatchObject([{ kind: "no-quorum", looking: [4], support: { have: 0, need: 2, of: 3 } }]);
});

test("a replaced member list does not count, even if the new one is only named", async () => {
  const old =
    "server.1=zk1:2888:3888:participant\nserver.2=zk2:2888:3888:participant\nserver.3=zk3:2888:3888:participant\n";
  const { service } = await diagnoseTexts({
    "zoo-1.cfg": `${cfg([])}dynamicConfigFile=/conf/zoo.cfg.dynamic.100000005\n`,
    "zoo-1.cfg.dynamic.100000000": old,
    "zk1.log": logOf(
      1,
      [0, "LEADING"],
      joins(0.2, 2),
      ...leads(0.4, "1, 2"),
      isUnlisted(1, 3, "100000005"),
      loses(2, 3),
    ),
    "zk2.log": logOf(2, ...follows(0.1)),
  });
  expect(service).toMatchObject({ leader: 1, following: [2], missing: [], unlogged: [] });
});

test("a peer that a server does not contact after a reconfiguration was removed", async () => {
  const waits = [0.4, 0.8, 1.6, 3.2, 6.4, 12.8].map(
    (wait): LogEntry => [30 + wait, `Notification time out: ${wait * 1000} ms`],
  );
  const change: LogEntry = [20, "Restarting Leader Election"];
  const log = (...more: LogEntry[]) =>
    logOf(
      ...([1, [0, "LOOKING"], notificationEntry(0.1, 2), notificationEntry(0.2, 3), ...follows(1), ...more] as const),
      [30, "LOOKING"] as LogEntry,
      refusedEntry(30.1, 2),
      ...waits,
      refusedEntry(43, 2),
    );
  const supportIn = async (text: string) => (await diagnoseTexts({ "zk1.log": text })).findings;
  expect(await supportIn(log(change))).toMatchObject([{ kind: "no-quorum", support: { have: 1, need: 2, of: 2 } }]);
  expect(await supportIn(log())).toMatchObject([{ kind: "no-quorum", support: { have: 1, need: 2, of: 3 } }]);
});

test("a server that may have exited unnoticed since a reconfiguration is not shown as a follower", async () => {
  const follower = (sid: number, ...more: LogEntry[]) =>
    logOf(
      sid,
      [0, "LOOKING"],
      notificationEntry(0.1, 3 - sid),
      notificationEntry(0.2, 3, "LEADING"),
      ...follows(1),
      ...more,
    );
  const { service } = await diagnoseTexts({ "zk1.log": follower(1), "zk2.log": follower(2) });
  expect(service).toMatchObject({ leader: 3, isSeen: true, following: [1, 2] });
  // Only the leader would notice an exit. Followers are not connected to each other until the next election.
  const change = (at: number): LogEntry => [at, "Restarting Leader Election"];
  const changed = await diagnoseTexts({ "zk1.log": follower(1, change(20)), "zk2.log": follower(2, change(20.1)) });
  expect(changed.service).toMatchObject({ leader: null, isSeen: false, following: [2] });
});

describe("a member that was removed and added again", () => {
  const full = (text: string) => text.replace(/ WARN /g, " INFO ");
  const closes = (at: number, sid: number): LogEntry => [
    at,
    `Connection broken for id ${sid}, my id = 1`,
    "java.net.SocketException: Socket closed",
  ];
  const leader = (...said: readonly LogEntry[]) =>
    full(logOf(1, [0, "LEADING"], joins(0.2, 2), joins(0.3, 3), ...leads(0.4, "1, 2, 3"), ...said, [900, "Something"]));
  const reportOf = async (files: Record<string, string>) => {
    const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
    return (JSON.parse(out) as { findings: { kind: string; sids: number[]; severity: string }[] }).findings;
  };
  const follower = full(logOf(2, ...follows(0.3), [900, "Something"]));

  test("is still present if its own log is silent for a long time", async () => {
    const quiet = full(logOf(3, ...follows(0.3), [61, "Restarting Leader Election"]));
    const logs = { "zk1.log": leader(closes(60, 3)), "zk2.log": follower };
    expect(await reportOf({ ...logs, "zk3.log": quiet })).toEqual([]);
    expect(await reportOf(logs)).toEqual([]);
  });

  slowTest("is down if its leader lost it for good, with or without its own log", async () => {
    const down = [{ kind: "server-down", sids: [3], severity: "warning" }];
    const logs = { "zk1.log": leader(closes(60, 3), loses(80, 3)), "zk2.log": follower };
    expect(await reportOf(logs)).toMatchObject(down);
    expect(await reportOf({ ...logs, "zk3.log": full(logOf(3, ...follows(0.3))) })).toMatchObject(down);
    const back = { ...logs, "zk1.log": leader(closes(60, 3), loses(80, 3), joins(90, 3)) };
    expect(await reportOf(back)).toEqual([]);
  });
});
