/** The questions that the prompt of `simulate --play` answers, with the text of `explain --brief` and `--why-not`. */
import { keepInputError } from "../../core/errors/input-error.ts";
import type { Style } from "../../core/render/style.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import { parseSidList } from "../../core/scenario/flags/parse-flags.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { Description } from "../../core/scenario/model/description.ts";
import { NameResolver } from "../../core/scenario/model/given-names.ts";
import { explain } from "../../wiring/explain.ts";
import { clusterToArguments } from "../../wiring/input/to-command-line.ts";
import { formatLocatedError, formatNotice } from "./print-warnings.ts";
import type { ScenarioInput } from "./scenario-input.ts";

export type Question = { readonly brief: true } | { readonly whyNot: number };

/** Lines to print below the table, or one sentence that says why there is no answer. */
export type Answer = { readonly lines: string } | string;

const questionForm = /^(?:why|[为為]什[么麼]|[为為]啥)(?: *(?:not|不是) *(.+?))?[ ?呢]*$/i;

export function parseQuestion(line: string, names: Description["names"]): Question | undefined {
  const [whole, server] = questionForm.exec(line) ?? [];
  if (whole === undefined) return undefined;
  if (server === undefined) return { brief: true };
  const [sid, ...others] = parseSidList(new NameResolver(names).resolve(server)) ?? [];
  return sid !== undefined && others.length === 0 ? { whyNot: sid } : undefined;
}

export async function answerQuestion(
  question: Question,
  { cluster, rerunArguments, resolvedRoles = [] }: ScenarioInput,
  style: Style,
  program: string,
): Promise<Answer> {
  const { language } = style.messages;
  const tools = {
    style: () => style,
    argumentsFor: (one: Cluster) => rerunArguments ?? clusterToArguments(one),
    program,
    // The source is not a trace.
    reportTruncatedTrace: () => {},
  };
  try {
    const source = { kind: "cluster", cluster } as const;
    const { text } = await explain(source, { format: "text", ...question }, tools);
    const wrap = (line: string) => blocksToText([{ kind: "line", text: line }], style);
    // `--brief` leaves it to the terminal to break its line.
    if ("brief" in question) return { lines: wrap(text.trimEnd()) };
    if (resolvedRoles.length === 0) return { lines: text };
    return { lines: text + wrap(formatNotice({ kind: "fixed-roles", steps: resolvedRoles }, language, program)) };
  } catch (error) {
    const [first] = keepInputError(error).faults;
    if (!first) throw error;
    return formatLocatedError({ fault: first.fault, path: "why not" }, language, program);
  }
}
