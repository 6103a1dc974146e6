import { InputError } from "../../errors/input-error.ts";
import type { ExplainOptions, Question, System, TableOptions } from "../../protocols/api/protocol-service.ts";

/** What options ask of a protocol beyond what every one can tell. */
export function questionsIn(
  options: { readonly [Option in keyof ExplainOptions | keyof TableOptions]?: unknown },
): Question[] {
  const { whyNot, whatIf, round, rounds, server, phases } = options;
  const asked: readonly (readonly [Question, unknown])[] = [
    ["why-not", whyNot],
    ["what-if", whatIf],
    ["round", round],
    ["rounds", rounds],
    ["server", server],
    ["phases", phases],
  ];
  return asked.flatMap(([question, value]) => (value === undefined ? [] : [question]));
}

/** @throws InputError naming each that the protocol has no answer to */
export function checkQuestions({ name, questions }: System, asked: readonly Question[]): void {
  const refused = asked.filter((question) => !questions.includes(question));
  if (refused.length === 0) return;
  throw new InputError(refused.map((question) => ({ path: `--${question}`, fault: ["notIn", name] })));
}
