import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sampleRuns } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";
import { simulate } from "./simulate-table.ts";

test("no pictograph or other script's letter beside a vote is skipped", async () => {
  const ranges = [
    [0x2600, 0x2604],
    [0x2607, 0x2725],
    [0x2728, 0x2755],
    [0x2295, 0x22a1],
    [0x0430, 0x044f],
    [0x1f300, 0x1f6c5],
  ] as const;
  const marks = fc.oneof(
    ...ranges.map(([min, max]) => fc.integer({ min, max }).map((code) => String.fromCodePoint(code))),
  );
  const lists = fc.constantFrom("(1,8) (2,8) (3,9)@", "(1,8)、@(2,8)、(3,9)", "Votes:\n- (1,8) @\n- (2,8)\n- (3,9)");
  const law = fc.asyncProperty(marks, lists, async (mark, list) => {
    const text = list.replace("@", mark);
    expect(await problemsOf(text, "f"), text).toHaveLength(1);
  });
  await fc.assert(law, sampleRuns(200));
});

test.each([
  ["(1,8) (2,8) (3,9)†", '1:18: the mark "†"'],
  ["(1,8) (2,8) (3,9)叉", '1:18: the mark "叉"'],
  ["叉(1,8) (2,8) (3,9)", '1:1: the mark "叉"'],
  ["❌ (1,8) (2,8) (3,9)", '1:1: the mark "❌"'],
  ["(1,8) (2,8) (3,9) ╳", '1:19: the mark "╳"'],
  ["(1,8) (2,8) (3,9) x", '1:19: the mark "x"'],
  ["(1,8) (2,8) (3,9) (†, ‡)", '1:20: the mark "†"'],
  ["(1,8) ~~(2,8)~~ (3,9)", '1:7: the mark "~~"'],
  ["(1,8) (2,8) <s>(3,9)</s>", '1:13: the mark "<s>"'],
])("%s is refused at its mark", async (text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining(`f:${problem} is not understood`)]);
});

test("the way out that the refusal shows works", async () => {
  expect((await simulate("(1,8) (2,8) (3,9)†")).note).toContain("--down");
  expect((await simulate("(1,8) (2,8) (3,9)", "--down", "3")).leader).toBe(2);
});

test.each([
  "选票：（1，8）、（2，8）；（3，9）。",
  "“(1,8)” — “(2,8)” … 「(3,9)」!",
  "▪ (1,8)\n◆ (2,8)\n★ (3,9)",
  "Votes: **(1,8)**, `(2,8)`, _(3,9)_ ~",
  "$V = \\{(1,8), (2,8), (3,9)\\}$",
  "v_1=(1,8), v_2=(2,8), v_3=(3,9)",
  "(1,8) < (2,8) ≤ (3,9)",
  "│ (1,8) ├──▶ (2,8) ⇒ (3,9) ║",
  "(1,8) ➡️ (2,8) → (3,9) (elected)",
  "S1's vote (1,8), S2's vote (2,8), S3's vote (3,9)",
  "1号(1,8)，2号(2,8)及(3,9)",
  "Élection à Zürich: (1,8) (2,8) (3,9)",
  "例：(1,8) (2,8) (3,9)",
  "(1,8) (2,8) (3,9) (sid, zxid)",
])("%j is a plain list of votes", async (text) => {
  expect(await read(text)).toEqual(await read("zxids: [8, 8, 9]"));
});
