/** Tests which rows a trace leads to. Cases that stand together differ in one fact. */
import { expect, test } from "vitest";
import { allStart, allVote, type Ensemble, logs } from "../../scripted-trace.ts";
import {
  allDecide,
  type Case,
  five,
  kindsOf,
  led,
  rejoins,
  rowsOf,
  split,
  stepsOf,
  twoVote,
  wait,
  wins,
  write,
} from "./scripts.ts";

const ledLogs: Ensemble = { ...logs, ...led };
const withObserver: Ensemble = { servers: 4, fields: { 4: { role: "observer" } } };
const round = (number: number) => `{"round":${number}}`;

test.each<Case<string>>([
  ["servers start 1 s apart", "S1 starts; 1000 S2 starts", {}, "looking"],
  ["they start further apart", "S1 starts; 1001 S2 starts", {}, "looking looking"],
  ["a server votes 1 s after a round", `${twoVote}; 1000 S3 starts`, {}, "looking round first-votes"],
  ["it votes later", `${twoVote}; 1001 S3 starts`, {}, "looking round looking"],
  ["one of two late servers gave up", `${twoVote}; S3 starts sync-timeout; S4 starts`, five, "looking round looking"],
  ["a server begins a new election", `${twoVote}; S1 starts left`, {}, "looking round looking"],
  ["it starts after a decision", `${twoVote}; S1 elects 2 1,2; S3 starts`, {}, "looking round joined looking"],
  ["a late observer comes last", `${twoVote}; S4 starts`, withObserver, "looking round looking"],
  ["a row follows it", `${twoVote}; S4 starts; S2 elects 2 1,2`, withObserver, "looking round elected"],
  ["a vote changes back", `${allStart}; S1 votes 3; S1 votes 1`, {}, "looking"],
  ["a vote is repeated between two others", `${twoVote}; S1 votes 2 ${round(3)}; S2 votes 3`, {}, "looking round"],
  ["rounds follow each other", `${allStart}; S1 votes 2; S1 votes 3 ${round(3)}`, {}, "looking round round"],
  ["a round is skipped", `${allStart}; S1 votes 2; S1 votes 3 ${round(4)}`, {}, "looking round next-round"],
  ["rounds are mixed", `${allStart}; S1 votes 2 ${round(3)}; S2 votes 3`, {}, "looking votes"],
  ["rounds are out of order", `${allStart}; S1 votes 2 ${round(3)}; 2000 S2 votes 3`, {}, "looking votes votes"],
  ["a round takes two rows", `${allStart}; S1 votes 2; 2000 S2 votes 3`, {}, "looking votes round"],
  ["a replaced vote elects", `${allStart}; S1 votes 2; S1 votes 3; S2 elects 2 1,2`, {}, "looking votes round elected"],
  ["it is not counted", `${allStart}; S1 votes 2; S1 votes 3; S2 elects 2 2,3`, {}, "looking round elected"],
  ["it is only reported", `${allStart}; S1 votes 2; S1 votes 3; S2 joins 2 1,2`, {}, "looking round elected"],
  [
    "only a later follower counts it",
    `${allStart}; S1 votes 2; S1 votes 3; S2 elects 2 2,3; S3 elects 2 1,2`,
    {},
    "looking round elected",
  ],
  [
    "the leader counts it after a follower",
    `${allStart}; S1 votes 2; S1 votes 3; S3 elects 2 2,3; S2 elects 2 1,2`,
    {},
    "looking votes round elected",
  ],
  ["only one server runs at first", "S1 starts", { fields: { 2: { state: "LOOKING" } } }, "first looking"],
  ["a vote changes in the next step", `${wait}; ${allStart}; ${wait}; S1 votes 2`, {}, "step step next-round"],
  ["two leaders decide at once", `${allStart}; S2 elects 2 1,2; ${wins}`, {}, "looking elected elected"],
  ["their decisions are missing", `${allStart}; S2 LEADING elected; S3 LEADING joined`, {}, "looking elected elected"],
  ["a follower decides after its leader", `${allStart}; ${allDecide}`, {}, "looking elected"],
  ["a leader is only heard of", `${allStart}; S3 LEADING heard`, logs, "looking states"],
  ["its votes are known", `S1 starts; S1 elects 3 1,3; S3 LEADING heard {"inferred":true}`, logs, "looking elected"],
  ["an election begins 1 s after a crash", "S3 DOWN crash; 1000 S1 starts left", led, "first looking"],
  ["it begins later", "S3 DOWN crash; 1001 S1 starts left", led, "first states looking"],
  ["a decision follows a crash", `${allStart}; S1 DOWN crash; ${wins}`, {}, "looking states elected"],
  ["a follower first appears", "S1 starts; 5000 S2 FOLLOWING heard", {}, "looking"],
  ["it appears first of all", "S2 FOLLOWING heard", {}, "states"],
  ["a leader first appears", "S1 starts; S2 LEADING heard", {}, "looking states"],
  ["a stopped follower appears again", "S1 DOWN exited; S1 FOLLOWING heard", led, "first states states"],
  ["a role changes 1 s after the members", "members 1,2; 1000 S3 OBSERVING reconfigured", ledLogs, "first members"],
  ["it changes later", "members 1,2; 1001 S3 OBSERVING reconfigured", ledLogs, "first members states"],
  ["the members change twice", "members 1,2; members 1,2,3", ledLogs, "first members members"],
  ["a server reacts 100 ms after a step", `${wait}; 100 S1 starts`, {}, "step"],
  ["it reacts later", `${wait}; 101 S1 starts`, {}, "step looking"],
  ["a waiting server joins", `${wait}; S1 starts left; ${wait}; S1 joins 3`, led, "first step step"],
  ["it joins after a split", `${wait}; S1 starts left; ${split}; S1 joins 3`, led, "first step step joined"],
  ["it decides by votes", `${wait}; S1 starts left; ${wait}; S1 elects 3 1,3`, led, "first step step joined"],
  ["a leader is told that it leads", `${wait}; S3 starts left; ${wait}; S3 joins 3`, led, "first step step elected"],
  ["a server reacts to a refused write", `${write}; S1 starts`, {}, "step looking"],
  ["logs end without a decision", allVote, logs, "looking round nobody"],
  ["they end after a follower's decision", `${allVote}; S1 elects 3 1,3`, logs, "looking round joined"],
  ["they end after a stop", `${allVote}; S1 DOWN exited`, logs, "looking round states"],
  ["they end while a leader serves", "S1 starts left", ledLogs, "first looking"],
  ["they end after the leader's stop", "S1 starts left; S3 DOWN exited", ledLogs, "first looking states nobody"],
])("the rows fit the case that %s", (_, script, ensemble, kinds) => {
  expect(kindsOf(rowsOf(script, ensemble))).toBe(kinds);
});

