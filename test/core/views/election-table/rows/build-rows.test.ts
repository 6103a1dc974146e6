/** Tests which rows a trace leads to. Cases that stand together differ in one fact. */
import { expect, test } from "vitest";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import { fitRows, splitFirstRounds } from "../../../../../src/core/views/election-table/rows/collapse-rows.ts";
import { addDataRows, showOrigins } from "../../../../../src/core/views/election-table/rows/data-rows.ts";
import { findElectedLeader, isJoinOnly } from "../../../../../src/core/views/election-table/rows/elections.ts";
import {
  isHiddenStep,
  isLabelOnly,
  type Row,
  separateVotes,
} from "../../../../../src/core/views/election-table/rows/row.ts";
import { findSteps, selectStep } from "../../../../../src/core/views/election-table/rows/select-steps.ts";
import { usesEpochStart } from "../../../../../src/core/views/election-table/rows/shown-values.ts";
import { allStart, allVote, type Ensemble, logs, traceOf } from "../../scripted-trace.ts";

type Case<Expected> = [when: string, script: string, ensemble: Ensemble, expected: Expected];

const stepsOf = (script: string, ensemble: Ensemble = {}) => findRowsOfAllSteps(traceOf(script, ensemble));
const rowsOf = (script: string, ensemble: Ensemble = {}) => stepsOf(script, ensemble).flatMap(({ rows }) => rows);
const kindsOf = (rows: readonly Row[]) => rows.map(({ cause }) => cause.kind).join(" ");

const led: Ensemble = { leader: 3 };
const ledLogs: Ensemble = { ...logs, ...led };
const five: Ensemble = { servers: 5 };
const withObserver: Ensemble = { servers: 4, fields: { 4: { role: "observer" } } };
const wait = 'step {"wait":1}';
const write = 'step {"write":1}';
const split = 'step {"partition":[[1],[2,3]]}';
const twoVote = "S1 starts; S2 starts; S1 votes 2";
const wins = "S3 elects 3 2,3";
const allDecide = `${wins}; S1 elects 3 1,3; S2 elects 3 2,3`;
const rejoins = "S1 starts left; S1 joins 3";
const round = (number: number) => `{"round":${number}}`;

