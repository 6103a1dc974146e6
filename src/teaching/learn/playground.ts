import { builtinDescription, builtinScenarios } from "../../core/importers/builtin-scenarios.ts";
import { type Language, languages } from "../../core/messages/languages.ts";
import { scenarioGroupMessagesOf } from "../../core/messages/translations.ts";
import { dropShortOnlyRows } from "../../core/render/election-table/columns.ts";
import { plainStyle } from "../../core/render/style.ts";
import { scenarioGroups } from "../../core/scenario/scenario-groups.ts";
import type { PageLesson, PageQuestion } from "../html-export/page-data.ts";
import { loadPageRenderer } from "../html-export/render-page.ts";
import { QuizFormatter } from "../quiz/format.ts";
import type { QuizQuestion } from "../quiz/generate.ts";
import { buildLesson, loadLessonMessages } from "./build-lesson.ts";

/**
 * The playground is a page with the lessons and all ZooKeeper scenarios, simulated in the browser. It opens at
 * `first`, which is the number of a lesson or the name of a scenario.
 */
export async function renderPlayground(language: Language, first?: number | string): Promise<string> {
  const page = await loadPageRenderer();
  const titles = new Map(builtinScenarios().map(({ name, title }) => [name, title]));
  const scenarios = scenarioGroups.flatMap(({ topic, names }) =>
    names.map((name) => ({ name, topic, title: titles.get(name), description: builtinDescription(name)?.data })),
  );
  return page({}, language, {
    scenarios,
    topics: Object.fromEntries(languages.map((code) => [code, scenarioGroupMessagesOf(code).topics])),
    lessons: Object.fromEntries(languages.map((code) => [code, lessonsIn(code)])),
    ...(first !== undefined && { first: String(first) }),
  });
}

function lessonsIn(language: Language): PageLesson[] {
  const { headings, lessons } = loadLessonMessages(language);
  return headings.map((heading, at) => {
    const { id, lines, shows, questions } = buildLesson(at + 1, plainStyle(language));
    return {
      heading,
      // The terminal marks a changed vote with `*`, but the page uses colour.
      lines: [...lines, ...(lessons[id].legend ?? [])].map((line) => line.replace(/ ?[(（]\*[)）]/, "")),
      shows,
      questions: questions.map((question) => pageQuestion(question, language)),
    };
  });
}

function pageQuestion(question: QuizQuestion, language: Language): PageQuestion {
  const formatter = new QuizFormatter(language);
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
      feedback: formatter.verdict(question, key),
    })),
  };
}
