import type { ScenarioFlags } from "./parse-flags.ts";

interface ProtocolFlags {
  readonly protocol?: string | undefined;
  readonly set?: readonly string[] | undefined;
}

export function flagsToArgv(flags: ScenarioFlags, { protocol, set = [] }: ProtocolFlags): string[] {
  const { steps = [], ...others } = flags;
  return [
    ...Object.entries(others).flatMap(([name, text]) => (text === undefined ? [] : [`--${name}`, text])),
    ...steps.flatMap(({ flag, text }) => (flag === "heal" ? ["--heal"] : [`--${flag}`, text])),
    ...(protocol === undefined ? [] : ["--protocol", protocol]),
    ...set.flatMap((text) => ["--set", text]),
  ];
}