const refusal = (isLeaderless: boolean) => ({ refusal: { isLeaderless } });

test.each<Case<object>>([
  ["servers choose one leader", `${allStart}; S1 elects 3 1,3; S2 joins 3`, {}, { leader: 3, isJoin: false }],
  ["they choose two", `${allStart}; S1 joins 3; S2 joins 1`, {}, { leader: undefined, isJoin: true }],
  ["a server is ahead", "S1 starts leader-behind; S2 starts left", led, { ahead: [1], givingUp: [] }],
  ["a server gives up", "S1 starts left; S2 starts sync-timeout", led, { ahead: [], givingUp: [2] }],
  ["a write finds no leader", `${write}; settled`, {}, refusal(true)],
  ["the leader is lost after a write", `${write}; settled`, led, refusal(false)],
  ["a leader comes after a write", `${write}; settled 3`, {}, refusal(false)],
  ["a truncated trace ends after the write's step", `${write}; settled`, { result: null }, refusal(true)],
  ["logs end right after the votes", allVote, logs, { isOpen: true }],
  ["they go on for long", allVote, { ...logs, result: { t: 9000 } }, { isOpen: false }],
  ["a new epoch comes with a vote", `${allStart}; S1 votes 2 {"by":"electionEpoch"}`, {}, { newElectionEpoch: 1 }],
  ["it comes before it", `${allStart}; S1 votes 1 {"by":"electionEpoch"}; S1 votes 2`, {}, { newElectionEpoch: 1 }],
  [
    "it came before the row above",
    `${allStart}; S1 votes 1 {"by":"electionEpoch"}; S1 starts left; S1 votes 2`,
    {},
    { newElectionEpoch: undefined },
  ],
])("the last row has the right cause if %s", (_, script, ensemble, cause) => {
  expect(rowsOf(script, ensemble).at(-1)?.cause).toMatchObject(cause);
});

