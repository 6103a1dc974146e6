/** Tests how the statements of the short explanation become the labelled items of "What happened". */
import { expect, test } from "vitest";
import type { StepClaim, StepStatement } from "../../../src/core/explain/short/statements.ts";
import { renderStepItems } from "../../../src/core/views/explain-short/what-happened.ts";
import { at, claims, contextOf, voteFor, votes } from "./statements.ts";

const { looking, elected, follows, changed, step, members, twoLeaders } = claims;

const itemsOf = (...statements: StepStatement[]) => renderStepItems(statements, contextOf({}));

const size: StepClaim = { kind: "quorum-size", support: votes(0, 3) };
const waited: StepClaim = { kind: "waited", sid: 3, ms: 200 };
const serves: StepClaim = { kind: "serves", leader: 3, afterMs: undefined };
const takesOver: StepClaim = { kind: "takes-over", leader: 2 };
const noQuorum: StepClaim = { kind: "no-quorum", sids: [1], support: votes(1, 3) };
const keepsQuorum: StepClaim = { kind: "keeps-quorum", leader: 3, support: votes(2, 3) };

test.each([
  ["the size of a quorum after the first votes", 1, looking({}), size],
  ["a handover after a change of members", 1, members({}), takesOver],
  ["a handover after anything else", 2, follows({}), takesOver],
  ["an election after its wait", 1, waited, elected({})],
  ["an election without its wait", 2, changed({}), elected({})],
  ["too few votes after the first votes", 1, looking({}), noQuorum],
  ["too few votes after the size of a quorum", 1, size, noQuorum],
  ["too few votes after a changed vote", 1, changed({}), noQuorum],
  ["too few votes after a decision", 2, follows({}), noQuorum],
  ["a kept quorum after its step", 1, step({ fail: [1] }, 3), keepsQuorum],
  ["a server after the step that starts it", 1, step({ start: [1] }), looking({})],
  ["a server after the step that restarts it", 1, step({ restart: [1] }), looking({ reason: "restart" })],
  ["one server after a step that starts two", 2, step({ start: [1, 2] }), looking({})],
  ["a running server after a step that starts another", 2, step({ start: [2] }), looking({ from: "FOLLOWING" })],
  ["a server after a start in which others have failed", 2, step({ start: [1], failed: [2] }), looking({})],
  ["a server after a step that starts none", 2, step({ fail: [2] }), looking({})],
])("%s makes %i items", (_, count, first, second) => {
  expect(itemsOf(at(first), at(second))).toHaveLength(count);
});

test("statements of different steps, or a start that comes after its step, do not share an item", () => {
  expect(itemsOf(at(waited), at(elected({}), 0, { step: 2 }))).toHaveLength(2);
  expect(itemsOf(at(step({ start: [1] })), at(looking({}), 5))).toHaveLength(2);
});

test("an item lasts until its last event, but not as long as a state holds", () => {
  const labelOf = (...statements: StepStatement[]) => itemsOf(...statements)[0]?.label;
  expect(labelOf(at(looking({}), 2), at(size, 7))).toBe("2-7 ms");
  expect(labelOf(at(looking({}), 2, { until: { t: 9 } }), at(size, 7))).toBe("2-9 ms");
  expect(labelOf(at(looking({}), 2), at(noQuorum, 7))).toBe("2 ms");
});

test("a rule is explained only the first time", () => {
  const joins: StepClaim = { kind: "joins", sids: [1], leader: 3, observes: false };
  const twice = [joins, waited, elected({}), twoLeaders({}), keepsQuorum].map((claim) => at(claim));
  const text = String(itemsOf(...twice, ...twice).map((item) => item.text));
  for (const rule of ["is not replaced", "no better vote", "Only one leader"]) expect(text.split(rule)).toHaveLength(2);
  expect(text.split("is elected")).toHaveLength(3);
});

test.each([
  ["a leader that steps down", true, false, [looking({ from: "LEADING" })]],
  ["a follower that becomes LOOKING", false, false, [looking({ from: "FOLLOWING" })]],
  ["an election", true, true, [elected({})]],
  ["an election with its wait", true, true, [waited, elected({})]],
  ["a leader that serves", true, false, [serves]],
  ["a changed vote", false, false, [changed({})]],
  ["a handover with its change of members", true, false, [members({}), takesOver]],
])("the item of %s is major: %s, and is an election: %s", (_, isMajor, isElection, some) => {
  expect(itemsOf(...some.map((claim) => at(claim)))).toMatchObject([{ isMajor, isElection, namesSnapshot: false }]);
});

