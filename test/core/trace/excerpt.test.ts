import { expect, test } from "vitest";
import { excerptStep } from "../../../src/core/trace/excerpt.ts";
import { TraceView } from "../../../src/core/trace/trace-view.ts";
import { crashes, looks, members, type Story, settled, step, tell, wins } from "./story.ts";

const later = step({ wait: 1 });

test.each<[string, Story, number | null]>([
  ["the step's settled event names it", [step({ wait: 1 }), settled(2)], 2],
  ["it reaches a quorum", [step({ fail: [1] }), crashes(1)], 3],
  ["its followers are down", [step({ fail: [1, 2] }), crashes(1, 2)], null],
  ["its followers are paused", [step({ pause: [1, 2] })], null],
  ["it is cut off", [step({ partition: [[1, 2], [3]] })], null],
  ["a second leader is newer", [step({ wait: 1 }), looks(2), wins(2)], 2],
  ["it is the only voter left", [step({ fail: [1, 2] }), crashes(1, 2), members(3)], 3],
])("the leader at the end of a step, if %s", (_, story, leader) => {
  expect(excerptStep(tell({ leader: 3 }, story, later), 1).view.trace.result?.leader).toBe(leader);
});

test("an excerpt keeps the line numbers, and ends with the states and the time of its step", () => {
  const { trace } = tell({ leader: 3 }, later, step({ fail: [1] }), crashes(1), later);
  const whole = new TraceView(trace, [2, 5, 6, 9]);
  const { view, before } = excerptStep(whole, 2);
  expect([before.trace.events.length, view.trace.events.length, view.lineOf(2)]).toEqual([1, 3, 6]);
  expect(view.trace.result).toMatchObject({ t: 40, servers: [{ state: "DOWN" }, {}, { state: "LEADING" }] });
  expect(excerptStep(whole, 3).view).toBe(whole);
  expect(() => excerptStep(whole, 4)).toThrow("no step 4 of 3");
});

test("the excerpt of a truncated trace has no result", () => {
  expect(excerptStep(tell({ result: null }, later, later), 1).view.trace.result).toBeUndefined();
});
