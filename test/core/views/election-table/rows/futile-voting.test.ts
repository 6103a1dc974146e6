import { expect, test } from "vitest";
import { findSteps } from "../../../../../src/core/views/election-table/rows/select-steps.ts";
import { traceOf } from "../../scripted-trace.ts";
import { five, kindsOf, wait } from "./scripts.ts";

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
