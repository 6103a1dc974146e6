import { expect, test } from "vitest";
import { parseStep } from "../../../src/core/trace/parse-step.ts";

test("both forms of a write step give a count", () => {
  expect(parseStep({ write: 3 }).write).toEqual({ count: 3 });
  expect(parseStep({ write: { n: 2, reach: [], via: 1 } }).write).toEqual({ count: 2, reach: [], via: 1 });
});

test("invalid items of a stored step are left out", () => {
  const step = parseStep({ fail: [1, "2", null], pause: "all", partition: [[1], 2], cut: [{ from: 1 }, {}, 3] });
  expect(step).toMatchObject({ fail: [1], pause: [], partition: [[1], []], cut: [{ from: 1 }], start: undefined });
});

test("an object in place of a number does not throw", () => {
  expect(parseStep({ wait: { toString: 1 } }).waitMs).toBeNaN();
});
