import { expect, test } from "vitest";
import { findTestFolders } from "./test-folders.mjs";

const quickTests = ["test/core/views/election-table/rows/row.test.ts", "test/core/zab/leader.test.ts"];

test.each([
  ["src/core/views/election-table/rows/cells.ts", ["test/core/views/election-table/rows", "test/core/views"]],
  ["src/core/views/what-if/answer.ts", ["test/core/views"]],
  ["src/core/zab/leader.ts", ["test/core/zab"]],
])("a mutant in %s gets the tests of %j", (file, folders) => {
  expect(findTestFolders(file, quickTests)).toEqual(folders);
});
