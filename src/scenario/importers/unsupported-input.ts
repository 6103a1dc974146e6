/** Texts that are no cluster description in any format, told by how they begin. */
import type { ErrorCode } from "../../errors/error-codes.ts";

/** How each begins, and what is said of it. */
const kinds: readonly (readonly [begin: RegExp, fault: ErrorCode])[] = [
  [/^(?:\s|#[^\n]*(?:\n|$))*$/, ["empty"]],
  // Its notes, where standard error was piped along.
  [/^\s*zk-elect: /, ["ownMessage"]],
  [/^\s*(?:\[\s*)?\{(?:[^\n]*|\s*)"type"\s*:\s*"trace"/, ["isTrace"]],
  [/^\s*\d{4}-\d{2}-\d{2} \d{2}:\d{2}:\d{2}.* - (?:TRACE|DEBUG|INFO|WARN|ERROR)\b/, ["isLog"]],
  [/^\s*(?:[^\n]*\n){0,2}(?:Zookeeper version: |zk_version\s|Mode: )/, ["isStatus"]],
  // The head of a board, and a vote on it.
  [/^[ |]*(?:S\d+[ |]+){2}[\s\S]*\(\d+, \d+(?::\d+)?(?:, e\d+)?\)/m, ["isBoard"]],
  [/^\s*<(?:[!?]|\/?[a-z][\w:-]*[\s/>])/i, ["isMarkup"]],
];

/** Why a text is none; undefined where it may be one. */
export function detectUnsupportedInput(text: string): ErrorCode | undefined {
  // All of the text is looked at for whether there is anything in it.
  return kinds.find(([begin], at) => begin.test(at === 0 ? text : text.slice(0, 2000)))?.[1];
}

/** Whether anything in the text looks like a field of such a name, however it is written; a sentence may have its word in the middle. */
export function mentionsField(text: string, fields: ReadonlySet<string>): boolean {
  return [...text.matchAll(/(?:^|[{,，[])[\s-]*["'“‘]?([\p{L}\w$-]+)["'”’]?\s*[:：=]/gmu)].some(([, name = ""]) =>
    fields.has(name),
  );
}
