import { stripVTControlCharacters } from "node:util";
import stringWidth from "string-width";
import { describe, expect, test } from "vitest";
import { widthOf } from "../../../src/core/render/text-width.ts";
import { sample, sampleEach } from "../../support/tiers.ts";
import { builtinRoundLogs, roundLogFromYaml, textOf } from "./round-fixtures.ts";

const roundLogs = builtinRoundLogs();

describe.each(sample(roundLogs, 5))("the tables of %s", (_, story) => {
  sampleEach([
    [80, "en"],
    // zh-TW is not tested, because its characters are as wide as the zh-CN ones that they are converted from.
    [80, "zh-CN"],
    [140, "en"],
  ] as const)("fit %i columns in %s", (width, language) => {
    const widest = Math.max(...textOf(story, { width, language }).split("\n").map(widthOf));
    expect(widest).toBeLessThanOrEqual(width);
  });

  test("have aligned columns", () => {
    for (const language of ["en", "zh-CN"] as const) {
      const lines = textOf(story, { language }).split("\n");
      lines.forEach((line, at) => {
        // A table's top border gives the width of all its lines.
        if (line.startsWith("┌")) {
          for (let row = at; lines[row]?.match(/^[│├└┌]/); row++) expect(widthOf(lines[row] ?? "")).toBe(line.length);
        }
      });
    }
  });

  test("lose nothing without colour, and use only ASCII when asked", () => {
    const [plain, coloured] = [textOf(story), textOf(story, { color: 1 })];
    expect(stripVTControlCharacters(coloured)).toBe(plain);
    expect(coloured).not.toBe(plain);
    expect(textOf(story, { ascii: true })).toMatch(/^[\x20-\x7e\n]*$/);
  });
});

test("a wider terminal shows received votes side by side", async () => {
  const story = await roundLogFromYaml("servers: 4");
  expect(textOf(story, { width: 80 })).toContain("│ S2 (2, 0) wins, sid 2 > 1  │");
  expect(textOf(story, { width: 140 })).toContain("S2 (2, 0) wins, sid 2 > 1    S3 (3, 0) wins, sid 3 > 2");
});

test("a long line is wrapped after the vote, without splitting its numbers", async () => {
  const story = await roundLogFromYaml(
    "servers: [{ sid: 1, zxid: '3:4000000001', epoch: 4 }, { sid: 2, zxid: '3:4000000002', epoch: 3 }]",
  );
  const text = textOf(story);
  expect(text).toMatch(/S1 \(1, 3:4000000001, e4\) +│[^\n]*\n│ +│ {3}wins, epoch 4 > 3/);
  // There is no room for two columns of votes, so a changed vote is shown below the previous one.
  expect(text).toContain("│ before, after");
  expect(text).toMatch(/│ {2}\(2, 3:4000000002, e3\) │ [^\n]*\n[^\n]*│ \*\(1, 3:4000000001, e4\) │/);
  expect(Math.max(...text.split("\n").map((line) => line.length))).toBeLessThanOrEqual(80);
});

test.each([
  ["en", "FOLLOWING S2,", "before, after"],
  ["zh-CN", "FOLLOWING S2，", "之前、之后"],
  ["zh-TW", "FOLLOWING S2，", "之前、之後"],
] as const)(
  "in %s a report is wrapped before its epoch, and merged columns share a heading",
  async (language, who, head) => {
    const story = await roundLogFromYaml(
      "{ servers: [{ sid: 1, epoch: 4, zxid: '3:4000000001' }, { sid: 2, epoch: 3 }, { sid: 3, epoch: 3 }], leader: 2, committed: 0, steps: [{ fail: [1] }, { restart: [1], for: 3 }] }",
    );
    const text = textOf(story, { language, width: 66 });
    expect(text).toMatch(new RegExp(`│ S3 ${who} │[^\\n]*\\n│ +│ {3}epoch 3 `));
    expect(text).toContain(`│ ${head} `);
  },
);

test("the tables of a large ensemble are summarized instead of having one row per server", async () => {
  const text = textOf(await roundLogFromYaml("servers: 60"));
  expect(text).toContain("│ S1-S59  │ its own │ (60, 0) wins, sid  │ *(60, 0) │ 2 of 60 │");
  expect(text.split("\n").length).toBeLessThan(40);
});

test("--rounds and --server filter the tables but not the sentences", async () => {
  const story = await roundLogFromYaml("servers: 3");
  const text = textOf(story, { selection: { rounds: { from: 2, to: 2 }, servers: [1] } });
  expect(text).not.toContain("Round 1");
  expect(text).not.toContain("votes are counted");
  expect(text.match(/^│ S\d/gm)).toEqual(["│ S1"]);
  expect(text).toContain("S3 leads: all three vote for it, 2 were enough");
});

test("control characters of a scenario's title do not reach the terminal", async () => {
  const story = await roundLogFromYaml('title: "\\e[31mred\\e[0m \\u202E title\\nsecond line"\nservers: 1');
  const [title] = textOf(story).split("\n");
  // The scenario reader has joined the title into one line. Only printable characters may remain.
  expect(title).toMatch(/^[\x20-\x7e]*red[\x20-\x7e]*title second line$/);
});

test("widthOf agrees with string-width, which the build replaces in cli-table3", () => {
  const texts = ["", "abc", "1,2 → 3 of 5 ✔ quorum", "服务器 1、2 启动", "統計選票", "┌─┐│└┘", "a…b", "é·ü"];
  for (const text of texts) expect(widthOf(text), text).toBe(stringWidth(text));
});
