import { expect, test } from "vitest";
import { parseEnvFile } from "../../../../src/core/formats/containers/env-files.ts";
import { interpolate } from "../../../../src/core/formats/containers/interpolate.ts";

/** Writes "@" for "$", so that the linter does not mistake these strings for templates. */
const restoreDollarSigns = (text: string) => text.replaceAll("@", "$");

test.each([
  ["@A-@{A}", "1-1"],
  ["@@A", "@A"],
  ["@MISSING", "@{MISSING}"],
  ["@{MISSING:?required}", "@{MISSING}"],
  ["@{MISSING:-@{A}}", "1"],
  ["@{MISSING:-}", "@{MISSING}"],
  ["zk@{MISSING:-}", "zk"],
  ["@{EMPTY:-x}/@{EMPTY-x}", "x/"],
  ["@{A:+x}/@{EMPTY:+x}/@{EMPTY+x}", "x//x"],
])("interpolate turns %s into %s", (text, expected) => {
  const known = new Map(Object.entries({ A: "1", EMPTY: "" }));
  expect(interpolate(restoreDollarSigns(text), known)).toBe(restoreDollarSigns(expected));
});

test.each([
  ["X = y ", "y"],
  ["export X: y\r\n", "y"],
  ["X=y # comment", "y"],
  ["X=y#z", "y#z"],
  ['X="y # z" # comment', "y # z"],
  ['X="a\nb\\tc"', "a\nb\tc"],
  ["A=1\nX=@A", "1"],
  ["A=1\nX='@A'", "@A"],
  ["X", "@{X}"],
  ["# X=y", undefined],
])("the env file %j sets X to %j", (text, expected) => {
  expect(parseEnvFile(restoreDollarSigns(text)).get("X")).toBe(expected && restoreDollarSigns(expected));
});

test("variables that double in size with each line stay bounded", () => {
  const values = parseEnvFile(`A=xx\n${"A=$A$A\n".repeat(100)}`);
  expect(values.get("A")?.length).toBeLessThan(200_000);
});
