import { type Command, Option } from "commander";

/** Adds `--protocol` and `--set` to a command. */
export function addProtocolOptions(command: Command): Command {
  return command.option("--protocol <name>").addOption(setOption());
}

/** Creates `--set`, which can be repeated. */
export function setOption(): Option {
  return new Option("--set <option=value>").argParser((text: string, before: string[] = []) => [...before, text]);
}
