// On a busy machine, the thread that runs the election lags behind the thread that logs the notifications.

import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { ThreadedServer } from "./support/threaded-server.ts";
import { traceLogs } from "./support/trace-logs.ts";

const config = [1, 2, 3, 4, 5].map((sid) => `server.${sid}=zoo${sid}:2888:3888\n`).join("");

/** A notification: its sender, the sender's state, the proposed leader, and that leader's peerEpoch. */
type LoggedNotification = readonly [from: number, state: string, leader: number, peerEpoch: number];

/** A log line: a notification, a message, or a number of ms that pass. */
type Line = LoggedNotification | string | number;

/** Replays the log of S5, which starts with an old epoch, logs the lines, and then follows. */
function replay(lines: readonly Line[], before: readonly Line[] = [], edit = (log: string) => log) {
  const all: Line[] = [
    ...before,
    "LOOKING",
    "New election. My id = 5, proposed zxid=0x8",
    [5, "LOOKING", 5, 1],
    ...lines,
    "FOLLOWING",
  ];
  let [log, ms] = ["", 0];
  for (const line of all) {
    ms += typeof line === "number" ? line : 1;
    if (typeof line === "number") continue;
    const at = new Date(ms).toISOString().slice(11, 23).replace(".", ",");
    log += `2026-12-26 ${at} [myid:5] - INFO  [main:Peer@1] - ${typeof line === "string" ? line : formatNotification(line)}\n`;
  }
  return traceLogs({ "zookeeper-5.log": edit(log) }, { config });
}

function formatNotification([from, state, leader, peerEpoch]: LoggedNotification): string {
  const vote = `n.leader:${leader}, n.round:0x1, n.peerEpoch:0x${peerEpoch}, n.zxid:0x8`;
  return `Notification: my state:LOOKING; n.sid:${from}, n.state:${state}, ${vote}, message format version:0x2, n.config version:0x0`;
}

function whileFollowing(notification: LoggedNotification): string {
  return formatNotification(notification).replace("my state:LOOKING", "my state:FOLLOWING");
}

const inWholeSeconds = (log: string) => log.replace(/,\d{3} /g, " ");

// A real 3.8.0 server on a busy machine logged this order. Three old votes start finalizeWait, and the report of S2
// ends it.
const beforeVoteOfS4: LoggedNotification[] = [
  [3, "LOOKING", 3, 2],
  [1, "LOOKING", 3, 2],
  [2, "LOOKING", 3, 2],
  [2, "FOLLOWING", 3, 3],
  [3, "LEADING", 3, 3],
  [1, "FOLLOWING", 3, 3],
];
const voteOfS4: LoggedNotification = [4, "LOOKING", 4, 2];
const ownVoteFor = (leader: number): LoggedNotification => [5, "LOOKING", leader, 2];

test("a notification that ends finalizeWait can be handled after later ones, because it is queued again", async () => {
  const { divergences, events } = await replay([...beforeVoteOfS4, voteOfS4, ownVoteFor(3), ownVoteFor(4)]);
  expect(divergences).toEqual([]);
  const received = events.flatMap((event) => (event.type === "receive" ? [`${event.from} ${event.outcome}`] : []));
  expect(received.slice(4, 8)).toEqual(["3 kept", "1 kept", "4 adopted", "2 joined"]);
});

test("the notifications keep their logged order if that order explains the server's votes", async () => {
  const { divergences, events } = await replay([...beforeVoteOfS4, voteOfS4, ownVoteFor(3)]);
  expect(divergences).toEqual([]);
  expect(events.find((event) => event.type === "receive" && event.outcome === "joined")).toMatchObject({ from: 1 });
});

test("a vote that no order of the queue explains is still reported", async () => {
  const { divergences } = await replay([...beforeVoteOfS4, ownVoteFor(3), ownVoteFor(4), voteOfS4]);
  expect(divergences).toMatchObject([{ sid: 5, found: { kind: "vote", vote: { leader: 4 } } }]);
});

test.each([
  ["is accepted if it was due before the quorum", 250, []],
  ["is reported if it was not due before the quorum", 150, [{ expected: { kind: "decide" }, found: { kind: "none" } }]],
])("a timeout that is logged long after a quorum %s", async (_, silenceMs, expected) => {
  const votes: Line[] = [[3, "LOOKING", 3, 2], ownVoteFor(3), silenceMs, [1, "LOOKING", 3, 2]];
  const { divergences } = await replay([...votes, 250, "Notification time out: 400 ms", ownVoteFor(3), 200]);
  expect(divergences).toMatchObject(expected);
});

// A real 3.8.0 server logged this order: the thread that timed out waited 180 ms for its turn to write to the log.
test("a timeout is judged by its own timestamp, even if it is written after a later line", async () => {
  const quorum: Line[] = [[3, "LOOKING", 3, 2], ownVoteFor(3), [1, "LOOKING", 3, 2]];
  const laterLine: Line[] = [230, "Connection broken for id 4, my id = 5", -180];
  const { divergences } = await replay([...quorum, ...laterLine, "Notification time out: 400 ms", 180, ownVoteFor(3)]);
  expect(divergences).toEqual([]);
});

