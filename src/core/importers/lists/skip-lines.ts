/** A title or a comment is obeyed if it is understood. Otherwise a notice quotes it, while other text would be refused. */

import { InputError, orRefusal } from "../../errors/input-error.ts";
import { type Description, fieldsOf, sidsIn } from "../../scenario/model/description.ts";
import { addUnreadText, type UnreadText } from "../../scenario/model/import-notice.ts";
import { readSentence } from "../prose/sentences.ts";
import { splitProseFromList } from "../prose/separate-server-list.ts";
import { maxProseServers } from "../prose/to-flags.ts";
import { isAboveTable, isTitle, type Line } from "./lines.ts";

/**
 * After that many readings, the other comments are judged by their own words. After twice as many, the error stands,
 * because skipping them all could drop `# S3 crashes`.
 */
const maxTrials = 20;

/**
 * Only a trial tells whether a line is understood: `# The leader crashes` needs a leader, `# blue crashes` a server of
 * that name, and `# S3 restarts` an earlier crash. So each line that `read` blames costs one more reading.
 */
export function skipUnclearLines(
  lines: readonly Line[],
  read: (lines: readonly Line[]) => Description | undefined,
): Description | undefined {
  const skipped = new Set(lines.filter(({ kind }) => kind === "remark"));
  const comments = lines.filter(({ kind }) => kind === "comment");
  const titleErrors = new Map<Line, InputError>();
  for (let trial = 0; ; trial++) {
    if (trial === maxTrials) for (const comment of comments.filter(hasUnknownWords)) skipped.add(comment);
    const result = orRefusal(() => read(lines.map((line) => (skipped.has(line) ? { ...line, text: "" } : line))));
    const suspects = trial < 2 * maxTrials ? lines.filter((line) => !skipped.has(line)) : [];
    const unclear = findBlamedComment(result, suspects) ?? findBlamedTitle(result, suspects);
    if (unclear) {
      skipped.add(unclear);
      if (unclear.kind === "above" && result instanceof InputError) titleErrors.set(unclear, result);
      continue;
    }
    if (result instanceof InputError) throw result;
    // Where a free-form list begins is known only now.
    const needed = [...titleErrors].findLast(
      ([title]) => !result || !isAboveTable(title.number, result.tableLines) || countsMoreServers(title, result),
    );
    if (needed) throw needed[1];
    const quoted = [...lines.filter((line) => skipped.has(line) && !titleErrors.has(line)), ...titleErrors.keys()];
    return result && { ...result, notices: addUnreadText(result.notices, quoted.map(toUnreadText)) };
  }
}

type Result = Description | InputError | undefined;

function findBlamedComment(result: Result, suspects: readonly Line[]): Line | undefined {
  // Of `# S3 crashes. Add server 4`, the second sentence would be left over as a row.
  const blamed = result instanceof InputError ? new Set(result.faults.map(({ line }) => line)) : result?.tableLines;
  return suspects.find(({ kind, number }) => kind === "comment" && blamed?.has(number));
}

/** The errors about a sentence, as opposed to those about a table. */
const sentenceErrors: ReadonlySet<string> = new Set(["unclearSentence", "leaderUnsaid", "whichUnsaid", "countOrSid"]);

function findBlamedTitle(result: Result, suspects: readonly Line[]): Line | undefined {
  const [first] = result instanceof InputError ? result.faults : [];
  if (!first || !sentenceErrors.has(first.fault[0])) return undefined;
  return suspects.find(({ kind, number, text }) => kind === "above" && number === first.line && isTitle(text.trim()));
}

/** Such a title may state the size above a list of only the survivors. A number as large as a year is not a size. */
function countsMoreServers({ text }: Line, list: Description): boolean {
  const { counts } = readSentence({ text: text.normalize("NFKC"), at: 0 }).parsed;
  return counts.some(({ value = 0 }) => value > sidsIn(fieldsOf(list)).length && value <= maxProseServers);
}

function hasUnknownWords({ text }: Line): boolean {
  return splitProseFromList(text.normalize("NFKC")).some(({ parsed }) => parsed.unparsedWords.length > 0);
}

function toUnreadText({ kind, text }: Line): UnreadText {
  return kind === "above" ? { text: text.trim() } : { text: text.trim(), kind: "comment" };
}
