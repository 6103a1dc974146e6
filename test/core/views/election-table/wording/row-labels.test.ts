import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { formatRowLabel } from "../../../../../src/core/views/election-table/wording/row-labels.ts";

test.each([
  [[1, 2], true],
  [[1, 3], false],
  [[1], false],
])("the label of a step that starts S1 and S2 names again who joins, unless both do: %j", (joins, areNamed) => {
  const action = { start: [1, 2] };
  const label = formatRowLabel({ kind: "step", number: 1, action, leader: 5, joins }, messages);
  expect(label).toBe(messages.joins(messages.step(action, 5), joins, areNamed));
});

test("the label of a folded step names its winner instead of the servers that join", () => {
  const action = { fail: [5] };
  const label = formatRowLabel({ kind: "step", number: 1, action, leader: 5, joins: [1], wins: 2 }, messages);
  expect(label).toBe(messages.wins(messages.step(action, 5), 2));
});

test.each([
  [{ ahead: [1], givingUp: [2] }, messages.ahead([1])],
  [{ givingUp: [2] }, messages.giveUp("2 s later", [2])],
  [{}, "2 s later"],
  [{ givingUp: [2], at: "10:00:05" }, "10:00:05"],
])("only a simulation's label says why servers are LOOKING: %j", (fields, label) => {
  const cause = { kind: "looking", afterMs: 2000, ahead: [], givingUp: [], joins: [], ...fields } as const;
  expect(formatRowLabel(cause, messages)).toBe(label);
});

test("a change of states in which no server stops is labelled with only its time", () => {
  expect(formatRowLabel({ kind: "states", down: [], afterMs: 2000 }, messages)).toBe("2 s later");
});

test.each([
  [{}, "round 2"],
  [{ showsElections: true }, "round 2, election 4"],
])("a round names its newer election only on request: %j", (options, label) => {
  expect(formatRowLabel({ kind: "round", round: 2, newElectionEpoch: 4 }, messages, options)).toBe(label);
});
