/** Tests how rows become labels, cells and arrows. Cases that stand together differ in one fact. */
import { expect, test } from "vitest";
import type { WriteStatement } from "../../../../../src/core/explain/short/statements.ts";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { messages as chinese } from "../../../../../src/core/messages/election-table.zh-CN.ts";
import { symbolsFor } from "../../../../../src/core/render/style.ts";
import {
  describeRanges,
  listWrites,
  selectWriteNotes,
} from "../../../../../src/core/views/election-table/notes/writes.ts";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import {
  type CellState,
  isSameCellState,
  isUnresponsive,
} from "../../../../../src/core/views/election-table/rows/cells.ts";
import type { Row, RowCause, StepRows } from "../../../../../src/core/views/election-table/rows/row.ts";
import { formatLogTime } from "../../../../../src/core/views/election-table/wording/log-times.ts";
import {
  buildLegends,
  buildVoteDetailRows,
  describeOmittedEpochs,
} from "../../../../../src/core/views/election-table/wording/narrow-table.ts";
import { renderCells } from "../../../../../src/core/views/election-table/wording/render-cells.ts";
import {
  buildElectionTable,
  type RowContext,
} from "../../../../../src/core/views/election-table/wording/render-rows.ts";
import { formatRowLabel } from "../../../../../src/core/views/election-table/wording/row-labels.ts";
import { allStart, allVote, type Ensemble, logs, traceOf } from "../../scripted-trace.ts";
import { at, voteFor } from "../../statements.ts";

const signs = symbolsFor(false);
const context: RowContext = { messages, signs, notation: { split: true, withEpoch: false } };
const withoutColons = { ...context, notation: { split: false, withEpoch: false } };

const votes = (leader: number, zxid = 0n): CellState => ({ kind: "vote", vote: voteFor(leader, zxid) });
const follows = (leader: number | null): CellState => ({ kind: "follows", leader });
const leads: CellState = { kind: "leads" };

function rowOf(cells: readonly CellState[], fields: Partial<Row> = {}): Row {
  const cellStates = new Map(cells.map((cell, index) => [index + 1, cell]));
  return { cause: { kind: "first" }, moment: 0, cellStates, counts: [], changes: [], ...fields };
}

const rowsOf = (script: string, ensemble: Ensemble = {}) =>
  findRowsOfAllSteps(traceOf(script, ensemble)).flatMap(({ rows }) => rows);
const tableOf = (script: string, ensemble: Ensemble = {}) => buildElectionTable(rowsOf(script, ensemble), context);

test.each([
  ["off", true, undefined],
  ["stopped", true, "gone"],
  ["down", true, "gone"],
  ["paused", true, "gone"],
  ["silent", true, "gone"],
  ["unknown", false, undefined],
  ["looking", false, undefined],
] as const)("a server that is %s is unresponsive: %s, and has the tone %s", (kind, expected, tone) => {
  expect(isUnresponsive({ kind })).toBe(expected);
  expect(renderCells(rowOf([{ kind }]), undefined, context)[0]?.tone).toBe(tone);
});

test("a cell is the same only as one with the same state, vote and leader", () => {
  const cells = [votes(1), votes(2), votes(2, 8n), follows(1), follows(2), leads, { kind: "down" } as const];
  for (const one of cells) expect(cells.filter((other) => isSameCellState({ ...one }, other))).toEqual([one]);
});

test("a repeated cell is dimmed, and a changed vote is marked", () => {
  const changes = [{ sid: 2, was: voteFor(2), vote: voteFor(3), line: 1 }];
  const above = rowOf([votes(3), votes(2), follows(4), follows(4)]);
  const cells = renderCells(rowOf([votes(3), votes(3), follows(4), votes(4)], { changes }), above, context);
  expect(cells.map(({ tone, changed }) => tone ?? changed)).toEqual(["same", true, "same", undefined]);
});

