/** The prompt at which an exercise and `simulate --play` read steps. */
import { findClosestWord } from "../../core/errors/did-you-mean.ts";
import { type InputError, keepInputError } from "../../core/errors/input-error.ts";
import type { Style } from "../../core/render/style.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import { type StepFlag, stepFlags } from "../../core/scenario/flags/parse-flags.ts";
import { parseStepLine } from "../../core/scenario/flags/step-line.ts";
import { promptMessagesOf } from "../translations.ts";
import { type Key, parseKey } from "./keys.ts";
import { formatLocatedError } from "./print-warnings.ts";
import type { Screen } from "./screen.ts";

/** A handler returns a result, or a sentence after which the prompt asks again. */
export interface StepPrompt<Result extends object> {
  readonly text: string;
  /** What can be typed here. It answers a line that is not understood. */
  readonly usage: string;
  /** The step that is meant if a line names only servers. */
  readonly impliedFlag?: StepFlag["flag"] | undefined;
  /** Sees each line first, and returns undefined if it is not one of this prompt's keys. */
  onKey(key: Key | undefined, line: string): Result | string | undefined;
  /** Throws an InputError if the steps are malformed or impossible. */
  onSteps(steps: readonly StepFlag[]): Promise<Result | string>;
}

/** Returns undefined if the user quits. */
export async function askForStep<Result extends object>(
  prompt: StepPrompt<Result>,
  screen: Screen,
  style: Style,
): Promise<Result | undefined> {
  let line = await screen.ask(`\n${prompt.text}`);
  while (line !== undefined) {
    const reply = prompt.onKey(parseKey(line), line) ?? (await takeSteps(line, prompt, style));
    if (typeof reply !== "string") return reply;
    line = await screen.askAgain(blocksToText([{ kind: "line", text: reply }], style) + prompt.text);
  }
  return undefined;
}

async function takeSteps<Result extends object>(line: string, prompt: StepPrompt<Result>, style: Style) {
  const messages = promptMessagesOf(style.messages.language);
  const steps = parseStepLine(line, prompt.impliedFlag);
  if (steps.length === 0) {
    const [word = "", value] = line.split(/\s+/);
    const meant = value && findClosestWord(word, stepFlags);
    return meant ? messages.didYouMean(meant) : prompt.usage;
  }
  const bare = steps.find(({ flag, text }) => text === "" && flag !== "heal");
  if (bare) return messages.whichServers(bare.flag === "partition" ? "partition 1,2/3,4,5" : `${bare.flag} 2`);
  try {
    return await prompt.onSteps(steps);
  } catch (error) {
    return describeError(keepInputError(error), style);
  }
}

/** Two errors are worded anew, because their usual advice is to edit the command line. */
function describeError(error: InputError, { messages: { language } }: Style): string {
  const [first] = error.faults;
  if (!first) throw error;
  const { fault, path } = first;
  const messages = promptMessagesOf(language);
  if (fault[0] === "failFirst") return messages.stillRunning(fault[1]);
  if (fault[0] === "noLeaderAtStep") return messages.noLeader;
  return formatLocatedError({ ...first, ...(path && { path: path.replace(/^--/, "") }) }, language, "zk-elect");
}
