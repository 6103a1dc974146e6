import { type Command, Option } from "commander";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { type ScenarioFlags, type StepFlag, stepFlags } from "../../scenario/flags/apply-flags.ts";

/** Each with its placeholder for the help. */
const singleUseFlags = {
  servers: "<n|sids>",
  zxid: "<zxids>",
  epoch: "<epochs>",
  observers: "<sids>",
  leader: "<sid>",
  down: "<sids>",
  start: "<sids>",
  partition: "<sides>",
  seed: "<n>",
  latency: "<ms>",
  loss: "<p>",
} as const;

type SingleUseFlag = keyof typeof singleUseFlags;

/** Every value is an array, so that a repeated flag can be detected. */
export type ScenarioOptions = { readonly [Flag in SingleUseFlag]?: readonly string[] } & {
  readonly steps?: readonly StepFlag[];
};

export function addScenarioOptions(command: Command): Command {
  const gather = (text: string, before: readonly string[] = []) => [...before, text];
  for (const [name, value] of Object.entries(singleUseFlags)) {
    command.addOption(new Option(`--${name} ${value}`).argParser(gather));
    if (name === "start") for (const flag of ["fail", "restart", "pause", "resume"]) command.option(`--${flag} <sids>`);
    if (name === "partition") command.option("--heal").option("--write <n>").option("--wipe <sids>");
  }
  command.option("--members <sids>");
  for (const flag of stepFlags) {
    command.on(`option:${flag}`, (text: string | null) => {
      const before = (command.getOptionValue("steps") ?? []) as readonly StepFlag[];
      command.setOptionValue("steps", [...before, { flag, text: text ?? "" }]);
    });
  }
  return command;
}

export function toScenarioFlags(options: ScenarioOptions): ScenarioFlags {
  const flags: Record<string, string> = {};
  const faults: LocatedError[] = [];
  for (const name of Object.keys(singleUseFlags) as SingleUseFlag[]) {
    const [first, second] = options[name] ?? [];
    if (first === undefined) continue;
    // A resize starts the old servers and the new ones with different lists.
    const mayRepeat = name === "start" && options.steps?.some(({ flag }) => flag === "members");
    if (second !== undefined && !mayRepeat)
      faults.push({ path: `--${name}`, fault: ["flagTwice", quote(first), quote(second)] });
    if (name !== "start" && name !== "partition") flags[name] = first;
  }
  if (faults.length > 0) throw new InputError(faults);
  return { ...flags, ...(options.steps && { steps: options.steps }) };
}

export function addProtocolOptions(command: Command): Command {
  return command.option("--protocol <name>").addOption(setOption());
}

export function setOption(): Option {
  return new Option("--set <option=value>").argParser((text: string, before: string[] = []) => [...before, text]);
}
