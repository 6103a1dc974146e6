import { expect, test } from "vitest";
import { typeLines } from "./cli/terminal/screens.ts";
import { codeBlock, readPage } from "./support/manual.ts";

test.each([
  ["README.md", "en"],
  ["README.zh-CN.md", "zh-CN"],
])("the exercise in %s is what the terminal shows, apart from the lines left out", async (page, language) => {
  const step = "fail 3";
  const [, , task, result] = await typeLines(`learn 5 --lang ${language}`, ["", "", step]);
  const blocks = Array.from(readPage(page).matchAll(codeBlock), ([, , body = ""]) => body);
  const sample = blocks.find((body) => body.includes(`> ${step}\n`)) ?? expect.unreachable();
  for (const excerpt of sample.trimEnd().split("…\n")) expect(`${task}${step}\n${result}`).toContain(excerpt);
});
