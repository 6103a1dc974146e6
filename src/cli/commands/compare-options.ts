import { type Command, Option } from "commander";
import { comparableProtocolNames, maxRuns } from "../../app/run/compare.ts";
import { resolveProtocolAlias, unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError } from "../../errors/input-error.ts";
import { addTextOptions, optionValueError, type TextOptions } from "../options/output-options.ts";
import { type SetOptions, setOption } from "../options/protocol-options.ts";
import { addScenarioOptions, type ScenarioOptions } from "../options/scenario-options.ts";

const formats = ["table", "markdown", "csv", "json"] as const;

/** Options of `compare`. */
export interface CompareOptions extends SetOptions, ScenarioOptions, TextOptions<(typeof formats)[number]> {
  /** In the order of the registry, each once; without it all that have a use for the description. */
  protocols?: string[];
  runs?: number;
}

/** Adds them to a command. */
export function addCompareOptions(command: Command): Command {
  const own = addScenarioOptions(command)
    .addOption(new Option("--protocols <names>").argParser(parseProtocols))
    .addOption(setOption())
    .addOption(new Option("--runs <n>").argParser(parseRuns));
  return addTextOptions(own, formats);
}

function parseProtocols(text: string): string[] {
  const names = [...new Set(text.split(",").map(protocolMeant))];
  const faults = names
    .filter((name) => !comparableProtocolNames.includes(name))
    .map((name) => ({ path: "--protocols", fault: unknownNameErrorCode("protocol", name, comparableProtocolNames) }));
  if (faults.length > 0) throw new InputError(faults);
  return comparableProtocolNames.filter((name) => names.includes(name));
}

/** Its name, however it is written. */
function protocolMeant(word: string): string {
  const name = word.toLowerCase().replace(/^\s+|[\s,]+$/g, "");
  return isCompared(name) ? name : resolveProtocolAlias(word);
}

function isCompared(name: string): boolean {
  return comparableProtocolNames.includes(name);
}

/** `compare zookeeper raft`: names of protocols where a scenario may stand; undefined where one of them is none. */
export function parseProtocolNames(words: readonly string[]): string[] | undefined {
  const names = words.filter((word) => !/^(?:vs\.?|and|with|和)$/i.test(word)).map(protocolMeant);
  if (names.length === 0 || !names.every(isCompared)) return undefined;
  // One alone is compared with ZooKeeper.
  return comparableProtocolNames.filter((name) => names.includes(name) || (names.length === 1 && name === "zookeeper"));
}

function parseRuns(text: string): number {
  const runs = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (runs >= 1 && runs <= maxRuns) return runs;
  throw optionValueError("runs", ["integer", 1, maxRuns], text);
}
