/** Tests which statements a trace leads to. Rows that stand together differ in one fact. */
import { expect, test } from "vitest";
import { findLastWonElection } from "../../../src/core/explain/short/how-elected.ts";
import { describeWhatHappened, shortenEarlierSteps } from "../../../src/core/explain/short/main-events.ts";
import { type StepStatement, stepAt } from "../../../src/core/explain/short/statements.ts";
import { timelineOf } from "../../../src/core/timeline/timeline.ts";
import { sampleEach } from "../../support/tiers.ts";
import { allStart, allVote, type Ensemble, logs, traceOf } from "../views/scripted-trace.ts";
import { at, claims, votes } from "../views/statements.ts";

type Case = readonly [when: string, script: string, expected: readonly object[], ensemble?: Ensemble];

function testStatements(kind: StepStatement["kind"], cases: readonly Case[]): void {
  sampleEach(cases.map((one) => [one[0], one] as const))(
    `the statements "${kind}" fit a trace in which %s`,
    (_, one) => {
      const [, script, expected, ensemble] = one;
      const statements = describeWhatHappened(timelineOf(traceOf(script, ensemble)));
      expect(statements.filter((statement) => statement.kind === kind)).toMatchObject(expected);
    },
  );
}

const led: Ensemble = { leader: 3 };
const five: Ensemble = { servers: 5 };
const longLogs: Ensemble = { ...logs, ...led, result: { t: 60_000 } };
const withObserver: Ensemble = { servers: 4, fields: { 4: { role: "observer" } } };
const wait = 'step {"wait":1}';
const wins = "S3 elects 3 2,3";
const onlyS1 = "S1 starts; S1 votes 3; 200";
const fiveStart = `${allStart}; S4 starts; S5 starts`;

testStatements("looking", [
  [
    "servers start within 100 ms",
    "S2 starts; 100 S1 starts",
    [{ sids: [1, 2], votes: [{ leader: 1 }, { leader: 2 }] }],
  ],
  ["servers start 101 ms apart", "S2 starts; 101 S1 starts", [{ sids: [2] }, { sids: [1] }]],
  ["one server starts and one restarts", "S1 starts; S2 starts restart", [{ sids: [1] }, { sids: [2] }]],
  ["a server becomes LOOKING twice", "S1 LOOKING left; S1 LOOKING left; S1 LOOKING left", [{}, {}, {}]],
  ["the first vote is for another server", "S1 LOOKING start; S1 votes 2", [{ votes: [] }]],
  ["a vote for itself replaces another", 'S1 LOOKING start; S1 votes 1 {"was":{"leader":2}}', [{ votes: [] }], logs],
  ["the first vote comes in a later step", `${wait}; S1 LOOKING start; ${wait}; S1 votes 1`, [{ votes: [] }]],
  ["an observer votes", "S4 starts", [{ votes: [] }], withObserver],
  ["a follower leaves", "S1 LOOKING leader-lost", [{ leader: 3 }], led],
  ["an observer leaves", "S4 LOOKING leader-lost", [{ leader: 3 }], { ...withObserver, ...led }],
  ["a leader steps down", "S3 LOOKING quorum-lost", [{ leader: undefined, silent: [] }], led],
  ["its followers do not notice that", "S3 LOOKING quorum-lost", [{ silent: [1, 2] }], longLogs],
  [
    "a silent leader's followers leave",
    "S1 LOOKING leader-silent; 200 S2 LOOKING leader-silent",
    [{ silent: [] }, { silent: [] }],
    longLogs,
  ],
]);

testStatements("quorum-size", [
  ["an observer starts before the voters", `S4 starts; 500 ${allStart}`, [{ t: 500 }], withObserver],
  ["the members change before the first votes", "members 1,2; S1 starts", [{ support: { of: 2 } }], logs],
  ["the members change after the first votes", "S1 starts; members 1,2", [{ support: { of: 3 } }], logs],
  ["the members change amid the first votes", "S1 starts; S2 starts; members 1,2", [{ support: { of: 3 } }], logs],
]);

const sevenStart = `${fiveStart}; S6 starts; S7 starts`;
const fiveChanges = `${sevenStart}; 1 S1 votes 2; S2 votes 3; S3 votes 4; S4 votes 5; S5 votes 6`;

