import type { Lesson } from "../../teaching/learn/build-lesson.ts";
import { buildScreens, type LessonExercise, type LessonScreen } from "../../teaching/learn/build-screens.ts";
import { formatScreen } from "../../teaching/learn/format-screen.ts";
import { lessonIds } from "../../teaching/learn/lessons.ts";
import { lessonMessagesOf } from "../../teaching/translations.ts";
import { lessonRunner } from "../../wiring/lessons.ts";
import { takeExercise } from "./exercise.ts";
import { askQuestions, type PromptSession, type Score } from "./quiz-prompt.ts";

type Page = { readonly heading: string } & ({ readonly text: LessonScreen } | { readonly exercise: LessonExercise });

/** Shows the screens and exercises, and asks the questions. Returns "back" if the user leaves by the first screen. */
export async function takeLesson(lesson: Lesson, session: PromptSession): Promise<Score | "back"> {
  const pages = await buildPages(lesson, session);
  if ((await turnPages(pages, 0, session)) === "back") return "back";
  const texts = pages.filter((page) => "text" in page);
  const reread = () => turnPages(texts, texts.length - 1, session);
  return askQuestions(lesson.questions, lesson.questions.length, session, reread);
}

async function buildPages({ id, number }: Lesson, { screen: { style } }: PromptSession): Promise<Page[]> {
  const messages = lessonMessagesOf(style.messages.language);
  const headingOf = (title: string) => messages.heading(number, lessonIds.length, title);
  const screens = await buildScreens(id, style, lessonRunner);
  return screens.flatMap((screen, index): Page[] => {
    const { title, exercise } = screen;
    const heading = headingOf(messages.screenTitle(title, index + 1, screens.length));
    const page = { heading, text: screen };
    return exercise ? [page, { heading: headingOf(messages.exercise), exercise }] : [page];
  });
}

/** Returns the direction in which the user has left the pages, or undefined if they quit. */
async function turnPages(pages: readonly Page[], first: number, session: PromptSession) {
  let index = first;
  for (let page = pages[index]; page; page = pages[index]) {
    const direction = await showPage(page, session);
    if (!direction) return undefined;
    index += direction === "back" ? -1 : 1;
  }
  return index < 0 ? "back" : "next";
}

async function showPage(page: Page, session: PromptSession) {
  if ("exercise" in page) return takeExercise(page.heading, page.exercise, session);
  const { screen } = session;
  await screen.printPage(formatScreen(page.heading, page.text, { format: "text", style: screen.style }));
  return screen.askForDirection(true);
}
