/** Invented findings, to test one stage of the diagnosis. The facts still come from files. */
import { expect, vi } from "vitest";
import type { Facts } from "../../../../src/real-ensembles/diagnose/facts/facts.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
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
