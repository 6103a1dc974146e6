import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ServerState, SettledEvent, StepEvent } from "../../../src/core/trace/format/events.ts";
import type { OwnEvent, RoleEvent } from "../../../src/core/trace/format/protocol-events.ts";
import { LeadershipTimes, type MeasuredTimes } from "../../../src/other-systems/compare/leader-time.ts";
import { runs } from "../../support/property-runs.ts";
import { slowTest } from "../../support/tiers.ts";

type AnyEvent = OwnEvent | StepEvent | SettledEvent | RoleEvent;

function measureTimes(leader: number | null, events: readonly AnyEvent[], end: number): MeasuredTimes {
  const measured = new LeadershipTimes(leader);
  for (const event of events) measured.add(event);
  return measured.finish(end);
}

const step = (t: number, action: Record<string, unknown>): AnyEvent => ({ type: "step", t, index: 0, action });
const state = (t: number, sid: number, to: ServerState): AnyEvent => {
  return { type: "state", t, sid, from: "LOOKING", to, reason: "elected" };
};
const settled = (t: number): AnyEvent => ({ type: "settled", t, leader: null });
const messageEvent = (t: number): AnyEvent => ({ type: "message", t });

describe("the time without a leader", () => {
  test("runs from the loss of a leader to the next one, excluding idle time at the end", () => {
    const events = [
      step(0, { fail: [3] }),
      state(0, 3, "DOWN"),
      messageEvent(40),
      state(202, 2, "LEADING"),
      settled(900),
    ];
    expect(measureTimes(3, events, 900)).toEqual({
      withoutLeaderMs: 202,
      afterLeaderLossMs: 202,
      twoLeadersMs: 0,
      twoLeadersUntil: null,
    });
  });

  test("runs from the first start in a cold start", () => {
    const events = [step(0, { wait: 500 }), settled(500), step(500, { start: [1] }), messageEvent(510), settled(1000)];
    const rest = [step(1000, { start: [2] }), state(1300, 2, "LEADING"), settled(1900)];
    // The time counts from 500 to 510 and from 1000 to 1300. The idle time in between is excluded.
    expect(measureTimes(null, [...events, ...rest], 1900)).toMatchObject({ withoutLeaderMs: 310 });
  });

  test("includes the time in which the leader is paused, even if it then crashes", () => {
    const events = [
      step(0, { pause: [1] }),
      messageEvent(100),
      settled(600),
      step(600, { resume: [1] }),
      messageEvent(650),
      settled(900),
    ];
    expect(measureTimes(1, events, 900)).toMatchObject({ withoutLeaderMs: 100 });
    const crash = [
      step(0, { pause: [1] }),
      messageEvent(10),
      step(20, { fail: [1] }),
      state(20, 1, "DOWN"),
      messageEvent(50),
    ];
    expect(measureTimes(1, [...crash, state(60, 1, "LEADING"), messageEvent(70)], 70)).toMatchObject({
      withoutLeaderMs: 60,
    });
  });

  test("includes the whole duration of a wait", () => {
    const events = [step(0, { fail: [3] }), state(0, 3, "DOWN"), settled(10), step(10, { wait: 1000 }), settled(1010)];
    expect(measureTimes(3, events, 1010)).toMatchObject({ withoutLeaderMs: 1000 });
    // The scenario step settles after the wait ends. That remainder is idle time and does not count.
    expect(measureTimes(3, [...events.slice(0, 4), settled(1500)], 1500)).toMatchObject({ withoutLeaderMs: 1000 });
  });

  test("includes idle time in a scenario step with a fixed duration", () => {
    expect(measureTimes(3, [step(0, { fail: [3], for: 300 }), state(0, 3, "DOWN")], 300)).toMatchObject({
      withoutLeaderMs: 300,
    });
  });
});

describe("the time with two leaders", () => {
  test("runs from the second leader's election until the first one stops", () => {
    const events = [step(0, { partition: [[1], [2, 3]] }), state(200, 2, "LEADING"), state(230, 1, "FOLLOWING")];
    expect(measureTimes(1, events, 230)).toEqual({
      withoutLeaderMs: 0,
      afterLeaderLossMs: 0,
      twoLeadersMs: 30,
      twoLeadersUntil: null,
    });
  });

  test("lasts to the end if nothing else happens", () => {
    const events = [step(0, { partition: [[1], [2, 3]] }), state(200, 2, "LEADING"), messageEvent(210), settled(5000)];
    expect(measureTimes(1, events, 5000)).toEqual({
      withoutLeaderMs: 0,
      afterLeaderLossMs: 0,
      twoLeadersMs: 10,
      twoLeadersUntil: "end",
    });
  });

  test("lasts until the step that heals the network, whether or not the previous step has a fixed duration", () => {
    const [first, ...more] = [step(0, { partition: [[1], [2, 3]] }), state(200, 2, "LEADING")];
    const healed = [{ ...step(5000, { heal: true }), index: 1 }, state(5003, 1, "FOLLOWING"), settled(6000)];
    expect(measureTimes(1, [first, ...more, settled(5000), ...healed] as AnyEvent[], 6000)).toMatchObject({
      twoLeadersUntil: 2,
    });
    expect(measureTimes(1, [first, ...more, ...healed] as AnyEvent[], 6000)).toMatchObject({ twoLeadersUntil: 2 });
    // Both servers still lead after the network heals.
    const kept = [first, ...more, settled(5000), healed[0], settled(6000)];
    expect(measureTimes(1, kept as AnyEvent[], 6000)).toMatchObject({ twoLeadersUntil: "end" });
  });

  test("excludes a paused leader until it resumes", () => {
    const events = [step(0, { pause: [1] }), state(200, 2, "LEADING"), settled(800), step(800, { resume: [1] })];
    const end = state(803, 1, "FOLLOWING");
    expect(measureTimes(1, [...events, end], 803)).toEqual({
      withoutLeaderMs: 200,
      afterLeaderLossMs: 200,
      twoLeadersMs: 3,
      twoLeadersUntil: null,
    });
  });
});

