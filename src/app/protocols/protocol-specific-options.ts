import { InputError } from "../../errors/input-error.ts";
import type {
  ExplainOptions,
  ProtocolQueryOption,
  ProtocolService,
  TableOptions,
} from "../../protocols/api/protocol-interface.ts";

export function findRequestedFeatures(
  options: { readonly [Option in keyof ExplainOptions | keyof TableOptions]?: unknown },
): ProtocolQueryOption[] {
  const { whyNot, whatIf, round, rounds, server, phases } = options;
  const asked: readonly (readonly [ProtocolQueryOption, unknown])[] = [
    ["why-not", whyNot],
    ["what-if", whatIf],
    ["round", round],
    ["rounds", rounds],
    ["server", server],
    ["phases", phases],
  ];
  return asked.flatMap(([option, value]) => (value === undefined ? [] : [option]));
}

export function checkSupportedOptions(
  { name, questions }: ProtocolService,
  asked: readonly ProtocolQueryOption[],
): void {
  const unsupported = asked.filter((option) => !questions.includes(option));
  if (unsupported.length === 0) return;
  throw new InputError(unsupported.map((option) => ({ path: `--${option}`, fault: ["notIn", name] })));
}
