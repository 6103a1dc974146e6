// `testRule` makes the same comparison for each case and sample of a rule. This adds each advice about data.
import { expect } from "vitest";
import { sample, sampleEach } from "../../../support/tiers.ts";
import { withEachDataAdvice } from "../support/check-finding.ts";
import { compareLanguages } from "../support/compare-languages.ts";
import { samples } from "../support/samples.ts";

const kinds = [...new Set(samples.map(({ kind }) => kind))];

sampleEach(kinds)("English and Chinese name the same things in the messages of %s", (kind) => {
  const ofKind = samples.filter((finding) => finding.kind === kind);
  const findings = sample(ofKind, 1).flatMap(withEachDataAdvice);
  expect(findings.flatMap((finding) => compareLanguages(finding))).toEqual([]);
});
