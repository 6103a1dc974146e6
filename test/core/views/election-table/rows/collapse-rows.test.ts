/** Tests which rows a short table keeps. */
import { expect, test } from "vitest";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import { fitRows, splitFirstRounds } from "../../../../../src/core/views/election-table/rows/collapse-rows.ts";
import type { Row } from "../../../../../src/core/views/election-table/rows/row.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { simulateScenario, viewOfLines } from "../../../referee/runs.ts";
import { allStart, allVote, logs, traceOf } from "../../scripted-trace.ts";
import { print } from "../print-table.ts";
import { allDecide, type Case, kindsOf, leaves, led, rejoins, stepsOf, wait, wins } from "./scripts.ts";

const waits = Array.from({ length: 6 }, () => ({ wait: 1 }));
const wipesAll = [{ wipe: [1] }, ...waits, { wipe: [2] }, { wipe: [3] }, ...waits, { restart: [1, 2, 3] }];

test.each<[string, object[], object[]]>([
  ["a write is lost", [{ write: 1 }, { fail: [1, 2, 3] }, ...waits, ...wipesAll], [{ wipe: [2] }, { wipe: [3] }]],
  ["a write is only open", [{ fail: [1] }, ...waits, { wipe: [1] }, ...waits, { write: { n: 1, reach: [] } }], []],
])("a short table keeps the last two wipes only if a write is lost: %s", async (_, steps, wipes) => {
  const view = viewOfLines(await simulateScenario({ servers: 3, leader: 3, steps }));
  const { rows } = fitRows(findRowsOfAllSteps(view), 6, view);
  const actions = rows.flatMap(({ cause }) => (cause.kind === "step" ? [cause.action] : []));
  expect(actions.filter((action) => "wipe" in action)).toEqual(wipes);
});

test("a short table keeps only the last of the steps whose writes are lost", async () => {
  const unsent = { write: { n: 1, reach: [] } };
  const losesWrite = (leader: number) => [...waits, unsent, { fail: [leader] }, { restart: [leader] }];
  const steps = [...losesWrite(3), ...losesWrite(2), ...waits, { write: 1 }, ...waits];
  const view = viewOfLines(await simulateScenario({ servers: 3, leader: 3, steps }));
  const { rows } = fitRows(findRowsOfAllSteps(view), 6, view);
  const writes = rows.flatMap(({ cause }) => (cause.kind === "step" && "write" in cause.action ? [cause.number] : []));
  expect(writes).toEqual([16]);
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
  const { kind, number, action, leader, ...merged } = (folded?.rows.at(-1)?.cause ?? {}) as Record<string, unknown>;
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

const classroom = "--servers 5 --start 1,2,3,4,5 --fail 3 --restart 3 --fail 5 --restart 5";

sampleEach([
  ["three elections", classroom, 3],
  ["three elections among hidden steps", `${classroom}${" --write 1".repeat(12)}`, 3],
  [
    "four elections that fit if the joins are shortened",
    "--servers 9 --leader 9 --fail 9 --fail 8 --fail 7 --fail 6 --restart 6 --restart 7 --restart 8 --restart 9",
    4,
  ],
  ["four elections that do not fit", `${classroom} --fail 3`, 1],
  ["a large cluster", "--servers 15 --fail 15 --write 1 --fail 14", 1],
])("rounds are shortened last: %s", async (_, flags, wholeElections) => {
  expect((await print(flags)).match(/is elected/g)).toHaveLength(wholeElections);
});

test("the rounds of three elections do not shorten the other steps", async () => {
  expect((await print(classroom)).match(/S\d joins S\d/g)).toHaveLength(4);
});

test("a slide keeps only the rounds of its last election", async () => {
  expect(await print(`${classroom} -f svg`)).not.toContain("S5 is elected");
});
