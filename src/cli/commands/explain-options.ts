import { type Command, Option } from "commander";
import { plainSids } from "../../scenario/flags/parse-flags.ts";
import {
  parseSids,
  parseStep,
  roundsParser,
  type TextOptions,
  withTextOptions,
  wrong,
} from "../options/output-options.ts";
import { type ProtocolOptions, withProtocolOptions } from "../options/protocol-options.ts";
import { type ScenarioOptions, withScenarioFlags } from "../options/scenario-options.ts";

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
export function withExplainOptions(command: Command): Command {
  const own = withProtocolOptions(withScenarioFlags(command))
    .addOption(new Option("--why-not <sid>").argParser(parseSid("why-not")))
    .option("--what-if <changes>")
    .addOption(new Option("--server <sids>").argParser(parseSids))
    .addOption(new Option("--round <n-m>").argParser(roundsParser("round")))
    .option("--full")
    .addOption(new Option("--step <number>").argParser(parseStep))
    .option("--brief")
    .option("--source");
  return withTextOptions(own, explainFormats);
}

function parseSid(option: string): (text: string) => number {
  return (text) => {
    const plain = plainSids(text);
    const sid = /^\d{1,16}$/.test(plain) ? Number(plain) : Number.NaN;
    if (Number.isSafeInteger(sid)) return sid;
    throw wrong(option, ["anySid"], text);
  };
}
