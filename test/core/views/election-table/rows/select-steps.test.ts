import { expect, test } from "vitest";
import { selectStep } from "../../../../../src/core/views/election-table/rows/select-steps.ts";
import { led, stepsOf, wait } from "./scripts.ts";

test("one step begins with the end of the step before it, and only the first has the row 'at first'", () => {
  const steps = stepsOf(`${wait}; ${wait}`, led);
  const causesOf = (number: number) => selectStep(number, steps).flatMap(({ rows }) => rows.map(({ cause }) => cause));
  expect(causesOf(1)).toEqual([{ kind: "first" }, expect.objectContaining({ number: 1 })]);
  expect(causesOf(2)).toEqual([{ kind: "first", isLater: true }, expect.objectContaining({ number: 2 })]);
  expect(causesOf(3)).toEqual([]);
});
