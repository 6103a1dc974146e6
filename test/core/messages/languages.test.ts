import { expect, test } from "vitest";
import { createMessageLookup, languageOfLocale, languages } from "../../../src/core/messages/languages.ts";
import { tableMessagesOf } from "../../../src/core/messages/translations.ts";
import { formatServerRanges } from "../../../src/core/text/format-lists.ts";

test.each([
  ["", "en"],
  ["C", "en"],
  ["POSIX", "en"],
  ["en_GB.UTF-8", "en"],
  ["xx_XX.UTF-8", "en"],
  ["zh_CN.UTF-8", "zh-CN"],
  ["zh", "zh-CN"],
  ["zh_SG", "zh-CN"],
  ["zh_TW.UTF-8", "zh-TW"],
  ["zh_HK", "zh-TW"],
  ["zh-Hant", "zh-TW"],
  ["zh_Hans_CN", "zh-CN"],
])("the locale %j selects the language %s", (locale, language) => {
  expect(languageOfLocale(locale)).toBe(language);
});

test("every language's messages identify their language", () => {
  for (const language of languages) expect(tableMessagesOf(language).language).toBe(language);
});

test("a protocol without messages in a language uses the fallback language", () => {
  const en = { messages: "English" };
  const zhCN = { messages: "简体", traditional: "繁體" };
  expect(languages.map(createMessageLookup({ en }))).toEqual(languages.map(() => "English"));
  expect((["en", "zh-CN", "zh-TW"] as const).map(createMessageLookup({ en, "zh-CN": zhCN }))).toEqual([
    "English",
    "简体",
    "繁體",
  ]);
  expect(createMessageLookup({ en, "zh-CN": { messages: "简体" } })("zh-TW")).toBe("简体");
});

test("long runs of servers are written as ranges", () => {
  expect(formatServerRanges([3, 1, 2], "-")).toEqual(["S1", "S2", "S3"]);
  expect(formatServerRanges([1, 2, 3, 4, 5, 6, 9, 11, 12], "-")).toEqual(["S1-S6", "S9", "S11", "S12"]);
  expect(formatServerRanges([], "-")).toEqual([]);
});

test.each([
  [2, "clients send 2 writes", "客户端发来 2 次写入", "用戶端發來 2 次寫入"],
  [
    { n: 2, reach: [3] },
    "clients send 2 writes, but only S3 receives them before the next step",
    "客户端发来 2 次写入，在下一步之前只有 S3 收到",
    "用戶端發來 2 次寫入，在下一步之前只有 S3 收到",
  ],
  [
    { n: 1, reach: [4, 5] },
    "clients send 1 write, but only S4 and S5 receive it before the next step",
    "客户端发来 1 次写入，在下一步之前只有 S4、S5 收到",
    "用戶端發來 1 次寫入，在下一步之前只有 S4、S5 收到",
  ],
  [
    { n: 1, reach: [] },
    "clients send 1 write, but only the leader has it before the next step",
    "客户端发来 1 次写入，在下一步之前只有 Leader 自己有",
    "用戶端發來 1 次寫入，在下一步之前只有 Leader 自己有",
  ],
])("a scenario step that writes %j is described in every language", (write, ...texts) => {
  expect(
    (["en", "zh-CN", "zh-TW"] as const).map((language) =>
      tableMessagesOf(language)
        .step(2, 3, { write })
        .replace(/^.*?[:：] ?/, ""),
    ),
  ).toEqual(texts);
});
