import { expect, test } from "vitest";
import { run, stateFile } from "../../cli/fake-io.ts";

const tallTerminal = { columns: 80, rows: 200, isTyped: true };

test.each([
  ["q\n", ["(1/3)"]],
  ["\nq\n", ["(1/3)", "(2/3)"]],
])("each screen waits for Enter, even if the next one would fit: %j", async (stdin, shown) => {
  const { out } = await run(["learn", "1", "--no-color"], { ...tallTerminal, stdin });
  expect(out.match(/\(\d\/3\)/g)).toEqual(shown);
});

test("a finished lesson stays done, and announces new material only if it has gained questions", async () => {
  const state = JSON.stringify({ version: 1, at: 2, done: { 1: { right: 2, of: 2 }, 2: { right: 1, of: 2 } } });
  const { out } = await run(["learn", "--no-color"], { ...tallTerminal, stdin: "q\n", files: { [stateFile]: state } });
  expect(out.match(/\(done.*/g)).toEqual(["(done, 2 of 2 right; new material)", "(done, 1 of 2 right)"]);
});
