import { describe, expect, test } from "vitest";
import {
  downgradePast,
  markByClosingStatus,
  markByLaterStatus,
  markHistory,
  markOver,
} from "../../../../src/real-ensembles/diagnose/engine/resolved-problems.ts";
import type { Ending } from "../../../../src/real-ensembles/diagnose/engine/rule.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { looks, rejoins, starts, startsWith } from "../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../support/log-builder.ts";
import { day, joins, logOf, slowWrite, works } from "../support/long-logs.ts";
import { complete, type Declared, fileLine, loggedAt, logLine, readFacts, rulesWith } from "../support/sketches.ts";
import { aborts, cannotLoad, ensembleOf, logsOf } from "../support/small-ensembles.ts";
import type { Files } from "../support/test-rule.ts";

/** Such as "error" or "past note". */
async function stateAfter(stage: typeof markOver, finding: Finding, files: Files, rule: Declared): Promise<string> {
  const [left] = stage([finding], await readFacts(files), rulesWith({ [finding.kind]: rule }));
  if (!left) return "gone";
  return left.past ? `past ${left.severity}` : left.severity;
}

const error = loggedAt(10);
const warning = loggedAt(10, { severity: "warning" });
const note = loggedAt(10, { severity: "note" });
const ofBoth = loggedAt(10, { sids: [1, 2] });
const onlyS1 = (...entries: LogEntry[]) =>
  ensembleOf({ 1: [...looks(0, 1), ...entries], 2: [...looks(0, 2), ...cannotLoad(10)] });
const restarted = onlyS1(...startsWith(100, 1, { zxid: "0x0", epoch: 0, leader: 3 }), works(4000));