const ownVotes = (count: number) => Array.from({ length: count }, (_, index) => voteFor(index + 1, 4n));

test.each([
  ["five listed votes", looking({ votes: ownVotes(5) }), [4n, 4n, 4n, 4n, 4n]],
  ["six votes, which are not listed", looking({ votes: ownVotes(6) }), []],
  ["a vote that wins by its zxid", changed({}), [8n, 7n]],
  ["a vote that wins by its epoch", changed({ rule: "peerEpoch" }), [8n]],
  ["a server that cannot start", { kind: "cannot-start", sid: 1, zxid: 5n }, [5n]],
  ["writes", { kind: "open", sids: [1], ranges: [[5n, 6n]] }, [5n, 6n]],
  ["an election", elected({}), []],
] as const)("the item of %s lists exactly the zxids that it names", (_, claim, zxids) => {
  expect(itemsOf(at(claim))[0]?.zxids).toEqual(zxids);
});

test("with several steps, a label is the step's number, or the time since the step began", () => {
  const inStep2 = { step: 2 };
  const statements = [at(step({ fail: [1] }), 500, inStep2), at(follows({}), 520, inStep2)];
  expect(renderStepItems(statements, contextOf({ stepTimes: [0, 500] }))).toMatchObject([
    { label: "step 2", isOffset: false },
    { label: "+20 ms", isOffset: true },
  ]);
  expect(itemsOf(at(follows({}), 20))).toMatchObject([{ label: "20 ms", isOffset: false }]);
});

const ofLogs = contextOf({ source: "log", stepTimes: [] });
const timeOf = (t: number) => ({ t, at: `2026-11-22 ${new Date(36_000_000 + t).toISOString().slice(11, 23)}` });
const logged = (from: number, to = from) => at(follows({}), from, { ...timeOf(from), step: 0, until: timeOf(to) });

test("in logs, a label counts from the last time of day for up to 5 s", () => {
  const items = renderStepItems([logged(1000), logged(6000), logged(6001), logged(6021)], ofLogs);
  expect(items.map(({ label, isOffset }) => [label, isOffset])).toEqual([
    ["10:00:01", false],
    ["+5 s", true],
    ["10:00:06", false],
    ["+20 ms", true],
  ]);
});

test.each([
  [logged(500, 1499), "10:00:00"],
  [logged(500, 1500), "10:00:00-10:00:01"],
  [{ ...logged(0), at: "10:00", until: { t: 2000, at: "10:00" } }, "10:00"],
])("in logs, a label has an end only if that is a second later and looks different: %#", (statement, label) => {
  expect(renderStepItems([statement], ofLogs)[0]?.label).toBe(label);
});

test("two leaders in logs are a reason to run diagnose", () => {
  expect(renderStepItems([at(twoLeaders({}))], ofLogs)[0]?.text).toContain("Run zk-elect diagnose");
});

test("only in logs does the sentence on a snapshot also explain its zxid", () => {
  const snapshot = at({ kind: "snapshot-zxid", sids: [1], leader: 3, zxid: 0x200000000n });
  const { electionTable } = ofLogs;
  expect(itemsOf(snapshot)).toMatchObject([{ text: electionTable.gotSnapshot("2:0", [1], 3), namesSnapshot: true }]);
  expect(renderStepItems([snapshot], ofLogs)[0]?.text).toBe(electionTable.fromSnapshot("2:0", [1], 3));
});

test("an outage shares the item of the leader that ends it, or of any event at the same time", () => {
  const outage = { kind: "outage", outage: { began: 0, ended: 9, leader: 3 }, isResumed: false } as StepClaim;
  expect(itemsOf(at(serves, 8), at(outage, 9))).toHaveLength(1);
  expect(itemsOf(at(follows({}), 9), at(outage, 9))).toHaveLength(1);
  expect(itemsOf(at(follows({}), 8), at(outage, 9))).toHaveLength(2);
});

test("a statement that has nothing new to say gets no item", () => {
  expect(itemsOf(at(keepsQuorum), at(keepsQuorum, 0, { step: 2 }))).toHaveLength(1);
});

test("a later election has its own item, although its wait is not told again", () => {
  const election = [at(waited), at(elected({}))];
  expect(itemsOf(...election, at(serves), ...election).map(({ isElection }) => isElection)).toEqual([
    true,
    false,
    true,
  ]);
});
