/** Tests the headline, the legend and the notes of the election table. Cases that stand together differ in one fact. */
import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { maxSlideRows } from "../../../../../src/core/render/election-table/collapse-rows.ts";
import { symbolsFor } from "../../../../../src/core/render/style.ts";
import { timelineOf } from "../../../../../src/core/timeline/timeline.ts";
import type { Vote } from "../../../../../src/core/trace/format/events.ts";
import { renderFooter } from "../../../../../src/core/views/election-table/notes/footer.ts";
import {
  describeHex,
  describeQuorum,
  describeSubject,
  describeWait,
  renderLegend,
} from "../../../../../src/core/views/election-table/notes/header.ts";
import {
  describeNotes,
  describeSlideResult,
  describeStepNotes,
} from "../../../../../src/core/views/election-table/notes/notes.ts";
import { findOlderVotes } from "../../../../../src/core/views/election-table/notes/older-votes.ts";
import {
  findElectionStatements,
  findIdleCluster,
  findOutcomeStatement,
  findOverlaps,
  findServiceStatements,
} from "../../../../../src/core/views/election-table/notes/summary.ts";
import { findVoteChangeReasons } from "../../../../../src/core/views/election-table/notes/vote-change-reasons.ts";
import { ZxidKey } from "../../../../../src/core/views/election-table/notes/zxid-key.ts";
import { renderVoteDiagram } from "../../../../../src/core/views/election-table/outputs/mermaid.ts";
import { renderSlide } from "../../../../../src/core/views/election-table/outputs/slide.ts";
import { renderElectionTable } from "../../../../../src/core/views/election-table/render.ts";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import { findPassedOverServer } from "../../../../../src/core/views/election-table/rows/passed-over.ts";
import type { Row, StepRows, VoteChange } from "../../../../../src/core/views/election-table/rows/row.ts";
import { findSteps } from "../../../../../src/core/views/election-table/rows/select-steps.ts";
import { chooseSentenceNotation } from "../../../../../src/core/views/election-table/wording/table-notation.ts";
import { allStart, allVote, type Ensemble, logs, traceOf } from "../../scripted-trace.ts";
import { voteFor, votes } from "../../statements.ts";

type Case<Expected> = [when: string, script: string, ensemble: Ensemble, expected: Expected];

const wording = { messages, notation: { split: true, withEpoch: false } };
const led: Ensemble = { leader: 3 };
const ledLogs: Ensemble = { ...logs, ...led };
const wait = 'step {"wait":1}';
const allDecide = "S3 elects 3 2,3; S1 elects 3 1,3; S2 elects 3 2,3; S3 serves";
const elects = `${wait}; ${allVote}; ${allDecide}`;
const takesOver = (from: number, sid: number, serves = `S${sid} serves`) =>
  `${wait}; S${from} LOOKING left; S${sid} starts left; S${sid} elects ${sid} 1,2,3; ${serves}`;

function footerOf(view: ReturnType<typeof traceOf>, steps: readonly StepRows[]) {
  return renderFooter({ kind: "run", whole: view, view }, steps, { ...wording, view }, new ZxidKey(view, wording));
}

test.each<Case<object>>([
  ["the first leader leads on", wait, led, { how: "stays" }],
  ["a leader is elected", elects, {}, { how: "becomes" }],
  ["a step follows that", `${elects}; ${wait}`, {}, { how: "becomes-and-stays" }],
  ["a step follows a change of leader", `${takesOver(3, 2)}; ${wait}`, led, { how: "becomes" }],
  ["the leader is elected again", takesOver(3, 3), led, { how: "becomes-again" }],
  ["three leaders serve", `${takesOver(3, 2)}; ${takesOver(2, 1)}`, led, { leaders: [3, 2, 1] }],
  ["four do", `${takesOver(3, 2)}; ${takesOver(2, 1)}; ${takesOver(1, 3)}`, led, { how: "last" }],
  ["one serves twice in a row", `${takesOver(3, 2)}; ${takesOver(2, 2)}`, led, { leaders: [3, 2] }],
  ["only one server ever serves", `${elects}; ${takesOver(3, 3)}`, {}, { how: "last" }],
  ["one never serves", `${takesOver(3, 2, "")}; ${takesOver(2, 1)}`, led, { how: "last" }],
  ["logs show three", `${takesOver(3, 2)}; ${takesOver(2, 1)}`.replaceAll(wait, ""), ledLogs, { how: "last" }],
  ["logs lack the election", "S3 LEADING heard", logs, { how: "is" }],
  [
    "only the result names the leader",
    "S1 starts; S1 elects 3 1,3",
    { ...logs, result: { leader: 3 } },
    { how: "last-known" },
  ],
  [
    "the last row shows another leader than the result",
    "S2 LEADING heard",
    { ...logs, result: { leader: 3 } },
    { kind: "unknown" },
  ],
  ["they show another's", "S2 starts; S2 elects 2 1,2; S2 LOOKING left; S3 LEADING heard", logs, { how: "last" }],
  [
    "a follower's log has it",
    'S1 starts; S1 elects 3 1,3; S3 LEADING heard {"inferred":true}',
    logs,
    { how: "becomes" },
  ],
  [
    "the leader has no followers",
    `${allVote}; S3 elects 3 2,3`,
    { ...logs, result: { leader: null } },
    { how: "without-majority" },
  ],
  ["a simulated one has none", wait, { ...led, result: { leader: null } }, { kind: "deserted" }],
  ["nobody leads", allVote, {}, { kind: "none" }],
  ["logs end in the election", allVote, logs, { kind: "open" }],
  ["two servers lead", "S2 starts left; S2 elects 2 1,2", { ...led, result: { t: 9 } }, { sids: [2, 3] }],
])("the headline has the right outcome if %s", (_, script, ensemble, outcome) => {
  const view = traceOf(script, ensemble);
  expect(findOutcomeStatement(view, findRowsOfAllSteps(view))).toMatchObject(outcome);
});