describe("a declared ending", () => {
  test.each<[Ending, string, Files]>([
    ["service", "past error", restarted],
    ["restart", "past note", restarted],
    ["next-start", "past error", restarted],
    ["fresh-data", "past error", restarted],
    ["election", "past note", onlyS1(starts(100, 1), ...looks(100, 1))],
    ["later-failure", "past note", onlyS1(starts(100, 1), ...cannotLoad(101))],
    ["rejoin", "past note", onlyS1(...rejoins(20, 1, 3))],
    ["calm", "past error", onlyS1(...rejoins(20, 1, 3), works(40))],
    ["late-service", "past error", restarted],
    ["no-repeat", "past error", onlyS1(...looks(100, 1))],
    ["contact", "past error", onlyS1(notificationEntry(20, 2), notificationEntry(20, 3))],
  ])("%s leaves a %s, but only if all servers show it", async (ending, state, files) => {
    expect(await stateAfter(markOver, error, files, { endsBy: [ending] })).toBe(state);
    expect(await stateAfter(markOver, ofBoth, files, { endsBy: [ending] })).toBe("error");
  });

  test.each<[Ending, string, string, Finding]>([
    ["running", "an error", "error", error],
    ["later-status", "an error", "error", error],
    ["closing-status", "an error", "error", error],
    ["silence", "an error", "error", error],
    ["late-service", "an error in the last hour", "error", loggedAt(3000)],
    ["restart", "an error in the seconds before it", "past note", loggedAt(95)],
    ["next-start", "an error in the seconds before it", "error", loggedAt(95)],
    ["service", "a lesser finding", "warning", warning],
    ["restart", "a lesser finding", "past note", warning],
    ["service", "an error without a time", "error", complete({ sids: [3] })],
    ["restart", "an error without an id in its log", "past note", loggedAt(10, { sids: [] })],
    ["restart", "an error without an id elsewhere", "error", loggedAt(10, { sids: [] }, "other.log")],
  ])("%s, after a restart of S1, leaves %s as: %s", async (ending, _, state, finding) => {
    expect(await stateAfter(markOver, finding, restarted, { endsBy: [ending] })).toBe(state);
  });

  test("a rule can say which servers must recover", async () => {
    expect(await stateAfter(markOver, ofBoth, restarted, { servers: { recovered: () => [1] } })).toBe("past error");
  });

  const hearsS2 = onlyS1(notificationEntry(20, 2));
  test.each<[Partial<Finding>, string, Files]>([
    [{ peers: [2] }, "past error", hearsS2],
    [{ peers: [2, 3] }, "error", hearsS2],
    [{ peers: [] }, "past error", restarted],
    [{ peer: null }, "past error", restarted],
  ])("contact is needed with the named peers, or else with all: %j", async (peers, state, files) => {
    expect(await stateAfter(markOver, loggedAt(10, peers), files, { endsBy: ["contact"] })).toBe(state);
  });

  test.each<[string, string, LogEntry[]]>([
    ["shows no state", "past error", [slowWrite(10), slowWrite(101)]],
    ["only looks", "error", [...looks(10, 2), ...looks(101, 2)]],
  ])("service of S1, while S2 %s, leaves: %s", async (_, state, entries) => {
    const files = logsOf({ 1: joins(100), 2: entries });
    expect(await stateAfter(markOver, ofBoth, files, { endsBy: ["service"] })).toBe(state);
    expect(await stateAfter(markOver, loggedAt(10, { sids: [2] }), files, { endsBy: ["service"] })).toBe("error");
  });

  const allJoin = ensembleOf(
    Object.fromEntries([1, 2, 3].map((sid) => [sid, startsWith(100, sid, { zxid: "0x0", epoch: 0, leader: 3 })])),
  );
  test.each<[string, string, Partial<Finding>, Declared]>([
    ["a failed start without an id", "past note", {}, {}],
    ["the failed start of an outsider", "error", { sids: [7] }, {}],
    ["a start that also failed in another folder", "error", { evidence: [logLine(5, "other/a.out")] }, {}],
    ["a failure at run time", "error", {}, { tags: [] }],
    ["a failure that nothing ends", "error", {}, { endsBy: [] }],
  ])("a good start of all members leaves %s as: %s", async (_, state, sketch, rule) => {
    const finding = loggedAt(10, { sids: [], ...sketch }, "a.out");
    expect(await stateAfter(markOver, finding, allJoin, { tags: ["failed-start"], ...rule })).toBe(state);
  });

  const unlisted = aborts(10, "java.lang.RuntimeException: My id 7 not in the peer list");
  const corrected = { "zk1.log": logOf(7, starts(9, 7), ...unlisted) + logOf(1, ...joins(100)) };
  test.each<[string, string, Partial<Finding>]>([
    ["in the last line under the wrong id", "past error", {}],
    ["in its first line and in a file", "past error", { evidence: [logLine(9), fileLine("myid")] }],
    ["before that start", "error", { evidence: [logLine(8)] }],
    ["after that start", "error", { evidence: [logLine(50)] }],
    ["that went on", "error", { last: logLine(50) }],
    ["in another log", "error", { evidence: [logLine(10, "other.log")] }],
    ["of another id", "error", { sids: [8] }],
  ])("a corrected id leaves a problem %s as: %s", async (_, state, sketch) => {
    expect(
      await stateAfter(markOver, loggedAt(10, { sids: [7], ...sketch }), corrected, { endsBy: ["next-start"] }),
    ).toBe(state);
  });
});

describe("long service", () => {
  // S2 is restarted after the problem, and S1 is not.
  const twoDays = logsOf({ 1: [...joins(0), works(2 * day)], 2: [...joins(0, 2), ...joins(100, 2), works(2 * day)] });
  const warningAt = (seconds: number, sketch: Partial<Finding> = {}) =>
    loggedAt(seconds, { severity: "warning", ...sketch });

  test.each<[string, string, Finding, Declared]>([
    ["a warning of more than a day ago", "past warning", warningAt(day - 1), {}],
    ["a warning of just a day ago", "warning", warningAt(day), {}],
    ["a warning that quotes a recent line", "warning", warningAt(10, { evidence: [logLine(day)] }), {}],
    ["a warning that went on for longer", "warning", warningAt(10, { first: logLine(-3 * day) }), {}],
    ["a warning that a file shows too", "warning", warningAt(10, { evidence: [logLine(10), fileLine("myid")] }), {}],
    ["a warning of an unknown server", "warning", loggedAt(10, { severity: "warning", sids: [] }, "other.log"), {}],
    ["a warning that involves an unseen server", "warning", warning, { servers: { involved: () => [4] } }],
    ["a warning about the members", "warning", warningAt(10, { kind: "voter-left" }), {}],
    ["a warning about lost writes", "warning", warning, { endsBy: ["recovery"] }],
    ["a warning about bad data", "warning", warning, { endsBy: ["fresh-data"] }],
    ["a warning that is logged only once", "warning", warningAt(10, { kind: "cannot-bind" }), {}],
    ["a broken link", "warning", warning, { tags: ["link-broken"] }],
    ["a note", "note", note, {}],
    ["an error of the restarted server", "past error", loggedAt(10, { sids: [2] }), {}],
    ["an error of both servers", "error", ofBoth, {}],
  ])("leaves %s as: %s", async (_, state, finding, rule) => {
    expect(await stateAfter(markHistory, finding, twoDays, rule)).toBe(state);
  });

  test("is not needed after more than eight days", async () => {
    const files = logsOf({ 1: [...joins(8 * day), works(8 * day + 10)] });
    expect(await stateAfter(markHistory, warningAt(9), files, {})).toBe("past warning");
    expect(await stateAfter(markHistory, warningAt(10), files, {})).toBe("warning");
  });

  test.each([
    ["past", "past note", "past note"],
    ["warning", "warning", "past note"],
    ["nothing", "gone", "gone"],
  ] as const)("a problem that leaves %s is at first: %s, and days later: %s", async (left, atFirst, later) => {
    const rule = { onceOver: () => left };
    expect(await stateAfter(downgradePast, { ...error, past: true }, restarted, rule)).toBe(atFirst);
    expect(await stateAfter(downgradePast, { ...error, past: true }, twoDays, rule)).toBe(later);
    expect(await stateAfter(downgradePast, { ...note, past: true }, restarted, rule)).toBe("past note");
  });
});

