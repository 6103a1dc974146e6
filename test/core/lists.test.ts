import { expect, test } from "vitest";
import { firstTimeTest, groupBy, maxOf, minOf, sortUnique } from "../../src/core/lists.ts";

test("a key is new only the first time", () => {
  expect(["a", "b", "a"].filter(firstTimeTest())).toEqual(["a", "b"]);
});

test("numbers are ordered by value", () => {
  const numbers = [10, 2, 30, 2];
  expect([minOf(numbers), maxOf(numbers), sortUnique(numbers)]).toEqual([2, 30, [2, 10, 30]]);
});

test("groups are in the order of their first items", () => {
  expect(groupBy(["b1", "a1", "b2"], (item) => item[0])).toEqual([["b1", "b2"], ["a1"]]);
});
