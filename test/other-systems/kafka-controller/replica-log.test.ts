import { describe, expect, test } from "vitest";
import {
  appendBatch,
  appendRecords,
  endOfEpoch,
  findDivergence,
  lastEpoch,
  logOf,
  recordsFrom,
  truncateLog,
} from "../../../src/other-systems/kafka-controller/replica-log.ts";

/** A log with offsets 0-7 from leader epoch 0, 8-9 from epoch 2, and 10-12 from epoch 5. */
const log = appendRecords(appendRecords(logOf(8), 2, 2), 5, 3);

test("records have offsets and leader epochs", () => {
  expect(log).toEqual({ end: 13, epochs: [0, 2, 5].map((epoch, at) => ({ epoch, from: [0, 8, 10][at] })) });
  expect(lastEpoch(log)).toBe(5);
  expect(lastEpoch(logOf(0))).toBe(-1);
});

test("truncation removes records together with their epochs", () => {
  expect(truncateLog(log, 10)).toEqual(appendRecords(logOf(8), 2, 2));
  expect(truncateLog(log, 20)).toBe(log);
});

test.each([
  [5, { epoch: 5, end: 13 }],
  [4, { epoch: 2, end: 10 }],
  [1, { epoch: 0, end: 8 }],
])("endOfEpoch finds the newest epoch up to %i", (epoch, end) => {
  expect(endOfEpoch(log, epoch)).toEqual(end);
});

test("a lagging follower receives the missing records with their epochs", () => {
  for (const from of [0, 7, 8, 9, 10, 12]) {
    expect(appendBatch(truncateLog(log, from), recordsFrom(log, from))).toEqual(log);
  }
});

describe("a follower's log", () => {
  test("does not diverge while the leader has all of its records", () => {
    expect(findDivergence(log, 2, 9)).toBeNull();
    expect(findDivergence(log, 0, 8)).toBeNull();
    expect(findDivergence(log, -1, 0)).toBeNull();
  });
  test("diverges where the leader's records of the same epoch end", () => {
    expect(findDivergence(log, 2, 11)).toEqual({ epoch: 2, end: 10 });
  });
  test("diverges where the previous epoch ends, if the leader lacks the follower's last epoch", () => {
    expect(findDivergence(log, 4, 12)).toEqual({ epoch: 2, end: 10 });
  });
});
