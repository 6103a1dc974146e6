import { type Command, Option } from "commander";
import { addTextOptions, optionValueError, type TextOptions } from "../options/output-options.ts";
import { addScenarioOptions, type ScenarioOptions } from "../options/scenario-options.ts";

const formats = ["text", "markdown", "json"] as const;

/** Options of `quiz`. */
export interface QuizOptions extends ScenarioOptions, TextOptions<(typeof formats)[number]> {
  random?: true;
  questions?: number;
  /** As typed: keys between commas, and a change for the open question behind them. */
  answers?: string;
}

/** Adds them to a command. */
export function addQuizOptions(command: Command): Command {
  const own = addScenarioOptions(command)
    .option("--random")
    .addOption(new Option("--questions <n>").argParser(parseQuestions))
    .option("--answers <keys>");
  return addTextOptions(own, formats);
}

/** Nobody answers more at a time. */
export const mostQuestions = 1000;

function parseQuestions(text: string): number {
  const count = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (count >= 1 && count <= mostQuestions) return count;
  throw optionValueError("questions", ["integer", 1, mostQuestions], text);
}
