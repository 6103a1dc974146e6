import { expect, test } from "vitest";
import { messages } from "../../../src/core/messages/election-table.zh-CN.ts";
import { run } from "../../cli/fake-io.ts";
import { chineseTexts } from "./chinese-messages.ts";

test.each([
  ["a share of votes, which is 2 票（共 3 票）", /票中的 ?(?:[\d两三四]|\$\{)/],
  ["joining a leader, which is 跟随", /加入 ?(?:Leader|领导者)/],
  ["an absent server, because only people are 缺席", /缺席/],
  ["a write and its zxid, which is zxid 为 8 的写入", /(?:缺少|删除|有)写入 (?:\d|\$\{)/],
])("no message translates word for word: %s", (_, phrase) => {
  expect(chineseTexts.filter((text) => phrase.test(text["zh-CN"])).map(({ file }) => file)).toEqual([]);
});

test("the votes column has the same colon for one candidate and for several", () => {
  const countOf = (leader: number, sids: number[]) =>
    ({ vote: { leader }, sids, have: sids.length, need: 2, of: 3, unit: "votes", isEnough: sids.length >= 2 }) as const;
  expect(messages.count([countOf(2, [1, 2])], "✔")).toBe("S2：2 票，过半");
  expect(messages.count([countOf(2, [1, 2]), countOf(3, [3])], "✔")).toBe("S2：2 过半，S3：1");
});

test("only the lessons and the glossary, which introduce the word, call the leader 领导者", () => {
  const files = chineseTexts.filter((text) => text["zh-CN"].includes("领导者")).map(({ file }) => file);
  expect(files.filter((file) => !/screens|glossary/.test(file))).toEqual([]);
});

test("the table does not say that a server which is marked as down has never started", async () => {
  const stdin = "sid,zxid,state\n1,9,looking\n2,8,looking\n3,9,down\n";
  const { out } = await run(["simulate", "-", "--lang", "zh-CN"], { stdin });
  expect(out).toMatch(/S1 当选 +LEADING +FOLLOWING +未运行/);
});