testStatements("vote-changed", [
  ["two servers adopt one vote", `${allStart}; S2 votes 3; S1 votes 3`, [{ was: [{ leader: 1 }, { leader: 2 }] }]],
  ["a server changes its vote twice", `${allStart}; S1 votes 2; S1 votes 3`, [{ vote: { leader: 3 }, rule: "sid" }]],
  ["the last changes are not in sid order", `${allStart}; S1 votes 2; S2 votes 3; S1 votes 3 8`, [{ sids: [2] }, {}]],
  ["a server returns to its vote", `${allStart}; S1 votes 2; S1 votes 1`, []],
  ["a server adopts a worse vote", `${allStart}; S2 votes 1`, [{ rule: "restart" }]],
  ["a first vote is for another server", "S1 LOOKING start; S1 votes 2", [{ rule: undefined }]],
  ["a second election begins with a vote for another", "S1 starts; S1 LOOKING left; S1 votes 2", [{ was: [] }]],
  ["a vote is empty", "S1 LOOKING start; S1 abstains", [], logs],
  ["there are five different changes", fiveChanges, [{}, {}, {}, {}, {}], { servers: 7 }],
  ["there are six different changes", `${fiveChanges}; S6 votes 7`, [{ sids: [6] }], { servers: 7 }],
]);

const votesAfterElection = `${allStart}; S2 votes 3; ${wins}; S1 votes 3; S1 elects 3 1,3`;
const voteInTurn = `${allStart}; S1 votes 3; S1 elects 3 1,3; S2 votes 3; S2 elects 3 2,3; ${wins}`;

testStatements("vote-changed", [
  ["one of nine servers votes after the election", votesAfterElection, [{ sids: [2] }, { sids: [1] }], { servers: 9 }],
  ["one of ten does", votesAfterElection, [{ sids: [2] }], { servers: 10 }],
  ["two of nine vote and decide in turn", voteInTurn, [{ sids: [1] }, { sids: [2] }], { servers: 9 }],
  ["two of ten do", voteInTurn, [{ sids: [1] }], { servers: 10 }],
]);

testStatements("votes-changed", [
  ["there are six different changes", `${fiveChanges}; S6 votes 7`, [{ sids: [1, 2, 3, 4, 5] }], { servers: 7 }],
]);

const quorumForS2 = `${wait}; ${allStart}; 10 S1 votes 2; S1 counts 1,2`;

testStatements("wait-broken", [
  ["a better vote comes later", `${quorumForS2}; 60 S1 votes 3`, [{ t: 10, ms: 50, isOfEarlierStep: false }]],
  ["it comes in the next step", `${quorumForS2}; ${wait}; 60 S1 votes 3`, [{ t: 60, ms: 50, isOfEarlierStep: true }]],
  ["it comes in the same ms", `${quorumForS2}; S1 votes 3`, []],
  ["the quorum is counted again", `${quorumForS2}; 20 S1 counts 1,2; 60 S1 votes 3`, [{ ms: 50 }]],
  ["the quorum is gone by then", `${quorumForS2}; 20 S1 counts 1; 60 S1 votes 3`, []],
  ["the new vote is worse", `${quorumForS2}; 60 S1 votes 1`, []],
  ["the server has begun another election", `${quorumForS2}; 20 S1 starts left; 60 S1 votes 3`, []],
  ["a newer election brings the vote", `${quorumForS2}; 60 S1 votes 3 {"by":"electionEpoch"}`, []],
  ["it happens to two servers", `${quorumForS2}; S2 counts 1,2; 60 S1 votes 3; S2 votes 3`, [{ sid: 1 }]],
]);

testStatements("waited", [
  ["the leader has a quorum", `${allVote}; S3 counts 2,3; 50 S3 counts 1,2,3; 201 ${wins}`, [{ sid: 3, ms: 200 }]],
  ["it regains its quorum", `${allVote}; S3 counts 2,3; 5 S3 counts 3; 9 S3 counts 2,3; 209 ${wins}`, [{ ms: 200 }]],
  ["only another server counts a quorum", `${allVote}; S2 counts 2,3; 201 ${wins}`, []],
  ["a step comes during the wait", `${wait}; ${allVote}; S3 counts 2,3; ${wait}; 201 ${wins}`, []],
  ["the leader is told that it leads", `${allVote}; S3 counts 2,3; 201 S3 joins 3 2,3`, []],
  ["the leader's vote is missing", `S3 LOOKING start; S3 counts 2,3; 201 ${wins}`, [], logs],
  [
    "only a follower has a log",
    "S1 starts; S1 votes 3; S1 counts 1,3; 200 S1 elects 3 1,3; S3 LEADING heard",
    [],
    logs,
  ],
]);