test.each([
  ["keeps its leader", wait, { how: "stays" }],
  ["changes it once", takesOver(2, 1), { how: "becomes" }],
  ["changes it twice", `${takesOver(2, 1)}; ${takesOver(1, 3).replace(wait, "")}`, { leaders: [2, 1, 3] }],
])("the headline of a step that %s ignores the leaders of earlier steps", (_, script, outcome) => {
  const view = traceOf(`${takesOver(3, 2)}; ${script}`, led);
  expect(findOutcomeStatement(view, findRowsOfAllSteps(view).slice(1))).toMatchObject(outcome);
});

const electS2 = "S1 starts left; S2 starts left; S2 elects 2 1,2; S1 elects 2 1,2";
const replacesSilently = `${electS2.replaceAll("left", "leader-silent")}; 9000 S2 serves`;

test.each<Case<string | undefined>>([
  ["all start", `${allVote}; ${allDecide}`, logs, messages.startsUp([1, 2, 3], false)],
  ["one of them restarts", `S1 starts; S3 starts restart; ${allDecide}`, logs, messages.startsUp([1, 3], true)],
  ["one of them was running", `S1 starts; S3 starts left; ${allDecide}`, logs, undefined],
  ["a simulation starts", `${allVote}; ${allDecide}`, {}, undefined],
  ["the leader exits", `S3 DOWN exited; ${electS2}`, ledLogs, messages.leaderLeaves(3, "exits")],
  ["it crashes", `S3 DOWN crash; ${electS2}`, ledLogs, messages.leaderLeaves(3, "down")],
  ["it loses its quorum", `S3 LOOKING quorum-lost; ${electS2}`, ledLogs, messages.leaderDeserted(3)],
  ["it steps down", `S3 LOOKING left; ${electS2}`, ledLogs, messages.leaderLeaves(3, "gives-up")],
  ["a step pauses it", `${wait}; step {"pause":[3]}; ${electS2}`, ledLogs, undefined],
  ["it exits after the election", `${electS2}; S3 DOWN exited`, ledLogs, undefined],
  ["it falls silent", replacesSilently, ledLogs, messages.leaderLeaves(3, "silent")],
  ["it is found crashed later", `${replacesSilently}; S3 DOWN crash`, ledLogs, messages.leaderLeaves(3, "down")],
  ["two elections are won", `S3 DOWN exited; ${electS2}; ${electS2}`, ledLogs, undefined],
  [
    "a join follows the election",
    `S3 DOWN exited; ${electS2}; S3 starts restart; S3 joins 2`,
    ledLogs,
    messages.leaderLeaves(3, "exits"),
  ],
  [
    "the new leader exits too",
    `S3 DOWN crash; ${electS2}; S2 DOWN exited; S1 starts left`,
    ledLogs,
    messages.leaderLeaves(2, "exits"),
  ],
  ["the leader fails with another", 'step {"fail":[1,3]}', led, messages.failsWithLeader(3, [1])],
  ["no server is seen to become LOOKING", "S1 elects 3 1,3", logs, undefined],
  ["there are two steps", `step {"fail":[1,3]}; ${wait}`, led, undefined],
])("the headline has the right subject if %s", (_, script, ensemble, subject) => {
  const view = traceOf(script, ensemble);
  expect(describeSubject(view, findRowsOfAllSteps(view), messages)).toBe(subject);
});

function legendOf(script: string, ensemble: Ensemble): string {
  const view = traceOf(script, ensemble);
  const rows = findRowsOfAllSteps(view).flatMap((step) => step.rows);
  return renderLegend(view, rows, wording, new ZxidKey(view, wording));
}

const twoElections = `${allVote}; ${allDecide}; S3 DOWN crash; S1 starts left; S2 starts left; S1 votes 2; S2 elects 2 1,2`;

test.each<Case<string>>([
  ["a simulation has two elections", twoElections, {}, "(3, 0)"],
  ["logs have two", twoElections, logs, "(2, 0)"],
  ["a worse vote wins", `${allStart}; S1 votes 2; S2 elects 2 1,2`, {}, "(2, 0)"],
  ["nobody wins", "S1 starts; S2 starts; S3 starts", { fields: { 2: { zxid: 4n } } }, "(2, 4)"],
  ["nobody wins, and a worse vote is shared", `${allStart}; S1 votes 2`, {}, "(2, 0)"],
])("the legend takes the right vote as its example if %s", (_, script, ensemble, vote) => {
  expect(legendOf(script, ensemble)).toContain(vote);
});