test.each<Case<string>>([
  ["servers start 1 s apart", "S1 starts; 1000 S2 starts", {}, "looking"],
  ["they start further apart", "S1 starts; 1001 S2 starts", {}, "looking looking"],
  ["a server votes 1 s after a round", `${twoVote}; 1000 S3 starts`, {}, "looking round first-votes"],
  ["it votes later", `${twoVote}; 1001 S3 starts`, {}, "looking round looking"],
  ["one of two late servers gave up", `${twoVote}; S3 starts sync-timeout; S4 starts`, five, "looking round looking"],
  ["a server begins a new election", `${twoVote}; S1 starts left`, {}, "looking round looking"],
  ["it starts after a decision", `${twoVote}; S1 elects 2 1,2; S3 starts`, {}, "looking round joined looking"],
  ["a late observer comes last", `${twoVote}; S4 starts`, withObserver, "looking round looking"],
  ["a row follows it", `${twoVote}; S4 starts; S2 elects 2 1,2`, withObserver, "looking round elected"],
  ["a vote changes back", `${allStart}; S1 votes 3; S1 votes 1`, {}, "looking"],
  ["a vote is repeated between two others", `${twoVote}; S1 votes 2 ${round(3)}; S2 votes 3`, {}, "looking round"],
  ["rounds follow each other", `${allStart}; S1 votes 2; S1 votes 3 ${round(3)}`, {}, "looking round round"],
  ["a round is skipped", `${allStart}; S1 votes 2; S1 votes 3 ${round(4)}`, {}, "looking round next-round"],
  ["rounds are mixed", `${allStart}; S1 votes 2 ${round(3)}; S2 votes 3`, {}, "looking votes"],
  ["rounds are out of order", `${allStart}; S1 votes 2 ${round(3)}; 2000 S2 votes 3`, {}, "looking votes votes"],
  ["a round takes two rows", `${allStart}; S1 votes 2; 2000 S2 votes 3`, {}, "looking votes round"],
  ["a replaced vote elects", `${allStart}; S1 votes 2; S1 votes 3; S2 elects 2 1,2`, {}, "looking votes round elected"],
  ["it is not counted", `${allStart}; S1 votes 2; S1 votes 3; S2 elects 2 2,3`, {}, "looking round elected"],
  ["it is only reported", `${allStart}; S1 votes 2; S1 votes 3; S2 joins 2 1,2`, {}, "looking round elected"],
  [
    "only a later follower counts it",
    `${allStart}; S1 votes 2; S1 votes 3; S2 elects 2 2,3; S3 elects 2 1,2`,
    {},
    "looking round elected",
  ],
  [
    "the leader counts it after a follower",
    `${allStart}; S1 votes 2; S1 votes 3; S3 elects 2 2,3; S2 elects 2 1,2`,
    {},
    "looking votes round elected",
  ],
  ["only one server runs at first", "S1 starts", { fields: { 2: { state: "LOOKING" } } }, "first looking"],
  ["a vote changes in the next step", `${wait}; ${allStart}; ${wait}; S1 votes 2`, {}, "step step next-round"],
  ["two leaders decide at once", `${allStart}; S2 elects 2 1,2; ${wins}`, {}, "looking elected elected"],
  ["their decisions are missing", `${allStart}; S2 LEADING elected; S3 LEADING joined`, {}, "looking elected elected"],
  ["a follower decides after its leader", `${allStart}; ${allDecide}`, {}, "looking elected"],
  ["a leader is only heard of", `${allStart}; S3 LEADING heard`, logs, "looking states"],
  ["its votes are known", `S1 starts; S1 elects 3 1,3; S3 LEADING heard {"inferred":true}`, logs, "looking elected"],
  ["an election begins 1 s after a crash", "S3 DOWN crash; 1000 S1 starts left", led, "first looking"],
  ["it begins later", "S3 DOWN crash; 1001 S1 starts left", led, "first states looking"],
  ["a decision follows a crash", `${allStart}; S1 DOWN crash; ${wins}`, {}, "looking states elected"],
  ["a follower first appears", "S1 starts; 5000 S2 FOLLOWING heard", {}, "looking"],
  ["it appears first of all", "S2 FOLLOWING heard", {}, "states"],
  ["a leader first appears", "S1 starts; S2 LEADING heard", {}, "looking states"],
  ["a stopped follower appears again", "S1 DOWN exited; S1 FOLLOWING heard", led, "first states states"],
  ["a role changes 1 s after the members", "members 1,2; 1000 S3 OBSERVING reconfigured", ledLogs, "first members"],
  ["it changes later", "members 1,2; 1001 S3 OBSERVING reconfigured", ledLogs, "first members states"],
  ["the members change twice", "members 1,2; members 1,2,3", ledLogs, "first members members"],
  ["a server reacts 100 ms after a step", `${wait}; 100 S1 starts`, {}, "step"],
  ["it reacts later", `${wait}; 101 S1 starts`, {}, "step looking"],
  ["a waiting server joins", `${wait}; S1 starts left; ${wait}; S1 joins 3`, led, "first step step"],
  ["it joins after a split", `${wait}; S1 starts left; ${split}; S1 joins 3`, led, "first step step joined"],
  ["it decides by votes", `${wait}; S1 starts left; ${wait}; S1 elects 3 1,3`, led, "first step step joined"],
  ["a leader is told that it leads", `${wait}; S3 starts left; ${wait}; S3 joins 3`, led, "first step step elected"],
  ["a server reacts to a refused write", `${write}; S1 starts`, {}, "step looking"],
  ["logs end without a decision", allVote, logs, "looking round nobody"],
  ["they end after a follower's decision", `${allVote}; S1 elects 3 1,3`, logs, "looking round joined"],
  ["they end after a stop", `${allVote}; S1 DOWN exited`, logs, "looking round states"],
  ["they end while a leader serves", "S1 starts left", ledLogs, "first looking"],
  ["they end after the leader's stop", "S1 starts left; S3 DOWN exited", ledLogs, "first looking states nobody"],
])("the rows fit the case that %s", (_, script, ensemble, kinds) => {
  expect(kindsOf(rowsOf(script, ensemble))).toBe(kinds);
});