testStatements("elected", [
  ["the leader counts a quorum", `${allVote}; ${wins}`, [{ voters: [1, 2, 3], outdated: [], followers: [] }]],
  ["the leader counts nobody", `${allVote}; S3 elects 3`, [], logs],
  ["a voter has changed its vote", `${allVote}; S2 votes 1 8; ${wins}`, [{ outdated: [2] }]],
  ["logs show such a change", `${allVote}; S2 votes 1 8; ${wins}`, [{ outdated: [] }], logs],
  ["a voter follows another server", `${allVote}; S2 elects 1 1,2; ${wins}`, [{ outdated: [2] }]],
  ["a voter follows the leader", `${allVote}; S2 elects 3 2,3; ${wins}`, [{ outdated: [], followers: [2] }]],
  ["a voter is down", `${allVote}; S2 DOWN crash; ${wins}`, [{ outdated: [] }]],
  ["the leader itself votes for another", `${allVote}; S3 votes 1 8; S3 joins 3 2,3`, [{ outdated: [] }]],
  ["followers decide next", `${allVote}; ${wins}; S2 elects 3 2,3; S1 elects 3 1,3`, [{ followers: [1, 2] }]],
  ["the leader is heard 1 s after a decision", `${onlyS1} S1 elects 3 1,3; 1200 S3 LEADING heard`, [{}], logs],
  ["it is heard later", `${onlyS1} S1 elects 3 1,3; 1201 S3 LEADING heard`, [], logs],
  ["that decision has no votes", `${onlyS1} S1 elects 3; S3 LEADING heard`, [], logs],
  ["that decision is a join", `${onlyS1} S1 joins 3 2,3; S3 LEADING heard`, [], logs],
  ["that decision is for another server", `${onlyS1} S1 elects 2 1,2; S3 LEADING heard`, [], logs],
  ["the leader's own log lacks its decision", `${onlyS1} S1 elects 3 1,3; S3 LEADING elected`, [], logs],
]);

const follows = "S1 elects 3 1,3";

testStatements("follows", [
  ["the leader decides 100 ms later", `${allVote}; ${follows}; 101 ${wins}`, []],
  ["it decides 101 ms later", `${allVote}; ${follows}; 102 ${wins}`, [{ leaderState: "LOOKING", isCounted: true }]],
  ["it decides in the next step", `${wait}; ${allVote}; ${follows}; ${wait}; ${wins}`, [{ sids: [1] }]],
  ["it decides without votes", `${allVote}; ${follows}; S3 elects 3`, [{ sids: [1] }], logs],
  ["another server decides to lead", `${allVote}; ${follows}; S2 elects 2 1,2`, [{ leader: 3 }]],
  ["the follower leaves before that", `${allVote}; ${follows}; S1 LOOKING left; ${wins}`, [{ sids: [1] }]],
  ["the leader decided 100 ms earlier", `${allVote}; ${wins}; 101 ${follows}`, []],
  ["it decided 101 ms earlier", `${allVote}; ${wins}; 102 ${follows}`, [{ leaderState: "LEADING", observes: false }]],
  ["another item came between", `${allVote}; ${wins}; S2 DOWN crash; ${follows}`, [{ sids: [1] }]],
  ["the follower chooses a rival", `${allVote}; ${wins}; S1 elects 2 1,2`, [{ leader: 2 }]],
  ["the leader has no log", `${onlyS1} S1 elects 3`, [{ leaderState: undefined, isCounted: false }], logs],
  ["an observer decides", `${allVote}; S4 starts; ${wins}; S4 elects 3 2,3`, [{ observes: true }], withObserver],
]);

testStatements("takes-over", [
  ["a reconfiguration moves the leader", "members 1,2; S2 LEADING reconfigured", [{ leader: 2 }], logs],
  ["no change of members is logged", "S2 LEADING reconfigured", [], logs],
  ["the new leader is only heard of", "members 1,2; S2 LEADING heard", [], logs],
]);

testStatements("seen", [
  ["a server follows without a decision", "S1 starts; S1 FOLLOWING heard", [{ sids: [1], state: "FOLLOWING" }], logs],
  ["only other logs show that", 'S1 starts; S1 FOLLOWING heard {"inferred":true}', [], logs],
  ["a reconfiguration causes that", "S1 starts; S1 FOLLOWING reconfigured", [], logs],
  ["the server was known to follow", "S1 FOLLOWING heard", [], { ...logs, ...led }],
  ["the server decides first", `${onlyS1} ${follows}`, [], logs],
]);

