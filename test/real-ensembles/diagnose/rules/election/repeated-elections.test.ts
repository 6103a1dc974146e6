import { expect, test } from "vitest";
import type { StateReason } from "../../../../../src/core/trace/format/events.ts";
import { diagnoseEnsemble } from "../../../../../src/real-ensembles/diagnose/diagnose.ts";
import { InputStore } from "../../../../../src/real-ensembles/diagnose/facts/input-store.ts";
import { Collector } from "../../../../../src/real-ensembles/diagnose/input/collector.ts";
import { Period } from "../../../../../src/real-ensembles/diagnose/model/period.ts";
import type { ElectionSummary } from "../../../../../src/real-ensembles/logs/election-summary.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { logOf, notificationEntry, refusedEntry, timedOutEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const minute = 60_000;

/** Returns an election that starts after `minutes` minutes. Its leader is established one second later. */
function election(number: number, minutes: number, reason: StateReason, joined = false): ElectionSummary {
  const at = (ms: number) => ({ ms, at: `10:00:00,${ms}`, file: "zk1.log", line: number });
  return {
    number,
    start: at(minutes * minute),
    decided: null,
    end: at(minutes * minute + 300),
    looking: [1, 2].map((sid) => ({ sid, reason })),
    electionEpoch: number,
    outcome: joined ? { kind: "joined", leader: 2, sids: [1] } : { kind: "elected", leader: 2, supporters: [1, 2] },
    established: at(minutes * minute + 1000),
  };
}

const diagnose = (...elections: ElectionSummary[]) =>
  diagnoseEnsemble(new Collector(new InputStore()).finish([], elections), new Period());

slowTest("the ten minutes with the most elections in a year are reported", () => {
  const hourly = Array.from({ length: 9000 }, (_, hour) => election(hour + 1, 60 * hour, "leader-lost"));
  const more = [1, 2, 3, 4].map((minutes) => election(9000 + minutes, 60 * 5000 + minutes, "leader-lost"));
  expect(diagnose(...hourly, ...more).findings).toMatchObject([
    { elections: 5, first: { line: 5001 }, last: { line: 9004 } },
  ]);
});

test("more than three elections in ten minutes are too many", () => {
  const lost = (number: number, minutes: number) => election(number, minutes, "leader-lost");
  expect(diagnose(lost(1, 0), lost(2, 3), lost(3, 6)).findings).toEqual([]);
  expect(diagnose(lost(1, 0), lost(2, 4), lost(3, 8), lost(4, 12)).findings).toEqual([]);
  expect(
    diagnose(lost(1, 0), lost(2, 3), election(3, 6, "leader-silent"), lost(4, 10), lost(5, 30)).findings,
  ).toMatchObject([
    {
      kind: "repeated-elections",
      sids: [1, 2],
      elections: 4,
      withinMs: 10 * minute,
      triggers: [
        { reason: "leader-lost", times: 3 },
        { reason: "leader-silent", times: 1 },
      ],
      first: { line: 1 },
      last: { line: 4 },
    },
  ]);
});

test("starts, restarts and servers that join a leader are not counted", () => {
  const all = [0, 1, 2, 3, 4, 5].map((minutes) => election(minutes + 1, minutes, minutes % 2 ? "start" : "restart"));
  expect(diagnose(...all).findings).toEqual([]);
  const joins = [0, 1, 2, 3, 4].map((minutes) => election(minutes + 1, minutes, "leader-lost", true));
  expect(diagnose(...joins).findings).toEqual([]);
});

test("a change of leader says how long the outage lasted", () => {
  expect(diagnose(election(1, 0, "start"), election(2, 5, "leader-lost")).changes).toEqual([
    { election: 2, at: "10:00:00,300000", leader: 2, before: 2, recoveryMs: 1000 },
  ]);
});

test("votes that are lost in one direction name the running server that must reconnect", async () => {
  const files = {
    "zk1.log": logOf(
      1,
      [1, "LOOKING"],
      notificationEntry(2, 3),
      notificationEntry(4, 3),
      notificationEntry(6, 3),
      notificationEntry(9, 3),
    ),
    "zk3.log": logOf(3, [1, "LOOKING"], timedOutEntry(6, 2), timedOutEntry(30, 2), timedOutEntry(60, 2)),
  };
  const { findings } = await diagnoseTexts(files);
  const missing = [
    { sid: 1, why: "unheard" },
    { sid: 2, why: "timeout" },
  ];
  expect(findings).toMatchObject([{ kind: "no-quorum", looking: [3], missing }]);
});

test.each([
  ["100000000", false],
  ["0", true],
])("running servers that are not members do not count towards a quorum: %s", async (version, isStatic) => {
  const log = (sid: number, ...first: Parameters<typeof logOf>[1][]) =>
    logOf(
      sid,
      ...first,
      [30, "LOOKING"],
      [30, `New election. My id = ${sid}, proposed zxid=0x100000000`],
      ...[30, 45].flatMap((at) => [refusedEntry(at, 1), refusedEntry(at, 2)]),
      [60, "Notification time out: 25600 ms"],
    );
  const { findings } = await diagnoseTexts({
    "zk3.log": log(
      3,
      [0, "LEADING"],
      [1, "Follower sid: 1 : info : zk1:2888:3888:participant"],
      [1, "Follower sid: 2 : info : zk2:2888:3888:participant"],
      [9, `Follower sid: 4 not in the current config ${version}`],
    ),
    "zk4.log": log(4, [9, "FOLLOWING"]),
  });
  const voteless = { sids: [4], isStatic };
  expect(findings.find(({ kind }) => kind === "no-quorum")).toMatchObject({ looking: [3], voteless });
});