const refusal = (isLeaderless: boolean) => ({ refusal: { isLeaderless } });

test.each<Case<object>>([
  ["servers choose one leader", `${allStart}; S1 elects 3 1,3; S2 joins 3`, {}, { leader: 3, isJoin: false }],
  ["they choose two", `${allStart}; S1 joins 3; S2 joins 1`, {}, { leader: undefined, isJoin: true }],
  ["a server is ahead", "S1 starts leader-behind; S2 starts left", led, { ahead: [1], givingUp: [] }],
  ["a server gives up", "S1 starts left; S2 starts sync-timeout", led, { ahead: [], givingUp: [2] }],
  ["a write finds no leader", `${write}; settled`, {}, refusal(true)],
  ["the leader is lost after a write", `${write}; settled`, led, refusal(false)],
  ["a leader comes after a write", `${write}; settled 3`, {}, refusal(false)],
  ["a truncated trace ends after the write's step", `${write}; settled`, { result: null }, refusal(true)],
  ["logs end right after the votes", allVote, logs, { isOpen: true }],
  ["they go on for long", allVote, { ...logs, result: { t: 9000 } }, { isOpen: false }],
  ["a new epoch comes with a vote", `${allStart}; S1 votes 2 {"by":"electionEpoch"}`, {}, { newElectionEpoch: 1 }],
  ["it comes before it", `${allStart}; S1 votes 1 {"by":"electionEpoch"}; S1 votes 2`, {}, { newElectionEpoch: 1 }],
  [
    "it came before the row above",
    `${allStart}; S1 votes 1 {"by":"electionEpoch"}; S1 starts left; S1 votes 2`,
    {},
    { newElectionEpoch: undefined },
  ],
])("the last row has the right cause if %s", (_, script, ensemble, cause) => {
  expect(rowsOf(script, ensemble).at(-1)?.cause).toMatchObject(cause);
});

test.each<Case<boolean>>([
  ["the trace ends with a result", write, {}, true],
  ["it is truncated in that step", write, { result: null }, false],
  ["it is truncated in a later step", `${write}; ${wait}`, { result: null }, true],
])("a write without a proposal is refused only if its step is complete: %s", (_, script, ensemble, isRefused) => {
  expect("refusal" in (rowsOf(script, ensemble)[0]?.cause ?? {})).toBe(isRefused);
});

test.each<Case<boolean>>([
  ["there is no leader", "S1 starts", {}, true],
  ["a leader serves", "S1 starts left", led, false],
  ["a vote changes although a leader serves", "S1 starts left; S1 votes 2", led, true],
  ["the server only joins", "S1 starts; S1 joins 3", {}, false],
  ["the server is elected although a leader serves", "S1 starts left; S1 elects 1 1,2", led, true],
  ["only an observer is LOOKING", "S4 starts", withObserver, false],
])("first votes are a round only if they may elect a leader: %s", (_, script, ensemble, isRound) => {
  const row = rowsOf(script, ensemble).find(({ cause }) => cause.kind === "looking");
  expect(row?.isFirstRound === true).toBe(isRound);
});

