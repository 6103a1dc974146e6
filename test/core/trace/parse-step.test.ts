import { expect, test } from "vitest";
import { parseStep } from "../../../src/core/trace/parse-step.ts";

test("both forms of a write step give a count", () => {
  expect(parseStep({ write: 3 }).write).toEqual({ count: 3 });
  expect(parseStep({ write: { n: 2, reach: [], via: 1 } }).write).toEqual({ count: 2, reach: [], via: 1 });
});

test("invalid items of a stored step are left out", () => {
  expect(parseStep({ fail: [1, "2", null] }).fail).toEqual([1]);
  expect(parseStep({ pause: "all" }).pause).toEqual([]);
  expect(parseStep({ partition: [[1], 2] }).partition).toEqual([[1], []]);
  expect(parseStep({ cut: [{ from: 1 }, {}, 3] }).cut).toEqual([{ from: 1 }]);
});

test("an object in place of a number does not throw", () => {
  expect(parseStep({ wait: { toString: 1 } }).waitMs).toBeNaN();
});