test.each<[string, CellState[], string]>([
  ["one leader", [follows(2), leads], "FOLLOWING"],
  ["a second leader", [follows(2), leads, leads], "FOLLOWING S2"],
  ["a second one that does not serve", [follows(2), leads, { kind: "elected" }], "FOLLOWING S2"],
  ["a follower of another", [follows(2), leads, follows(9)], "FOLLOWING S2"],
  ["a follower of an unknown leader", [follows(2), leads, follows(null)], "FOLLOWING"],
  ["an observer of another", [follows(2), leads, { kind: "observes", leader: 9 }], "FOLLOWING"],
  ["two leaders, and its own unknown", [follows(null), leads, leads], "FOLLOWING"],
])("a follower names its leader only if its row has several: %s", (_, cells, text) => {
  expect(renderCells(rowOf(cells), undefined, context)[0]?.text).toBe(text);
  const { tight } = buildLegends([rowOf(cells)], messages, signs);
  expect(tight !== undefined).toBe(text !== "FOLLOWING");
});

test("the key to short cells has examples only of cells that the table has", () => {
  const shortKeyOf = (...cells: CellState[]) => buildLegends([rowOf(cells)], messages, signs).short;
  expect(shortKeyOf(leads)).toBeUndefined();
  expect(shortKeyOf(votes(2), leads)).toBe(messages.shortCells([messages.shortVote(2)]));
  expect(shortKeyOf(follows(2), leads)).toBe(messages.shortCells([messages.shortFollower(signs.arrow, 2)]));
});

const zxid = (epoch: number, counter: number) => (BigInt(epoch) << 32n) + BigInt(counter);
const rising = (count: number) => Array.from({ length: count }, (_, index) => zxid(index + 1, index + 1));

test.each([
  ["three epochs with rising counters", rising(3), true],
  ["four epochs", rising(4), false],
  ["a newer epoch with a lower counter", [zxid(1, 8), zxid(2, 1)], false],
  ["a zxid without an epoch", [3n, zxid(1, 8)], false],
  ["the start of an epoch", [zxid(1, 0), zxid(1, 8)], false],
  ["an empty server", [0n, zxid(1, 8)], true],
  ["only empty servers", [0n], false],
])("a narrow table leaves out epochs only if that cannot mislead: %s", (_, zxids, isShortened) => {
  const rows = [rowOf(zxids.map((one) => votes(1, one)))];
  expect(describeOmittedEpochs(rows, context) !== undefined).toBe(isShortened);
  expect(describeOmittedEpochs(rows, withoutColons)).toBeUndefined();
});

test("the key to omitted epochs takes the highest zxid of each as its example, newest first", () => {
  const key = describeOmittedEpochs([rowOf([zxid(1, 2), zxid(1, 3), zxid(2, 4)].map((one) => votes(1, one)))], context);
  expect(key?.match(/\d:\d/g)).toEqual(["2:4", "1:3"]);
});

test("a table has the key to omitted epochs only if its zxids have one", () => {
  const tableWith = (one: bigint) => buildElectionTable([rowOf([votes(1, one)])], context);
  expect(tableWith(zxid(1, 8)).epochLegend).toContain("1:8");
  expect(tableWith(0n)).not.toHaveProperty("epochLegend");
});

const noEpoch = { newElectionEpoch: undefined };

test.each<[RowCause, number]>([
  [{ kind: "round", round: 1, ...noEpoch }, 1],
  [{ kind: "first-votes", sids: [1] }, 1],
  [{ kind: "round", round: 2, ...noEpoch }, 0],
  [{ kind: "next-round", ...noEpoch }, 0],
  [{ kind: "votes", ms: 5, ...noEpoch }, 0],
])("a narrow table of logs gives differing zxids only below first votes: %j", (cause, count) => {
  const [row] = rowsOf("S1 starts; S2 starts", { fields: { 2: { zxid: 8n } } });
  expect(buildVoteDetailRows({ ...(row as Row), cause }, context)).toHaveLength(count);
  expect(buildVoteDetailRows({ ...(row as Row), cause, counts: [] }, context)).toEqual([]);
});