test("the legend takes its example from the last votes even if no row counts them", () => {
  const view = traceOf("S1 starts left", led);
  const rows = findRowsOfAllSteps(view).flatMap((step) => step.rows.map(({ support: _, ...row }) => row));
  expect(renderLegend(view, rows, wording, new ZxidKey(view, wording))).toContain("(1, 0)");
});

test.each([
  ["is removed and runs on", "members 2,3", true],
  ["is removed and exits", "members 2,3; S1 DOWN exited", false],
  ["stays a member", "members 1,2,3", false],
])("the legend calls a server a stranger only if it is no member and runs: S1 %s", (_, script, isNamed) => {
  const legend = legendOf(script, ledLogs);
  expect(legend.includes(messages.strangers([1]))).toBe(isNamed);
  expect(legend).not.toContain(messages.unknownSince);
});

test("the legend names only the voters that are left after a change of members", () => {
  expect(legendOf("members 2,3", ledLogs)).toContain(messages.neededSince([2, 3], votes(0, 2)));
});

test("the legend does not state members that are only inferred", () => {
  expect(legendOf('members 2,3 {"inferred":true}', ledLogs)).toContain(messages.unknownSince);
});

test("the legend counts neither servers without weight as voters, nor strangers as observers", () => {
  const fields = { 4: { weight: 0 }, 5: { role: "observer" }, 6: { role: "observer", member: false } } as const;
  const support = { unit: "votes", have: 0, need: 2, of: 3 } as const;
  expect(describeQuorum(traceOf("", { servers: 6, fields }), messages)[0]).toBe(
    messages.needed(3, { observers: 1, weightless: [4] }, support, []),
  );
});

test.each([
  ["one group", 1, 0],
  ["two groups", 2, 1],
])("the legend gives the weights first only if the quorum counts them directly: %s", (_, lastGroup, position) => {
  const view = traceOf("", { fields: { 1: { group: 1, weight: 3 }, 2: { group: 1 }, 3: { group: lastGroup } } });
  expect(describeQuorum(view, messages).indexOf(messages.weights(view.trace.header.cluster.servers))).toBe(position);
});

const withZxids = (...zxids: bigint[]) =>
  traceOf("", { servers: zxids.length, fields: Object.fromEntries(zxids.map((zxid, at) => [at + 1, { zxid }])) });

test("the legend gives at most seven zxids in hex, and only those with an epoch and two digits", () => {
  const hexOf = (...zxids: bigint[]) => String(describeHex(withZxids(...zxids), wording)).match(/0x\w+/g);
  expect(hexOf(12n, 0x100000009n, 0x10000000an)).toEqual(["0x10000000a"]);
  expect(describeHex(withZxids(12n), wording)).toEqual([]);
  expect(hexOf(...Array.from({ length: 8 }, (_, at) => 0x100000010n + BigInt(at)))).toHaveLength(7);
});

const overtaken = `${allStart}; S1 votes 2; S1 votes 3 {"round":3}; S2 votes 3 {"round":3}; ${allDecide}`;

test.each<Case<boolean>>([
  ["another server wins", overtaken, {}, true],
  ["logs show that", overtaken, logs, false],
  ["the same server wins", `${allVote}; ${allDecide}`, {}, false],
  ["another wins a later election", twoElections, {}, false],
  ["nobody wins", `${allStart}; S1 votes 2`, {}, false],
])("the wait after a check mark is explained only if it mattered: %s", (_, script, ensemble, isExplained) => {
  const view = traceOf(script, ensemble);
  const rows = findRowsOfAllSteps(view).flatMap((step) => step.rows);
  expect(describeWait(view, rows, { messages, signs: symbolsFor(false) }) !== "").toBe(isExplained);
});

const rival = (from: number) => `${wait}; ${from} S2 starts left; S2 elects 2 1,2; ${from + 100} settled 3`;
const givesUp = "S2 LOOKING quorum-never";

test.each<[string, string, number, object[]]>([
  ["once", `${rival(0)}; ${givesUp}`, 0, [{ step: 1, ms: 100, isOver: true, isTimed: true }]],
  ["before the shown step", `${rival(0)}; ${givesUp}; ${wait}`, 1, []],
  ["until the shown step pauses one", `${rival(0)}; step {"pause":[2]}`, 1, [{ isOver: true }]],
  ["again until the end", `${rival(0)}; ${givesUp}; ${rival(500)}`, 0, [{ step: undefined, ms: 200, isOver: false }]],
  ["again, first for an unknown time", `${rival(0)}; S2 LOOKING heard; ${rival(500)}`, 0, [{ isTimed: false }]],
])("one note sums up two leaders that meet %s", (_, script, firstStep, notes) => {
  const view = traceOf(script, led);
  expect(findOverlaps(timelineOf(view), view.steps[firstStep]?.from ?? 0)).toMatchObject(notes);
});

