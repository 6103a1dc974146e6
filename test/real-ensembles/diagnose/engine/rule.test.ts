import { expect, test } from "vitest";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { complete, fileLine, loggedAt, logLine, rulesWith } from "../support/sketches.ts";

test.each([
  "needsWholeLog",
  "needsOwnLog",
] as const)("%s is false unless declared for the rule or the finding", (need) => {
  const rules = rulesWith({
    paused: {},
    database: { [need]: true },
    aborted: { [need]: ({ count }: Finding) => count > 1 },
  });
  const findings = [
    complete({ kind: "paused" }),
    complete({ kind: "database" }),
    complete({ count: 1 }),
    complete({ count: 2 }),
  ];
  expect(findings.map((finding) => rules[need](finding))).toEqual([false, true, false, true]);
});

test("by default, the next start ends an error, unless a file shows it too", () => {
  const rules = rulesWith({ aborted: {} });
  expect(rules.endings(loggedAt(0))).toEqual(["next-start"]);
  expect(rules.endings(loggedAt(0, { severity: "warning" }))).toEqual([]);
  expect(rules.endings(loggedAt(0, { evidence: [logLine(0), fileLine("myid")] }))).toEqual([]);
});

test.each<[Partial<Finding>, number[], number[]]>([
  [{ kind: "aborted" }, [1], [1]],
  [{ kind: "aborted", severity: "warning" }, [], []],
  [{ kind: "aborted", past: true }, [], []],
  [{ kind: "unreachable", severity: "warning" }, [2], [2]],
  [{ kind: "unreachable", severity: "note" }, [], []],
  [{ kind: "server-down", severity: "note" }, [2], [2]],
  [{ kind: "tls" }, [], [3]],
  [{ kind: "tls", past: true }, [], []],
])("with %j, %j are absent and %j cannot vote", (sketch, absent, cutOff) => {
  const missesS2 = { servers: { absent: () => [2] } };
  const rules = rulesWith({
    aborted: { tags: ["process-down"] },
    unreachable: missesS2,
    "server-down": missesS2,
    tls: { servers: { cutOff: () => [3] } },
  });
  expect(rules.absent(complete(sketch))).toEqual(absent);
  expect(rules.cutOff(complete(sketch))).toEqual(cutOff);
});
