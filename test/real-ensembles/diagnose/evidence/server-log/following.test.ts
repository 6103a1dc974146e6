import { expect, test } from "vitest";
import {
  broadcast,
  broken,
  type Case,
  connectTimeout,
  diff,
  diskFull,
  eof,
  exit,
  handlerFails,
  type Line,
  leaves,
  looks,
  maxCnxns,
  readTimeout,
  refused,
  repeat,
  snap,
  snapshot,
  start,
  summarize,
  took,
  upToDate,
  vote,
} from "./lines.ts";

const finds = (leader: number, round = 1) => [looks, vote(leader, { state: "LEADING", round }), "FOLLOWING"];
const joins = (leader: number, round = 1) => [finds(leader, round), broadcast];
const discovery = "Peer state changed: following - discovery";
const gap = "DIFF sync got proposal 0x100000005, last queued 0x100000001, expected 0x100000002";
const inferredRole = { text: "FOLLOWING", isInferred: true };
const troubleOf = (...lines: Line[]) => summarize(lines).roles.asFollower;

test.each<Case<object>>([
  ["a closed connection before the sync", [finds(3), leaves(eof)], { closed: 1 }],
  ["two lines about one attempt", [finds(3), leaves(eof), leaves(eof)], { closed: 1 }],
  ["a shutdown without a reason", [finds(3), "shutdown Follower"], {}],
  ["a leader's shutdown", ["LEADING", "Shutdown called. For the reason quorum Peer shutdown"], {}],
  ["a reconfiguration", [finds(3), leaves("java.lang.Exception: changes proposed in reconfig")], {}],
  ["one failure, then success", [finds(3), leaves(eof), joins(3)], {}],
  ["two failures, then success", [finds(3), leaves(eof), finds(3), leaves(eof), joins(3)], { closed: 2 }],
  ["a timeout after the sync", [joins(3), leaves(readTimeout)], { timeouts: 1 }],
  ["a timeout after a diff in 3.5", [finds(3), diff(), leaves(readTimeout)], { timeouts: 1 }],
  ["a timeout during a diff in 3.6", [finds(3), discovery, diff(), leaves(readTimeout)], { "read-timeout": 1 }],
  ["a timeout during a snapshot", [finds(3), snap(), 600, leaves(readTimeout)], { "read-timeout": 1 }],
  ["a timeout long after a snapshot", [finds(3), snap(), 601, leaves(readTimeout)], { timeouts: 1 }],
  ["a timeout after a saved snapshot", [finds(3), snap(), snapshot("0x1"), leaves(readTimeout)], { timeouts: 1 }],
  [
    "a timeout after the server's own snapshot",
    [finds(3), snapshot("0x1"), leaves(readTimeout)],
    { "read-timeout": 1 },
  ],
  ["a timeout after UPTODATE", [finds(3), snap(), upToDate, leaves(readTimeout)], { timeouts: 1 }],
  ["a break right after a snapshot", [finds(3), snap(), 4, leaves(eof)], { closed: 1 }],
  ["a break 5 s after a snapshot", [finds(3), snap(), 5, leaves(eof)], {}],
  ["missing transactions", [finds(3), diff(), gap, leaves(eof)], { gap: 1 }],
  [
    "errors at level WARN",
    [leaves(eof), leaves(readTimeout), leaves(refused)],
    { losses: 1, timeouts: 1, unreachable: 1 },
  ],
  ["no exception at level WARN", "Exception when following the leader", { losses: 1 }],
  ["a break in the sync at level WARN", { text: leaves(eof), joining: true }, { closed: 1 }],
  [
    "attempts that only their durations separate",
    repeat([took("FOLLOWING"), leaves(eof), leaves(eof)], 0, 9),
    { losses: 2 },
  ],
  ["a role that is only inferred", [inferredRole, leaves(eof)], { losses: 1 }],
  ["a role that the server's vote shows", [vote(2), inferredRole, leaves(eof)], { closed: 1 }],
  ["a role without its election", ["FOLLOWING", leaves(eof)], { closed: 1 }],
])("a failure to join is told apart from a lost leader: %s", (_, lines, expected) => {
  const { failedFollows, leaderTimeouts, leaderLost } = troubleOf(lines);
  const failures = Object.fromEntries([...failedFollows].map(([cause, { seen }]) => [cause, seen.count]));
  expect({ ...failures, timeouts: leaderTimeouts?.count, losses: leaderLost?.count }).toEqual(expected);
});

