import { InputError } from "../../errors/input-error.ts";
import type {
  ExplainOptions,
  ProtocolQueryOption,
  ProtocolService,
  TableOptions,
} from "../../protocols/api/protocol-interface.ts";

/** Lists the protocol-specific options, such as `--why-not`, that the user has given. */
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
  return asked.flatMap(([question, value]) => (value === undefined ? [] : [question]));
}

/** Throws an InputError that lists each requested option, such as `--why-not`, that the protocol does not support. */
export function checkSupportedOptions(
  { name, questions }: ProtocolService,
  asked: readonly ProtocolQueryOption[],
): void {
  const refused = asked.filter((question) => !questions.includes(question));
  if (refused.length === 0) return;
  throw new InputError(refused.map((question) => ({ path: `--${question}`, fault: ["notIn", name] })));
}
