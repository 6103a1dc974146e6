import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

test.each([
  ["1", ["Round 1"]],
  ["2", ["Round 2"]],
  ["1-2", ["Round 1", "Round 2"]],
])("explain --round %s shows %j", async (range, headings) => {
  const { out } = await run(["explain", "five-server-restart", "--round", range]);
  expect(out.match(/^Round \d+/gm)).toEqual(headings);
});
