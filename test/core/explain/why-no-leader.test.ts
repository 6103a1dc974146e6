import { expect, test } from "vitest";
import { buildNoLeaderAnswer } from "../../../src/core/explain/why-no-leader.ts";
import { ElectionTracker } from "../../../src/core/timeline/election-tracker.ts";
import { messages } from "../../../src/core/views/explain-full/messages.en.ts";
import { describeAnswer } from "../../../src/core/views/explain-full/result.ts";
import { logs, traceOf } from "../views/scripted-trace.ts";

/** The first state of S3 is a guess, so only the script can show its state. */
function answerOf(script: string) {
  const view = traceOf(script, { ...logs, fields: { 3: { inferred: ["state"] } } });
  const tracker = new ElectionTracker(view.trace.header);
  for (const [index, event] of view.trace.events.entries()) tracker.add(event, view.lineOf(index));
  return buildNoLeaderAnswer(tracker);
}

test("a voter without a log may be up", () => {
  const answer = answerOf("S1 starts");
  expect(answer).toMatchObject({ up: [1], mayBeUp: [3] });
  expect(describeAnswer(answer, messages)).toBe(
    "These logs show no leader at the end. They do not show whether S3 is up.",
  );
});

test("a voter whose log only begins late has a known state at the end", () => {
  const answer = answerOf("S1 starts; S3 starts left; S3 DOWN exited");
  expect(answer).not.toHaveProperty("mayBeUp");
  expect(describeAnswer(answer, messages)).toContain("only 1 of 3 voting servers is up (S1)");
});

test("the votes are the reason if a quorum is up without the unknown voter", () => {
  const answer = answerOf("S1 starts; S2 starts; S2 counts 2");
  expect(answer).toMatchObject({ up: [1, 2], mayBeUp: [3] });
  expect(describeAnswer(answer, messages)).toContain("S2 (zxid 0) has 1 of 3 votes");
});
