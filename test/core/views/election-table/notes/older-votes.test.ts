import { expect, test } from "vitest";
import { timelineOf } from "../../../../../src/core/timeline/timeline.ts";
import { findOlderVotes } from "../../../../../src/core/views/election-table/notes/older-votes.ts";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import { allStart, logs, traceOf } from "../../scripted-trace.ts";
import type { Case } from "../note-scripts.ts";

const newer = '{"electionEpoch":2}';
const adoptsS3 = 'S1 votes 3 {"round":3,"electionEpoch":2}';

test.each<Case<object[]>>([
  [
    "the better vote is of an older election",
    `${allStart}; S1 votes 2 ${newer}; ${adoptsS3}`,
    {},
    [{ sids: [1], sender: 3 }],
  ],
  ["logs show that", `${allStart}; S1 votes 2 ${newer}; ${adoptsS3}`, logs, []],
  ["it is of the same election", `${allStart}; S1 votes 2; ${adoptsS3}`, {}, []],
  ["it is cast later", `S1 starts; S2 starts; S1 votes 2 ${newer}; S3 starts; ${adoptsS3}`, {}, []],
  ["only another server adopts it", `${allStart}; S1 votes 2 ${newer}; S2 votes 3 {"round":3}`, {}, []],
  ["the later vote has other data", `${allStart}; S1 votes 2 ${newer}; S1 votes 3 8 {"round":3}`, {}, []],
  ["the later vote is worse", `${allStart}; S1 votes 3 ${newer}; S1 votes 2 {"round":3}`, {}, []],
  ["the first change is for the worse", `${allStart}; S2 votes 1 ${newer}; S2 votes 3 {"round":3}`, {}, []],
  [
    "two servers ignore two different votes",
    `${allStart}; S4 starts; S5 starts; S1 votes 3 ${newer}; S2 votes 3 ${newer}; S1 votes 4 {"round":3}; S2 votes 5 {"round":3}`,
    { servers: 5 },
    [{ sids: [1], sender: 4 }],
  ],
])("a vote that seems to be ignored has a note only if its election was older: %s", (_, script, ensemble, notes) => {
  const view = traceOf(script, ensemble);
  expect(findOlderVotes(timelineOf(view), findRowsOfAllSteps(view))).toMatchObject(notes);
});
