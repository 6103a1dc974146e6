import { describe, expect, test } from "vitest";
import {
  mergeLogsWithFiles,
  mergeRepeats,
  mergeServerTraits,
  quoteStartupComplaint,
} from "../../../../src/real-ensembles/diagnose/engine/merge-findings.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { complete, fileLine, loggedAt, logLine, rulesWith } from "../support/sketches.ts";

const lines = [1, 2, 3, 4].map((line) => fileLine("zoo.cfg", line));
const inFile = complete({ evidence: lines });
const inLog = loggedAt(0, { evidence: [logLine(0), logLine(1)] });
const linesOfBoth = [...lines.slice(0, 3), logLine(0)];

describe("a fault in a log and in a file", () => {
  const rules = rulesWith({ aborted: { isSameFault: () => true }, database: {} });

  test.each([
    [[1], [1], [1]],
    [[], [2], [2]],
    [[1], [], [1]],
    [
      [1, 2],
      [2, 3],
      [1, 2, 3],
    ],
  ])("of the servers %j and %j is one finding about %j", (logSids, fileSids, sids) => {
    expect(
      mergeLogsWithFiles(
        [
          { ...inLog, sids: logSids },
          { ...inFile, sids: fileSids },
        ],
        rules,
      ),
    ).toEqual([{ ...inLog, sids, evidence: linesOfBoth }]);
  });

  test.each<Partial<Finding>>([
    { sids: [2] },
    { kind: "database" },
    { severity: "warning" },
    { first: logLine(9) },
  ])("stays two findings if the second has %j", (difference) => {
    const findings = [inLog, complete(difference)];
    expect(mergeLogsWithFiles(findings, rules)).toEqual(findings);
  });
});

describe("a fact that two inputs show", () => {
  const rules = rulesWith({ aborted: { tags: ["server-trait"] }, database: {} });

  test("quotes at most four lines", () => {
    expect(mergeServerTraits([inLog, inFile], rules)).toEqual([
      { ...inLog, evidence: [...inLog.evidence, lines[0], lines[1]] },
    ]);
  });

  test.each<Partial<Finding>>([{ sids: [] }, { kind: "database" }])("is not merged if both have %j", (shared) => {
    expect(mergeServerTraits([loggedAt(0, shared), complete(shared)], rules)).toHaveLength(2);
  });
});

describe("a repeated failure", () => {
  const rules = rulesWith({ aborted: { tags: ["ensemble-wide"] }, database: {} });

  test("of one server adds up, and quotes one line of each time", () => {
    expect(mergeRepeats([inLog, loggedAt(9, { count: 3 })], rules)).toEqual([
      { ...inLog, count: 4, last: logLine(9), evidence: [logLine(0), logLine(9)] },
    ]);
  });

  test("is not merged if each server may have its own reason", () => {
    const findings = [1, 2].map((sid) => loggedAt(sid, { kind: "database", sids: [sid] }));
    expect(mergeRepeats(findings, rules)).toEqual(findings);
  });
});

test("the logged complaint of a start becomes the fourth line of the only mistake in zoo.cfg", () => {
  const rules = rulesWith({ aborted: { tags: ["config-line", "startup-complaint"] }, database: {} });
  const others = [complete({ kind: "database" }), loggedAt(7)];
  const explained = [loggedAt(5, { kind: "database" }), inFile, inLog];
  expect(quoteStartupComplaint([...others, inFile], explained, rules)).toEqual([
    ...others,
    { ...inFile, evidence: linesOfBoth },
  ]);
});
