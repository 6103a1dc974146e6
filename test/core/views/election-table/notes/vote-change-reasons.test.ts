import { expect, test } from "vitest";
import type { Vote } from "../../../../../src/core/trace/format/events.ts";
import { findVoteChangeReasons } from "../../../../../src/core/views/election-table/notes/vote-change-reasons.ts";
import type { StepRows, VoteChange } from "../../../../../src/core/views/election-table/rows/row.ts";
import { voteFor } from "../../statements.ts";

const change = (sid: number, vote: Vote, was: Vote = voteFor(sid), more: Partial<VoteChange> = {}): VoteChange => ({
  ...{ sid, vote, was, line: 1 },
  ...more,
});
const inEpoch = (peerEpoch: number, leader = 9) => ({ ...voteFor(leader), peerEpoch });
const toOthers = (count: number) => Array.from({ length: count }, (_, at) => change(at + 1, voteFor(at + 2)));

test.each<[string, VoteChange[], object[]]>([
  [
    "one comparison",
    [change(1, voteFor(9, 8n)), change(2, voteFor(9, 8n))],
    [{ rule: "zxid", sids: [1, 2], to: 9, areZxidsZero: false }],
  ],
  ["two old zxids", [change(1, voteFor(9, 8n)), change(2, voteFor(9, 8n), voteFor(2, 7n))], [{}, {}]],
  ["two old epochs", [change(1, inEpoch(2)), change(2, inEpoch(2), inEpoch(1, 2))], [{ rule: "peerEpoch" }, {}]],
  [
    "two old zxids under one epoch",
    [change(1, inEpoch(2)), change(2, inEpoch(2), voteFor(2, 7n))],
    [{ votes: [{}, {}] }],
  ],
  ["two old sids", [change(1, voteFor(9)), change(2, voteFor(9))], [{ votes: undefined, areZxidsZero: true }]],
  [
    "one sid rule at two zxids",
    [change(1, voteFor(9)), change(2, voteFor(9, 8n), voteFor(2, 8n))],
    [{ areZxidsZero: false }],
  ],
  ["a worse vote", [change(2, voteFor(1))], [{ rule: "restart" }]],
  ["four candidates", toOthers(4), [{ to: 2 }, {}, {}, {}]],
  ["five candidates", toOthers(5), [{ to: undefined }]],
  [
    "a server that comes to a listed vote later",
    [change(1, voteFor(9)), change(2, voteFor(3)), change(2, voteFor(9))],
    [{}, {}, {}],
  ],
  ["an outdated epoch", [change(1, inEpoch(2), voteFor(1), { outdated: "peerEpoch" })], [{ old: { epoch: 2 } }]],
  [
    "an outdated zxid and a current one",
    [change(1, voteFor(9), voteFor(1), { outdated: "zxid" }), change(2, voteFor(9))],
    [{ old: { epoch: undefined } }, {}],
  ],
])("changed votes share a note only if one sentence fits them all: %s", (_, changes, reasons) => {
  expect(findVoteChangeReasons([{ rows: [{ changes }] } as unknown as StepRows])).toMatchObject(reasons);
});