test.each([
  ["2026-11-22 10:00:05,100", false, "10:00:05"],
  ["2026-11-22 10:00:05,100", true, "11-22 10:00:05"],
  ["Nov 22 10:00:05", true, "Nov 22 10:00:05"],
  ["10:00:05,100", true, "10:00:05"],
  [undefined, true, undefined],
])("the timestamp %s, with its day: %s, is shortened to %s", (timestamp, withDay, text) => {
  expect(formatLogTime(timestamp, withDay)).toBe(text);
});

test.each([
  ["2026-11-22 11:00:00", "11:00:00"],
  ["2026-11-23 11:00:00", "11-23 11:00:00"],
])("labels have a day only if the logs span several: the last line is of %s", (timestamp, time) => {
  const { rows } = tableOf(`${allVote}; 9000 S1 DOWN exited {"at":"${timestamp}"}`, logs);
  expect(rows.at(-1)?.label).toBe(messages.goDown(time, [1]));
  expect(rows.map(({ isIndented }) => isIndented === true)).toEqual([false, true, false]);
});

test.each([
  [[1, 2], true],
  [[1, 3], false],
  [[1], false],
])("the label of a step that starts S1 and S2 names again who joins, unless both do: %j", (joins, areNamed) => {
  const action = { start: [1, 2] };
  const label = formatRowLabel({ kind: "step", number: 1, action, leader: 5, joins }, messages);
  expect(label).toBe(messages.joins(messages.step(action, 5), joins, areNamed));
});

test("the label of a folded step names its winner instead of the servers that join", () => {
  const action = { fail: [5] };
  const label = formatRowLabel({ kind: "step", number: 1, action, leader: 5, joins: [1], wins: 2 }, messages);
  expect(label).toBe(messages.wins(messages.step(action, 5), 2));
});

test.each([
  [{ ahead: [1], givingUp: [2] }, messages.ahead([1])],
  [{ givingUp: [2] }, messages.giveUp("2 s later", [2])],
  [{}, "2 s later"],
  [{ givingUp: [2], at: "10:00:05" }, "10:00:05"],
])("only a simulation's label says why servers are LOOKING: %j", (fields, label) => {
  const cause = { kind: "looking", afterMs: 2000, ahead: [], givingUp: [], joins: [], ...fields } as const;
  expect(formatRowLabel(cause, messages)).toBe(label);
});

test("a change of states in which no server stops is labelled with only its time", () => {
  expect(formatRowLabel({ kind: "states", down: [], afterMs: 2000 }, messages)).toBe("2 s later");
});

const data = (...zxids: bigint[]): Ensemble => ({
  fields: Object.fromEntries(zxids.map((one, index) => [index + 1, { zxid: one }])),
});

test.each<[string, string, Ensemble, string[]]>([
  ["sids decide", allVote, {}, ["sid 3 > 1", "closest sid 3 > 2"]],
  ["zxids decide", allVote, data(7n, 6n, 8n), ["closest zxid 8 > 7", "zxid 8 > 6"]],
  ["two losers are equal", allVote, data(7n, 7n, 8n), ["closest zxid 8 > 7", "closest zxid 8 > 7"]],
  ["the rules differ", allVote, data(8n, 7n, 8n), ["closest sid 3 > 1", "closest zxid 8 > 7"]],
  ["the winners differ", `${allStart}; S1 votes 2; S2 votes 3`, {}, ["closest sid 2 > 1", "closest sid 3 > 2"]],
  [
    "only one zxid has an epoch",
    `${allStart}; S1 votes 3`,
    data(7n, 0n, zxid(1, 1)),
    [`closest ${messages.mixedZxids.onArrow}`],
  ],
  [
    "the epoch decides between such zxids",
    `${allStart}; S1 votes 3`,
    { fields: { 1: { zxid: 7n }, 3: { zxid: zxid(1, 1), epoch: 1 } } },
    ["closest epoch 1 > 0"],
  ],
  ["the new vote is worse", `${allStart}; S3 votes 1`, {}, []],
  ["it is the server's own", `${allStart}; S1 votes 1 8`, {}, []],
  ["its candidate has no column", `${allStart}; S1 votes 9`, {}, []],
])("each adopted vote has an arrow with its reason if %s", (_, script, ensemble, arrows) => {
  const { taken = [] } = tableOf(script, ensemble).rows.at(-1) ?? {};
  expect(taken.map(({ why, closest }) => (closest ? `closest ${why}` : why))).toEqual(arrows);
});

