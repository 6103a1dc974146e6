import { InputError } from "../../errors/input-error.ts";
import type {
  ExplainOptions,
  ProtocolQueryOption,
  ProtocolService,
  TableOptions,
} from "../../protocols/api/protocol-interface.ts";

/** Lists the options that the user gave and that only some protocols support, such as `--why-not`. */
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

/** Throws an InputError if the user gave options that the protocol does not support, such as `--why-not`. */
export function checkSupportedOptions(
  { name, questions }: ProtocolService,
  asked: readonly ProtocolQueryOption[],
): void {
  const unsupported = asked.filter((option) => !questions.includes(option));
  if (unsupported.length === 0) return;
  throw new InputError(unsupported.map((option) => ({ path: `--${option}`, fault: ["notIn", name] })));
}