const failS1 = 'step {"fail":[1]}; S1 DOWN crash';

testStatements("down", [
  ["the step fails that server", failS1, [], led],
  ["it fails later in that step", 'step {"fail":[1]}; 5 S1 DOWN crash', [{ sids: [1], wasLeading: false }], led],
  ["the step fails another server", `${failS1}; S3 DOWN exited`, [{ sids: [3], wasLeading: true }], led],
]);

const elects = `${wait}; ${allVote}; ${wins}; ${follows}; S2 elects 3 2,3`;

testStatements("keeps-quorum", [
  ["a follower fails", `${failS1}; settled 3`, [{ leader: 3, support: { have: 2 } }], led],
  ["the step is cut short", failS1, [], led],
  ["the leader has too few followers left", 'step {"fail":[1,2]}; S1 DOWN crash; S2 DOWN crash; settled 3', [], led],
  ["a server fails that did not follow", `${wait}; S1 LOOKING left; ${failS1}; settled 3`, [], led],
  ["the leader was elected in an earlier step", `${elects}; ${failS1}; settled 3`, [{ step: 2 }]],
  ["it is elected again in this step", `${failS1}; S3 starts left; ${wins}; settled 3`, [], led],
  ["it is elected again in a later step", `${failS1}; settled 3; ${wait}; S3 starts left; ${wins}`, [{ step: 1 }], led],
]);

const servesAt = (ms: number) => `${ms} ${wins}; S3 serves`;

testStatements("serves", [
  ["a new ensemble starts", `${wait}; ${allVote}; ${servesAt(300)}`, [{ afterMs: 300 }]],
  [
    "a crash precedes the election",
    `${wait}; S1 starts; ${failS1}; 100 S3 starts; ${servesAt(300)}`,
    [{ afterMs: 200 }],
  ],
  ["logs show a start", `${allVote}; ${servesAt(300)}`, [{ afterMs: undefined }], logs],
  ["a leader was there at first", `${wait}; S3 starts left; ${servesAt(300)}`, [{ afterMs: undefined }], led],
  [
    "a second leader serves",
    `${wait}; ${allVote}; ${servesAt(300)}; S3 starts left; ${servesAt(600)}`,
    [{ afterMs: 300 }, { afterMs: undefined }],
  ],
]);

const fewVotes = `${fiveStart}; S1 counts 1; S2 counts 1,2; S3 counts 3`;
const fiveLogs = { ...five, ...logs };

testStatements("no-quorum", [
  ["the best count is too low", fewVotes, [{ sids: [1, 2, 3], support: { have: 2 } }], five],
  ["one server has a quorum", `${fewVotes}; S4 counts 1,2,4`, [], five],
  ["the trace is truncated", fewVotes, [], { ...five, result: null }],
  ["the logs end at once", fewVotes, [], fiveLogs],
  ["the logs go on for long", fewVotes, [{}], { ...fiveLogs, result: { t: 9000 } }],
  ["a later step has no votes", `${wait}; ${fewVotes}; ${wait}`, [{ step: 1 }], five],
  ["a later step has a changed vote", `${wait}; ${fewVotes}; ${wait}; S4 votes 5`, [{ step: 1 }, { step: 2 }], five],
  ["the votes repeat forever", `${wait}; ${fewVotes}; settled {"repeats":500}`, [], five],
]);

const joinsTwice = (reason: string) => `S1 starts ${reason}; S1 joins 3; 500 S1 starts ${reason}; S1 joins 3`;
const loop = `${wait}; ${joinsTwice("left")}; settled 3 {"repeats":500}`;

testStatements("no-quorum", [
  ["a server has a known obstacle", `step {"partition":[[1],[2,3,4,5]]}; ${fewVotes}`, [{ sids: [2, 3] }], five],
  [
    "a server that counted is paused",
    `${wait}; ${fewVotes}; step {"pause":[2]}; S4 votes 5`,
    [{}, { sids: [1, 3] }],
    five,
  ],
]);

testStatements("joins", [
  ["a server joins twice", `${wait}; ${joinsTwice("left")}`, [{ observes: false }, {}], led],
  ["that repeats forever", loop, [{}], led],
  ["the leader is behind each time", `${wait}; ${joinsTwice("leader-behind")}`, [{}], led],
  ["logs show that within one ms", joinsTwice("leader-behind").replace("500 ", ""), [{}, {}], { ...logs, ...led }],
]);

