import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { formatLogTime } from "../../../../../src/core/views/election-table/wording/log-times.ts";
import { allVote, logs } from "../../scripted-trace.ts";
import { tableOf } from "./helpers.ts";

test.each([
  ["2026-11-22 10:00:05,100", false, "10:00:05"],
  ["2026-11-22 10:00:05,100", true, "11-22 10:00:05"],
  ["Nov 22 10:00:05", true, "Nov 22 10:00:05"],
  ["10:00:05,100", true, "10:00:05"],
  [undefined, true, undefined],
])("the timestamp %s, with its day: %s, is shortened to %s", (timestamp, withDay, text) => {
  expect(formatLogTime(timestamp, withDay)).toBe(text);
});

test.each([
  ["2026-11-22 11:00:00", "11:00:00"],
  ["2026-11-23 11:00:00", "11-23 11:00:00"],
])("labels have a day only if the logs span several: the last line is of %s", (timestamp, time) => {
  const { rows } = tableOf(`${allVote}; 9000 S1 DOWN exited {"at":"${timestamp}"}`, logs);
  expect(rows.at(-1)?.label).toBe(messages.goDown(time, [1]));
  expect(rows.map(({ isIndented }) => isIndented === true)).toEqual([false, true, false]);
});