test.each([
  ["20 ms after its quorum", `${allVote}; S3 counts 2,3; 21`, { leader: 2, voters: [0, 1, 2], waitMs: 20 }],
  ["19 ms after it", `${allVote}; S3 counts 2,3; 20`, { waitMs: 0, wait: [] }],
  ["after a count that is too low", `${allVote}; S3 counts 3; 201`, { waitMs: 0 }],
  ["after its follower", `${allVote}; S3 counts 2,3; 101 S1 elects 3 1,3; 201`, { waitMs: 200 }],
  ["without a quorum in the row above", `${allStart}; 201`, undefined],
  ["below a rival's quorum", `${allStart}; S1 votes 2; 201`, undefined],
])("the arrows to a leader fit a decision %s", (_, script, arrows) => {
  const { elected } = tableOf(`${script} S3 elects 3 2,3`).rows.at(-1) ?? {};
  expect({ elected }).toMatchObject({ elected: arrows });
});

test("a follower's decision has no arrows to its leader", () => {
  expect(tableOf(`${allVote}; 201 S1 elects 3 1,3`).rows.at(-1)).not.toHaveProperty("elected");
});

test.each<[string, CellState[], bigint[], string[]]>([
  ["a voter has data", [votes(1), leads], [7n, 8n], ["7", "-"]],
  ["only a server that never votes has data", [votes(1), leads], [0n, 8n], []],
])("a narrow table begins with the given zxids of the voters: %s", (_, cells, values, texts) => {
  const firstZxids = { field: "zxid", moment: 0, values } as const;
  const { rows } = buildElectionTable([rowOf(cells)], { ...context, firstZxids });
  expect(rows.slice(1).flatMap((row) => row.cells.map(({ text }) => text))).toEqual(texts);
  const withOwnRow = buildElectionTable([rowOf(cells, { data: [firstZxids] })], { ...context, firstZxids });
  expect(withOwnRow.rows.filter(({ onlyShort }) => onlyShort)).toEqual([]);
});

test("a server that votes in any row has its given zxid, and the rows of epochs and zxids have their own labels", () => {
  const firstZxids = { field: "zxid", moment: 0, values: [zxid(1, 7)] } as const;
  const epochs = { field: "peerEpoch", moment: 0, values: [2n] } as const;
  const rows = [rowOf([follows(3)], { data: [epochs] }), rowOf([votes(1)])];
  expect(buildElectionTable(rows, { ...context, firstZxids }).rows.slice(1, 3)).toMatchObject([
    { label: messages.epoch, cells: [{ text: "2" }] },
    { label: messages.zxid, cells: [{ text: "1:7", withoutEpoch: { text: "7" } }] },
  ]);
});

test("a row with a quorum for one candidate is marked, and each row has the trace line of its last event", () => {
  const { rows } = tableOf(`${allStart}; S1 votes 3`);
  expect(rows).toMatchObject([
    { hasQuorum: false, line: 7 },
    { hasQuorum: true, line: 8 },
  ]);
});

test.each([
  [5n, "5"],
  [6n, "5 and 6"],
  [7n, messages.range("5", "7")],
])("the writes from 5 to %s are listed as %s", (last, text) => {
  expect(listWrites([[5n, last]], messages, String).text).toBe(text);
});

const writes = { text: "5", count: 1 };

test.each([
  ["lost", messages.lost(writes, [1], undefined, [2])],
  ["diverged", messages.diverged(writes, [1])],
  ["copy-deleted", messages.copyDeleted(writes, [1], [4])],
  ["deleted", messages.deleted(writes, [1])],
  ["undone", messages.undone(writes, 3, [2], false)],
  ["survived", messages.survived(writes, 3, [1])],
  ["open", messages.open(writes, [1])],
  ["committed-lost", messages.committedLost(writes, [1])],
  ["stays-in-tree", messages.staysInTree(writes, [1])],
  ["comes-back", messages.comesBack(writes, 3, [1])],
  ["caught-up", messages.sends(3, [1], writes, false)],
] as const)("the statement '%s' has its own sentence, with each server in its role", (kind, sentence) => {
  const servers = { sids: [1], left: [2], leader: 3, keptBy: [4] };
  const claim = { kind, ranges: [[5n, 5n]], ...servers, doubt: undefined, byEpoch: false, isSnapshot: false } as const;
  expect(describeRanges(claim, messages, String)).toBe(sentence);
});