const rivalLeads = "S2 starts left; 100 S2 elects 2 1,2; 300 S2 LOOKING quorum-never";

testStatements("two-leaders", [
  ["a second server leads for a while", rivalLeads, [{ sids: [2, 3], t: 100, ms: 200, isOver: true }], led],
  ["it leads alone", rivalLeads, []],
]);

testStatements("tried-first", [
  ["a join follows a wrong turn", 'S1 starts left; S1 joins 3 {"wrongTurn":{"tried":[2]}}', [{ tried: [2] }], led],
  ["a join is direct", "S1 starts left; S1 joins 3", [], led],
]);

const reelects = `S3 DOWN crash; S1 starts left; S2 starts left; 200 S2 elects 2 1,2; S1 elects 2 1,2; 210 S2 serves`;

testStatements("outage", [
  ["the trace ends with it", reelects, [{ t: 210, isResumed: false, outage: { leader: 2 } }], led],
  ["the step goes on", `${reelects}; S1 serves 2; 900 S3 starts restart`, [{ t: 210 }], led],
  ["the first event has a time after its end", `900 ${wait}; 0 ${wait}; ${reelects}`, [{ step: 2, t: 210 }], led],
  ["another step follows", `${wait}; ${reelects}; ${wait}`, [{ step: 1 }], led],
  ["it begins on line 3 and ends on line 12", `S1 serves 3; 100 ${reelects}`, [{ events: [3, 12] }], led],
  ["the leader resumes", 'step {"pause":[3]}; 500 step {"resume":[3]}', [{ step: 2, isResumed: true }], led],
  [
    "its last follower resumes",
    `step {"pause":[1]}; S2 DOWN crash; 500 step {"resume":[1]}`,
    [{ step: 2, isResumed: false }],
    led,
  ],
]);

const twoLoops = `${loop}; ${wait}; settled 3 {"repeats":500}`;
testStatements("repeats", [["a loop goes on in the next step", twoLoops, [{ ms: 500, step: 1 }, { step: 2 }], led]]);
testStatements("step", [["a loop goes on in the next step", twoLoops, [{ step: 1 }, { step: 2 }], led]]);

const syncs = (sid: number, mode: string, field: string, ranges = '["0x1","0x2"]') =>
  `S${sid} syncs {"leader":3,"mode":"${mode}","${field}":[${ranges}]}`;
const receives = syncs(1, "DIFF", "received");
const catchesUp = (sid: number, last: number, mode = "DIFF") =>
  `${syncs(sid, mode, "received", `["0x1","0x${last}"]`)}; S${sid} serves 3`;
const receivesWithGap = syncs(1, "DIFF", "received", '["0x1","0x2"],["0x5","0x6"]');

testStatements("caught-up", [
  ["the follower goes on to serve", `${receives}; S1 serves 3`, [{ sids: [1], isSnapshot: false }], led],
  ["only another server does", `${receives}; S2 serves 3; S1 DOWN crash`, [], led],
  ["the follower saves in the next step", `${wait}; ${receives}; ${wait}; S1 saves 3`, [{}], led],
  ["the trace ends before it saves", receives, [], led],
  ["it saves, and then crashes", `${receives}; S1 saves 3; S1 DOWN crash`, [{}], led],
  ["it crashes with all writes on disk", `${receivesWithGap}; S1 DOWN crash {"zxid":"0x6"}`, [{}], led],
  ["it crashes with some on disk", `${receivesWithGap}; S1 DOWN crash {"zxid":"0x5"}`, [], led],
  ["two followers get the same", `${catchesUp(1, 2)}; ${catchesUp(2, 2)}`, [{ sids: [1, 2] }], led],
  ["one gets a snapshot", `${catchesUp(1, 2)}; ${catchesUp(2, 2, "SNAP")}`, [{}, { isSnapshot: true }], led],
]);

testStatements("all-caught-up", [
  [
    "three followers lack different writes",
    `${catchesUp(1, 1)}; ${catchesUp(2, 4)}; ${catchesUp(4, 2)}`,
    [{ sids: [1, 2, 4], most: 4 }],
    { ...five, ...led },
  ],
]);

const keepsInTree = syncs(1, "TRUNC", "inTree");
const bothInTree = `${keepsInTree}; ${syncs(2, "SNAP", "inTree")}`;

