import { type Command, Option } from "commander";
import { normalizeSidList } from "../../scenario/flags/parse-flags.ts";
import {
  addTextOptions,
  optionValueError,
  parseSids,
  parseStep,
  roundsParser,
  type TextOptions,
} from "../options/output-options.ts";
import { addProtocolOptions, type ProtocolOptions } from "../options/protocol-options.ts";
import { addScenarioOptions, type ScenarioOptions } from "../options/scenario-options.ts";

const explainFormats = ["text", "markdown", "json", "document", "html"] as const;

/** Options of `explain`. */
export interface ExplainOptions extends ProtocolOptions, ScenarioOptions, TextOptions<(typeof explainFormats)[number]> {
  whyNot?: number;
  whatIf?: string;
  server?: number[];
  round?: { from: number; to: number };
  brief?: true;
  /** Every comparison. */
  full?: true;
  step?: number;
  source?: true;
}

/** Adds them to a command. */
export function addExplainOptions(command: Command): Command {
  const own = addProtocolOptions(addScenarioOptions(command))
    .addOption(new Option("--why-not <sid>").argParser(parseSid("why-not")))
    .option("--what-if <changes>")
    .addOption(new Option("--server <sids>").argParser(parseSids))
    .addOption(new Option("--round <n-m>").argParser(roundsParser("round")))
    .option("--full")
    .addOption(new Option("--step <number>").argParser(parseStep))
    .option("--brief")
    .option("--source");
  return addTextOptions(own, explainFormats);
}

function parseSid(option: string): (text: string) => number {
  return (text) => {
    const plain = normalizeSidList(text);
    const sid = /^\d{1,16}$/.test(plain) ? Number(plain) : Number.NaN;
    if (Number.isSafeInteger(sid)) return sid;
    throw optionValueError(option, ["anySid"], text);
  };
}
