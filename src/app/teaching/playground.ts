/** The page that needs nothing else: all of ZooKeeper's examples, run when they are chosen, and the lessons. */
import { type Language, languages } from "../../locales/languages.ts";
import type { Block } from "../../render/blocks.ts";
import { inFull } from "../../render/board/columns.ts";
import type { PageLesson, PageQuestion } from "../../render/film/page-data.ts";
import { builtinDescription, builtinScenarios, firstOnes } from "../../scenario/importers/builtins.ts";
import { loadPage } from "../run/html-page.ts";
import { plainStyle } from "../run/plain-style.ts";
import { type Lesson, lesson, lessonIds, lessonTexts } from "./lessons.ts";
import type { AskedQuestion } from "./quiz.ts";
import { QuizTexts } from "./quiz-format.ts";

/** @param first the lesson with which it opens, from 1; without one, it opens with the first example */
export async function playground(language: Language, first?: number): Promise<string> {
  const page = await loadPage();
  const scenarios = builtinScenarios().flatMap(({ name, title, protocol }) =>
    protocol === "zookeeper" ? [{ name, title, description: builtinDescription(name)?.data }] : [],
  );
  const placeOf = ({ name }: { readonly name: string }) =>
    firstOnes.includes(name) ? firstOnes.indexOf(name) : firstOnes.length;
  const lessons: Record<string, readonly PageLesson[]> = {};
  for (const code of languages) lessons[code] = await lessonsIn(code);
  return page({}, language, {
    scenarios: scenarios.sort((a, b) => placeOf(a) - placeOf(b)),
    lessons,
    ...(first !== undefined && { lesson: first }),
  });
}

function lessonsIn(language: Language): Promise<PageLesson[]> {
  const { headings } = lessonTexts(language);
  return Promise.all(
    lessonIds.map(async (_, at) => pageLesson(await lesson(at + 1, "table", plainStyle(language)), headings[at] ?? "")),
  );

  function pageLesson({ lines, shows, questions }: Lesson, heading: string): PageLesson {
    return {
      heading,
      // In the page a changed vote has a colour, and no mark.
      lines: lines.map((line) => line.replace(/ ?[(（]\*[)）]/, "")),
      shows,
      questions: questions.map((question) => pageQuestion(question, language)),
    };
  }
}

function pageQuestion(question: AskedQuestion, language: Language): PageQuestion {
  const texts = new QuizTexts(language);
  const board = question.board.flatMap((block) => (block.kind === "board" ? [inFull(block.board)] : []))[0];
  return {
    above: question.board.flatMap(textOf),
    ...(board && {
      board: {
        columns: board.columns,
        rows: board.rows.map(({ label, cells }) => ({ label, cells: cells.map(({ text }) => text) })),
      },
    }),
    text: question.text,
    choices: question.choices.map(({ key, text }) => {
      const [told] = texts.feedback(question, key, false);
      return { text, isRight: key === question.answer, feedback: textOf(told).join("") };
    }),
  };
}

function textOf(block: Block | undefined): string[] {
  return block && "text" in block ? [block.text] : [];
}
