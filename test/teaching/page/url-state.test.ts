import { expect, test } from "vitest";
import { chooseLanguage, formatAddress, parseAddress } from "../../../src/teaching/page/address.ts";
import { formatChanges, parseChanges } from "../../../src/teaching/page/changes.ts";

test.each([
  "#show=partition",
  "#show=3&scene=5&server=4&lang=zh-CN",
  "#changes=zxid-4-1:9,cut-1-2@2-1ms,heal@3&scene=2",
])("the URL fragment %s is unchanged after parsing and formatting", (fragment) =>
  expect(formatAddress(parseAddress(fragment))).toBe(fragment),
);

test.each([
  ["#show=3&screen=2&changes=fail-3@0&scene=2&part=exercise", undefined],
  ["#show=3&screen=2&scene=2&part=solution", undefined],
  ["#show=3&screen=2&scene=2", "2"],
])("the link %s opens at the scene %s", (link, scene) => {
  expect(parseAddress(link).scene).toBe(scene);
});

test("a malformed change does not affect its neighbours", () => {
  const changes = parseChanges("fail-1@0,explode-2@1,fail-x@1,split-1-2@1-0ms");
  expect(changes.map((change) => change && formatChanges([change]))).toEqual([
    "fail-1@0",
    undefined,
    undefined,
    "split-1-2@1-0ms",
  ]);
});

test.each([
  [undefined, "en", ["zh-CN", "en"], "zh-CN"],
  [undefined, "en", ["de", "zh-HK"], "zh-TW"],
  [undefined, "en", ["zh-Hans-HK"], "zh-CN"],
  [undefined, "en", ["en-GB", "zh"], "en"],
  [undefined, "en", ["fr"], "en"],
  [undefined, "zh-TW", ["en-US"], "zh-TW"],
  ["en", "zh-CN", ["zh-CN"], "en"],
  ["klingon", "en", ["zh"], "zh-CN"],
])(
  "with lang=%s, a page written in %s and the preferences %j, the language is %s",
  (named, written, preferred, chosen) => {
    expect(chooseLanguage(named, written, preferred)).toBe(chosen);
  },
);
