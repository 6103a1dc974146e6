import { expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { type CellState, isUnresponsive } from "../../../../../src/core/views/election-table/rows/cells.ts";
import { buildLegends } from "../../../../../src/core/views/election-table/wording/narrow-table.ts";
import { renderCells } from "../../../../../src/core/views/election-table/wording/render-cells.ts";
import { voteFor } from "../../statements.ts";
import { context, follows, leads, rowOf, signs, votes, withoutColons, zxid } from "./helpers.ts";

test.each([
  ["off", true, undefined],
  ["stopped", true, "gone"],
  ["down", true, "gone"],
  ["paused", true, "gone"],
  ["silent", true, "gone"],
  ["unknown", false, undefined],
  ["looking", false, undefined],
] as const)("a server that is %s is unresponsive: %s, and has the tone %s", (kind, expected, tone) => {
  expect(isUnresponsive({ kind })).toBe(expected);
  expect(renderCells(rowOf([{ kind }]), undefined, context)[0]?.tone).toBe(tone);
});

test("a repeated cell is dimmed, and a changed vote is marked", () => {
  const changes = [{ sid: 2, was: voteFor(2), vote: voteFor(3), line: 1 }];
  const above = rowOf([votes(3), votes(2), follows(4), follows(4)]);
  const cells = renderCells(rowOf([votes(3), votes(3), follows(4), votes(4)], { changes }), above, context);
  expect(cells.map(({ tone, changed }) => tone ?? changed)).toEqual(["same", true, "same", undefined]);
});

test.each<[string, CellState[], string]>([
  ["one leader", [follows(2), leads], "FOLLOWING"],
  ["a second leader", [follows(2), leads, leads], "FOLLOWING S2"],
  ["a second one that does not serve", [follows(2), leads, { kind: "elected" }], "FOLLOWING S2"],
  ["a follower of another", [follows(2), leads, follows(9)], "FOLLOWING S2"],
  ["a follower of an unknown leader", [follows(2), leads, follows(null)], "FOLLOWING"],
  ["an observer of another", [follows(2), leads, { kind: "observes", leader: 9 }], "FOLLOWING"],
  ["two leaders, and its own unknown", [follows(null), leads, leads], "FOLLOWING"],
])("a follower names its leader only if its row has several: %s", (_, cells, text) => {
  expect(renderCells(rowOf(cells), undefined, context)[0]?.text).toBe(text);
  const { tight } = buildLegends([rowOf(cells)], messages, signs);
  expect(tight !== undefined).toBe(text !== "FOLLOWING");
});

test("only a server's vote for itself can be shared, and only a zxid with a colon has a form without it", () => {
  const row = rowOf([votes(1, zxid(1, 8)), votes(1, zxid(1, 8))]);
  const [own, adopted] = renderCells(row, undefined, context);
  expect(own).toMatchObject({
    text: "(1, 1:8)",
    withoutEpoch: { text: "(1, 8)" },
    short: "S1",
    shared: messages.itself,
  });
  expect(adopted).not.toHaveProperty("shared");
  expect(renderCells(row, undefined, withoutColons)[0]).not.toHaveProperty("withoutEpoch");
});