test.each<Case<string>>([
  ["a server starts while another waits", "S1 starts; S2 starts", {}, "1,2"],
  ["it starts after all have decided", "S1 starts; S1 joins 3; S2 starts", {}, "1 | 2"],
  ["it starts after all have stopped", "S1 starts; S1 DOWN crash; S2 starts", {}, "1,2"],
  ["one has decided and one has stopped", `${twoVote}; S1 joins 3; S2 DOWN crash; S3 starts`, {}, "1,2 | 3"],
  ["one has decided and one waits", `${twoVote}; S1 joins 3; S3 starts`, {}, "1,2,3"],
  ["a server that waited begins again", `${twoVote}; S1 starts left; S2 starts left`, {}, "1,2 | 1 | 2"],
  ["one from an earlier step does", `${wait}; S1 starts; ${wait}; S2 starts; S1 starts left`, {}, "1 | 2 | 1"],
])("servers share an election until it ends or one begins again: %s", (_, script, ensemble, groups) => {
  const elections = stepsOf(script, ensemble).flatMap((step) => step.elections);
  expect(elections.map(({ looking }) => [...looking.keys()]).join(" | ")).toBe(groups);
});

test.each([
  ["all join", `${twoVote}; S1 joins 3; S2 joins 3`, true, undefined],
  ["one is still LOOKING", `${twoVote}; S1 joins 3`, false, undefined],
  ["one decides by votes", `${twoVote}; S1 joins 3; S2 elects 3 2,3`, false, undefined],
  ["one leads by votes", `${twoVote}; S2 elects 2 1,2`, false, 2],
  ["one is told that it leads", "S2 starts; S2 joins 2", true, undefined],
  [
    "another server is inferred to follow",
    'S1 starts; S1 elects 3 1,3; S3 FOLLOWING heard {"inferred":true}',
    false,
    undefined,
  ],
  ["the chosen server leads in its own log", "S1 starts; S1 elects 3 1,3; S3 LEADING heard", false, undefined],
])("an election in which %s has the right result", (_, script, isJoin, leader) => {
  const elections = stepsOf(script).flatMap((step) => step.elections);
  expect(elections.map((one) => [isJoinOnly(one), findElectedLeader(one)])).toEqual([[isJoin, leader]]);
});

const givesUp = (ms: number, sid = 1) => `${ms} S${sid} starts sync-timeout`;
const loop = `${wait}; ${givesUp(0)}; S1 joins 3; ${givesUp(500)}; S1 joins 3; ${givesUp(1000)}`;
const repeats = 'settled 3 {"repeats":500}';

test("an election that repeats forever is shown once, and without its unfinished last turn", () => {
  expect(kindsOf(rowsOf(`${loop}; ${repeats}`, led))).toBe("first step joined repeats");
  expect(kindsOf(rowsOf(`${loop}; S1 joins 2; ${repeats}`, led))).toBe("first step joined looking joined repeats");
  const afterVainStart = `${wait}; S1 starts left; ${givesUp(0)}; S1 joins 3; ${givesUp(500)}; ${repeats}`;
  expect(kindsOf(rowsOf(afterVainStart, led))).toBe("first step looking joined repeats");
});

const gaveUp = { leader: 3, reason: "sync-timeout", isCutOff: false };

test.each<[string, string, object[]]>([
  ["one server gives up", loop, [{ sids: [1], ...gaveUp }]],
  ["another did so a whole period ago", `${wait}; ${givesUp(500, 2)}; S1 joins 3; ${givesUp(1000)}`, [{ sids: [1] }]],
  ["two servers give up", `${wait}; S1 joins 3; S2 joins 3; ${givesUp(900, 2)}; ${givesUp(1000)}`, [{ sids: [2, 1] }]],
  ["the leader does too", `${wait}; S1 joins 3; ${wins}; ${givesUp(900, 3)}; ${givesUp(1000)}`, [{ sids: [3] }, {}]],
  ["a server starts", `${wait}; 900 S1 DOWN crash; S1 starts restart`, []],
  [
    "its choice is not shown",
    `${wait}; S2 joins 3; ${givesUp(900)}; S1 joins 3`,
    [{ leader: undefined, isCutOff: false }],
  ],
  ["the leader is cut off", `${split}; S2 joins 1; ${givesUp(900, 2)}`, [{ leader: 1, isCutOff: true }]],
])("a loop names the choices given up in its last period: %s", (_, script, choices) => {
  expect(stepsOf(`${script}; ${repeats}`, led)[0]?.repetition?.choices).toMatchObject(choices);
});

