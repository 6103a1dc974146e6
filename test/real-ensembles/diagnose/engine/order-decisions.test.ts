import { expect, test } from "vitest";
import {
  putLastFailedStartFirst,
  putObservedCausesFirst,
  registryOrder,
  reportOrder,
} from "../../../../src/real-ensembles/diagnose/engine/sort-findings.ts";
import type { Finding, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { threeServers } from "../support/case-inputs.ts";
import { complete, fileLine, loggedAt, readFacts, rulesWith } from "../support/sketches.ts";
import { cannotLoad, logsOf } from "../support/small-ensembles.ts";

const facts = await readFacts({
  "a/zoo.cfg": threeServers,
  "b/zoo.cfg": threeServers,
  ...logsOf({ 1: cannotLoad(0), 2: cannotLoad(0) }),
});
const rules = rulesWith({
  aborted: { tags: ["failed-start"] },
  "setting-missing": { fileGroup: "values" },
  "not-in-list": { tags: ["failed-start"] },
  "id-twice": { fileGroup: "values" },
  "members-disagree": {},
  "reconfig-refused": {},
  "two-leaders": { rank: "first" },
  overwritten: { rank: () => "urgent" },
  "out-of-memory": { rank: "host" },
  "no-quorum": { rank: "symptom" },
  "not-serving": { tags: ["symptom-only"] },
  "stopped-outside": { basis: () => "inferred" },
  "ticks-differ": { tags: ["difference"] },
});

test("findings are sorted by danger to data, severity, depth and time", () => {
  const sorted = [
    loggedAt(9, { kind: "two-leaders" }),
    loggedAt(8, { kind: "overwritten" }),
    loggedAt(7, { kind: "out-of-memory" }),
    complete({}),
    loggedAt(5),
    loggedAt(6),
    loggedAt(4, { kind: "no-quorum" }),
    loggedAt(3, { kind: "two-leaders", severity: "warning" }),
    loggedAt(2, { severity: "note" }),
  ];
  expect(sorted.toReversed().sort(reportOrder(sorted, rules))).toEqual(sorted);
});

test.each<[Kind, Kind[]]>([
  ["not-in-list", ["reconfig-refused", "not-in-list", "out-of-memory"]],
  ["members-disagree", ["reconfig-refused", "members-disagree", "out-of-memory"]],
  ["aborted", ["aborted", "out-of-memory", "reconfig-refused"]],
])("a refused reconfig next to the error %s gives the order %j", (kind, kinds) => {
  const findings = [
    loggedAt(9, { kind }),
    loggedAt(0, { kind: "out-of-memory", severity: "warning" }),
    loggedAt(1, { kind: "reconfig-refused", severity: "warning" }),
  ];
  expect(findings.toSorted(reportOrder(findings, rules)).map((finding) => finding.kind)).toEqual(kinds);
});

test("ties are sorted by rule, but by file within a group of rules", () => {
  const inFile = (kind: Kind, folder: string) => complete({ kind, evidence: [fileLine(`${folder}/zoo.cfg`)] });
  const sorted = [
    inFile("aborted", "b"),
    inFile("setting-missing", "a"),
    inFile("id-twice", "a"),
    inFile("setting-missing", "b"),
    inFile("not-in-list", "a"),
  ];
  expect(sorted.toReversed().sort(registryOrder(facts, rules))).toEqual(sorted);
});

test.each<[string, boolean, Finding]>([
  ["6 s later", true, loggedAt(6)],
  ["5 s later, as the process exits", false, loggedAt(5)],
  ["that is a warning", false, loggedAt(6, { severity: "warning" })],
  ["at run time", false, loggedAt(6, { kind: "out-of-memory" })],
  ["of another server", false, loggedAt(6, { sids: [2] })],
  ["under a wrong id", true, loggedAt(6, { kind: "not-in-list", sids: [7] })],
  ["without an id", true, loggedAt(6, { sids: [] })],
  ["without an id, in another server's log", false, loggedAt(6, { sids: [] }, "zk2.log")],
])("a failure %s moves above a failed start: %s", (_, moves, later) => {
  const sorted = [loggedAt(0), later];
  expect(putLastFailedStartFirst(sorted, facts, rules)).toEqual(moves ? sorted.toReversed() : sorted);
});

test.each<[string, string[], Finding]>([
  ["a logged error", ["guess", "difference"], loggedAt(0)],
  ["another server's error", ["difference"], loggedAt(0, { sids: [2] })],
  ["an error in a file", ["guess"], complete({})],
  ["a logged warning", ["guess"], loggedAt(0, { severity: "warning" })],
  ["a warning about a file", [], complete({ severity: "warning" })],
  ["a note", [], loggedAt(0, { severity: "note" })],
  ["an inferred error", [], loggedAt(0, { kind: "stopped-outside" })],
  ["an error that ranks as a symptom", ["difference"], loggedAt(0, { kind: "no-quorum" })],
  ["a symptom without its cause", [], loggedAt(0, { kind: "not-serving" })],
])("%s moves above %j", (_, expected, finding) => {
  const above = {
    guess: complete({ kind: "stopped-outside" }),
    difference: complete({ kind: "ticks-differ" }),
    loggedDifference: loggedAt(0, { kind: "ticks-differ" }),
    mistake: complete({}),
  };
  const passed = Object.entries(above).filter(
    ([, top]) => putObservedCausesFirst([top, finding], rules)[0] === finding,
  );
  expect(passed.map(([name]) => name)).toEqual(expected);
});
