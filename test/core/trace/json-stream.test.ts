import { expect, test } from "vitest";
import { arraySplitter, LineSplitter, objectSplitter } from "../../../src/core/trace/read/json-stream.ts";

const splitters = { lines: () => new LineSplitter(), objects: objectSplitter, array: arraySplitter };
type Layout = keyof typeof splitters;

function batchesOf(layout: Layout, text: string) {
  const splitter = splitters[layout]();
  return [...splitter.take(text), ...splitter.end()];
}

/** Each value is written after its line number, and ends with "…" if it may have been cut off. */
test.each<[Layout, string, string[]]>([
  ["lines", "\n1\n \n2", ["2 1", "4 2…"]],
  ["objects", '{"a":[1]}\n{"b":"}"}', ['1 {"a":[1]}', '2 {"b":"}"}']],
  ["objects", "{\r\n}\n,\n{}\n", ["1 {}", "4 {}"]],
  ["objects", "{}[1] x {}", ["1 {}", "1 [1]", "1 x", "1 {}"]],
  ["objects", '{}\n{"a":\n1', ["1 {}", '2 {"a":1…']],
  ["array", " [ ] \n", []],
  ["array", '[1 , [2,3],\n{"a":1,"b":2}\n]', ["1 1", "1 [2,3]", '2 {"a":1,"b":2}']],
  ["array", '["a\\",]", "b"]', ['1 "a\\",]"', '1 "b"']],
  ["array", "[\\,1]", ["1 \\", "1 1"]],
  ["array", "[1\n] [2,3]", ["1 1", "2  [2,3]"]],
  ["array", "[1,\n2", ["1 1", "2 2…", "2 …"]],
])("as %s, %j is split into %j", (layout, text, expected) => {
  const values = batchesOf(layout, text).flat();
  expect(values.map((one) => `${one.line} ${one.text}${one.isUnterminated ? "…" : ""}`)).toEqual(expected);
});

test.each<[Layout, number, number[]]>([
  ["lines", 1002, [1000, 1, 1]],
  ["objects", 1000, [1000]],
  ["objects", 1001, [1000, 1]],
])("as %s, %i values come in batches of %j", (layout, count, sizes) => {
  const text = Array(count).fill("{}").join("\n");
  expect(batchesOf(layout, text).map(({ length }) => length)).toEqual(sizes);
});
