import { expect, test } from "vitest";
import { firstTimeTest } from "../../../src/core/trace/lists.ts";

test("a key is new only the first time", () => {
  expect(["a", "b", "a"].filter(firstTimeTest())).toEqual(["a", "b"]);
});
