import { Chalk } from "chalk";
import { expect, test } from "vitest";
import { drawBoxTable } from "../../../src/core/render/box-table/draw.ts";

test.each([1, 8, 9, 100])("a cell of %i lines is drawn as one row", (height) => {
  const numbers = Array.from({ length: height }, (_, index) => String(100 + index));
  const rows = [[[{ text: "S1" }], numbers.map((text) => ({ text }))]];
  const style = { chalk: new Chalk({ level: 0 }), width: 80, ascii: true };
  const lines = drawBoxTable({ head: ["a", "b"], rows, flexible: undefined }, style).split("\n");
  expect(lines.slice(3, -1)).toEqual(numbers.map((text, index) => `| ${index === 0 ? "S1" : "  "} | ${text} |`));
});
