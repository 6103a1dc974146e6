/** Findings and rules that are written by hand, to test one stage of the diagnosis. The facts still come from files. */
import { expect, vi } from "vitest";
import { type AnyRule, RuleSet } from "../../../../src/real-ensembles/diagnose/engine/rule.ts";
import type { Facts } from "../../../../src/real-ensembles/diagnose/facts/facts.ts";
import type { Evidence, Finding, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { databaseRule } from "../../../../src/real-ensembles/diagnose/rules/storage/database-fails-to-load.ts";
import { diagnoseFiles, type Files } from "./test-rule.ts";

/** Only the fields that the decision reads. By default, it is an error about S1. */
export type Sketch = Partial<Finding> & Pick<Finding, "kind">;

export function complete(sketch: Partial<Finding>): Finding {
  return {
    kind: "aborted",
    severity: "error",
    sids: [1],
    evidence: [],
    first: null,
    last: null,
    count: 1,
    ...sketch,
  } as Finding;
}

export function fileLine(file: string, line = 1): Evidence {
  return { file, line, at: null, ms: null, text: "" };
}

/** The seconds count as in long-logs.ts. */
export function logLine(seconds: number, file = "zk1.log"): Evidence {
  return { ...fileLine(file, seconds + 1), ms: Date.UTC(2026, 0, 5) + seconds * 1000 };
}

export function loggedAt(seconds: number, sketch: Partial<Finding> = {}, file = "zk1.log"): Finding {
  const line = logLine(seconds, file);
  return complete({ evidence: [line], first: line, last: line, ...sketch });
}

export type Declared = Partial<AnyRule>;

/** A rule for each given kind, which declares only what is given. */
export function rulesWith(declared: Partial<Record<Kind, Declared>>): RuleSet {
  const entries = Object.entries(declared).map(([kind, rule]) => [
    kind,
    { kind, basis: "observed", severities: ["error", "warning"], ...rule },
  ]);
  return new RuleSet(Object.fromEntries(entries));
}

const factsByInput = new WeakMap<Files, Facts>();

export async function readFacts(files: Files): Promise<Facts> {
  const known = factsByInput.get(files);
  if (known) return known;
  const check = vi.spyOn(databaseRule, "check");
  await diagnoseFiles(files);
  const [facts] = check.mock.lastCall ?? [];
  check.mockRestore();
  if (!facts) expect.fail("no rule was run");
  factsByInput.set(files, facts);
  return facts;
}
