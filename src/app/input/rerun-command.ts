import type { ProtocolOptions } from "../../cli/options/protocol-options.ts";
import type { ScenarioFlags } from "../../scenario/flags/apply-flags.ts";
import { flagsToArgv } from "../../scenario/flags/to-argv.ts";

/** The arguments that name a scenario again; undefined where it came through a pipe. */
export function buildRerunArguments(
  name: string | undefined,
  flags: ScenarioFlags,
  options: ProtocolOptions,
): readonly string[] | undefined {
  return name !== undefined && isPipe(name) ? undefined : [...toInputArgument(name), ...flagsToArgv(flags, options)];
}

/** Whether nothing stands under the name once it has been read: standard input, or `<(…)` of a shell. */
export function isPipe(name: string): boolean {
  return name === "-" || /^\/(dev|proc)\//.test(name);
}

/** The name as an argument; what begins with a dash would be taken for an option. */
export function toInputArgument(name: string | undefined): string[] {
  if (name === undefined) return [];
  return [name.startsWith("-") ? `./${name}` : name];
}