test.each<Case<boolean>>([
  ["broadcast", [joins(3), took("FOLLOWING")], true],
  ["broadcast without a state line", broadcast, true],
  ["discovery", discovery, false],
  ["a lost leader", [joins(3), leaves(eof)], false],
  ["a late line in an election", [looks, upToDate], false],
  ["a change to looking", [broadcast, "Peer state changed: looking"], false],
  ["a restart", [joins(3), exit(1), start], false],
])("a server is in sync from broadcast to the end of its role: %s", (_, lines, expected) => {
  expect(summarize(lines).roles.isSynchronised).toBe(expected);
});

test.each([
  [[3, 3], false],
  [[1, 3], true],
  [[1, 3, 3], true],
])("timeouts of the leaders %j name the last, and are mixed: %s", (leaders, isMixed) => {
  const { leaderTimeouts } = troubleOf(leaders.map((leader) => [joins(leader), leaves(readTimeout)]));
  expect(leaderTimeouts).toMatchObject({ count: leaders.length, leader: 3, isMixed });
});

test("at level WARN, the lost leader is the peer whose connection has just broken", () => {
  expect([1, 2].map((seconds) => troubleOf(broken(3), seconds, leaves(eof)).leaderLost?.leader)).toEqual([3, null]);
});

const tries = (cause: string) => `Unexpected exception, tries=0, connecting to zk3/10.0.0.3:2888\n${cause}`;
const timesOut = tries(connectTimeout);

test.each<Case<boolean>>([
  ["its vote between timeouts", [timesOut, vote(3), discovery, maxCnxns, timesOut], true],
  ["another peer's vote", [timesOut, vote(1)], false],
  ["its vote before the timeouts", [vote(3), timesOut], false],
  ["its vote in an earlier attempt", [timesOut, vote(3), leaves(refused), finds(3), timesOut], false],
  ["a refusal", [tries(refused), vote(3)], false],
  ["a later connection", [timesOut, vote(3), "Peer state changed: following - synchronization"], false],
])("a leader's quorum port is blocked only if it times out while the leader votes: %s", (_, lines, isBlocked) => {
  expect(troubleOf(finds(3), lines, leaves(refused)).failedFollows.get("unreachable")).toMatchObject({ isBlocked });
});

test("after several unreachable leaders, the first error about the last one is quoted", () => {
  const fails = (sid: number) => [finds(sid), leaves(`java.io.IOException: Failed connect to zk${sid}:2888`)];
  const { failedFollows } = troubleOf(leaves(refused), 1, fails(1), 2, fails(3), 3, fails(3));
  expect(failedFollows.get("unreachable")).toMatchObject({
    leader: 3,
    leaders: new Set([1, 3]),
    seen: { count: 4, first: { ms: 2000 } },
  });
});

test.each<Case<number | undefined>>([
  ["the same leader", [599, joins(3), leaves(eof)], 2],
  ["ten minutes later", [600, joins(3), leaves(eof)], 1],
  ["another leader", [joins(1), leaves(eof)], 1],
  ["a leader that was elected again", [joins(3, 2), leaves(eof)], 1],
  ["a longer stay", [joins(3), 5, leaves(eof)], undefined],
  ["an unknown leader", [looks, "FOLLOWING", broadcast, leaves(eof)], undefined],
  ["a role as leader", "LEADING", undefined],
])("brief stays add up only with one leader: %s", (_, lines, count) => {
  expect(troubleOf(joins(3), leaves(eof), lines).briefFollows?.seen.count).toBe(count);
});

test("disk errors count once per attempt, until the server is in sync", () => {
  const lines = [finds(3), leaves(diskFull), leaves(diskFull), `Unexpected exception\n${diskFull}`, handlerFails(eof)];
  expect([...summarize(lines).roles.diskErrors]).toMatchObject([["full", { count: 2 }]]);
  expect(summarize(lines, joins(3)).roles.diskErrors.size).toBe(0);
});

test("the newest epoch has the time of its last line", () => {
  const { roles } = summarize(vote(1, { epoch: 3 }), 1, diff("0x300000001"), 2, vote(3, { epoch: 2 }), upToDate);
  expect(roles.newestEpoch).toEqual({ epoch: 3, ms: 1000 });
});
