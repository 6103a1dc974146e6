import { type Language, languages } from "../../messages/languages.ts";
import { dropShortOnlyRows } from "../../render/election-table/columns.ts";
import type { PageLesson, PageQuestion } from "../../render/html/page-data.ts";
import { loadPageRenderer } from "../../render/html/render-page.ts";
import { plainStyle } from "../../render/style.ts";
import { builtinDescription, builtinScenarios, starterScenarios } from "../../scenario/importers/builtin-scenarios.ts";
import { QuizFormatter } from "../quiz/format.ts";
import type { QuizQuestion } from "../quiz/generate.ts";
import { buildLesson, loadLessonMessages } from "./build-lesson.ts";

/**
 * The playground is a page with the lessons and all ZooKeeper scenarios, simulated in the browser. It opens at lesson
 * number `first`, or else at the first scenario.
 */
export async function renderPlayground(language: Language, first?: number): Promise<string> {
  const page = await loadPageRenderer();
  const scenarios = builtinScenarios().flatMap(({ name, title, protocol }) =>
    protocol === "zookeeper" ? [{ name, title, description: builtinDescription(name)?.data }] : [],
  );
  const sortIndexOf = ({ name }: { readonly name: string }) =>
    starterScenarios.includes(name) ? starterScenarios.indexOf(name) : starterScenarios.length;
  const lessons = Object.fromEntries(languages.map((code) => [code, lessonsIn(code)]));
  return page({}, language, {
    scenarios: scenarios.sort((a, b) => sortIndexOf(a) - sortIndexOf(b)),
    lessons,
    ...(first !== undefined && { lesson: first }),
  });
}

function lessonsIn(language: Language): PageLesson[] {
  return loadLessonMessages(language).headings.map((heading, at) => {
    const { lines, shows, questions } = buildLesson(at + 1, plainStyle(language));
    return {
      heading,
      // The terminal marks a changed vote with `*`, but the page uses colour.
      lines: lines.map((line) => line.replace(/ ?[(（]\*[)）]/, "")),
      shows,
      questions: questions.map((question) => pageQuestion(question, language)),
    };
  });
}

function pageQuestion(question: QuizQuestion, language: Language): PageQuestion {
  const texts = new QuizFormatter(language);
  const electionTable = question.electionTable.flatMap((block) =>
    block.kind === "election-table" ? [dropShortOnlyRows(block.electionTable)] : [],
  )[0];
  return {
    above: question.electionTable.flatMap((block) => ("text" in block ? [block.text] : [])),
    ...(electionTable && {
      electionTable: {
        columns: electionTable.columns,
        rows: electionTable.rows.map(({ label, cells }) => ({ label, cells: cells.map(({ text }) => text) })),
      },
    }),
    text: question.text,
    choices: question.choices.map(({ key, text }) => ({
      text,
      isRight: key === question.answer,
      feedback: texts.verdict(question, key),
    })),
  };
}