test("each election of a log has exactly its own rows", () => {
  const steps = stepsOf(`S2 DOWN crash; 5000 ${rejoins}; 9000 ${rejoins}`, ledLogs);
  expect(steps.map(({ rows }) => kindsOf(rows))).toEqual(["first states looking joined", "looking joined"]);
  expect(steps.map(({ segment }) => segment.from)).toEqual([0, 5]);
});

const leaves = "S3 DOWN crash; S1 starts left; S2 starts left";
const whyOf = (script: string, ensemble: Ensemble) =>
  findSteps(traceOf(script, ensemble), { full: true })
    .flatMap(({ rows }) => rows)
    .flatMap(({ cause }) => (cause.kind === "no-leader" ? [cause.why?.kind ?? "other"] : []));

test.each<Case<string[]>>([
  ["too few run", `${wait}; S3 DOWN crash; S2 DOWN crash; settled`, led, ["too-few"]],
  ["no side has a quorum", `${split}; ${leaves}; settled`, led, ["split"]],
  ["one side has a quorum", `${split}; S3 starts left; settled`, led, ["other"]],
  ["the step has a leader", `${wait}; settled 3`, led, []],
  ["the step is a wipe", `${wait}; ${leaves}; step {"wipe":[3]}; settled`, led, []],
  ["the last step is cut short", `${wait}; ${leaves}`, led, ["other"]],
  ["it leaves a leader without a quorum", wait, { ...led, result: { leader: null } }, []],
  ["it is truncated", `${wait}; ${leaves}`, { ...led, result: null }, []],
  ["the first server starts", `step {"start":[1]}; S1 starts; settled; ${wait}; settled 3`, {}, []],
  ["a wait follows its start", `${wait}; S1 starts; settled; ${wait}; settled 3`, {}, ["too-few"]],
  ["a server starts after a leader", `step {"start":[1]}; ${leaves}; settled; ${wait}; settled 3`, led, ["other"]],
  ["a write is refused for want of a leader", `${write}; settled`, {}, []],
  ["it is refused for another reason", `${write}; settled`, led, ["other"]],
])("a step ends with the row 'no leader' as it should if %s", (_, script, ensemble, reasons) => {
  expect(whyOf(script, ensemble)).toEqual(reasons);
});

const fiveLed = { ...five, leader: 5 };
const vain = "S1 starts left; S2 starts left; 7 S1 votes 2";
const fiveWay = 'step {"partition":[[1,2],[3,4,5]]}';

test.each([
  ["cannot win", `${wait}; ${vain}`, "step"],
  ["follows a split", `${fiveWay}; ${vain}`, "step states"],
  ["comes later", `${wait}; 500 S1 starts left; S2 starts left; S1 votes 2`, "step looking"],
  ["reaches a quorum", `${wait}; S3 starts left; ${vain}; S3 votes 2`, "step round"],
  ["ends with a decision", `${wait}; ${vain}; S1 joins 5`, "step round joined"],
  ["is followed by another server's decision", `${wait}; ${vain}; S3 joins 5`, "step joined"],
  ["brings back a server's old vote", `${wait}; ${vain}; S2 votes 2 8`, "step round"],
])("voting takes one row only if it is futile: it %s", (_, script, kinds) => {
  const view = traceOf(`${script}; settled 5`, fiveLed);
  expect(kindsOf(findSteps(view).flatMap(({ rows }) => rows))).toBe(`first ${kinds}`);
});

test.each([{ full: true }, { step: 1 }])("futile voting keeps its rounds with %j", (selection) => {
  const view = traceOf(`${wait}; ${vain}; settled 5`, fiveLed);
  expect(kindsOf(findSteps(view, selection).flatMap(({ rows }) => rows))).toBe("first step round");
});

test("futile votes after a split get a row with the time of the last vote", () => {
  const rows = findSteps(traceOf(`${fiveWay}; ${vain}; settled 5`, fiveLed))[0]?.rows;
  expect(rows?.at(-1)).toMatchObject({ cause: { afterMs: 7 }, support: [{ sids: [1, 2] }] });
});

