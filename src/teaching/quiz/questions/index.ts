import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { clockQuestions, epochQuestions } from "./epoch-questions.ts";
import { decisionQuestions, leaderQuestions } from "./leader-questions.ts";
import type { Question } from "./question-types.ts";
import { voteQuestions } from "./vote-questions.ts";
import { dataQuestions, lastWriteQuestions } from "./write-questions.ts";

/** Every possible question, in chronological order. The trace must include notifications. */
export function buildQuestions(view: ZooKeeperView): Question[] {
  const all: Question[] = [
    ...leaderQuestions(view),
    ...voteQuestions(view),
    ...decisionQuestions(view),
    ...clockQuestions(view),
    ...epochQuestions(view),
    ...lastWriteQuestions(view),
    ...dataQuestions(view),
  ];
  return all
    .map((question, at) => ({ question, at }))
    .sort(byTime)
    .map(({ question }) => question);
}

interface IndexedQuestion {
  readonly question: Question;
  readonly at: number;
}

function byTime(a: IndexedQuestion, b: IndexedQuestion): number {
  return a.question.before - b.question.before || a.at - b.at;
}

/** How often each kind of question ("vote") and each mistake ("largest-sid") has been asked. */
export type QuestionCounts = Map<string, number>;

/** Prefers kinds and mistakes that have not appeared yet. Updates `asked`. */
export function selectQuestions(
  questions: readonly Question[],
  maxCount: number,
  asked: QuestionCounts = new Map(),
): Question[] {
  const remaining = new Set(questions);
  const chosen: Question[] = [];
  while (chosen.length < maxCount && remaining.size > 0) {
    const next = [...remaining].reduce((best, one) =>
      scoreQuestion(one, asked) > scoreQuestion(best, asked) ? one : best,
    );
    remaining.delete(next);
    // Skip near-duplicates: questions of the same kind that test the same misconceptions.
    if (chosen.some((other) => signatureOf(other) === signatureOf(next))) continue;
    for (const key of keysOf(next)) asked.set(key, (asked.get(key) ?? 0) + 1);
    chosen.push(next);
  }
  return questions.filter((question) => chosen.includes(question));
}

function signatureOf({ kind, choices }: Question): string {
  return [kind, ...choices.map(({ mistake }) => mistake ?? "")].sort().join();
}

function keysOf(question: Question): string[] {
  return [question.kind, ...question.choices.flatMap(({ mistake }) => mistake ?? []), signatureOf(question)];
}

/** A higher weight makes a kind more likely to be selected. */
const weights: Record<Question["kind"], number> = {
  ...{ vote: 6, leader: 5, "last-write": 4, decision: 4, needed: 3, data: 3, epoch: 2, clock: 2 },
};

function scoreQuestion(question: Question, asked: ReadonlyMap<string, number>): number {
  const novelty = (key: string) => 1 / (1 + (asked.get(key) ?? 0));
  const mistakes = question.choices.flatMap(({ mistake }) => mistake ?? []);
  return weights[question.kind] * novelty(question.kind) + mistakes.reduce((sum, mistake) => sum + novelty(mistake), 0);
}
