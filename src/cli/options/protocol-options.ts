import { type Command, Option } from "commander";
import type { Language } from "../../locales/languages.ts";

/** `--set`, as often as it is given, and the language of the notes on it. */
export interface SetOptions {
  set?: string[];
  lang?: Language;
}

/** Options of every command that runs a scenario under a protocol. */
export interface ProtocolOptions extends SetOptions {
  protocol?: string;
}

/** Adds them to a command. */
export function addProtocolOptions(command: Command): Command {
  return command.option("--protocol <name>").addOption(setOption());
}

/** `--set`, of which each adds to those before. */
export function setOption(): Option {
  return new Option("--set <option=value>").argParser((text: string, before: string[] = []) => [...before, text]);
}
