import * as fc from "fast-check";
import { expect, test } from "vitest";
import { wrapCount } from "../../../src/core/render/election-table/widths.ts";
import { wrapToEmWidth } from "../../../src/core/render/picture/svg.ts";
import { widthOf, wrap } from "../../../src/core/render/text-width.ts";

test("lines break at spaces, but not inside a comparison or a count such as 3 of 5", () => {
  expect(wrap("loses, sid 2 < 4", 14)).toEqual(["loses,", "sid 2 < 4"]);
  expect(wrap("quorum: 3 of 5 now", 10)).toEqual(["quorum:", "3 of 5 now"]);
});

test("Chinese breaks between characters, but not before punctuation or after an opening bracket", () => {
  expect(wrap("服务器没有收到新消息，于是重试。", 12)).toEqual(["服务器没有收", "到新消息，于", "是重试。"]);
  expect(wrap("只能讲到那里（见上）就停。", 14)).toEqual(["只能讲到那里", "（见上）就停。"]);
  expect(wrap("只能讲到那里（见上）就停。", 18)).toEqual(["只能讲到那里（见", "上）就停。"]);
});

test.each([
  ["当时在线的服务器中，它的 zxid 最大（9）。", "最大（9）。"],
  ["重新选举后，丢失了 8 次已确认的写入。", "写入。"],
  ["重新选举后，Leader 仍是 S3。", "是 S3。"],
])("the last line of %s has at least %s, on a terminal and on a slide", (text, end) => {
  for (let width = 16; width <= 50; width++) {
    const onTerminal = wrap(text, width);
    expect(Math.max(...onTerminal.map(widthOf))).toBeLessThanOrEqual(width);
    expect(onTerminal.at(-1)).toContain(end);
    expect(wrapToEmWidth(text, width / 2, Number.POSITIVE_INFINITY).at(-1)).toContain(end);
  }
});

test("a comparison in brackets takes a word with it to the last line", () => {
  expect(wrap("zxid 相同，sid 更大（2 > 1）", 20)).toEqual(["zxid 相同，", "sid 更大（2 > 1）"]);
});

test("a short last line is better than a line that is too wide", () => {
  expect(wrap("写在 /var/lib/zookeeper 里。", 20)).toEqual(["写在", "/var/lib/zookeeper", "里。"]);
});

test("Chinese breaks after punctuation, but not inside a vote or between a number and its unit", () => {
  expect(wrap("(4, 7) 落败，zxid 7 < 8。", 14)).toEqual(["(4, 7) 落败，", "zxid 7 < 8。"]);
  expect(wrap("选票写作 (sid, zxid)；epoch", 16)).toEqual(["选票写作", "(sid, zxid)；", "epoch"]);
  expect(wrap("最大（8），(2, 8) 胜出", 12)).toEqual(["最大（8），", "(2, 8) 胜出"]);
  expect(wrap("过半需要 3 票", 11)).toEqual(["过半需要", "3 票"]);
  expect(wrap("参加第 2 次选举", 9)).toEqual(["参加", "第 2 次", "选举"]);
});

test.each(["ms", "s", "min", "h", "毫秒", "秒", "分", "小时"])("a number stays on the line of its unit %s", (unit) => {
  expect(wrap(`within 12 ${unit}.`, 10)).toEqual(["within", `12 ${unit}.`]);
  expect(wrap(`within an ${unit}.`, 10)).toEqual(["within an", `${unit}.`]);
});

test("a count of votes breaks only between two candidates", () => {
  expect(wrapCount("S2: 2 ✔, S3: 1, S1: 1", 15)).toEqual(["S2: 2 ✔, S3: 1,", "S1: 1"]);
  expect(wrapCount("S2：2 过半，S3：1，S1：1", 19)).toEqual(["S2：2 过半，S3：1，", "S1：1"]);
  expect(wrapCount("S2：3 票，过半", 0)).toEqual(["S2：3 票，过半"]);
});

test("wrapping loses no text, and only a single long word can exceed the width", async () => {
  const words = fc.array(
    // Exclude words such as "ms" and "zxid", which wrapping keeps on the same line as their neighbour.
    fc.stringMatching(/^[a-z0-9,]{1,12}$/).filter((word) => !/\b(of|ms|s|min|h|zxid|sid|epoch)\b/.test(word)),
    { minLength: 1, maxLength: 20 },
  );
  await fc.assert(
    fc.property(words, fc.integer({ min: 4, max: 40 }), (list, width) => {
      const text = list.join(" ");
      const lines = wrap(text, width);
      expect(lines.join(" ")).toBe(text);
      for (const line of lines) if (line.includes(" ")) expect(widthOf(line)).toBeLessThanOrEqual(width);
    }),
  );
});
