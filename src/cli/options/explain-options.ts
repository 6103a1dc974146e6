import { type Command, Option } from "commander";
import { normalizeSidList } from "../../core/scenario/flags/parse-flags.ts";
import type { ProtocolOptions } from "../../wiring/protocols/parse-scenario.ts";
import {
  addTextOptions,
  electionOption,
  optionValueError,
  parseSids,
  parseStepNumber,
  roundsParser,
  type TextOptions,
} from "./output-options.ts";
import { addProtocolOptions, addScenarioOptions, type ScenarioOptions } from "./scenario-options.ts";

const explainFormats = ["text", "markdown", "json", "document", "html"] as const;

export interface ExplainOptions extends ProtocolOptions, ScenarioOptions, TextOptions<(typeof explainFormats)[number]> {
  election?: number;
  whyNot?: number;
  whatIf?: string;
  server?: number[];
  round?: { from: number; to: number };
  brief?: true;
  full?: true;
  step?: number;
  source?: true;
}

export function addExplainOptions(command: Command): Command {
  command
    .addOption(electionOption())
    .addOption(new Option("--why-not <sid>").argParser(parseSid("why-not")))
    .addOption(new Option("--what-if <changes>").argParser(addChanges))
    .option("--brief")
    .option("--source");
  addProtocolOptions(addScenarioOptions(command))
    .addOption(new Option("--server <sids>").argParser(parseSids))
    .addOption(new Option("--round <n-m>").argParser(roundsParser("round")))
    .option("--full")
    .addOption(new Option("--step <number>").argParser(parseStepNumber));
  return addTextOptions(command, explainFormats);
}

function addChanges(text: string, earlier: string | undefined): string {
  return earlier === undefined ? text : `${earlier};${text}`;
}

function parseSid(option: string): (text: string) => number {
  return (text) => {
    const plain = normalizeSidList(text);
    const sid = /^\d{1,16}$/.test(plain) ? Number(plain) : Number.NaN;
    if (Number.isSafeInteger(sid)) return sid;
    throw optionValueError(option, ["anySid"], text);
  };
}
