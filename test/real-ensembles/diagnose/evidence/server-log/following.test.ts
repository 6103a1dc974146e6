import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import {
  broadcast,
  broken,
  type Case,
  connectTimeout,
  diff,
  diskFull,
  eof,
  findingsOf,
  inSync,
  type Line,
  leaves,
  looks,
  maxCnxns,
  readTimeout,
  refused,
  repeat,
  snap,
  snapshot,
  took,
  upToDate,
  vote,
} from "./lines.ts";

const finds = (leader: number, round = 1) => [looks, vote(leader, { state: "LEADING", round }), "FOLLOWING"];
const joins = (leader: number, round = 1) => [finds(leader, round), broadcast];
const discovery = "Peer state changed: following - discovery";
const gap = "DIFF sync got proposal 0x100000005, last queued 0x100000001, expected 0x100000002";

/** Each problem with a leader that is reported, with the number of times that it was seen. */
async function problemsOf(...lines: Line[]): Promise<string> {
  const kinds = ["cannot-follow", "leader-silent", "leader-lost", "follower-returns"];
  const problems = (await findingsOf(lines)).filter(({ kind }) => kinds.includes(kind));
  return problems.map((problem) => `${"cause" in problem ? problem.cause : problem.kind} ${problem.count}`).join();
}

const twice = (...lines: Line[]) => repeat(lines, 0, 9);
const thrice = (...lines: Line[]) => repeat(lines, 0, 9, 18);
const copiesFor = (seconds: number) => [0, 9].map((from) => [from, finds(3), snap(), from + seconds, leaves(eof)]);

sampleEach<Case<string>>([
  ["one closed connection before the sync", [finds(3), leaves(eof)], ""],
  ["two such attempts", twice(finds(3), leaves(eof)), "closed 2"],
  ["two lines about each attempt", twice(finds(3), leaves(eof), leaves(eof)), "closed 2"],
  ["a shutdown without a reason", twice(finds(3), "shutdown Follower"), ""],
  ["a leader's shutdown", twice("LEADING", "Shutdown called. For the reason quorum Peer shutdown"), ""],
  ["a reconfiguration", twice(finds(3), leaves("java.lang.Exception: changes proposed in reconfig")), ""],
  ["a success after each failure", twice(finds(3), leaves(eof), joins(3)), ""],
  ["two failures, then success", [twice(finds(3), leaves(eof)), joins(3)], "closed 2"],
  ["a timeout after the sync", [joins(3), leaves(readTimeout)], "leader-silent 1"],
  ["a timeout after a diff in 3.5", [finds(3), diff(), leaves(readTimeout)], "leader-silent 1"],
  ["a timeout during a diff in 3.6", [finds(3), discovery, diff(), leaves(readTimeout)], "read-timeout 1"],
  ["a timeout during a snapshot", [finds(3), snap(), 600, leaves(readTimeout)], "read-timeout 1"],
  ["a timeout long after a snapshot", [finds(3), snap(), 601, leaves(readTimeout)], "leader-silent 1"],
  ["a timeout after a saved snapshot", [finds(3), snap(), snapshot("0x1"), leaves(readTimeout)], "leader-silent 1"],
  ["a timeout after the server's own snapshot", [finds(3), snapshot("0x1"), leaves(readTimeout)], "read-timeout 1"],
  ["a timeout after UPTODATE", [finds(3), snap(), upToDate, leaves(readTimeout)], "leader-silent 1"],
  ["breaks right after a snapshot", copiesFor(4), "closed 2"],
  ["breaks 5 s after a snapshot", copiesFor(5), ""],
  ["missing transactions", twice(finds(3), discovery, diff(), gap, leaves(eof)), "gap 2"],
  ["breaks at level WARN", thrice(leaves(eof)), "leader-lost 3"],
  ["timeouts at level WARN", thrice(leaves(readTimeout)), "leader-silent 3"],
  ["refusals at level WARN", thrice(leaves(refused)), "unreachable 3"],
  ["no exception at level WARN", thrice("Exception when following the leader"), "leader-lost 3"],
  ["breaks in the sync at level WARN", twice(leaves(`${eof}\n${inSync}`)), "closed 2"],
  ["attempts that only their durations separate", thrice(took("FOLLOWING"), leaves(eof), leaves(eof)), "leader-lost 3"],
  ["a role without its election", twice("FOLLOWING", leaves(eof)), "closed 2"],
])("a failure to join is told apart from a lost leader: %s", async (_, lines, expected) => {
  expect(await problemsOf(lines)).toBe(expected);
});

