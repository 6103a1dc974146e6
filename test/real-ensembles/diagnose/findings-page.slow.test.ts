/** Generates docs/findings.md from the rules and their test cases. `npm run golden` rewrites the page. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, TestRunner, test, vi } from "vitest";
import { findingKinds } from "../../../src/real-ensembles/diagnose/model/finding-kinds.ts";
import { isUpdating, root } from "../../support/manual.ts";
import { contains, testFiles } from "../../support/tier-files.ts";
import { renderFindingsPage, type Sample } from "./support/findings-page.ts";
import type { testRule } from "./support/test-rule.ts";

const samples = vi.hoisted(() => new Map<string, Sample>());

vi.mock("./support/test-rule.ts", async (importOriginal) => {
  const keepFirstCase: typeof testRule = (kind, { invalid: [first] }) => {
    if (first) samples.set(kind, first);
  };
  return { ...(await importOriginal<object>()), testRule: keepFirstCase };
});

const ofRules = testFiles.filter((file) => file.includes("/diagnose/rules/") && contains(file, /^testRule\(/m));
for (const file of ofRules) await import(join(root, file));
// Importing a test file also declares its other tests, which must not run a second time.
TestRunner.getCurrentSuite().clear();

test("docs/findings.md is generated from the rules, and has a sample of each kind", async () => {
  const file = join(root, "docs/findings.md");
  const page = await renderFindingsPage(samples);
  if (isUpdating) writeFileSync(file, page);
  expect(readFileSync(file, "utf8")).toBe(page);
  const sections = page.matchAll(/^### `([\w-]+)`\n[^#]*?^```text\n[^`]/gm);
  expect(Array.from(sections, ([, kind]) => kind).sort()).toEqual(findingKinds.toSorted());
});