test.each([
  ["simulation", false],
  ["log", true],
] as const)("the note on two leaders says what they mean in a %s", (source, isLog) => {
  const view = traceOf(`S2 starts left; S2 elects 2 1,2; 100 ${givesUp}`, { ...led, source });
  expect(describeNotes(findRowsOfAllSteps(view), { ...wording, view })[0]?.text).toContain(
    messages.overlapMeaning(isLog),
  );
});

test("the table of one step has no note on two leaders of an earlier step", () => {
  const view = traceOf(`${rival(0)}; ${givesUp}; ${wait}`, led);
  const steps = findRowsOfAllSteps(view);
  const hasNote = (shown: readonly StepRows[]) =>
    describeNotes(shown, { ...wording, view }).some(({ text }) => /LEADING/.test(text));
  expect([hasNote(steps), hasNote(steps.slice(1))]).toEqual([true, false]);
});

test.each([
  ["simulation", false],
  ["log", true],
] as const)("only logs, which have no row of zxids, have a note on a snapshot's zxid: a %s", (source, hasNote) => {
  const script = 'S1 syncs {"leader":3,"mode":"SNAP","zxid":"0x200000000"}; S1 LOOKING left; S1 votes 1 0x200000000';
  const notes = describeNotes([], { ...wording, view: traceOf(script, { ...led, source }) });
  expect(notes.some(({ text }) => text === messages.fromSnapshot("2:0", [1], 3))).toBe(hasNote);
});

test.each([
  ["one step", `${wait}; ${allVote}; ${allDecide}`],
  ["several steps", `${elects}; ${wait}`],
])("only the reasons for changed votes are marked below a table of %s", (_, script) => {
  const view = traceOf(`${script}; S1 starts left; S1 joins 3`);
  const blocks = footerOf(view, findRowsOfAllSteps(view));
  expect(blocks.map((block) => "isMarked" in block && block.isMarked)).toEqual([true, false]);
});

test.each<Case<number>>([
  ["a simulation has a leader and no events", "", led, 1],
  ["it has no leader", "", {}, 0],
  ["it has a step", wait, led, 0],
  ["logs have no events", "", ledLogs, 0],
])("only a scenario with a leader and no steps is idle: %s", (_, script, ensemble, count) => {
  expect(findIdleCluster(traceOf(script, ensemble))).toHaveLength(count);
});

test.each([
  ["is LOOKING", "S2 starts left", false],
  ["is paused", 'step {"pause":[2]}', false],
  ["still follows", "", true],
])("without a leader, reads may be answered only by a server that runs and follows: S2 %s", (_, script, canRead) => {
  const view = traceOf(`${wait}; S3 DOWN crash; S1 starts left; ${script}`, led);
  expect(findServiceStatements(view)).toMatchObject([{ kind: "no-service", canRead }]);
});

test("each outage has its note in the step that ends it", () => {
  const outage = (ms: number) => `step {"pause":[3]}; ${ms} step {"resume":[3]}; settled 3`;
  expect(findServiceStatements(traceOf(`${outage(500)}; ${outage(900)}`, led))).toMatchObject([
    { step: 2 },
    { step: 4 },
  ]);
});

function notesOf(kind: string, script: string, ensemble: Ensemble) {
  const view = traceOf(script, ensemble);
  return findElectionStatements(view, findSteps(view, { full: true })).filter((note) => note.kind === kind);
}

const joins = (sid: number, leader = 3) => `${wait}; S${sid} starts left; S${sid} joins ${leader}`;

test.each<[string, string, object[]]>([
  ["a server joins", joins(1), [{ sids: [1], leader: 3, isPast: false, step: 1 }]],
  ["two join in two steps", `${joins(1)}; ${joins(2)}`, [{ sids: [1, 2], step: undefined }]],
  ["the leader then stops", `${joins(1)}; ${joins(2)}; S3 DOWN crash`, [{ isPast: true, step: 2 }]],
  ["it is then paused", `${joins(1)}; step {"pause":[3]}`, [{ isPast: true }]],
  ["it is then elected again", `${joins(1)}; ${takesOver(3, 3)}`, [{ isPast: true }]],
  ["another joins its next term", `${joins(1)}; ${takesOver(3, 3)}; ${joins(2)}`, [{ sids: [2], isPast: false }]],
  ["a rival has crashed before", `${rival(0)}; S2 DOWN crash; ${joins(1)}`, [{ sids: [1], isPast: false }]],
  ["a server joins one that does not lead", joins(1, 2), []],
  ["it casts no vote of its own", `${wait}; S1 LOOKING left; S1 votes 3; S1 joins 3`, []],
  ["its vote is empty", `${wait}; S1 LOOKING left; S1 abstains; S1 joins 3`, []],
  ["only another votes for it", `${wait}; S1 LOOKING left; S2 LOOKING left; S2 votes 1; S1 joins 3; S2 joins 3`, []],
  ["it decides by votes", `${wait}; S1 starts left; S1 elects 3 1,3`, []],
])("the note on late votes fits the case that %s", (_, script, notes) => {
  expect(notesOf("late-votes", script, led)).toMatchObject(notes);
});

