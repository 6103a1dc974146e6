import { keepInputError } from "../../core/errors/input-error.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";
import { findIncompleteSplit, parseStepLine } from "../../core/scenario/flags/step-line.ts";
import { promptMessagesOf } from "../translations.ts";
import { formatLocatedError } from "./print-warnings.ts";
import { isQuestion } from "./typed-questions.ts";

interface StepContext {
  /** For a line that has only a value. */
  readonly impliedFlag?: StepFlag["flag"] | undefined;
  /** An exercise leaves it out, because its judge counts the sides of a split. */
  readonly serverCount?: number;
}

/**
 * Passes the steps of a line to `take`, for an exercise or `simulate --play`. Returns a sentence if a step is
 * impossible, and undefined if the line is a question or is not understood.
 */
export async function takeTypedSteps<Result>(
  line: string,
  take: (steps: readonly StepFlag[]) => Promise<Result>,
  language: Language,
  { impliedFlag, serverCount = 0 }: StepContext,
): Promise<Result | string | undefined> {
  // "Is S3 down" has the words of a step.
  if (isQuestion(line)) return undefined;
  const steps = parseStepLine(line, impliedFlag);
  if (steps.length === 0) return undefined;
  const messages = promptMessagesOf(language);
  const [firstSide] = findIncompleteSplit(steps, serverCount)?.text.split("/") ?? [];
  if (firstSide !== undefined) return messages.incompleteSplit(`partition ${firstSide}`);
  try {
    return await take(steps.map(({ flag, text }) => ({ flag, text })));
  } catch (error) {
    const [first] = keepInputError(error).faults;
    if (!first) throw error;
    const { fault, path } = first;
    if (fault[0] === "expected" || fault[0] === "roleAsServer") return undefined;
    // The usual advice of these errors is to edit the command line.
    if (fault[0] === "failFirst") {
      const [, sids] = fault;
      return path === "--start" ? messages.stillRunning(sids) : messages.crashFirst(sids, `fail ${sids.join()}`);
    }
    if (fault[0] === "noLeaderAtStep") return messages.noLeader;
    return formatLocatedError({ ...first, ...(path && { path: path.replace(/^--/, "") }) }, language, "zk-elect");
  }
}
