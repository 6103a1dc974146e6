import { expect, test } from "vitest";
import {
  isHiddenStep,
  isLabelOnly,
  type Row,
  separateVotes,
} from "../../../../../src/core/views/election-table/rows/row.ts";
import { allStart } from "../../scripted-trace.ts";
import { rowsOf, split, twoVote, wait, write } from "./scripts.ts";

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

test("the states that are split from their votes are LOOKING, at the same trace line", () => {
  const [states] = rowsOf("S1 starts").flatMap(separateVotes);
  expect(states?.cellStates.get(1)).toEqual({ kind: "looking", line: 3 });
});

test("the data below a split row stays below its votes", () => {
  const data = [{ field: "zxid", moment: 0, values: [] }] as const;
  const halves = rowsOf(allStart).flatMap((row) => separateVotes({ ...row, data }));
  expect(halves.map((half) => half.data)).toEqual([undefined, data]);
});