const fiveLed: Ensemble = { servers: 5, leader: 5 };
const cutsOff = (sids: number[], end = "settled 5") => {
  const sides = [sids, [1, 2, 3, 4, 5].filter((sid) => !sids.includes(sid))];
  return `step {"partition":${JSON.stringify(sides)}}; ${sids.map((sid) => `S${sid} starts left`).join(";")}; ${end}`;
};

test.each<[string, string, number[]]>([
  ["it stays cut off", `${cutsOff([1])}; ${wait}; settled 5`, [1]],
  ["a second server joins it", `${cutsOff([1])}; ${cutsOff([1, 2])}`, [1, 2]],
  ["the first step is cut short", `${cutsOff([1], "")}; ${wait}; settled 5`, [2]],
  ["the last step is cut short", cutsOff([1], ""), [1]],
  ["the step repeats forever", cutsOff([1], 'settled 5 {"repeats":500}'), []],
])("a server that stays LOOKING has a note in the first step that ends so: %s", (_, script, steps) => {
  expect(notesOf("stuck", script, fiveLed).map(({ step }) => step)).toEqual(steps);
});

test("a hidden step has no note on a kept quorum or on servers that stay LOOKING", () => {
  const view = traceOf(`step {"fail":[2]}; S2 DOWN crash; settled 5; ${cutsOff([1])}`, fiveLed);
  const steps = findRowsOfAllSteps(view);
  const hide = (step: StepRows): StepRows => ({
    ...step,
    rows: step.rows.map((row) => ({ ...row, cause: { kind: "left-out", from: 1, to: 2 } })),
  });
  expect(findElectionStatements(view, steps).map(({ kind }) => kind)).toEqual(["keeps-quorum", "stuck"]);
  expect(findElectionStatements(view, steps.map(hide))).toEqual([]);
});

const newer = '{"electionEpoch":2}';
const adoptsS3 = 'S1 votes 3 {"round":3,"electionEpoch":2}';

test.each<Case<object[]>>([
  [
    "the better vote is of an older election",
    `${allStart}; S1 votes 2 ${newer}; ${adoptsS3}`,
    {},
    [{ sids: [1], sender: 3 }],
  ],
  ["logs show that", `${allStart}; S1 votes 2 ${newer}; ${adoptsS3}`, logs, []],
  ["it is of the same election", `${allStart}; S1 votes 2; ${adoptsS3}`, {}, []],
  ["it is cast later", `S1 starts; S2 starts; S1 votes 2 ${newer}; S3 starts; ${adoptsS3}`, {}, []],
  ["only another server adopts it", `${allStart}; S1 votes 2 ${newer}; S2 votes 3 {"round":3}`, {}, []],
  ["the later vote has other data", `${allStart}; S1 votes 2 ${newer}; S1 votes 3 8 {"round":3}`, {}, []],
  ["the later vote is worse", `${allStart}; S1 votes 3 ${newer}; S1 votes 2 {"round":3}`, {}, []],
  ["the first change is for the worse", `${allStart}; S2 votes 1 ${newer}; S2 votes 3 {"round":3}`, {}, []],
  [
    "two servers ignore two different votes",
    `${allStart}; S4 starts; S5 starts; S1 votes 3 ${newer}; S2 votes 3 ${newer}; S1 votes 4 {"round":3}; S2 votes 5 {"round":3}`,
    { servers: 5 },
    [{ sids: [1], sender: 4 }],
  ],
])("a vote that seems to be ignored has a note only if its election was older: %s", (_, script, ensemble, notes) => {
  const view = traceOf(script, ensemble);
  expect(findOlderVotes(timelineOf(view), findRowsOfAllSteps(view))).toMatchObject(notes);
});

const change = (sid: number, vote: Vote, was: Vote = voteFor(sid), more: Partial<VoteChange> = {}): VoteChange => ({
  ...{ sid, vote, was, line: 1 },
  ...more,
});
const inEpoch = (peerEpoch: number, leader = 9) => ({ ...voteFor(leader), peerEpoch });
const toOthers = (count: number) => Array.from({ length: count }, (_, at) => change(at + 1, voteFor(at + 2)));

