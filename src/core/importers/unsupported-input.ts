import type { ErrorCode } from "../errors/error-codes.ts";
import { quote } from "../errors/quote-value.ts";
import { fieldsOf } from "../formats/object-type-guards.ts";

const kinds: readonly (readonly [begin: RegExp, fault: ErrorCode])[] = [
  [/^(?:\s|#[^\n]*(?:\n|$))*$/, ["empty"]],
  [/^\s*zk-elect: /, ["ownMessage"]],
  [/^\s*(?:\[\s*)?\{(?:[^\n]*|\s*)"type"\s*:\s*"trace"/, ["isTrace"]],
  [/^\s*\d{4}-\d{2}-\d{2} \d{2}:\d{2}:\d{2}.* - (?:TRACE|DEBUG|INFO|WARN|ERROR)\b/, ["isLog"]],
  [/^\s*(?:[^\n]*\n){0,2}(?:Zookeeper version: |zk_version\s|Mode: )/, ["isStatus"]],
  // The table that `zk-elect simulate` prints.
  [/^[ |]*(?:S\d+[ |]+){2}[\s\S]*\(\d+, \d+(?::\d+)?(?:, e\d+)?\)/m, ["isBoard"]],
  // That of another protocol has no votes in brackets, so the heading of its last column identifies it.
  [/^[ |]*(?:S\d+(?:-S\d+)?[ |]+){2,}(?:votes|seen|ZooKeeper|znodes of|得票|可见|znode 队列)[ |]*$/m, ["isBoard"]],
  [/^\s*<(?:[!?]|\/?[a-z][\w:-]*[\s/>])/i, ["isMarkup"]],
];

export function detectUnsupportedInput(text: string): ErrorCode | undefined {
  // Only the pattern for empty input needs the whole text.
  return kinds.find(([begin], at) => begin.test(at === 0 ? text : text.slice(0, 2000)))?.[1];
}

/** The `type` of the JSON that the commands print about a run or an ensemble. */
const ownDocuments = ["election-table", "explanation", "comparison", "check", "quiz", "diagnosis", "status"];

/** Such a document shares fields with a scenario, so validation would report each of its other fields. */
export function detectOwnDocument(data: unknown): ErrorCode | undefined {
  const { type, version } = fieldsOf(data);
  const known = ownDocuments.find((name) => name === type);
  return known && typeof version === "number" ? ["documentAsScenario", quote(known)] : undefined;
}

/** The indent stays in its line, and the name begins after all dashes. Otherwise a run of either takes quadratic time. */
const key = /(?:^|[{,，[])[\p{Zs}\t-]*["'“‘]?([\p{L}\w$][\p{L}\w$-]*)["'”’]?\s*[:：=]/gmu;

/** As a key, as in `servers:` or `servers =`. The same word inside a sentence does not count. */
export function mentionsField(text: string, fields: ReadonlySet<string>): boolean {
  return [...text.matchAll(key)].some(([, name = ""]) => fields.has(name));
}
