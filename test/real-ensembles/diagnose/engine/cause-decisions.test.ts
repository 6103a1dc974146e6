import { describe, expect, test } from "vitest";
import {
  putOutageCausesFirst,
  revealOutage,
  separateCausesFromEffects,
} from "../../../../src/real-ensembles/diagnose/engine/causes.ts";
import type { Cause, CauseContext, RuleSet } from "../../../../src/real-ensembles/diagnose/engine/rule.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { complete, type Declared, loggedAt, readFacts, rulesWith } from "../support/sketches.ts";
import { ensembleOf } from "../support/small-ensembles.ts";

const ensemble = { leader: null, servers: (await readFacts(ensembleOf({}))).servers };
const because = "the test says so";
const causedBy = (condition: Partial<Cause<Finding>>): Declared => ({
  causedBy: [{ anyOf: "all", because, ...condition } as Cause<Finding>],
});
const isHidden = (effect: Finding, causes: Finding[], rules: RuleSet) =>
  separateCausesFromEffects([effect, ...causes], ensemble, rules).explained.includes(effect);

const error = loggedAt(0);
const warning = loggedAt(0, { severity: "warning" });
const over = loggedAt(0, { past: true });
const outage = loggedAt(0, { kind: "not-serving", sids: [1, 2] });

test.each<[string, boolean, Finding, Finding]>([
  ["a warning explains an error", true, warning, outage],
  ["a note explains an error", false, complete({ severity: "note" }), outage],
  ["the newest data explains an error", false, complete({ kind: "newest-data" }), outage],
  ["a loopback error explains an error", true, complete({ kind: "loopback" }), outage],
  ["a loopback warning explains an error", false, complete({ kind: "loopback", severity: "warning" }), outage],
  [
    "an unlisted loopback explains an error",
    true,
    complete({ kind: "loopback", severity: "warning", unlisted: true }),
    outage,
  ],
  ["a past error explains a lasting one", false, over, outage],
  ["a past error explains another", true, over, { ...outage, past: true }],
  ["a past error explains a warning 10 s later", true, over, loggedAt(10, { kind: "paused", severity: "warning" })],
  ["a past error explains a warning 11 s later", false, over, loggedAt(11, { kind: "paused", severity: "warning" })],
  ["a past error explains a warning without a time", false, over, complete({ kind: "paused", severity: "warning" })],
  ["a past error explains a loop of its time", true, over, loggedAt(0, { kind: "repeated-elections" })],
])("%s: %s", (_, expected, cause, effect) => {
  expect(isHidden(effect, [cause], rulesWith({ [cause.kind]: {}, [effect.kind]: causedBy({}) }))).toBe(expected);
});