test.each<[string, VoteChange[], object[]]>([
  [
    "one comparison",
    [change(1, voteFor(9, 8n)), change(2, voteFor(9, 8n))],
    [{ rule: "zxid", sids: [1, 2], to: 9, areZxidsZero: false }],
  ],
  ["two old zxids", [change(1, voteFor(9, 8n)), change(2, voteFor(9, 8n), voteFor(2, 7n))], [{}, {}]],
  ["two old epochs", [change(1, inEpoch(2)), change(2, inEpoch(2), inEpoch(1, 2))], [{ rule: "peerEpoch" }, {}]],
  [
    "two old zxids under one epoch",
    [change(1, inEpoch(2)), change(2, inEpoch(2), voteFor(2, 7n))],
    [{ votes: [{}, {}] }],
  ],
  ["two old sids", [change(1, voteFor(9)), change(2, voteFor(9))], [{ votes: undefined, areZxidsZero: true }]],
  [
    "one sid rule at two zxids",
    [change(1, voteFor(9)), change(2, voteFor(9, 8n), voteFor(2, 8n))],
    [{ areZxidsZero: false }],
  ],
  ["a worse vote", [change(2, voteFor(1))], [{ rule: "restart" }]],
  ["four candidates", toOthers(4), [{ to: 2 }, {}, {}, {}]],
  ["five candidates", toOthers(5), [{ to: undefined }]],
  [
    "a server that comes to a listed vote later",
    [change(1, voteFor(9)), change(2, voteFor(3)), change(2, voteFor(9))],
    [{}, {}, {}],
  ],
  ["an outdated epoch", [change(1, inEpoch(2), voteFor(1), { outdated: "peerEpoch" })], [{ old: { epoch: 2 } }]],
  [
    "an outdated zxid and a current one",
    [change(1, voteFor(9), voteFor(1), { outdated: "zxid" }), change(2, voteFor(9))],
    [{ old: { epoch: undefined } }, {}],
  ],
])("changed votes share a note only if one sentence fits them all: %s", (_, changes, reasons) => {
  expect(findVoteChangeReasons([{ rows: [{ changes }] } as unknown as StepRows])).toMatchObject(reasons);
});

const [write, otherWrite, start] = [0x100000008n, 0x100000009n, 0x200000000n];

test.each<[string, bigint[], bigint[][], string[]]>([
  ["a write", [0n], [[write], [otherWrite]], [messages.split(1, 8)]],
  ["the start of an epoch", [0n], [[start], [write, start]], [messages.epochStart(2, "leader-and-joiners")]],
  [
    "a write, and then a start",
    [0n],
    [[write], [start]],
    [messages.split(1, 8), messages.epochStart(2, "leader-and-joiners")],
  ],
  ["a write beside a bare zxid", [7n], [[7n], [write]], [messages.split(1, 8), messages.bareZxid]],
  ["a given write", [write], [[otherWrite]], [messages.givenWrite(1, 8)]],
  ["a given start", [start], [[start]], [messages.split(2, 0)]],
])("the key explains each form of zxid once: %s", (_, given, shown, sentences) => {
  const key = new ZxidKey(withZxids(...given), wording);
  expect([...key.describeGiven(), ...shown.flatMap((zxids) => key.describeNew(zxids))]).toEqual(sentences);
});

test.each<[string, NonNullable<Ensemble["fields"]>, object]>([
  ["all data is equal", {}, { split: false, withEpoch: false }],
  ["a zxid is the start of an epoch", { 3: { zxid: start } }, { split: true, withEpoch: false }],
  [
    "a newer epoch has a lower counter",
    { 2: { zxid: write }, 3: { zxid: start + 1n } },
    { split: true, withEpoch: false },
  ],
  ["different epochs compete", { 3: { epoch: 2 } }, { split: false, withEpoch: true }],
])("a sentence writes a vote with no more than it needs if %s", (_, fields, notation) => {
  expect(chooseSentenceNotation(traceOf(allVote, { fields }))).toEqual(notation);
});

const options = { messages, signs: symbolsFor(false), title: undefined };

function slideResultOf(script: string, ensemble: Ensemble): string[] {
  const view = traceOf(script, ensemble);
  const steps = findRowsOfAllSteps(view);
  return describeSlideResult(
    steps,
    steps.flatMap(({ rows }) => rows),
    { ...wording, view },
  );
}

test.each<[string, string, number[]]>([
  ["the only step", cutsOff([1]), [0]],
  ["one of two steps", `${wait}; settled 5; ${cutsOff([1])}`, [2]],
  [
    "each of three steps",
    `${cutsOff([1])}; ${cutsOff([1, 2])}; ${cutsOff([3], "S1 joins 5; S2 joins 5; settled 5")}`,
    [2, 3],
  ],
])("a slide has the last two notes on servers without their leader, and names one of several steps: %s", (_, script, steps) => {
  const [rule, ...notes] = slideResultOf(script, fiveLed);
  expect(rule).toBe(messages.rules.plain);
  expect(notes.map((note) => Number(/step (\d)/i.exec(note)?.[1] ?? 0))).toEqual(steps);
});

test.each([
  ["a kept quorum", 'step {"fail":[2]}; S2 DOWN crash; settled 5'],
  ["servers that stay LOOKING without any leader", `${cutsOff([1], "S5 DOWN crash; S4 DOWN crash; S2 starts left")}`],
])("a slide has no note on %s", (_, script) => {
  const view = traceOf(script, fiveLed);
  expect(findElectionStatements(view, findRowsOfAllSteps(view))).not.toEqual([]);
  expect(slideResultOf(script, fiveLed)).toEqual([messages.rules.plain]);
});

test("a slide has no note on a server that is cut off in a hidden step", () => {
  const view = traceOf(cutsOff([1]), fiveLed);
  const hidden = { cause: { kind: "left-out", from: 1, to: 2 } } as Row;
  expect(describeSlideResult(findRowsOfAllSteps(view), [hidden], { ...wording, view })).toEqual([messages.rules.plain]);
});

