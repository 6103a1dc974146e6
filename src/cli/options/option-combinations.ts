import type { Command } from "commander";
import type { Notify } from "../../app/input/caller-context-type.ts";

/** Says which options do not go with some modes. A mode is an option such as `--list`, or a format. */
interface Rule {
  readonly modes: readonly string[];
  /** These get a note instead of an error, because released versions accept them. */
  readonly ignores?: readonly string[];
}

const formats = (...names: string[]) => names.map((name) => `--format ${name}`);

/** The options that replace the election table with the message tables. */
const messageOptions = ["--messages", "--rounds", "--server", "--phases"];

const traceOutputRules: readonly Rule[] = [
  { modes: formats("ndjson", "json"), ignores: ["--step", "--full", "--messages", "--phases"] },
  { modes: formats("csv"), ignores: ["--step", "--full", "--messages"] },
  { modes: formats("html"), ignores: ["--step", "--full"] },
  { modes: messageOptions, ignores: ["--full"] },
];

/** The rules of each command. If several rules name an option, the first that applies is reported. */
const rulesByCommand: Readonly<Record<string, readonly Rule[]>> = {
  simulate: [
    { modes: formats("markdown", "csv", "ndjson", "json", "svg", "mermaid", "html"), ignores: ["--play"] },
    ...traceOutputRules,
  ],
  table: traceOutputRules,
  lab: traceOutputRules,
  trace: [
    { modes: ["--list", "--replay"], ignores: [...messageOptions, "--step", "--full"] },
    ...traceOutputRules,
    { modes: messageOptions, ignores: ["--step"] },
  ],
  explain: [
    { modes: ["--why-not", "--what-if"], ignores: ["--step", "--full"] },
    { modes: ["--brief"], ignores: ["--step", "--full", "--server", "--round", "--source"] },
  ],
};

/** Prints a note for each option that has no effect with the format or with another option. */
export function checkOptionCombinations(command: Command, notify: Notify): void {
  const given = findGivenOptions(command);
  const rules = rulesByCommand[command.name()] ?? [];
  for (const option of given) {
    const [mode] = rules.flatMap(({ modes, ignores = [] }) =>
      ignores.includes(option) ? modes.filter((one) => given.includes(one)) : [],
    );
    if (mode !== undefined) notify({ kind: "no-effect", option, mode });
  }
}

function findGivenOptions(command: Command): string[] {
  return command.options.flatMap((option) => {
    const name = option.attributeName();
    if (name === "format") return formats(command.getOptionValue(name));
    return command.getOptionValueSource(name) === "cli" ? (option.long ?? []) : [];
  });
}
