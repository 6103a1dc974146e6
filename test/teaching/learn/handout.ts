import { expect } from "vitest";
import { getLesson, lessonIds } from "../../../src/teaching/learn/lessons.ts";
import type { ScreenId } from "../../../src/teaching/learn/screens.ts";
import { run } from "../../cli/fake-io.ts";

export const lessonNumbers = lessonIds.map((_, index) => index + 1);
export const screenIds = lessonIds.flatMap((id) => getLesson(id).screens);

const handouts = new Map<string, string>();

export async function readHandout(lesson: number, language = "en"): Promise<string> {
  const key = `${lesson} ${language}`;
  const handout = handouts.get(key) ?? (await run(["learn", String(lesson), "--lang", language])).out;
  expect(handout).not.toBe("");
  handouts.set(key, handout);
  return handout;
}

/** The section of a handout, such as "8.2", with its figure. */
export async function readScreen(screen: ScreenId, language = "en"): Promise<string> {
  const screensOfLessons = lessonIds.map((id) => getLesson(id).screens);
  const lesson = screensOfLessons.findIndex((screens) => screens.includes(screen)) + 1;
  const position = screensOfLessons[lesson - 1]?.indexOf(screen) ?? 0;
  const [, ...sections] = (await readHandout(lesson, language)).split(/\n\n(?=\d+\.\d |Question 1|第 1 [题題])/);
  return sections[position]?.split(/\n\n(?:Exercise|练习|練習) \d/)[0] ?? "";
}

/** For comparing text whose lines are wrapped. */
export const withoutSpaces = (text: string) => text.replace(/\s/g, "");