test.each([
  ["still leads", joins(1), messages.lateVotes([1], 3, false)],
  ["has stopped", `${joins(1)}; S3 DOWN crash`, messages.rules.plain],
])("a slide has the note on late votes instead of the rule only while their leader leads: it %s", (_, script, text) => {
  expect(slideResultOf(script, led)[0]).toBe(text);
});

test("a note of a hidden step is dropped if it needs the rows, and otherwise loses its step", () => {
  const view = traceOf(
    `${rival(0)}; ${givesUp}; ${wait}; S1 starts left; S1 joins 3; settled 3 {"repeats":500}; ${wait}`,
    led,
  );
  const steps = findRowsOfAllSteps(view);
  const cause = { kind: "left-out", from: 1, to: 2 } as const;
  const hidden = steps.map((step) => ({ ...step, rows: step.rows.map((row) => ({ ...row, cause })) }));
  const kindsOf = (shown: readonly StepRows[], words: RegExp) =>
    footerOf(view, shown).flatMap((block) => (words.test(JSON.stringify(block)) ? block.kind : []));
  expect([kindsOf(steps, /500 ms/), kindsOf(hidden, /500 ms/)]).toEqual([["entry"], []]);
  expect([kindsOf(steps, /LEADING/), kindsOf(hidden, /LEADING/)]).toEqual([["entry"], ["line"]]);
});

const textOf = (blocks: readonly object[]) => JSON.stringify(blocks);
const twoWin = "S1 starts; S2 starts; S1 votes 2; S2 elects 2 1,2; S1 elects 2 1,2; S2 serves";
const joinsLate = (sid: number, leader: number) =>
  `${wait}; 500 S${sid} starts; S${sid} joins ${leader}; settled ${leader}`;
const lateS3 = `${wait}; ${twoWin}; settled 2; ${joinsLate(3, 2)}`;
const restarts = (sid: number) => `${wait}; S${sid} starts restart; S${sid} joins 2; settled 2`;
const failsS3 = 'step {"fail":[3]}; S3 DOWN crash';

test.each<Case<object | undefined>>([
  ["has a higher sid and is late", lateS3, {}, { sid: 3, by: "sid", why: { kind: "late" }, step: 2 }],
  ["has a lower zxid and is late", lateS3, { fields: { 2: { zxid: 4n } } }, undefined],
  ["led before its crash", `${failsS3}; ${twoWin}; ${restarts(3)}`, led, { by: undefined, why: { kind: "back" } }],
  ["was elected before it", `${elects}; ${failsS3}; ${twoWin}; ${restarts(3)}`, {}, { sid: 3, by: undefined }],
  [
    "only followed before it",
    `${failsS3}; ${twoWin}; ${restarts(3)}`,
    { leader: 1 },
    { by: "sid", why: { kind: "back" } },
  ],
  ["is still down", `${failsS3}; ${twoWin}`, led, undefined],
  [
    "is back after another server has voted",
    `${failsS3}; ${twoWin}; ${joins(1, 2)}; ${restarts(3)}`,
    { leader: 1 },
    { sid: 3, by: "sid", step: 3 },
  ],
  ["is late like a better one", `${lateS3}; ${joinsLate(4, 2)}`, { servers: 4 }, { sid: 4 }],
])("a loser is a surprise only with a better vote or as a former leader: S3 %s", (_, script, ensemble, loser) => {
  expect({ loser: findPassedOverServer(timelineOf(traceOf(script, ensemble))) }).toMatchObject({ loser });
});

const pausesS3 = 'step {"pause":[3]}';
const replacesS1 = "S1 starts left; S2 starts left; S1 votes 2; S2 elects 2 1,2; S1 elects 2 1,2; S2 serves; settled 2";

test.each<Case<object[]>>([
  ["is the only one", lateS3, {}, [{ kind: "passed-over", sid: 3 }]],
  ["is one of two", `${lateS3}; ${joinsLate(4, 2)}`, { servers: 4 }, [{ kind: "late-votes", sids: [3, 4] }]],
  [
    "is one of two, and has the highest zxid",
    `${lateS3}; ${joinsLate(4, 2)}`,
    { servers: 4, fields: { 3: { zxid: 4n } } },
    [{ kind: "passed-over", sid: 3 }],
  ],
  [
    "decides by votes, and another joins",
    `${lateS3}; ${wait}; 500 S4 starts; S4 votes 2; S4 elects 2 1,2,4; settled 2`,
    { servers: 4 },
    [{ kind: "passed-over", sid: 4 }],
  ],
  [
    "was late for an earlier leader",
    `${joins(3, 1)}; ${wait}; S3 starts left; ${pausesS3}; ${replacesS1}`,
    { leader: 1 },
    [
      { kind: "late-votes", sids: [3], leader: 1 },
      { kind: "passed-over", sid: 3, leader: 2 },
    ],
  ],
])("a late server with the best vote has one note for each leader that it missed: it %s", (_, script, ensemble, notes) => {
  const view = traceOf(script, ensemble);
  const found = findElectionStatements(view, findRowsOfAllSteps(view));
  expect(found.filter(({ kind }) => kind === "late-votes" || kind === "passed-over")).toMatchObject(notes);
});

