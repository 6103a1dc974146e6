import { expect, test } from "vitest";
import { findElectedLeader, isJoinOnly } from "../../../../../src/core/views/election-table/rows/elections.ts";
import { type Case, kindsOf, led, rowsOf, split, stepsOf, twoVote, wait, wins } from "./scripts.ts";

test.each<Case<string>>([
  ["a server starts while another waits", "S1 starts; S2 starts", {}, "1,2"],
  ["it starts after all have decided", "S1 starts; S1 joins 3; S2 starts", {}, "1 | 2"],
  ["it starts after all have stopped", "S1 starts; S1 DOWN crash; S2 starts", {}, "1,2"],
  ["one has decided and one has stopped", `${twoVote}; S1 joins 3; S2 DOWN crash; S3 starts`, {}, "1,2 | 3"],
  ["one has decided and one waits", `${twoVote}; S1 joins 3; S3 starts`, {}, "1,2,3"],
  ["a server that waited begins again", `${twoVote}; S1 starts left; S2 starts left`, {}, "1,2 | 1 | 2"],
  ["one from an earlier step does", `${wait}; S1 starts; ${wait}; S2 starts; S1 starts left`, {}, "1 | 2 | 1"],
])("servers share an election until it ends or one begins again: %s", (_, script, ensemble, groups) => {
  const elections = stepsOf(script, ensemble).flatMap((step) => step.elections);
  expect(elections.map(({ looking }) => [...looking.keys()]).join(" | ")).toBe(groups);
});

test.each([
  ["all join", `${twoVote}; S1 joins 3; S2 joins 3`, true, undefined],
  ["one is still LOOKING", `${twoVote}; S1 joins 3`, false, undefined],
  ["one decides by votes", `${twoVote}; S1 joins 3; S2 elects 3 2,3`, false, undefined],
  ["one leads by votes", `${twoVote}; S2 elects 2 1,2`, false, 2],
  ["one is told that it leads", "S2 starts; S2 joins 2", true, undefined],
  [
    "another server is inferred to follow",
    'S1 starts; S1 elects 3 1,3; S3 FOLLOWING heard {"inferred":true}',
    false,
    undefined,
  ],
  ["the chosen server leads in its own log", "S1 starts; S1 elects 3 1,3; S3 LEADING heard", false, undefined],
])("an election in which %s has the right result", (_, script, isJoin, leader) => {
  const elections = stepsOf(script).flatMap((step) => step.elections);
  expect(elections.map((one) => [isJoinOnly(one), findElectedLeader(one)])).toEqual([[isJoin, leader]]);
});

const givesUp = (ms: number, sid = 1) => `${ms} S${sid} starts sync-timeout`;
const loop = `${wait}; ${givesUp(0)}; S1 joins 3; ${givesUp(500)}; S1 joins 3; ${givesUp(1000)}`;
const repeats = 'settled 3 {"repeats":500}';

test("an election that repeats forever is shown once, and without its unfinished last turn", () => {
  expect(kindsOf(rowsOf(`${loop}; ${repeats}`, led))).toBe("first step joined repeats");
  expect(kindsOf(rowsOf(`${loop}; S1 joins 2; ${repeats}`, led))).toBe("first step joined looking joined repeats");
  const afterVainStart = `${wait}; S1 starts left; ${givesUp(0)}; S1 joins 3; ${givesUp(500)}; ${repeats}`;
  expect(kindsOf(rowsOf(afterVainStart, led))).toBe("first step looking joined repeats");
});

const gaveUp = { leader: 3, reason: "sync-timeout", isCutOff: false };

test.each<[string, string, object[]]>([
  ["one server gives up", loop, [{ sids: [1], ...gaveUp }]],
  ["another did so a whole period ago", `${wait}; ${givesUp(500, 2)}; S1 joins 3; ${givesUp(1000)}`, [{ sids: [1] }]],
  ["two servers give up", `${wait}; S1 joins 3; S2 joins 3; ${givesUp(900, 2)}; ${givesUp(1000)}`, [{ sids: [2, 1] }]],
  ["the leader does too", `${wait}; S1 joins 3; ${wins}; ${givesUp(900, 3)}; ${givesUp(1000)}`, [{ sids: [3] }, {}]],
  ["a server starts", `${wait}; 900 S1 DOWN crash; S1 starts restart`, []],
  [
    "its choice is not shown",
    `${wait}; S2 joins 3; ${givesUp(900)}; S1 joins 3`,
    [{ leader: undefined, isCutOff: false }],
  ],
  ["the leader is cut off", `${split}; S2 joins 1; ${givesUp(900, 2)}`, [{ leader: 1, isCutOff: true }]],
])("a loop names the choices given up in its last period: %s", (_, script, choices) => {
  expect(stepsOf(`${script}; ${repeats}`, led)[0]?.repetition?.choices).toMatchObject(choices);
});