test.each([
  [[3], false],
  [[1, 3], true],
])("if %j had a surviving write, the new leader is called one of these servers: %s", (sids, isOneOfThem) => {
  expect(messages.survived(writes, 3, sids).includes("one of these servers")).toBe(isOneOfThem);
  expect(chinese.survived(writes, 3, sids).includes("其中之一")).toBe(isOneOfThem);
});

test("a catch-up of two servers keeps its note if the row of zxids shows only one", () => {
  const statement = at({ kind: "all-caught-up", leader: 3, sids: [1, 2], most: 2 }, 0, { step: 1 }) as WriteStatement;
  const data = [{ field: "zxid", moment: 0, values: [2n, undefined] }] as const;
  const rows = [rowOf([{ kind: "looking" }, { kind: "looking" }], { data })];
  expect(selectWriteNotes([statement], [{ segment: { number: 1 }, rows } as unknown as StepRows])).toEqual([statement]);
});

test("a catch-up has a note only for the last leader, and only if no row of zxids shows it", () => {
  const sends = (leader: number, step: number) =>
    at({ kind: "all-caught-up", leader, sids: [1], most: 2 }, 0, { step }) as WriteStatement;
  const below = (field: "zxid" | "peerEpoch", values = [2n, undefined]) =>
    rowOf([{ kind: "looking" }, { kind: "looking" }], { data: [{ field, moment: 0, values }] });
  const elected = rowOf([], { cause: { kind: "elected", leader: 3 } });
  const rowsByStep = [
    [],
    [rowOf([]), below("zxid")],
    [below("peerEpoch")],
    [elected, below("zxid")],
    [below("zxid", [undefined, 2n])],
  ];
  const steps = rowsByStep.map((rows, index) => ({ segment: { number: index + 1 }, rows }) as unknown as StepRows);
  const notes = selectWriteNotes([sends(2, 1), sends(3, 2), sends(3, 3), sends(3, 4), sends(3, 5)], steps);
  expect(notes.map(({ step }) => step)).toEqual([3, 4, 5]);
});

test.each([
  [{}, "round 2"],
  [{ showsElections: true }, "round 2, election 4"],
])("a round names its newer election only on request: %j", (options, label) => {
  expect(formatRowLabel({ kind: "round", round: 2, newElectionEpoch: 4 }, messages, options)).toBe(label);
});

test("only a server's vote for itself can be shared, and only a zxid with a colon has a form without it", () => {
  const row = rowOf([votes(1, zxid(1, 8)), votes(1, zxid(1, 8))]);
  const [own, adopted] = renderCells(row, undefined, context);
  expect(own).toMatchObject({
    text: "(1, 1:8)",
    withoutEpoch: { text: "(1, 8)" },
    short: "S1",
    shared: messages.itself,
  });
  expect(adopted).not.toHaveProperty("shared");
  expect(renderCells(row, undefined, withoutColons)[0]).not.toHaveProperty("withoutEpoch");
});

test("only the first row is the initial state, only steps among several are numbered, and their effects are indented", () => {
  const flagsOf = (script: string) =>
    tableOf(script, { leader: 3 }).rows.map((row) =>
      ["isInitialState", "isNumbered", "isIndented"].filter((flag) => flag in row).join(),
    );
  const step = 'step {"wait":1}';
  expect(flagsOf(`${step}; 500 S1 starts left; members 1,2,3`)).toEqual(["isInitialState", "", "isIndented", ""]);
  expect(flagsOf(`${step}; ${step}`)).toEqual(["isInitialState", "isNumbered", "isNumbered"]);
});