test("the table of one step does not repeat why a server of an earlier step lost", () => {
  const view = traceOf(`${lateS3}; ${wait}; settled 2`);
  expect(textOf(renderElectionTable(view, { ...options, step: 2 }))).toContain("Why not S3");
  expect(textOf(renderElectionTable(view, { ...options, step: 3 }))).not.toContain("Why not S3");
});

test.each([
  ["the whole run", `${wait}; ${wait}`, undefined, true],
  ["its only step", wait, 1, true],
  ["one of two steps", `${wait}; ${wait}`, 1, false],
])("the title stands only above all steps: %s", (_, script, step, hasTitle) => {
  const blocks = renderElectionTable(traceOf(script, led), { ...options, title: "A title", step });
  expect(blocks.map(({ kind }) => kind)).toContain("election-table");
  expect(textOf(blocks).includes("A title")).toBe(hasTitle);
});

test.each([
  renderElectionTable,
  renderSlide,
])("logs explain the colon of a zxid once, and elections only in full: %#", (render) => {
  const script = `${allStart}; S1 votes 3 {"by":"electionEpoch"}; ${allDecide}`;
  const view = traceOf(script, { ...logs, fields: { 1: { zxid: write }, 3: { zxid: start + 1n } } });
  expect(textOf(render(view, options)).split(messages.split(2, 1))).toHaveLength(2);
  expect(textOf(render(view, options))).not.toContain("election 1");
  expect(textOf(render(view, { ...options, full: true }))).toContain("round 2, election 1");
});

test("a diagram of logs draws each received vote from its sender", () => {
  const receives = (state: string) => `S1 abstains {"type":"receive","from":3,"state":"${state}"}`;
  const view = traceOf(
    `${allStart}; ${receives("LOOKING")}; S1 votes 3 {"type":"receive","from":2,"state":"FOLLOWING"}`,
    logs,
  );
  const diagram = renderVoteDiagram(view, { ...options, full: true });
  expect(diagram.match(/s\d-+>>.*/g)).toEqual(["s2->>s0: LOOKING", "s1-->>s0: (3, 0) FOLLOWING"]);
});

test("a diagram of a simulation crosses out only a lost vote", () => {
  const sends = (to: number, lost = "") => `S1 votes 1 {"type":"send","to":${to},"state":"LOOKING"${lost}}`;
  const view = traceOf(`${allStart}; ${sends(2)}; ${sends(3, ',"lost":true')}`);
  expect(renderVoteDiagram(view, { ...options, full: true }).match(/s0-+(>>|x)s\d/g)).toEqual(["s0->>s1", "s0-xs2"]);
});

test.each([
  ["too few voters run", "S4 DOWN crash; S3 DOWN crash; S2 DOWN crash", 0],
  ["it gives no reason", "S2 starts left", 1],
])("a note on a server that stays LOOKING does not repeat the row 'no leader': %s", (_, changes, count) => {
  const script = `step {"partition":[[1],[2,3,4,5]]}; S1 starts left; S5 DOWN crash; ${changes}; settled`;
  expect(notesOf("stuck", script, fiveLed)).toHaveLength(count);
});

test("the table of one step leaves out the writes that were sent in earlier steps", () => {
  const syncs = 'S1 syncs {"leader":3,"mode":"DIFF","received":[["0x1","0x2"]]}; S1 serves 3';
  const view = traceOf(`${wait}; ${syncs}; ${wait}`, led);
  expect(describeNotes([], { ...wording, view }).map(({ step }) => step)).toEqual([1]);
  expect(describeStepNotes(traceOf(wait, led), [], { ...wording, view })).toEqual([]);
});

test("too few running voters get no second note when one more of them becomes LOOKING", () => {
  const tooFew = `${wait}; S5 DOWN crash; S4 DOWN crash; S3 DOWN crash; S1 starts left; settled`;
  expect(notesOf("stuck", `${tooFew}; step {"wipe":[3]}; S2 starts left; settled`, fiveLed)).toEqual([]);
});

test.each([
  [1, true],
  [2, false],
])("a slide that is one row too long stays whole only with a single election: it has %i", (count, isWhole) => {
  const twoRows = `${wait}; S3 starts left; S3 elects 3 2,3; S3 serves;`;
  const view = traceOf(`${`${wait};`.repeat(maxSlideRows - 2 * count)}${twoRows.repeat(count)}`, led);
  const table = renderSlide(view, options).find((block) => block.kind === "election-table");
  expect(table?.electionTable.rows.length === maxSlideRows + 1).toBe(isWhole);
});

test.each([
  [3, true],
  [4, false],
])("up to three rows of zxids take no step's place on a slide: it has %i", (count, isWhole) => {
  const script = `${`${wait};`.repeat(maxSlideRows - 1 - count)}${'step {"wipe":[1]};'.repeat(count)}`;
  const table = renderSlide(traceOf(script, led), options).find((block) => block.kind === "election-table");
  expect(table?.electionTable.rows.length === maxSlideRows + count).toBe(isWhole);
});