test("the rounds of a step without a leader stay exactly as long as the table fits", () => {
  const view = traceOf(`${wait}; S5 DOWN crash; ${vain}; settled; ${wait}; settled 5`, fiveLed);
  const kindsWithin = (maxRows: number) => kindsOf(findSteps(view, {}, maxRows).flatMap(({ rows }) => rows));
  expect(kindsWithin(5)).toBe("first step round no-leader step");
  expect(kindsWithin(4)).toBe("first step no-leader step");
});

const reelects = `${wait}; S1 starts left; S2 starts left; S3 starts left; S1 votes 3; S2 votes 3; ${allDecide}`;

test.each([
  [7, "first step round elected step round elected"],
  [8, "first step round elected step round round elected"],
  [9, "first step round round elected step round round elected"],
])("with room for %i rows, first votes get a row of their own from the last election on", (maxRows, kinds) => {
  expect(kindsOf(splitFirstRounds(stepsOf(`${reelects}; ${reelects}`, led), maxRows))).toBe(kinds);
});

test.each<[string, string, object, string]>([
  ["elects a leader", `${reelects}; S3 serves`, { wins: 3, joins: [] }, "step"],
  ["elects one that does not serve yet", reelects, { wins: 3 }, "step"],
  ["elects one that gives up", `${reelects}; 5000 S3 starts quorum-never`, { joins: [] }, "step"],
  ["lets a server join", `${wait}; ${rejoins}`, { joins: [1] }, "step"],
  ["lets it choose by votes", `${wait}; S1 starts left; S1 elects 3 1,3`, { joins: [] }, "step"],
  ["lets it join and leave", `${wait}; ${rejoins}; S1 starts left`, { joins: [] }, "step"],
  [
    "also changes the members",
    `${wait}; S1 starts left; members 1,2,3; 5000 S1 joins 3`,
    { joins: [1] },
    "members step",
  ],
])("a step that %s is folded into one row with its result", (_, script, results, kinds) => {
  const view = traceOf(`${script}; ${reelects}`, led);
  const [folded] = fitRows(findRowsOfAllSteps(view), 4 + kinds.split(" ").length, view).shownSteps;
  const { kind, number, action, leader, ...merged } = folded?.rows.at(-1)?.cause as Record<string, unknown>;
  expect(kindsOf(folded?.rows ?? [])).toBe(`first ${kinds}`);
  expect(merged).toEqual({ joins: [], ...results });
});

test("the last election keeps its rows, although a step without an election follows", () => {
  const view = traceOf(`${reelects}; ${reelects}; ${wait}`, led);
  expect(kindsOf(fitRows(findRowsOfAllSteps(view), 6, view).rows)).toBe("first step step round elected step");
});

test("a step of one row is not folded, and so keeps its first round", () => {
  const view = traceOf(`${wait}; ${leaves}; ${reelects}; ${reelects}`, led);
  expect(fitRows(findRowsOfAllSteps(view), 6, view).rows[1]).toMatchObject({ isFirstRound: true });
});

test.each([
  ["elected", "first step"],
  ["round", "first step round elected"],
])("a step is folded only if its zxids stand at its end: they are below the row '%s'", (kind, kinds) => {
  const view = traceOf(`${reelects}; ${reelects}`, led);
  const data = [{ field: "zxid", moment: 0, values: [] }] as const;
  const addData = (row: Row) => (row.cause.kind === kind ? { ...row, data } : row);
  const steps = findRowsOfAllSteps(view).map((step) => ({ ...step, rows: step.rows.map(addData) }));
  expect(kindsOf(fitRows(steps, 7, view).shownSteps[0]?.rows ?? [])).toBe(kinds);
});

