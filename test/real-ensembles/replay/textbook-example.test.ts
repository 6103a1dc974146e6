/**
 * Tests that five real servers, with the zxids of the well-known worked example, elect the same way as the built-in
 * scenario.
 */

import { describe, expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { TraceEvent, TraceLine } from "../../../src/core/trace/format/events.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { linesOf } from "../../core/explain/build-trace.ts";
import { explain, findFalseClaims } from "../../core/explain/checker/check-explanation.ts";
import { configOf, logsOf, traceLogs } from "./support/trace-logs.ts";

const name = "article-8-8-8-7-7";
const real = (await traceLogs(logsOf(name), { config: configOf(name) })).lines;
const simulated = linesOf(builtin("five-server-restart") as Cluster);

/** Returns the votes that a server cast, each as (sid, zxid counter) with the rule that caused it. */
function votes(lines: readonly TraceLine[], sid: number) {
  const cast = lines.filter((line) => line.type === "vote" && line.sid === sid) as Extract<
    TraceEvent,
    { type: "vote" }
  >[];
  return cast.map(({ vote, was, by }) => ({
    leader: vote.leader,
    counter: vote.zxid & 0xffffffffn,
    was: was?.leader,
    by,
  }));
}

test("the recording shows the election from the article", () => {
  expect(votes(real, 4)).toEqual([
    { leader: 4, counter: 7n, was: undefined, by: "initial" },
    { leader: 1, counter: 8n, was: 4, by: "zxid" },
    { leader: 2, counter: 8n, was: 1, by: "sid" },
  ]);
});

test.each([1, 2, 3, 4, 5])("server %i votes as in the simulation", (sid) => {
  expect(votes(real, sid)).toEqual(votes(simulated, sid));
  expect(votes(real, sid).length).toBe([2, 1, 0, 3, 0][sid - 1]);
});

describe("the explanation of the recording", () => {
  const [log, told] = [explain(real), explain(simulated)];

  test("the same leader is elected by the same servers, for the same reason", () => {
    expect(log.answer).toMatchObject({ kind: "elected", leader: 2, supporters: [1, 2, 4], by: "sid", inOffice: true });
    const { kind, leader, supporters, support, by, field } = told.answer as Extract<
      typeof told.answer,
      { kind: "elected" }
    >;
    expect(log.answer).toMatchObject({ kind, leader, supporters, support, by, field });
  });

  test("the other servers lose for the same reasons", () => {
    const reasons = ({ others }: typeof log) =>
      others.map(({ sid, criterion, comparison }) => ({ sid, criterion, rule: comparison?.rule }));
    expect(reasons(log)).toEqual(reasons(told));
    expect(reasons(log).map(({ criterion }) => criterion)).toEqual(["sid", "down", "zxid", "down"]);
  });

  test("the explanation has no false statement", () => {
    // Ignore complaints about unmentioned Zab phases. Those before broadcast appear only in the trace from logs, and
    // are not part of the explanation.
    expect(findFalseClaims(log, real).filter((wrong) => !/^complete: phase/.test(wrong))).toEqual([]);
  });
});
