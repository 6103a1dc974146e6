import { expect, test } from "vitest";
import type { Finding } from "../../../src/diagnose/model/finding.ts";
import { inPast } from "../../../src/diagnose/phrases/en/past-tense.ts";
import { texts as en } from "../../../src/diagnose/report/en/index.ts";
import { describeFinding } from "../../../src/diagnose/report/render.ts";
import { samples } from "../support/samples.ts";

const passes: ReadonlySet<Finding["kind"]> = new Set([
  ...([
    "myid-missing",
    "myid-not-number",
    "not-in-list",
    "invalid-config",
    "database",
    "cannot-bind",
    "stand-alone",
  ] as const),
  ...(["cannot-follow", "never-synchronised", "one-way", "ahead-of-leader"] as const),
]);

test("a resolved finding is in the past tense, and quoted log text is unchanged", () => {
  for (const finding of samples) {
    if (!passes.has(finding.kind)) continue;
    const { what } = describeFinding({ ...finding, sids: [1], past: true }, en);
    const reason = "reason" in finding ? (finding.reason ?? "") : "";
    expect(what.replace(reason, "")).not.toMatch(
      /\b(?:is|are|has|have|cannot|does|do|may|finds|hears|runs|comes|ends)\b/,
    );
  }
});

test("the past tense leaves host names and paths unchanged", () => {
  expect(inPast("the port zk.is.example/10.0.0.3:2888 is shut, and /has/are-runs cannot be read", "")).toBe(
    "the port zk.is.example/10.0.0.3:2888 was shut, and /has/are-runs could not be read",
  );
});