testStatements("stays-in-tree", [
  ["a DIFF follows the TRUNC", `${keepsInTree}; ${receives}`, [{ sids: [1], ranges: [[1n, 2n]] }], led],
  ["a snapshot follows it", `${keepsInTree}; ${syncs(1, "SNAP", "received")}`, [], led],
  ["another server gets the writes in a snapshot", bothInTree, [{ sids: [1] }], led],
]);
testStatements("comes-back", [["a snapshot has truncated writes", bothInTree, [{ sids: [2] }], led]]);

testStatements("cannot-start", [
  ["a server's data is newer than its epoch", 'S1 DOWN epoch-behind {"zxid":"0x5"}', [{ sid: 1, zxid: 5n }]],
  ["a server crashes", 'S1 DOWN crash {"zxid":"0x5"}', [], led],
]);

const getsSnapshot = (sid: number, epoch = 2, leader = 5) =>
  `S${sid} syncs {"leader":${leader},"mode":"SNAP","zxid":"0x${epoch}00000000"}`;
const votesWithIt = (sid: number, epoch = 2) => `S${sid} LOOKING left; S${sid} votes ${sid} 0x${epoch}00000000`;
const fiveLed = { ...five, leader: 5 };

testStatements("snapshot-zxid", [
  ["no server votes with it", getsSnapshot(1), [], fiveLed],
  [
    "two servers vote with it",
    `${getsSnapshot(2)}; ${getsSnapshot(1)}; ${votesWithIt(1)}; ${votesWithIt(2)}`,
    [{ sids: [1, 2], leader: 5, zxid: 0x200000000n }],
    fiveLed,
  ],
  [
    "the first of them has an older one",
    `${getsSnapshot(1, 1)}; ${getsSnapshot(2)}; ${votesWithIt(1, 1)}; ${votesWithIt(2)}`,
    [{ sids: [2] }],
    fiveLed,
  ],
  [
    "the first got it from another leader",
    `${getsSnapshot(1, 2, 4)}; ${getsSnapshot(2)}; ${votesWithIt(1)}; ${votesWithIt(2)}`,
    [{ sids: [2] }],
    fiveLed,
  ],
  [
    "three servers get it in three steps, and vote in another order",
    [...[1, 2, 3].map((sid) => `${wait}; ${getsSnapshot(sid)}`), ...[3, 2, 1].map((sid) => votesWithIt(sid))].join(";"),
    [
      { sids: [2], step: 2 },
      { sids: [3], step: 3 },
    ],
    fiveLed,
  ],
]);

test("a step's own event belongs to that step, and an event before all steps to none", () => {
  const view = traceOf(`S1 serves 3; ${wait}; S1 serves 3; ${wait}`, led);
  expect([0, 1, 2, 3].map((index) => stepAt(view, index))).toEqual([0, 1, 1, 2]);
});

test("statements about elections, writes and a kept quorum are in the order of their steps and times", () => {
  const script = `${failS1}; settled 3; ${wait}; 5 ${catchesUp(2, 2)}; 9 S2 DOWN crash`;
  const kinds = describeWhatHappened(timelineOf(traceOf(script, led))).map(({ kind }) => kind);
  expect(kinds).toEqual(["step", "keeps-quorum", "step", "caught-up", "down"]);
});

test.each([
  ["won by votes", `${allVote}; ${wins}`, 3],
  ["that a leader is told of", `${allVote}; S3 joins 3 2,3`, undefined],
  ["whose winner has stopped", `${allVote}; ${wins}; S3 DOWN crash`, undefined],
])("the last won election is one by votes whose winner still leads: an election %s", (_, script, leader) => {
  expect(findLastWonElection(timelineOf(traceOf(script)))?.event.leader).toBe(leader);
});

test("only a list of more than 24 statements loses details, and only before its last election", () => {
  const { looking, changed, elected } = claims;
  const stepsDown = at(looking({ from: "LEADING" }));
  const kept = at({ kind: "keeps-quorum", leader: 3, support: votes(2, 3) });
  const lastStep = [at(changed({}), 0, { step: 2 }), at(elected({}), 0, { step: 2 })];
  const listOf = (count: number) => [
    ...Array(count - 4).fill(at(changed({}))),
    at(looking({})),
    stepsDown,
    ...lastStep,
  ];
  expect(shortenEarlierSteps([kept, ...listOf(24)])).toHaveLength(25);
  expect(shortenEarlierSteps([kept, ...listOf(25)])).toEqual([kept, stepsDown, ...lastStep]);
});
