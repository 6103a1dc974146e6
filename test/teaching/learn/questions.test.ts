import { expect, test } from "vitest";
import type { QuestionDocument } from "../../../src/teaching/quiz/format.ts";
import { run } from "../../cli/fake-io.ts";
import { lessonNumbers, readHandout } from "./handout.ts";

async function readQuestions(...argv: string[]): Promise<QuestionDocument[]> {
  return JSON.parse((await run([...argv, "--json"])).out).questions;
}

test.each(["en", "zh-CN"])("in %s, the longer of two statements is right about half the time", async (language) => {
  const lessons = await Promise.all(
    lessonNumbers.map((lesson) => readQuestions("learn", String(lesson), "--lang", language)),
  );
  const myths = lessons.flat().filter(({ kind }) => kind === "myth");
  const guessed = myths.filter(
    ({ choices, answer }) => choices.toSorted((a, b) => b.text.length - a.text.length)[0]?.key === answer,
  );
  expect(guessed.length / myths.length).toBeGreaterThanOrEqual(0.4);
  expect(guessed.length / myths.length).toBeLessThanOrEqual(0.6);
});

test("in the first question of lesson 5, a majority has entered the newest epoch", async () => {
  const [, votes = ""] = /Question 1.*?round 1([^\n]*)/s.exec(await readHandout(5)) ?? [];
  expect(votes.match(/e\d/g)).toEqual(["e2", "e2", "e1"]);
});

test("no two numbers in the Chinese course look like one decimal", async () => {
  for (const lesson of lessonNumbers) {
    const questions = await readQuestions("learn", String(lesson), "--lang", "zh-CN");
    expect((await readHandout(lesson, "zh-CN")) + JSON.stringify(questions)).not.toMatch(/\d[。，]\d/);
  }
});

test("a learner who prefers 1:950 to 2:1 is told about the epoch", async () => {
  const [question] = await readQuestions("learn", "5");
  expect(question?.choices.find(({ text }) => text === "S3")?.why).toContain("You ignored the epoch");
});

test.each([
  ["1:900,2:5,1:950", "epoch-ignored"],
  ["1:1,2:5,1:5", "largest-sid"],
  ["2:1,2:5,2:3", "largest-sid"],
])("with the zxids %s, choosing S3 or its vote is the mistake %s", async (zxids, mistake) => {
  const questions = await readQuestions("quiz", "--zxid", zxids, "--questions", "20");
  const blamed = questions.flatMap(({ kind, choices }) =>
    choices.filter(({ text }) => /^(S3$|\(3,)/.test(text)).map((choice) => `${kind} ${choice.mistake}`),
  );
  expect(new Set(blamed)).toEqual(new Set([`leader ${mistake}`, `vote ${mistake}`]));
});