test.each<Case<number[] | undefined>>([
  ["the votes above show its quorum", `${allVote}; ${wins}`, {}, undefined],
  ["a voter has moved on", `${allStart}; S2 votes 3; S2 votes 1 8; ${wins}`, {}, [2, 3]],
  ["a follower decides after it", `${allStart}; ${wins}; S1 elects 3 1,3`, {}, [2, 3]],
  ["the trace is from logs", `${allStart}; ${wins}`, logs, undefined],
])("a leader's row names its voters only if the table hides them: %s", (_, script, ensemble, voters) => {
  const view = traceOf(script, ensemble);
  expect(fitRows(findRowsOfAllSteps(view), 99, view).rows.at(-1)?.voters).toEqual(voters);
});

test.each([
  ["all are 0", {}, false],
  ["one is not", { 2: { zxid: 4n } }, true],
])("a run without events shows the zxids unless all are 0: %s", (_, fields, isShown) => {
  const view = traceOf("", { ...led, fields });
  expect(addDataRows(findRowsOfAllSteps(view), view)[0]?.rows[0]?.data !== undefined).toBe(isShown);
});

test("one step begins with the end of the step before it, and only the first has the row 'at first'", () => {
  const steps = stepsOf(`${wait}; ${wait}`, led);
  const causesOf = (number: number) => selectStep(number, steps).flatMap(({ rows }) => rows.map(({ cause }) => cause));
  expect(causesOf(1)).toEqual([{ kind: "first" }, expect.objectContaining({ number: 1 })]);
  expect(causesOf(2)).toEqual([{ kind: "first", isLater: true }, expect.objectContaining({ number: 2 })]);
  expect(causesOf(3)).toEqual([]);
});

test.each([
  ["a wait", wait, false],
  ["a refused write", write, true],
  ["a split", split, true],
  ["a split that servers vote after", `${split}; ${twoVote}`, false],
])("only the row of a step with nothing to show has no cells: %s", (_, script, hasNoCells) => {
  expect(rowsOf(script).map(isLabelOnly)[0]).toBe(hasNoCells);
});

test("a row of hidden steps hides its first and its last step, and no other", () => {
  const rows = [{ cause: { kind: "left-out", from: 2, to: 4 } } as Row];
  expect([undefined, 1, 2, 3, 4, 5].filter((step) => isHiddenStep(step, rows))).toEqual([2, 3, 4]);
});

test.each([
  ["own votes", `${wait}; ${allStart}; ${wait}`, "round"],
  ["an adopted vote", `${wait}; ${twoVote}; ${wait}`, "next-round"],
  ["own votes beside a server that is off", `${wait}; S1 starts; ${wait}`, "round"],
])("votes that are split from their step are round 1 only if they are first votes: %s", (_, script, kind) => {
  expect(rowsOf(script).slice(-1).flatMap(separateVotes)).toMatchObject([{ counts: [] }, { cause: { kind } }]);
});

test.each<Case<string[]>>([
  [
    "a vote follows a wipe",
    `step {"wipe":[1]}; ${wait}; S1 starts; S1 votes 3`,
    { fields: { 1: { zxid: 4n } } },
    ["zxid"],
  ],
  ["different epochs meet", `${wait}; ${allVote}`, { fields: { 3: { epoch: 2 } } }, ["peerEpoch"]],
  ["a different epoch never votes", `${wait}; ${twoVote}`, { fields: { 3: { epoch: 2 } } }, []],
  ["logs have different epochs", allVote, { ...logs, fields: { 3: { epoch: 2 } } }, []],
])("the table has rows of zxids or epochs only where they are needed, and gets them once: %s", (_, script, ensemble, fields) => {
  const view = traceOf(script, ensemble);
  const steps = addDataRows(findRowsOfAllSteps(view), view);
  const rows = steps.flatMap((step) => step.rows);
  expect(rows.flatMap(({ data = [] }) => data.map(({ field }) => field))).toEqual(fields);
  expect(showOrigins(steps, view)).toEqual(steps);
});

const getsWrites = 'S1 syncs {"leader":3,"mode":"DIFF","zxid":"0x4"}; S1 saves 3; S1 serves 3';
const afterVotes = `${wait}; S1 starts left; S1 votes 3; S1 joins 3; ${getsWrites}`;
const votesWithThem = "5000 S1 LOOKING left; S1 votes 1 4";

