/** Tests that a printed worksheet and its `--answers` still fit the quiz of each built-in scenario. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { QuizDocument } from "../../../src/teaching/quiz/format.ts";
import { run } from "../../cli/fake-io.ts";
import { sample } from "../../support/tiers.ts";

const lines = readFileSync(join(import.meta.dirname, "frozen", "quizzes.txt"), "utf8").split("\n");
const quizzes = lines.filter((line) => /^\w/.test(line)).map((line) => line.split(" "));

test.each(sample(quizzes, 6))("the quiz of %s keeps its numbers and letters", async (name = "", ...frozen) => {
  const { questions }: QuizDocument = JSON.parse((await run(["quiz", name, "--json"])).out);
  const asked = questions.map(({ kind, choices, answer }) => {
    return `${kind}:${choices.map(({ key, mistake }) => (key === answer ? "right" : mistake))}`;
  });
  expect(asked).toEqual(frozen);
});
