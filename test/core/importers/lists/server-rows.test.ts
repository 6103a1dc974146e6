import { expect, test } from "vitest";
import { read } from "../../scenario/helpers.ts";

test("a range of servers need not be in the first column", async () => {
  expect(await read("zxid,sid\n8,1-2\n7,3\n")).toEqual(await read("zxids: [8, 8, 7]"));
});
