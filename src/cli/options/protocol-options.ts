import { type Command, Option } from "commander";

export function addProtocolOptions(command: Command): Command {
  return command.option("--protocol <name>").addOption(setOption());
}

export function setOption(): Option {
  return new Option("--set <option=value>").argParser((text: string, before: string[] = []) => [...before, text]);
}
