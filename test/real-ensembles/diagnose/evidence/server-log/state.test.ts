import { expect, test } from "vitest";
import { isFragment } from "../../../../../src/real-ensembles/diagnose/evidence/server-log/summary.ts";
import {
  aborts,
  binding,
  broadcast,
  broken,
  type Case,
  cannotOpen,
  closes,
  diff,
  diskFull,
  election,
  eof,
  exit,
  follower,
  handlerFails,
  type Line,
  leaves,
  looks,
  maxCnxns,
  quorum,
  readTimeout,
  repeat,
  smallerId,
  snapshot,
  start,
  summarize,
  timeout,
  took,
  vote,
} from "./lines.ts";

const leadingVote = vote(1, { myState: "LEADING" });
const commit = { text: broadcast, session: "0x1" };
const inferredElection = { text: election(), isInferred: true };

test.each<Case<string | undefined>>([
  ["an election", [start, looks], "LOOKING"],
  ["only a New election line", election(), "LOOKING"],
  ["only a vote in an election", vote(1), "LOOKING"],
  ["only a timeout", timeout(400), "LOOKING"],
  ["only a phase", broadcast, "FOLLOWING"],
  ["only a follower's connection", follower(1), "LEADING"],
  ["only votes outside an election", repeat(leadingVote, 0, 5), undefined],
  ["a finished election", [looks, "FOLLOWING", took("FOLLOWING")], "FOLLOWING"],
  ["a second election", [looks, "FOLLOWING", 90, looks], "LOOKING"],
  ["a first election that only votes show", ["LOOKING", inferredElection], "LOOKING"],
  ["a vote that is logged late", [looks, "FOLLOWING", 0.9, vote(1), 5, diff()], "FOLLOWING"],
  ["a state line that is a second late", [looks, leadingVote, 1, "LEADING", 5, quorum()], "LEADING"],
  ["a phase that contradicts the state line", [looks, broadcast], "LOOKING"],
  ["a former leader that closes a connection", [looks, 20, closes(1)], "LOOKING"],
  ["a former leader's last follower", [looks, 1, follower(1)], "LOOKING"],
  ["a follower that closes an old connection", ["FOLLOWING", closes(1)], "FOLLOWING"],
  ["a lost leader", ["FOLLOWING", leaves(eof)], undefined],
  ["a restart", ["LEADING", exit(1), start], undefined],
  ["20 s between votes", [looks, vote(1), 20, vote(1)], "LOOKING"],
  ["a minute between votes, with an unknown timeout", [vote(1), 60, vote(1)], "LOOKING"],
  ["a long wait for the first vote", [looks, 90, vote(1)], "LOOKING"],
  ["a long wait that ends in a timeout", [looks, vote(1), 60, timeout(60000)], "LOOKING"],
])("a log with %s lacks no lines", (_, lines, state) => {
  expect(summarize(lines)).toMatchObject({ state, hasGaps: false });
});

test.each<Case<string>>([
  ["a leader's vote", [looks, leadingVote, 2, leadingVote], "LEADING"],
  ["a follower's vote, just after LEADING", ["LEADING", vote(1, { myState: "FOLLOWING" }), 2, diff()], "FOLLOWING"],
  ["a vote in a new election", ["FOLLOWING", 1, vote(1), 3, vote(1)], "LOOKING"],
  ["New election without LOOKING", ["FOLLOWING", election()], "LOOKING"],
  ["New election twice", [looks, election()], "LOOKING"],
  ["New election right after a start", ["LOOKING", start, election()], "LOOKING"],
  ["LOOKING without New election", ["FOLLOWING", "LOOKING", inferredElection], "LOOKING"],
  ["the election's duration", [looks, took("FOLLOWING")], "FOLLOWING"],
  ["a new follower", [looks, 2, follower(1)], "LEADING"],
  ["a follower's timeout", [looks, 2, handlerFails(readTimeout)], "LEADING"],
  ["a closed connection, long after the election", [looks, 21, closes(1)], "LEADING"],
  ["a vote without the timeouts before it", [looks, vote(1), 21, vote(1)], "LOOKING"],
  ["a result without the timeouts before it", [timeout(800), vote(1), 30, "LEADING"], "LEADING"],
])("%s shows that lines are missing", (_, lines, state) => {
  const log = summarize(lines);
  expect(log).toMatchObject({ state, hasGaps: true });
  expect(log.looking !== undefined).toBe(state === "LOOKING");
});

const oldVote =
  "Notification: 1 (n.leader), 0x0 (n.zxid), 0x1 (n.round), LOOKING (n.state), 1 (n.sid), LOOKING (my state)";

test.each<[property: string, shownBy: Line[], notShownBy: Line[]]>([
  [
    "hasElectionStart",
    [start, maxCnxns, election(), timeout(400)],
    [timeout(800), vote(1), { text: election(), zxid: null }],
  ],
  [
    "observes",
    ["OBSERVING", "shutdown Observer", ["OBSERVING", exit(1), start]],
    [start, "FOLLOWING", "shutdown Follower"],
  ],
  ["lacksCause", ["Exception when following the leader"], [leaves(eof), "shutdown Follower"]],
  ["isAtLeast36", [[vote(1), oldVote]], [oldVote]],
  ["logsState", [[start, broken(1)]], [broken(1)]],
  ["isStateFromSession", [commit], [start, broadcast, ["FOLLOWING", commit], [commit, "LOOKING"]]],
])("%s holds only for the lines that show it", (property, shownBy, notShownBy) => {
  for (const lines of shownBy) expect(summarize(lines), JSON.stringify(lines)).toHaveProperty(property, true);
  for (const lines of notShownBy) expect(summarize(lines), JSON.stringify(lines)).toHaveProperty(property, false);
});

