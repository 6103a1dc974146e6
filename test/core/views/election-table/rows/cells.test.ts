import { expect, test } from "vitest";
import { isSameCellState } from "../../../../../src/core/views/election-table/rows/cells.ts";
import { follows, leads, votes } from "../wording/helpers.ts";

test("a cell is the same only as one with the same state, vote and leader", () => {
  const cells = [votes(1), votes(2), votes(2, 8n), follows(1), follows(2), leads, { kind: "down" } as const];
  for (const one of cells) expect(cells.filter((other) => isSameCellState({ ...one }, other))).toEqual([one]);
});
