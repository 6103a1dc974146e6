import { expect, test } from "vitest";
import * as english from "../../../src/core/messages/grammar.en.ts";
import * as chinese from "../../../src/core/messages/grammar.zh-CN.ts";

test("English lists end with a conjunction, and long runs of servers become ranges", () => {
  expect([[], ["a"], ["a", "b"], ["a", "b", "c"]].map(english.list)).toEqual(["", "a", "a and b", "a, b and c"]);
  expect(english.servers([2, 1, 4])).toBe("S1, S2 and S4");
  expect(english.servers([1, 2, 3, 4, 7])).toBe("S1 to S4 and S7");
  expect(english.shortServers([1, 2, 3, 4, 7])).toBe("S1-S4 and S7");
  expect(english.anyServer([1, 2, 4])).toBe("S1, S2 or S4");
  expect(english.serversInOrder([3, 1, 2])).toBe("S3, S1, S2");
});

test("English words agree with their number", () => {
  expect([0, 1, 2].map((count) => english.plural(count, "vote"))).toEqual(["0 votes", "1 vote", "2 votes"]);
  expect(english.plural(2, "watch", "watches")).toBe("2 watches");
  expect([[3], [3, 4]].map((sids) => english.pluralForm(sids, "joins", "join"))).toEqual(["joins", "join"]);
  expect([3, 12].map(english.spellOutCount)).toEqual(["three", "12"]);
});

test("durations of a second or more are shown in seconds", () => {
  expect([999, 1000, 1540].map(english.duration)).toEqual(["999 ms", "1 s", "1.5 s"]);
  expect([999, 1000, 1540].map(chinese.duration)).toEqual(["999 ms", "1 秒", "1.5 秒"]);
});

test("Chinese lists use the enumeration comma, and a space separates Latin text", () => {
  expect(chinese.servers([2, 1, 4])).toBe("S1、S2、S4");
  expect(chinese.serversInOrder([3, 1, 2])).toBe("S3、S1、S2");
  expect(["Leader", "控制器"].map(chinese.padBeforeChinese)).toEqual(["Leader ", "控制器"]);
  expect(["Leader", "控制器"].map(chinese.padAfterChinese)).toEqual([" Leader", "控制器"]);
  expect(["Leader", "控制器"].map(chinese.padWithinChinese)).toEqual([" Leader ", "控制器"]);
});
