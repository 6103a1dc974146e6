/** Detects common inputs that are not scenarios, such as logs and traces, from how they begin. */
import type { ErrorCode } from "../../errors/error-codes.ts";

/** A pattern for each kind of unsupported input, and the error to report. */
const kinds: readonly (readonly [begin: RegExp, fault: ErrorCode])[] = [
  [/^(?:\s|#[^\n]*(?:\n|$))*$/, ["empty"]],
  // An error or warning that zk-elect itself printed, and that was passed back in as input.
  [/^\s*zk-elect: /, ["ownMessage"]],
  [/^\s*(?:\[\s*)?\{(?:[^\n]*|\s*)"type"\s*:\s*"trace"/, ["isTrace"]],
  [/^\s*\d{4}-\d{2}-\d{2} \d{2}:\d{2}:\d{2}.* - (?:TRACE|DEBUG|INFO|WARN|ERROR)\b/, ["isLog"]],
  [/^\s*(?:[^\n]*\n){0,2}(?:Zookeeper version: |zk_version\s|Mode: )/, ["isStatus"]],
  // The election table that `zk-elect simulate` prints: a header of server names, followed by a vote.
  [/^[ |]*(?:S\d+[ |]+){2}[\s\S]*\(\d+, \d+(?::\d+)?(?:, e\d+)?\)/m, ["isBoard"]],
  [/^\s*<(?:[!?]|\/?[a-z][\w:-]*[\s/>])/i, ["isMarkup"]],
];

/** Returns an error code if the text is a known kind of input that is not a scenario. */
export function detectUnsupportedInput(text: string): ErrorCode | undefined {
  // The first pattern detects empty input, so it needs the whole text. For the other patterns, the first 2000
  // characters are enough.
  return kinds.find(([begin], at) => begin.test(at === 0 ? text : text.slice(0, 2000)))?.[1];
}

/**
 * Returns true if the text uses one of `fields` as a key, as in `servers:` or `servers =`. The same word inside a
 * sentence does not count.
 */
export function mentionsField(text: string, fields: ReadonlySet<string>): boolean {
  return [...text.matchAll(/(?:^|[{,，[])[\s-]*["'“‘]?([\p{L}\w$-]+)["'”’]?\s*[:：=]/gmu)].some(([, name = ""]) =>
    fields.has(name),
  );
}
