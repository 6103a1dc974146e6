/** Renders a quiz: a single question, a sheet of questions with an answer key, or feedback on the user's answers. */
import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { Block } from "../../render/document.ts";
import type { QuizMessages } from "./messages.en.ts";
import type { RenderedChoice, RenderedQuestion } from "./question-text.ts";

interface Words {
  readonly quiz: QuizMessages;
  readonly electionTable: ElectionTableMessages;
}

export function renderQuestion({ electionTable, text, choices }: RenderedQuestion, progress: string): Block[] {
  return [
    { kind: "heading", text: progress },
    ...electionTable,
    { kind: "line", text, tone: "strong" },
    ...choices.map((choice): Block => ({ kind: "entry", label: `${choice.key})`, text: choice.text })),
  ];
}

/** Returns the text of the right choice without its final full stop, for use inside a sentence. */
function rightChoiceText({ choices, answer }: RenderedQuestion): string {
  return (choices.find(({ key }) => key === answer)?.text ?? "").replace(/[.。]$/, "");
}

/**
 * Returns the explanation that is shown after the user answers a quiz question. A wrong choice may have its own
 * explanation. Otherwise, the text says why the right answer is right.
 */
function explainChoice(
  { because }: RenderedQuestion,
  chosen: RenderedChoice | undefined,
  { electionTable }: Words,
): string[] {
  if (chosen?.why !== undefined) return [chosen.why];
  return because === undefined ? [] : [electionTable.ends(because)];
}

/**
 * Renders the feedback for a quiz answer. `key` is the letter that the user typed; if undefined, only the right answer
 * is shown.
 */
export function renderFeedback(question: RenderedQuestion, key: string | undefined, words: Words): Block[] {
  const { answer, choices } = question;
  const chosen = choices.find((choice) => choice.key === key);
  const formatVerdict = chosen === undefined ? words.quiz.shown : key === answer ? words.quiz.right : words.quiz.wrong;
  const command = chosen?.command;
  return [
    {
      kind: "line",
      text: words.electionTable.sentences([
        formatVerdict(rightChoiceText(question)),
        ...explainChoice(question, chosen, words),
      ]),
    },
    ...(command === undefined ? [] : [{ kind: "line", text: words.quiz.see(command), tone: "quiet" } as const]),
  ];
}

/**
 * Renders all quiz questions, followed by the answer key.
 *
 * @param open an extra question without choices, such as "which single change makes S4 the leader?" Its answer is
 *   `smallestChange`.
 */
export function renderQuizSheet(
  questions: readonly RenderedQuestion[],
  open: { readonly sid: number; readonly exampleSid: number; readonly smallestChange: string } | undefined,
  words: Words,
): Block[] {
  const { quiz, electionTable } = words;
  if (questions.length === 0) return [{ kind: "line", text: quiz.nothing }];
  return [
    ...questions.flatMap((question, at) => {
      const before = questions[at - 1];
      const isSame = before && appearanceOf(before.electionTable) === appearanceOf(question.electionTable);
      return renderQuestion(
        isSame ? { ...question, electionTable: [] } : question,
        quiz.progress(at + 1, undefined, undefined),
      );
    }),
    ...(open ? [{ kind: "line", text: quiz.open(open.sid, open.exampleSid), tone: "strong" } as const] : []),
    { kind: "heading", text: quiz.key },
    ...questions.map((question, at): Block => {
      const { answer, because } = question;
      const why = because === undefined ? [] : [electionTable.ends(because)];
      return {
        kind: "entry",
        label: `${at + 1} ${answer}`,
        text: electionTable.sentences([electionTable.ends(rightChoiceText(question)), ...why]),
      };
    }),
    ...(open ? [{ kind: "entry", text: quiz.openSmallest(open.sid, open.smallestChange) } as const] : []),
  ];
}

/** Renders feedback for each given answer, and the score. A skipped question counts as wrong. */
export function renderMarkedAnswers(
  questions: readonly RenderedQuestion[],
  given: readonly (string | undefined)[],
  words: Words,
): Block[] {
  const right = questions.filter(({ answer }, at) => given[at] === answer).length;
  return [
    ...questions.map((question, at): Block => {
      const key = given[at];
      const [first] = renderFeedback(question, key, words);
      const text = first && "text" in first ? String(first.text) : "";
      return { kind: "entry", label: `${at + 1} ${key ?? "-"}`, text };
    }),
    { kind: "line", text: words.quiz.score(right, questions.length), tone: "strong" },
  ];
}

/** Converts an election table to a string, to check whether two tables look the same. */
function appearanceOf(electionTable: readonly Block[]): string {
  return JSON.stringify(electionTable, (key, value) => (key === "line" ? undefined : value));
}