describe("a rule's declaration", () => {
  const forAll = ({ sids }: Finding) => sids;
  const ifContext = (holds: (context: CauseContext) => boolean) =>
    causedBy({ when: (_effect, _cause, context) => holds(context) });
  const ifCutOff = ifContext(({ cutOff }) => cutOff.has(1));
  const noQuorum = complete({ kind: "no-quorum" });
  const ofS2 = complete({ sids: [2] });

  test.each<[string, Declared, Finding[], Finding[]]>([
    ["a kind", causedBy({ kind: "aborted" }), [error], [noQuorum]],
    ["a tag", causedBy({ anyOf: ["process-down"] }), [error], [noQuorum]],
    ["only errors", causedBy({ errorsOnly: true }), [error], [warning]],
    ["a cause for each server", causedBy({ forAll }), [error, ofS2], [error]],
    ["a cause that covers all servers", causedBy({ forAll, covers: () => [1, 2] }), [error], []],
    ["an exception", { ...causedBy({}), ignoresAsCause: (_, other) => other === ofS2 }, [error], [ofS2]],
    ["a server that an error cuts off", ifCutOff, [error], [warning, noQuorum, ofS2]],
    ["two other findings", ifContext(({ others }) => others.length === 2), [error, ofS2], [error]],
    [
      "a cause that is itself explained",
      ifContext(({ isExplained }) => isExplained(noQuorum)),
      [noQuorum, error],
      [noQuorum],
    ],
  ])("can ask for %s", (_, declared, enough, notEnough) => {
    const servers = { cutOff: forAll };
    const rules = rulesWith({
      "not-serving": declared,
      aborted: { tags: ["process-down"], servers },
      "no-quorum": { ...causedBy({ anyOf: ["aborted", "no-quorum"] }), servers },
    });
    expect(isHidden(outage, enough, rules)).toBe(true);
    expect(isHidden(outage, notEnough, rules)).toBe(false);
  });

  test("of a cause for each server does not hide a finding that names none", () => {
    const rules = rulesWith({ "not-serving": causedBy({ forAll }), aborted: {} });
    expect(isHidden({ ...outage, sids: [] }, [error], rules)).toBe(false);
  });

  test("of symptoms hides only those kinds, under their conditions", () => {
    const explains: Declared["explains"] = [
      { kinds: ["not-serving"], because },
      { kinds: ["paused"], because, when: ({ sids }) => sids.includes(2) },
    ];
    const rules = rulesWith({ aborted: { explains }, "not-serving": {}, paused: {}, "no-quorum": {} });
    const kept = [error, noQuorum, complete({ kind: "paused" })];
    const hidden = [outage, complete({ kind: "paused", sids: [2] })];
    expect(separateCausesFromEffects([...hidden, ...kept], ensemble, rules)).toEqual({
      causes: kept,
      explained: hidden,
    });
  });
});

describe("an outage that a warning explains", () => {
  const rules = rulesWith({
    aborted: {},
    paused: {},
    "not-serving": {
      tags: ["no-service"],
      ...causedBy({
        kind: "aborted",
        when: (effect, cause, { involves }) => involves(cause, effect.sids),
      } as Cause<Finding>),
    },
  });
  const isError = ({ severity }: Finding) => severity === "error";
  const unrelated = loggedAt(5, { severity: "warning", sids: [3] });
  const linked = { causes: [warning, outage], explained: [], outageCauses: [warning] };

  test("is reported, unlike the other symptoms", () => {
    const symptoms = [complete({ kind: "paused" }), complete({ kind: "not-serving", severity: "warning" })];
    const outages = [outage, { ...outage, sids: [4] }];
    const causes = [warning, unrelated];
    expect(revealOutage({ causes, explained: [...symptoms, ...outages] }, isError, ensemble, rules)).toEqual({
      causes: [...causes, ...outages],
      explained: symptoms,
      outageCauses: [warning],
    });
  });

  test.each([
    ["a leader", 3, [warning]],
    ["another error", null, [warning, error]],
  ])("stays hidden if there is %s", (_, leader, causes) => {
    const given = { causes, explained: [outage] };
    expect(revealOutage(given, isError, { ...ensemble, leader }, rules)).toEqual(given);
  });

  test.each<[string, Finding]>([
    ["another warning of the same kind", unrelated],
    [
      "another kind of warning about the same line",
      complete({ kind: "paused", severity: "warning", first: warning.first }),
    ],
    ["a cause that has become a note", { ...warning, severity: "note" }],
  ])("comes after that warning, but before %s", (_, other) => {
    expect(putOutageCausesFirst([outage, other, warning], linked, rules)).toEqual([warning, outage, other]);
  });

  test("comes after both of its causes", () => {
    const outageCauses = [warning, unrelated];
    expect(putOutageCausesFirst([outage, ...outageCauses], { ...linked, outageCauses }, rules)).toEqual([
      ...outageCauses,
      outage,
    ]);
  });

  test.each<[string, Finding[]]>([
    ["another error is at the top", [error, outage, warning]],
    ["it is no longer an error", [{ ...outage, severity: "warning" }, warning]],
  ])("keeps its place if %s", (_, sorted) => {
    expect(putOutageCausesFirst(sorted, linked, rules)).toEqual(sorted);
  });
});