test("the round and the epoch come from the server's own vote", () => {
  expect(summarize(vote(2, { round: 3, epoch: 4 }), vote(1))).toMatchObject({ round: 3, votedEpoch: 4 });
});

test("the times of a log are those of its first election after a start, its last role and its latest line", () => {
  const log = summarize(looks, 5, start, 6, looks, 7, looks, 9, "LEADING", 8, quorum());
  expect(log).toMatchObject({ firstElectionMs: 6000, leaderFoundMs: 9000, until: 9000 });
  expect(summarize(repeat(broadcast, 1, 2)).leaderFoundMs).toBe(1000);
});

test.each<Case<[from: number, until: number]>>([
  ["includes the wait before its first timeout", [10, timeout(6400)], [6800, 10_000]],
  ["includes all of the longest wait", [70, timeout(60000)], [10_000, 70_000]],
  ["goes on through a new round", [looks, 5, looks], [0, 5000]],
  ["excludes the lines of the next process", [looks, 5, "clientPort is not set"], [0, 0]],
  ["excludes a vote that arrives after it", [looks, 5, leadingVote], [0, 0]],
])("an election %s", (_, lines, [ms, until]) => {
  expect(summarize(lines).looking).toMatchObject({ since: { ms }, until });
});

test("the longest election is kept, with the slow ones after it", () => {
  const elections = [6, 5, 9, 4, 5, 9].map((seconds, index) => [
    index * 100,
    looks,
    index * 100 + seconds,
    vote(1),
    "FOLLOWING",
  ]);
  const { longestLooking, laterLooking } = summarize(elections);
  expect(longestLooking?.since.ms).toBe(200_000);
  expect(laterLooking.map(({ since }) => since.ms)).toEqual([400_000, 500_000]);
});

test.each<Case<number[]>>([
  ["in the election count", [looks, smallerId(3), broken(4)], [3, 4]],
  ["before the first known state count", [smallerId(3), broken(4), looks], [3, 4]],
  ["in an earlier role do not count", ["FOLLOWING", smallerId(3), broken(4), looks], []],
  ["before a lost leader do not count", ["FOLLOWING", smallerId(3), leaves(eof), looks], []],
  ["to the server's own id do not count", [looks, smallerId(2)], []],
])("connections that ended %s", (_, lines, peers) => {
  const { looking } = summarize(lines);
  expect(looking && [...looking.droppedConnections.keys(), ...looking.brokenConnections.keys()]).toEqual(peers);
});

test.each<Case<boolean>>([
  ["a short election", [looks, timeout(400)], true],
  ["an election with long waits", [looks, timeout(10000), timeout(400)], false],
  ["an election with an unreachable peer", [looks, cannotOpen(1)], false],
  ["a role", "LEADING", false],
])("grep may have hidden a result only if the server was not stuck: %s", (_, lines, hasGaps) => {
  const log = summarize(lines);
  log.markAsFiltered();
  expect(log.hasGaps).toBe(hasGaps);
});

const portTaken = aborts("java.net.BindException: Address already in use");
const failedStart = [start, maxCnxns, binding, portTaken, exit(1)];

test.each<Case<boolean>>([
  ["the leader logs 3 s later", [failedStart, 3, leadingVote], true],
  ["the leader logs after two attempts", [failedStart, failedStart, 3, leadingVote], true],
  ["the leader logs only at once", [failedStart, 2, leadingVote], false],
  ["only a new process logs later", [failedStart, 9, maxCnxns], false],
  ["the leader had exited", [exit(0), failedStart, 3, leadingVote], false],
  ["the start has another error", [start, aborts(diskFull), 3, leadingVote], false],
  ["the new process got further", [start, snapshot("0x0"), portTaken, 3, leadingVote], false],
  ["another start came first", [start, failedStart, 3, leadingVote], false],
])("a failed start leaves a leader running only if the port was its own: %s", (_, lines, isRunning) => {
  const log = summarize("LEADING", lines);
  log.finish(() => false);
  if (isRunning) expect(log).toMatchObject({ state: "LEADING", exit: undefined, secondStart: { ms: 0 } });
  else expect(log).toMatchObject({ state: undefined, secondStart: undefined });
});

test.each([
  [failedStart, "LEADING"],
  [[start], undefined],
])("other evidence of a running server undoes only a start that failed: %#", (lines, state) => {
  const log = summarize("LEADING", lines);
  log.finish(() => true);
  expect(log.state).toBe(state);
});

test("a missing client port is quoted from the first such line of the last process", () => {
  const closed = { text: "LOOKING", isClosed: true };
  expect(summarize(start, closed, closed).noClientPortLine?.line).toBe(2);
  expect(summarize(closed, 5, start, closed, closed).noClientPortLine?.line).toBe(3);
});

test("a fragment has at most 60 lines, and no start of an election", () => {
  const check = (line: Line, length?: number) => isFragment(Object.assign(summarize(line), { length }));
  expect(check(broken(1), 60)).toBe(true);
  expect([check(broken(1), 61), check(broken(1)), check(start, 1)]).toEqual([false, false, false]);
});
