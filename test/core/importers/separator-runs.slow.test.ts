// No test here measures time. Each run is so long that a reader which is not linear would reach the limit for a hang.
import { expect, test } from "vitest";
import { problemsOf } from "../scenario/helpers.ts";

test.each([
  ["commas in a bracket", `(}${",".repeat(9000)}1,8) (2,9) (3,7)`],
  ["colons after a name", `(${":".repeat(500_000)}1,8) (2,9) (3,7)`],
  ["blank lines in a sentence", `有5台服务器，3号是le${"\n".repeat(300_000)}ader，leader宕机。`],
  ["dashes before a sentence", `${"-".repeat(500_000)} a: [`],
  ["open tags in a cell", `<table><tr><th>sid<th>zxid<tr><td>1<td>8<tr><td>2<td>x${"<".repeat(1_000_000)}</table>`],
])("a long run of %s is refused", async (_, text) => {
  expect(await problemsOf(text, "f")).not.toEqual([]);
});
