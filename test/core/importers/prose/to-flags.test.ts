import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

const story = "Five servers start one by one. The leader crashes.";

test.each([
  ["After it restarts, who is the leader?", "--fail leader --restart leader"],
  ["After it crashes, who is the leader?", "--start 1,2,3,4,5 --fail leader"],
])("after the leader's crash, %j ends the steps with %s", async (question, lastSteps) => {
  const { err } = await run(["simulate", "-"], { stdin: `${story} ${question}` });
  expect(err.trimEnd().slice(-lastSteps.length)).toBe(lastSteps);
});
