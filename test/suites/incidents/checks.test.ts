/** Tests the grader itself, by changing the program's findings before it sees them. */
import { expect, test } from "vitest";
import { diagnose } from "../../../src/index.ts";
import { grade } from "./checks.mjs";
import { readRun } from "./degrade.mjs";

test.each([
  ["data-lost", "error", false],
  ["overwritten", "warning", false],
  ["data-lost", "note", true],
  ["server-down", "error", true],
  ["even-ensemble", "warning", true],
  ["a-new-kind", "error", true],
])("if every finding has the kind %s and the severity %s, lost writes are missed: %s", async (kind, severity, isMissed) => {
  const relabel = async (files: Record<string, string>) => {
    const diagnosis = JSON.parse(await diagnose(files, { format: "json" }));
    const findings = diagnosis.findings.map((finding: object) => ({ ...finding, kind, severity }));
    return JSON.stringify({ ...diagnosis, findings });
  };
  const faults = await grade(readRun("fixtures/incidents/13-wipe-with-loss"), "aged", { diagnose: relabel });
  const checks = faults?.map(([, check]) => check);
  expect(checks).not.toContain("no-answer");
  expect(checks?.includes("lost-writes")).toBe(isMissed);
});