const atLevelWarn = logsOf({ 1: [slowWrite(10), slowWrite(60)], 2: cannotLoad(10) });
test.each<[Ending, string, string, Finding]>([
  ["service", "an error of both servers", "warning", ofBoth],
  ["service", "an error of the server that exited", "error", loggedAt(10, { sids: [2] })],
  ["service", "an error without a time", "error", complete({})],
  ["service", "a note", "note", note],
  ["silence", "an error of the server that logs on", "warning", error],
  ["silence", "an error of both servers", "error", ofBoth],
  ["restart", "an error", "error", error],
])("at level WARN, the ending %s leaves %s as: %s", async (ending, _, state, finding) => {
  expect(await stateAfter(downgradePast, finding, atLevelWarn, { endsBy: [ending] })).toBe(state);
});

describe("a status", () => {
  const status = (host: string, mode: string) => `[root@${host} ~]# zkServer.sh status\nMode: ${mode}\n`;
  const session = {
    "a.txt": `${status("zk2", "leader")}[root@zk1 ~]# zkServer.sh start\nStarting zookeeper ... STARTED\n${status("zk1", "follower")}`,
  };
  const inLines = (...lines: number[]) => complete({ evidence: lines.map((line) => fileLine("a.txt", line)) });

  test.each<[string, string, Finding]>([
    ["above it on its host", "past note", inLines(3, 4)],
    ["also on the host before", "error", inLines(2, 4)],
    ["in its own line", "error", inLines(6)],
    ["also below it", "error", inLines(4, 7)],
    ["in no line", "error", inLines()],
    ["in another file", "error", complete({ evidence: [fileLine("b.txt", 4)] })],
    ["that is a note", "note", { ...inLines(4), severity: "note" }],
  ])("leaves a finding %s as: %s", async (_, state, finding) => {
    expect(await stateAfter(markByLaterStatus, finding, session, { endsBy: ["later-status"] })).toBe(state);
    expect(await stateAfter(markByLaterStatus, finding, session, {})).toBe(finding.severity);
  });

  test.each([
    ["standalone", "past note"],
    ["follower", "error"],
  ])("of an unnamed %s leaves an error above it as: %s", async (mode, state) => {
    const files = {
      "a.txt": `$ zkServer.sh start\nStarting zookeeper ... STARTED\n$ zkServer.sh status\nMode: ${mode}\n`,
    };
    expect(await stateAfter(markByLaterStatus, inLines(2), files, { endsBy: ["later-status"] })).toBe(state);
  });

  const twoUnnamed = { "a.txt": logOf(1, ...cannotLoad(0)) + status("alpha", "leader") + status("beta", "follower") };
  test.each<[string, string, Finding]>([
    ["an error of two servers", "past note", ofBoth],
    ["an error of three servers", "error", loggedAt(10, { sids: [1, 2, 3] })],
    ["a note", "note", note],
  ])("of two unknown hosts below the log leaves %s as: %s", async (_, state, finding) => {
    expect(await stateAfter(markByClosingStatus, finding, twoUnnamed, { endsBy: ["closing-status"] })).toBe(state);
  });
});