sampleEach([
  [[3, 3], 3],
  [[1, 3], null],
  [[1, 3, 3], null],
])("timeouts of the leaders %j are blamed on: %s", async (leaders, leader) => {
  const findings = await findingsOf(
    leaders.map((sid, turn) => [turn * 60, joins(sid), turn * 60 + 30, leaves(readTimeout)]),
  );
  expect(findings).toMatchObject([{ kind: "leader-silent", count: leaders.length, leader }]);
});

test.each([
  [1, 3],
  [2, null],
])("at level WARN, a leader that is lost %i s after the connection to S3 is: %s", async (seconds, leader) => {
  const findings = await findingsOf([0, 60, 120].map((from) => [from, broken(3), from + seconds, leaves(eof)]));
  expect(findings).toContainEqual(expect.objectContaining({ kind: "leader-lost", leader }));
});

const tries = (cause: string) => `Unexpected exception, tries=0, connecting to zk3/10.0.0.3:2888\n${cause}`;
const timesOut = tries(connectTimeout);

sampleEach<Case<string>>([
  ["its vote between timeouts", [timesOut, vote(3), discovery, maxCnxns, timesOut], "unreachable 1"],
  ["another peer's vote", [timesOut, vote(1)], ""],
  ["its vote before the timeouts", [vote(3), timesOut], ""],
  ["a refusal", [tries(refused), vote(3)], ""],
  ["a later connection", [timesOut, vote(3), "Peer state changed: following - synchronization"], ""],
])("one failure to connect is reported only if it times out while the leader votes: %s", async (_, lines, expected) => {
  expect(await problemsOf(finds(3), lines, leaves(refused))).toBe(expected);
});

test("several unreachable leaders are all named, and the first error about the last one is quoted", async () => {
  const fails = (sid: number) => [finds(sid), leaves(`java.io.IOException: Failed connect to zk${sid}:2888`)];
  expect(await findingsOf(leaves(refused), 1, fails(1), 2, fails(3), 3, fails(3))).toMatchObject([
    {
      kind: "cannot-follow",
      elected: [1, 3],
      count: 4,
      first: { at: expect.stringContaining("10:00:00") },
      evidence: [{ at: expect.stringContaining("10:00:02") }],
    },
  ]);
});

sampleEach<Case<boolean>>([
  ["the same leader", [608, joins(3), leaves(eof)], true],
  ["ten minutes later", [609, joins(3), leaves(eof)], false],
  ["another leader", [18, joins(1), leaves(eof)], false],
  ["a leader that was elected again", [18, joins(3, 2), leaves(eof)], false],
  ["a longer stay", [18, joins(3), 23, leaves(eof)], false],
  ["an unknown leader", [18, looks, "FOLLOWING", broadcast, leaves(eof)], false],
  ["a role as leader in between", ["LEADING", 18, joins(3), leaves(eof)], false],
])("a third brief stay is reported only with one leader: %s", async (_, lines, isReported) => {
  expect(await problemsOf(twice(joins(3), leaves(eof)), lines)).toBe(isReported ? "follower-returns 3" : "");
});

slowTest("disk errors count once per attempt, until the server is in sync", async () => {
  const lines = twice(finds(3), leaves(diskFull), leaves(diskFull));
  expect(await findingsOf(lines)).toContainEqual(expect.objectContaining({ kind: "disk-failed", count: 2 }));
  expect(await findingsOf(lines, joins(3))).not.toContainEqual(expect.objectContaining({ kind: "disk-failed" }));
});
