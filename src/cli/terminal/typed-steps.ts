import { keepInputError } from "../../core/errors/input-error.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";
import { parseStepLine } from "../../core/scenario/flags/step-line.ts";
import { promptMessagesOf } from "../translations.ts";
import { formatLocatedError } from "./print-warnings.ts";

/**
 * Passes the steps of a line to `take`, for an exercise or `simulate --play`. Returns a sentence if a step is
 * impossible, and undefined if the line is not understood.
 */
export async function takeTypedSteps<Result>(
  line: string,
  take: (steps: readonly StepFlag[]) => Promise<Result>,
  language: Language,
  impliedFlag?: StepFlag["flag"],
): Promise<Result | string | undefined> {
  const steps = parseStepLine(line, impliedFlag);
  if (steps.length === 0) return undefined;
  try {
    return await take(steps);
  } catch (error) {
    const [first] = keepInputError(error).faults;
    if (!first) throw error;
    const { fault, path } = first;
    if (fault[0] === "expected" || fault[0] === "roleAsServer") return undefined;
    // The usual advice of these two errors is to edit the command line.
    if (fault[0] === "failFirst") return promptMessagesOf(language).stillRunning(fault[1]);
    if (fault[0] === "noLeaderAtStep") return promptMessagesOf(language).noLeader;
    return formatLocatedError({ ...first, ...(path && { path: path.replace(/^--/, "") }) }, language, "zk-elect");
  }
}
