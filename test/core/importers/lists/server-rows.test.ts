import { expect, test } from "vitest";
import { problemsOf, read } from "../../scenario/helpers.ts";

test("a range of servers need not be in the first column", async () => {
  expect(await read("zxid,sid\n8,1-2\n7,3\n")).toEqual(await read("zxids: [8, 8, 7]"));
});

test.each(["4;10", "4 10", "S4 | 10 | up"])("the row %j among rows with commas is refused", async (row) => {
  expect(await problemsOf(`sid,zxid\n1,8\n2,9\n3,7\n${row}\n`, "f")).toEqual([expect.stringMatching(/^f:5:1: /)]);
});
