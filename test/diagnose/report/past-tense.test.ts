import { expect, test } from "vitest";
import { inPast } from "../../../src/diagnose/messages/phrases.en.ts";
import { texts as en } from "../../../src/diagnose/report/messages.en.ts";
import { describeFinding } from "../../../src/diagnose/report/render-report.ts";
import { rules } from "../../../src/diagnose/rules/index.ts";
import { samples } from "../support/samples.ts";

/** Nouns and other words that look like verbs in the third person. */
const notVerbs =
  `was its as address addresses clients comments connections elections files followers groups ids lines logs
  names observers peers ports replies rounds servers snapshots success ticks times transactions values votes`.split(
    /\s+/,
  );

test("the heading of every finding that can be resolved has no verb in the present tense", () => {
  const presentWords = samples
    .filter((finding) => rules.of(finding).recovery)
    .flatMap((finding) => {
      const { what } = describeFinding({ ...finding, past: true }, en);
      const reason = "reason" in finding ? (finding.reason ?? "") : "";
      return what.replace(reason, "").match(/(?<= )(?:[a-z]+s|are|have|cannot|can|do|may)(?=[ ,.:])/g) ?? [];
    });
  expect([...new Set(presentWords)].filter((word) => !notVerbs.includes(word))).toEqual([]);
});

test("a resolved finding converts every verb of its heading, but not infinitives or quoted log text", () => {
  expect(inPast("S1 cannot reach S2: the connection times out, although S2 is running.", "")).toBe(
    "S1 could not reach S2: the connection timed out, although S2 was running.",
  );
  expect(inPast("S1 cannot run: disk is full.", "disk is full")).toBe("S1 could not run: disk is full.");
});

test("the past tense leaves host names and paths unchanged", () => {
  expect(inPast("the port zk.is.example/10.0.0.3:2888 is shut, and /has/are-runs cannot be read", "")).toBe(
    "the port zk.is.example/10.0.0.3:2888 was shut, and /has/are-runs could not be read",
  );
});
