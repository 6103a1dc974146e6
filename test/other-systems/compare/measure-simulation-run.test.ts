import { expect, test } from "vitest";
import type { AnyEvent } from "../../../src/core/trace/format/protocol-events.ts";
import { RunMeter, type RunResult } from "../../../src/other-systems/compare/run-meter.ts";

const runResult: RunResult = { leader: 2, t: 9000, servers: [] };
const summary = { eligible: [2], watches: null, attempts: null, write: "none" } as const;

function hasWaitedForSession(...events: object[]): boolean {
  const measuring = new RunMeter(1);
  for (const event of events) measuring.add(event as AnyEvent);
  return measuring.finish(runResult, summary).waitedForSession;
}

const sessionExpiry = (sid: number) => ({ type: "session", t: 5000, sid, session: sid, change: "expired" });
const stateChange = (to: string) => ({ type: "state", t: 10, sid: 1, from: "LEADING", to, reason: "any" });

test("waitedForSession is set if a crashed leader's session had to expire", () => {
  expect(hasWaitedForSession(stateChange("DOWN"), sessionExpiry(1))).toBe(true);
  expect(hasWaitedForSession({ type: "step", t: 0, index: 0, action: { pause: [1] } }, sessionExpiry(1))).toBe(true);
});

test("waitedForSession is not set if the leader stepped down, or for other servers' sessions", () => {
  expect(hasWaitedForSession(stateChange("FOLLOWING"), sessionExpiry(1))).toBe(false);
  expect(hasWaitedForSession(stateChange("DOWN"), sessionExpiry(3))).toBe(false);
  expect(hasWaitedForSession(sessionExpiry(1))).toBe(false);
});

test("waitedForSession is set if the session of a stopped server that was next in line had to expire", () => {
  const crashed = { ...stateChange("DOWN"), sid: 3, from: "FOLLOWING" };
  const over = stateChange("LOOKING");
  const elected = { type: "state", t: 5003, sid: 2, from: "FOLLOWING", to: "LEADING", reason: "lowest" };
  const paused = { type: "step", t: 0, index: 0, action: { pause: [3] } };
  expect(hasWaitedForSession(crashed, over, sessionExpiry(3), elected)).toBe(true);
  expect(hasWaitedForSession(paused, over, sessionExpiry(3), elected)).toBe(true);
  expect(hasWaitedForSession(over, sessionExpiry(3), elected)).toBe(false);
  expect(hasWaitedForSession(crashed, sessionExpiry(3), over, elected)).toBe(false);
});

test("eligible is null if there always was a leader", () => {
  const eligible = (...events: object[]) => {
    const measuring = new RunMeter(1);
    for (const event of events) measuring.add(event as AnyEvent);
    const { eligible, lostLeader } = measuring.finish(runResult, summary);
    return { eligible, lostLeader };
  };
  expect(eligible()).toEqual({ eligible: null, lostLeader: false });
  expect(eligible({ ...stateChange("DOWN"), sid: 3, from: "FOLLOWING" })).toEqual({
    eligible: null,
    lostLeader: false,
  });
  expect(eligible(stateChange("DOWN"))).toEqual({ eligible: [2], lostLeader: true });
});

test("a paused or partitioned leader counts as leader until another is elected", () => {
  const step = (action: object) => ({ type: "step", t: 0, index: 0, action }) as unknown as AnyEvent;
  const elected = { type: "state", t: 60, sid: 2, from: "LOOKING", to: "LEADING", reason: "elected" } as AnyEvent;
  const eligible = (...events: (AnyEvent | number[])[]) => {
    const measuring = new RunMeter(1);
    for (const event of events) Array.isArray(event) ? measuring.vacant(event) : measuring.add(event);
    return measuring.finish(runResult, summary).eligible;
  };
  const pause = step({ pause: [1] });
  expect(eligible(pause, [2, 3], step({ resume: [1] }))).toBeNull();
  expect(eligible(step({ fail: [2, 3] }), [1, 2, 3])).toBeNull();
  expect(eligible(pause, [2, 3], elected)).toEqual([2, 3]);
  // The servers that are eligible after the second pause do not replace those of the earlier election.
  expect(eligible(pause, [2, 3], elected, step({ pause: [2] }), [1, 2])).toEqual([2, 3]);
});

test("message events do not lengthen the time with two leaders, because repeated runs omit them", () => {
  const step = { type: "step", t: 0, index: 0, action: { partition: [[1], [2, 3]] } };
  const elected = { type: "state", t: 60, sid: 2, from: "LOOKING", to: "LEADING", reason: "elected" };
  const message = { type: "message", t: 90, from: 2, to: 3, kind: "AppendEntries" };
  const follows = { type: "state", t: 100, sid: 3, from: "LOOKING", to: "FOLLOWING", reason: "leader" };
  const settled = { type: "settled", t: 500, leader: 2 };
  const two = (...events: object[]) => {
    const measuring = new RunMeter(1);
    for (const event of events) measuring.add(event as AnyEvent);
    return measuring.finish({ ...runResult, t: 500 }, summary).twoLeadersMs;
  };
  const gone = { type: "state", t: 120, sid: 1, from: "LEADING", to: "FOLLOWING", reason: "higher-term" };
  expect(two(step, elected, message, gone, settled)).toBe(60);
  expect(two(step, elected, message, follows, gone, settled)).toBe(60);
});
