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

function rightChoiceText({ choices, answer }: RenderedQuestion): string {
  return (choices.find(({ key }) => key === answer)?.text ?? "").replace(/[.。]$/, "");
}

function explainChoice(
  { because }: RenderedQuestion,
  chosen: RenderedChoice | undefined,
  { electionTable }: Words,
): string[] {
  if (chosen?.why !== undefined) return [chosen.why];
  return because === undefined ? [] : [electionTable.ends(because)];
}

/** `key` is the letter that the user typed. Without one, only the right answer is shown. */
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

/** A skipped question counts as wrong. */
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

function appearanceOf(electionTable: readonly Block[]): string {
  return JSON.stringify(electionTable, (key, value) => (key === "line" ? undefined : value));
}