// A real 3.8.0 server logged the first order. The receiving thread logs a vote first, and checks the state afterwards.
test.each([
  ["the best vote, so the worse ones change nothing", 4, [2, 3, 4], [4]],
  ["a vote that a better one replaces before the server logs it", 2, [4], [2, 4]],
])("a vote that is logged just before the election can be handled first: %s", async (_, first, others, own) => {
  const late = whileFollowing([first, "LOOKING", first, 2]);
  const votes = others.map((leader): Line => [leader === 4 ? 1 : leader, "LOOKING", leader, 2]);
  const quorum: Line[] = [[2, "LOOKING", 4, 2], [3, "LOOKING", 4, 2], 200];
  const { divergences, events } = await replay([...votes, ...own.map(ownVoteFor), ...quorum], [late]);
  expect(divergences).toEqual([]);
  expect(events.flatMap((event) => (event.type === "vote" && event.sid === 5 ? [event.vote.leader] : []))).toEqual([
    5,
    ...own,
  ]);
});

// Real 3.8.0 servers logged the orders of the next four tests.
test("a vote that is logged just before the election can complete the quorum", async () => {
  const before = [whileFollowing([1, "LOOKING", 3, 2])];
  const { divergences, events } = await replay([[3, "LOOKING", 3, 2], ownVoteFor(3), 200], before);
  expect(divergences).toEqual([]);
  expect(events.find(({ type }) => type === "decide")).toMatchObject({ sid: 5, supporters: [1, 3, 5] });
});

test("a vote from before the election does not replace its sender's newer vote", async () => {
  const votes: Line[] = [
    [2, "LOOKING", 3, 2],
    [3, "LOOKING", 4, 2],
    [2, "LOOKING", 4, 2],
  ];
  const before = [whileFollowing([3, "LOOKING", 3, 2])];
  const { divergences } = await replay([...votes, ownVoteFor(3), ownVoteFor(4), 200], before);
  expect(divergences).toEqual([]);
});

test("a vote from before the election counts if the server logs its own vote only after it has joined a leader", async () => {
  const reports: Line[] = [
    [4, "LEADING", 4, 3],
    [1, "FOLLOWING", 4, 3],
    [2, "FOLLOWING", 4, 3],
  ];
  const afterJoin = ["FOLLOWING", whileFollowing([5, "LOOKING", 4, 2])];
  const { divergences } = await replay([...reports, ...afterJoin], [whileFollowing([1, "LOOKING", 4, 2])]);
  expect(divergences).toEqual([]);
});

const quorumFor3: Line[] = [[3, "LOOKING", 3, 2], ownVoteFor(3), [1, "LOOKING", 3, 2]];
const reportOf4: Line = [2, "FOLLOWING", 4, 2];

test("a report of the old leader that arrives just as the server decides does not end finalizeWait", async () => {
  const { divergences, events } = await replay([...quorumFor3, 200, reportOf4]);
  expect(divergences).toEqual([]);
  expect(events.findLast(({ type }) => type === "receive")).toMatchObject({
    from: 2,
    outcome: "ignored",
    by: "decided",
  });
});

test.each<[string, Line[]]>([
  ["decides before finalizeWait can have run out", []],
  ["times out afterwards", [200, "Notification time out: 400 ms", 200]],
])("a report ends finalizeWait, so a decision is a difference, if the server %s", async (_, afterReport) => {
  const { divergences, events } = await replay([...quorumFor3, reportOf4, ...afterReport]);
  expect(divergences).toMatchObject([{ expected: { kind: "none" }, found: { kind: "decide" } }]);
  expect(events.findLast(({ type }) => type === "receive")).toMatchObject({ from: 2, outcome: "kept" });
});

test("a report can arrive after the decision even if whole seconds do not show finalizeWait", async () => {
  const { divergences } = await replay([...quorumFor3, 200, reportOf4], [], inWholeSeconds);
  expect(divergences).toEqual([]);
});

sampleEach<[string, Line[]]>([
  ["another vote was logged after it", [whileFollowing([2, "LOOKING", 2, 1])]],
  ["it was logged 2 s earlier", [2000]],
])("a vote from before the election completes no quorum if %s", async (_, between) => {
  const before = [whileFollowing([1, "LOOKING", 3, 2]), ...between];
  const { divergences } = await replay([[3, "LOOKING", 3, 2], ownVoteFor(3), 200], before);
  expect(divergences).toMatchObject([{ expected: { kind: "none" }, found: { kind: "decide" } }]);
});

test("a vote from before the election counts if whole seconds put it in the second before", async () => {
  const before = [998, whileFollowing([1, "LOOKING", 3, 2])];
  const { divergences } = await replay([[3, "LOOKING", 3, 2], ownVoteFor(3), 200], before, inWholeSeconds);
  expect(divergences).toEqual([]);
});

slowTest("the replay agrees with a server whose threads take turns at random", async () => {
  const disagreeing: number[] = [];
  let decisionsAfterLateVote = 0;
  for (let seed = 0; seed < 1000; seed++) {
    const { sid, log, leader, hasLateVote } = new ThreadedServer(seed);
    const { divergences, events } = await traceLogs({ [`zookeeper-${sid}.log`]: log }, { config });
    if (divergences.length > 0) disagreeing.push(seed);
    const decision = events.find((event) => event.type === "decide" && event.sid === sid);
    if (leader === undefined) expect(decision, `seed ${seed}`).toBeUndefined();
    else expect(decision, `seed ${seed}`).toMatchObject({ leader });
    if (hasLateVote && leader !== undefined) decisionsAfterLateVote++;
  }
  expect(decisionsAfterLateVote).toBeGreaterThan(200);
  // Here the late vote shows only in that a better vote is queued again. The replay tries each race alone.
  expect(disagreeing).toEqual([810]);
});
