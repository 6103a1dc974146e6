import { builtinDescription, builtinScenarios } from "../../core/importers/builtin-scenarios.ts";
import { type Language, languages } from "../../core/messages/languages.ts";
import { electionTableMessagesOf, scenarioGroupMessagesOf } from "../../core/messages/translations.ts";
import type { Animation, Animations } from "../../core/render/animation.ts";
import type { Block } from "../../core/render/document.ts";
import { dropShortOnlyRows } from "../../core/render/election-table/columns.ts";
import type { ElectionTable, ElectionTableCell } from "../../core/render/election-table/table.ts";
import { shapeOf } from "../../core/render/picture/cells.ts";
import { plainStyle, type Style } from "../../core/render/style.ts";
import { scenarioGroups } from "../../core/scenario/scenario-groups.ts";
import type { PageFigure, PageLesson, PageQuestion, PageTable } from "../html-export/page-data.ts";
import { loadPageRenderer } from "../html-export/render-page.ts";
import { QuizFormatter } from "../quiz/format.ts";
import type { QuizQuestion } from "../quiz/generate.ts";
import { buildLesson, type Lesson, loadLessonMessages } from "./build-lesson.ts";
import { getLesson, lessonIds } from "./lessons.ts";

/** Runs the scenario of a lesson, which may be of any protocol. */
interface LessonRunner {
  renderTable(lesson: Lesson, style: Style): Promise<readonly Block[]>;
  animate(scenario: string): Promise<Animations>;
}

/**
 * The playground is a page with the lessons and all ZooKeeper scenarios, simulated in the browser. It opens at
 * `first`, which is the number of a lesson or the name of a scenario.
 */
export async function renderPlayground(
  language: Language,
  first: number | string | undefined,
  runner: LessonRunner,
): Promise<string> {
  const page = await loadPageRenderer();
  const titles = new Map(builtinScenarios().map(({ name, title }) => [name, title]));
  const scenarios = scenarioGroups.flatMap(({ topic, names }) =>
    names.map((name) => ({ name, topic, title: titles.get(name), description: builtinDescription(name)?.data })),
  );
  const lessons: Record<string, PageLesson>[] = [];
  for (const [index, id] of lessonIds.entries()) {
    const { shows } = getLesson(id);
    const runsInBrowser = scenarios.some(({ name }) => name === shows);
    const animations = runsInBrowser ? {} : await runner.animate(shows);
    const translations: Record<string, PageLesson> = {};
    for (const code of languages) translations[code] = await buildPageLesson(index + 1, code, animations[code], runner);
    lessons.push(translations);
  }
  return page({}, language, {
    scenarios,
    topics: Object.fromEntries(languages.map((code) => [code, scenarioGroupMessagesOf(code).topics])),
    lessons,
    ...(first !== undefined && { first: String(first) }),
  });
}

async function buildPageLesson(
  number: number,
  language: Language,
  animation: Animation | undefined,
  runner: LessonRunner,
): Promise<PageLesson> {
  const style = plainStyle(language);
  const lesson = buildLesson(number, style);
  const { title, lines, shows, questions, more } = lesson;
  return {
    title,
    heading: loadLessonMessages(language).heading(number, lessonIds.length, title),
    lines: lines.map(dropChangeMark),
    figure: toFigure(await runner.renderTable(lesson, style)),
    shows,
    animation,
    questions: questions.map((question) => toPageQuestion(question, language)),
    more,
  };
}

function toPageQuestion(question: QuizQuestion, language: Language): PageQuestion {
  const formatter = new QuizFormatter(language);
  const { sentences } = electionTableMessagesOf(language);
  // The details of a myth continue its true statement, as in "It also discards the votes".
  const truth = question.choices.find(({ key }) => key === question.answer)?.text;
  const opening = question.kind === "myth" && truth ? [truth] : [];
  return {
    figure: question.electionTable.length > 0 ? toFigure(question.electionTable) : undefined,
    text: question.text,
    choices: question.choices.map(({ key, text }) => ({
      text,
      isRight: key === question.answer,
      reason: sentences([...opening, ...formatter.explainAnswer(question, key)]),
    })),
  };
}

function toFigure(blocks: readonly Block[]): PageFigure {
  const table = blocks.find((block) => block.kind === "election-table");
  if (!table) throw new Error("no election table to draw");
  const above = blocks.slice(0, blocks.indexOf(table)).filter((block) => block.kind === "line");
  const below = blocks.slice(blocks.indexOf(table)).filter((block) => "text" in block);
  return {
    headline: above.find(({ headline }) => headline)?.text,
    legend: above.filter(({ headline }) => !headline).map(({ text }) => dropChangeMark(text)),
    table: toPageTable(table.electionTable),
    notes: below.map((note) => ({ label: note.kind === "entry" ? note.label : undefined, text: note.text })),
  };
}

/** The lessons speak of LOOKING, which only the unfolded rows show. */
function toPageTable(table: ElectionTable): PageTable {
  const { columns, rows, votesHeading } = dropShortOnlyRows(table);
  return {
    columns,
    rows: rows.flatMap((row) => row.unfolded ?? row).map((row) => ({ ...row, cells: row.cells.map(toPageCell) })),
    ...(votesHeading && { votesHeading }),
  };
}

/** Drops the abbreviations, because the text and the questions quote the cells in full. */
function toPageCell(cell: ElectionTableCell): ElectionTableCell {
  return { text: cell.text, shape: shapeOf(cell), ...(cell.changed && { changed: true }) };
}

/** The terminal marks a changed vote with `*`, but the page draws an arrow. */
function dropChangeMark(line: string): string {
  return line.replace(/ ?[(（]\*[)）]/, "");
}
