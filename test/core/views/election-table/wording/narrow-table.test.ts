import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import type { CellState } from "../../../../../src/core/views/election-table/rows/cells.ts";
import type { Row, RowCause } from "../../../../../src/core/views/election-table/rows/row.ts";
import {
  buildLegends,
  buildVoteDetailRows,
  describeOmittedEpochs,
} from "../../../../../src/core/views/election-table/wording/narrow-table.ts";
import { buildElectionTable } from "../../../../../src/core/views/election-table/wording/render-rows.ts";
import { context, follows, leads, rowOf, rowsOf, signs, votes, withoutColons, zxid } from "./helpers.ts";

test("the key to short cells has examples only of cells that the table has", () => {
  const shortKeyOf = (...cells: CellState[]) => buildLegends([rowOf(cells)], messages, signs).short;
  expect(shortKeyOf(leads)).toBeUndefined();
  expect(shortKeyOf(votes(2), leads)).toBe(messages.shortCells([messages.shortVote(2)]));
  expect(shortKeyOf(follows(2), leads)).toBe(messages.shortCells([messages.shortFollower(signs.arrow, 2)]));
});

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