test.each([
  ["in a step without votes", `${wait}; ${getsWrites}; ${wait}`, "first step ZXIDS step"],
  ["after votes", `${afterVotes}; ${wait}`, "first step round joined step"],
  ["and votes with them in that step", `${afterVotes}; ${votesWithThem}`, "first step round joined ZXIDS looking"],
  [
    "and votes with them two steps later",
    `${afterVotes}; ${wait}; ${wait}; ${votesWithThem}`,
    "first step round joined ZXIDS step step looking",
  ],
])("a row of zxids stands where the reader needs it if S1 gets writes %s", (_, script, outline) => {
  const view = traceOf(script, { ...led, fields: { 3: { zxid: 4n } } });
  const rows = addDataRows(findRowsOfAllSteps(view), view).flatMap((step) => step.rows);
  expect(rows.map(({ cause, data }) => (data ? `${cause.kind} ZXIDS` : cause.kind)).join(" ")).toBe(outline);
  const expected = script.includes(votesWithThem) ? [4n, undefined, undefined] : [4n, 0n, 4n];
  for (const { values } of rows.flatMap(({ data = [] }) => data)) expect(values).toEqual(expected);
});

test.each<Case<string | undefined>>([
  ["it has its candidate's data", allVote, {}, undefined],
  ["it has another zxid", `${allStart}; S1 votes 3 8`, {}, "zxid"],
  ["logs show that", `${allStart}; S1 votes 3 8`, logs, undefined],
])("an adopted vote is outdated only in a simulation in which its candidate has moved on: %s", (_, script, ensemble, field) => {
  expect(rowsOf(script, ensemble)[1]?.changes[0]?.outdated).toBe(field);
});

test.each<Case<[number, number, boolean][]>>([
  [
    "a leader has a follower",
    "S1 starts left",
    led,
    [
      [3, 2, false],
      [1, 1, false],
    ],
  ],
  ["a split cuts off the leader", `step {"partition":[[1],[2,3]]}; S1 starts left`, led, [[1, 1, false]]],
  [
    "the leader reaches one of two voters",
    `${split}; S1 starts left; S2 starts left`,
    led,
    [
      [1, 1, false],
      [2, 1, false],
      [3, 1, false],
    ],
  ],
  ["a split divides a quorum", `${split}; S1 starts; S2 starts; S1 votes 2`, {}, [[2, 2, false]]],
  ["one side has a quorum", `${split}; ${allVote}`, {}, [[3, 3, true]]],
  ["a server votes for the leader", "S1 starts left; S1 votes 3", led, [[3, 3, false]]],
  ["the members are guessed", allVote, { fields: { 1: { inferred: ["role"] } } }, [[3, 3, false]]],
])("the last row counts each candidate's support, and checks only a quorum of votes: %s", (_, script, ensemble, counts) => {
  const support = rowsOf(script, ensemble).at(-1)?.support;
  expect(support?.map(({ vote, have, isEnough }) => [vote.leader, have, isEnough])).toEqual(counts);
});

test("the states that are split from their votes are LOOKING, at the same trace line", () => {
  const [states] = rowsOf("S1 starts").flatMap(separateVotes);
  expect(states?.cellStates.get(1)).toEqual({ kind: "looking", line: 3 });
});

test("the data below a split row stays below its votes", () => {
  const data = [{ field: "zxid", moment: 0, values: [] }] as const;
  const halves = rowsOf(allStart).flatMap((row) => separateVotes({ ...row, data }));
  expect(halves.map((half) => half.data)).toEqual([undefined, data]);
});

test.each([
  [0x200000000n, true],
  [0x200000001n, false],
])("a server that never votes can give a run the start of an epoch: its zxid is %s", (zxid, isUsed) => {
  expect(usesEpochStart(traceOf("S1 starts", { fields: { 2: { zxid } } }))).toBe(isUsed);
});
