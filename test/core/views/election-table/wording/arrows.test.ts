import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { allStart, allVote, type Ensemble } from "../../scripted-trace.ts";
import { tableOf, zxid } from "./helpers.ts";

const data = (...zxids: bigint[]): Ensemble => ({
  fields: Object.fromEntries(zxids.map((one, index) => [index + 1, { zxid: one }])),
});

test.each<[string, string, Ensemble, string[]]>([
  ["sids decide", allVote, {}, ["sid 3 > 1", "closest sid 3 > 2"]],
  ["zxids decide", allVote, data(7n, 6n, 8n), ["closest zxid 8 > 7", "zxid 8 > 6"]],
  ["two losers are equal", allVote, data(7n, 7n, 8n), ["closest zxid 8 > 7", "closest zxid 8 > 7"]],
  ["the rules differ", allVote, data(8n, 7n, 8n), ["closest sid 3 > 1", "closest zxid 8 > 7"]],
  ["the winners differ", `${allStart}; S1 votes 2; S2 votes 3`, {}, ["closest sid 2 > 1", "closest sid 3 > 2"]],
  [
    "only one zxid has an epoch",
    `${allStart}; S1 votes 3`,
    data(7n, 0n, zxid(1, 1)),
    [`closest ${messages.mixedZxids.onArrow}`],
  ],
  [
    "the epoch decides between such zxids",
    `${allStart}; S1 votes 3`,
    { fields: { 1: { zxid: 7n }, 3: { zxid: zxid(1, 1), epoch: 1 } } },
    ["closest epoch 1 > 0"],
  ],
  ["the new vote is worse", `${allStart}; S3 votes 1`, {}, []],
  ["it is the server's own", `${allStart}; S1 votes 1 8`, {}, []],
  ["its candidate has no column", `${allStart}; S1 votes 9`, {}, []],
])("each adopted vote has an arrow with its reason if %s", (_, script, ensemble, arrows) => {
  const { taken = [] } = tableOf(script, ensemble).rows.at(-1) ?? {};
  expect(taken.map(({ why, closest }) => (closest ? `closest ${why}` : why))).toEqual(arrows);
});

test.each([
  [
    "20 ms after its quorum",
    `${allVote}; S3 counts 2,3; 21`,
    { leader: 2, voters: [0, 1, 2], wait: messages.waited(20) },
  ],
  ["19 ms after it", `${allVote}; S3 counts 2,3; 20`, { wait: [] }],
  ["after a count that is too low", `${allVote}; S3 counts 3; 201`, { wait: [] }],
  ["after its follower", `${allVote}; S3 counts 2,3; 101 S1 elects 3 1,3; 201`, { wait: messages.waited(200) }],
  ["without a quorum in the row above", `${allStart}; 201`, undefined],
  ["below a rival's quorum", `${allStart}; S1 votes 2; 201`, undefined],
])("the arrows to a leader fit a decision %s", (_, script, arrows) => {
  const { elected } = tableOf(`${script} S3 elects 3 2,3`).rows.at(-1) ?? {};
  expect({ elected }).toMatchObject({ elected: arrows });
});

test("a follower's decision has no arrows to its leader", () => {
  expect(tableOf(`${allVote}; 201 S1 elects 3 1,3`).rows.at(-1)).not.toHaveProperty("elected");
});
