import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { flagsOf } from "../helpers.ts";
import { printParse } from "./print-parse.ts";

test("the README shows the tokens, facts and flags that its text really gives", async () => {
  const readme = readFileSync(new URL("../../../../src/core/importers/prose/README.md", import.meta.url), "utf8");
  const [, text = ""] = /^> (.*)$/m.exec(readme) ?? [];
  expect(readme).toContain(`\n${printParse(text)}\n`);
  expect(readme).toContain(`\`${await flagsOf(text)}\``);
});
