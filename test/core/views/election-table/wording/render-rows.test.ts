import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { buildElectionTable } from "../../../../../src/core/views/election-table/wording/render-rows.ts";
import { allStart } from "../../scripted-trace.ts";
import { context, follows, rowOf, tableOf, votes, zxid } from "./helpers.ts";

test("a server that votes in any row has its given zxid, and the rows of epochs and zxids have their own labels", () => {
  const firstZxids = { field: "zxid", moment: 0, values: [zxid(1, 7)] } as const;
  const epochs = { field: "peerEpoch", moment: 0, values: [2n] } as const;
  const rows = [rowOf([follows(3)], { data: [epochs] }), rowOf([votes(1)])];
  expect(buildElectionTable(rows, { ...context, firstZxids }).rows.slice(1, 3)).toMatchObject([
    { label: messages.epoch, cells: [{ text: "2" }] },
    { label: messages.zxid, cells: [{ text: "1:7", withoutEpoch: { text: "7" } }] },
  ]);
});

test("a row with a quorum for one candidate is marked, and each row has the trace line of its last event", () => {
  const { rows } = tableOf(`${allStart}; S1 votes 3`);
  expect(rows).toMatchObject([
    { hasQuorum: false, line: 7 },
    { hasQuorum: true, line: 8 },
  ]);
});

test("only the first row is the initial state, only steps among several are numbered, and their effects are indented", () => {
  const flagsOf = (script: string) =>
    tableOf(script, { leader: 3 }).rows.map((row) =>
      ["isInitialState", "isNumbered", "isIndented"].filter((flag) => flag in row).join(),
    );
  const step = 'step {"wait":1}';
  expect(flagsOf(`${step}; 500 S1 starts left; members 1,2,3`)).toEqual(["isInitialState", "", "isIndented", ""]);
  expect(flagsOf(`${step}; ${step}`)).toEqual(["isInitialState", "isNumbered", "isNumbered"]);
});