test.each<Case<boolean>>([
  ["the trace ends with a result", write, {}, true],
  ["it is truncated in that step", write, { result: null }, false],
  ["it is truncated in a later step", `${write}; ${wait}`, { result: null }, true],
])("a write without a proposal is refused only if its step is complete: %s", (_, script, ensemble, isRefused) => {
  expect("refusal" in (rowsOf(script, ensemble)[0]?.cause ?? {})).toBe(isRefused);
});

test.each<Case<boolean>>([
  ["there is no leader", "S1 starts", {}, true],
  ["a leader serves", "S1 starts left", led, false],
  ["a vote changes although a leader serves", "S1 starts left; S1 votes 2", led, true],
  ["the server only joins", "S1 starts; S1 joins 3", {}, false],
  ["the server is elected although a leader serves", "S1 starts left; S1 elects 1 1,2", led, true],
  ["only an observer is LOOKING", "S4 starts", withObserver, false],
])("first votes are a round only if they may elect a leader: %s", (_, script, ensemble, isRound) => {
  const row = rowsOf(script, ensemble).find(({ cause }) => cause.kind === "looking");
  expect(row?.isFirstRound === true).toBe(isRound);
});

test("each election of a log has exactly its own rows", () => {
  const steps = stepsOf(`S2 DOWN crash; 5000 ${rejoins}; 9000 ${rejoins}`, ledLogs);
  expect(steps.map(({ rows }) => kindsOf(rows))).toEqual(["first states looking joined", "looking joined"]);
  expect(steps.map(({ segment }) => segment.from)).toEqual([0, 5]);
});

test.each<Case<string | undefined>>([
  ["it has its candidate's data", allVote, {}, undefined],
  ["it has another zxid", `${allStart}; S1 votes 3 8`, {}, "zxid"],
  ["logs show that", `${allStart}; S1 votes 3 8`, logs, undefined],
])(
  "an adopted vote is outdated only in a simulation in which its candidate has moved on: %s",
  (_, script, ensemble, field) => {
    expect(rowsOf(script, ensemble)[1]?.changes[0]?.outdated).toBe(field);
  },
);

test.each<Case<[number, number, boolean][]>>([
  [
    "a leader has a follower",
    "S1 starts left",
    led,
    [
      [3, 2, false],
      [1, 1, false],
    ],
  ],
  ["a split cuts off the leader", `step {"partition":[[1],[2,3]]}; S1 starts left`, led, [[1, 1, false]]],
  [
    "the leader reaches one of two voters",
    `${split}; S1 starts left; S2 starts left`,
    led,
    [
      [1, 1, false],
      [2, 1, false],
      [3, 1, false],
    ],
  ],
  ["a split divides a quorum", `${split}; S1 starts; S2 starts; S1 votes 2`, {}, [[2, 2, false]]],
  ["one side has a quorum", `${split}; ${allVote}`, {}, [[3, 3, true]]],
  ["a server votes for the leader", "S1 starts left; S1 votes 3", led, [[3, 3, false]]],
  ["the members are guessed", allVote, { fields: { 1: { inferred: ["role"] } } }, [[3, 3, false]]],
])(
  "the last row counts each candidate's support, and checks only a quorum of votes: %s",
  (_, script, ensemble, counts) => {
    const support = rowsOf(script, ensemble).at(-1)?.support;
    expect(support?.map(({ vote, have, isEnough }) => [vote.leader, have, isEnough])).toEqual(counts);
  },
);
