/** Tests that the opening of the short explanation says no more than the trace shows. */
import { expect, test } from "vitest";
import type { Answer } from "../../../src/core/explain/explanation.ts";
import { findAnswerStatements } from "../../../src/core/explain/short/who-leads.ts";
import { timelineOf } from "../../../src/core/timeline/timeline.ts";
import type { ServerResult } from "../../../src/core/trace/format/events.ts";
import { allStart, allVote, type Ensemble, logs, traceOf } from "../views/scripted-trace.ts";
import { voteFor, votes } from "../views/statements.ts";

type NoLeader = Extract<Answer, { kind: "none" }>;

const none: NoLeader = { kind: "none", looking: [], up: [], support: votes(3, 3), best: null, events: [] };
const best = (support = votes(2, 3)) => ({ best: { vote: voteFor(3), supporters: [], support } });
const guessed = { ...votes(2, 3), guessed: "members" } as const;
const tooFew = { support: votes(1, 3) };
const unknown = (why: string) => ({ kind: "leader-unknown", why });
const plain = { kind: "answer" };
const endsAt = (t: number): Ensemble => ({ ...logs, result: { t } });
const endsWith = (...servers: Partial<ServerResult>[]): Ensemble => ({
  ...logs,
  result: { servers: servers as ServerResult[] },
});
const counted = `${allVote}; 100 S3 counts 2,3`;

const statementsOf = (answer: Answer, script: string, ensemble: Ensemble) =>
  findAnswerStatements(answer, timelineOf(traceOf(script, ensemble)));

test.each<[string, Partial<NoLeader>, string, Ensemble, object]>([
  ["the trace is truncated", {}, allVote, { result: null }, unknown("cut")],
  ["a simulation has no votes", {}, "", {}, plain],
  ["logs have only empty votes", {}, "S1 abstains", logs, unknown("no-votes")],
  ["logs have an empty vote among others", {}, `${allStart}; S1 abstains`, logs, plain],
  ["logs lack roles", {}, allVote, { ...logs, logs: { files: [], lacksRoles: true } }, unknown("not-shown")],
  ["logs end before a quorum agrees", { open: true, ...best(votes(1, 3)) }, allVote, logs, unknown("open")],
  ["logs end after a guessed quorum agrees", { open: true, ...best(guessed) }, allVote, logs, unknown("open")],
  ["logs end after a quorum agrees", { open: true, ...best() }, allVote, logs, { candidate: 3, isOverdue: false }],
  ["a simulation ends after a quorum agrees", best(), allVote, {}, plain],
  ["logs end 2 s after the quorum", best(), counted, endsAt(2100), { isOverdue: false }],
  ["logs end later", best(), counted, endsAt(2101), { isOverdue: true }],
  ["the early count was too low", best(), `${allVote}; S3 counts 3`, endsAt(9000), { isOverdue: false }],
  ["the early quorum was a rival's", best(), `${allStart}; S2 counts 1,2`, endsAt(9000), { isOverdue: false }],
  ["the size of a quorum is guessed", { support: guessed }, allVote, logs, { kind: "no-leader" }],
  ["too few servers are up", tooFew, "S1 starts", logs, plain],
  [
    "a leader may be unseen",
    { unseen: true },
    allVote,
    endsWith({ sid: 1, state: "LOOKING" }, { sid: 2, state: "LOOKING", inferred: true }, { sid: 3, state: "DOWN" }),
    { why: "left-out", sids: [1] },
  ],
  [
    "a quorum has no log",
    {},
    "S1 starts",
    { ...endsAt(9000), fields: { 2: { inferred: ["state"] }, 3: { inferred: ["state"] } } },
    { why: "left-out", sids: [1] },
  ],
  ["no log ends as LOOKING", { unseen: true }, allVote, endsWith({ sid: 3, state: "DOWN" }), unknown("not-shown")],
])("the answer without a leader fits the case that %s", (_, fields, script, ensemble, claim) => {
  expect(statementsOf({ ...none, ...fields }, script, ensemble)).toMatchObject([claim]);
});

test("logs without votes do not give the last state of a leader that is in doubt", () => {
  const ensemble = endsWith({ sid: 3, state: "LEADING", inferred: true });
  expect(statementsOf(none, "S3 LEADING heard; S1 LOOKING start", ensemble)).toMatchObject([
    unknown("no-votes"),
    { kind: "last-seen", sids: [1] },
  ]);
});

const leads: Answer = { kind: "unseen", leader: 3, events: [] };

test.each([
  ["a result without a leader", { leader: null }, "without-quorum"],
  ["a result with that leader", {}, "answer"],
  ["no result", null, "answer"],
])("a leader without followers is told as one only if the result agrees, here with %s", (_, result, kind) => {
  expect(statementsOf(leads, `${allVote}; S3 elects 3 2,3`, { ...logs, result })).toMatchObject([{ kind }]);
});

const rival = (sid: number, from: number, to: number, end = "quorum-never") =>
  `${from} S${sid} starts left; S${sid} elects ${sid} 1,2; ${to} S${sid} LOOKING ${end}`;

test.each([
  ["once", rival(2, 0, 100), { sids: [2, 3], ms: 100, isTotal: false, isTimed: true }],
  ["twice", `${rival(2, 0, 100)}; ${rival(2, 200, 250)}`, { ms: 150, isTotal: true, isTimed: true }],
  ["twice, first for an unknown time", `${rival(2, 0, 100, "heard")}; ${rival(2, 200, 250)}`, { isTimed: false }],
  ["in two pairs", `${rival(2, 0, 100)}; ${rival(1, 200, 500)}`, { sids: [1, 3], ms: 300 }],
])("two leaders that meet %s are told once, after the answer", (_, script, claim) => {
  expect(statementsOf(leads, script, { leader: 3 })).toMatchObject([plain, claim]);
});

test("two leaders at the end are told before the answer", () => {
  const statements = statementsOf(leads, "S2 starts left; S2 elects 2 1,2", { leader: 3, result: { t: 500 } });
  expect(statements).toMatchObject([{ kind: "two-leaders", isOver: false }, plain]);
});