const sid = fc.integer({ min: 1, max: 3 });
const sids = fc.uniqueArray(sid, { minLength: 1, maxLength: 3 });
const event = fc.tuple(
  fc.nat(6),
  fc.oneof(
    sids.map((start) => step(0, { start })),
    sids.map((pause) => step(0, { pause })),
    sids.map((resume) => step(0, { resume })),
    fc.nat(12).map((wait) => step(0, { wait })),
    fc
      .tuple(sid, fc.constantFrom<ServerState[]>("LEADING", "LEADING", "FOLLOWING", "LOOKING", "DOWN"))
      .map(([one, to]) => state(0, one, to)),
    fc.constant(messageEvent(0)),
    fc.constant(settled(0)),
  ),
);

/**
 * Generates a trace with ascending times. As in every simulation, a scenario step starts right after each `settled`.
 */
const trace = fc.array(event, { maxLength: 30 }).map((drawn) => {
  let now = 0;
  const events: AnyEvent[] = [];
  for (const [ms, one] of drawn) {
    if (events.at(-1)?.type === "settled") events.push(step(now, { heal: true }));
    now += ms;
    events.push({ ...one, t: now });
  }
  return { events, end: now };
});

slowTest("the times agree with a naive count, millisecond by millisecond", async () => {
  await fc.assert(
    fc.property(fc.option(sid), trace, fc.nat(5), (leader, { events, end }, more) => {
      const last = events.at(-1)?.type === "settled" ? end : end + more;
      const found = measureTimes(leader, events, last);
      expect(found).toMatchObject(countTimesNaively(leader, events, last));
    }),
    runs(300),
  );
});

function countTimesNaively(leader: number | null, events: readonly AnyEvent[], end: number) {
  const sum = { withoutLeaderMs: 0, afterLeaderLossMs: 0, twoLeadersMs: 0 };
  for (let tick = 0; tick < end; tick++) {
    const before = events.filter((one) => one.t <= tick);
    if (!isLeaderExpected(leader, before) || isIdle(events, tick)) continue;
    const leaderCount = [1, 2, 3].filter((one) => leads(one, leader, before)).length;
    if (leaderCount === 0) sum.withoutLeaderMs++;
    if (leaderCount === 0 && hasLed(leader, before)) sum.afterLeaderLossMs++;
    if (leaderCount > 1) sum.twoLeadersMs++;
  }
  return sum;
}

/** Returns whether there was an initial leader, or a server led after any of these events. */
function hasLed(leader: number | null, before: readonly AnyEvent[]): boolean {
  return (
    leader !== null || before.some((_, at) => [1, 2, 3].some((one) => leads(one, leader, before.slice(0, at + 1))))
  );
}

function isLeaderExpected(leader: number | null, before: readonly AnyEvent[]): boolean {
  const runs = (one: AnyEvent) => one.type === "state" && "to" in one && one.to !== "DOWN";
  return leader !== null || before.some((one) => runs(one) || actionOf(one)["start"] !== undefined);
}

function leads(sid: number, leader: number | null, before: readonly AnyEvent[]): boolean {
  let leading = sid === leader;
  let paused = false;
  for (const one of before) {
    if (one.type === "state" && "to" in one && one.sid === sid) {
      leading = one.to === "LEADING";
      if (one.to === "DOWN") paused = false;
    }
    const { pause, resume } = actionOf(one) as { pause?: number[]; resume?: number[] };
    if (pause?.includes(sid)) paused = true;
    if (resume?.includes(sid)) paused = false;
  }
  return leading && !paused;
}

/** Returns whether this millisecond is between the last activity in a scenario step and that step's `settled` event. */
function isIdle(events: readonly AnyEvent[], tick: number): boolean {
  return events.some((one, at) => {
    if (one.type !== "settled") return false;
    const step = events.slice(0, at).findLast((each) => each.type === "step");
    const waited = step ? step.t + Number(actionOf(step)["wait"] ?? 0) : 0;
    const lastActivity = Math.max(events[at - 1]?.t ?? 0, waited);
    return lastActivity <= tick && tick < one.t;
  });
}

function actionOf(event: AnyEvent): Record<string, unknown> {
  return event.type === "step" && "action" in event ? event.action : {};
}
