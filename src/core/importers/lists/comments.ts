import { InputError } from "../../errors/input-error.ts";
import type { Description } from "../../scenario/model/description.ts";
import { addUnreadText } from "../../scenario/model/import-notice.ts";
import { maxProseLength } from "../prose/sentences.ts";
import { splitProseFromList } from "../prose/separate-server-list.ts";
import { isComment } from "./grid.ts";
import { readTable } from "./read-table.ts";

interface Comment {
  readonly text: string;
  readonly line: number;
}

type Read = (text: string) => Description | undefined;

/** Each one costs another reading of the text. After that many, the others are judged by their own words. */
const maxUnclearComments = 20;

/** Obeys the comments below a table's header that `read` understands. Quotes the others in a notice. */
export function skipUnclearComments(text: string, file: string, read: Read): Description | undefined {
  const comments = findComments(text, file);
  if (comments.length === 0) return read(text);
  let kept = text.length > maxProseLength ? [] : comments.filter(isWorthReading);
  for (let attempt = 0; ; attempt++) {
    if (attempt === maxUnclearComments) kept = kept.filter(hasOnlyKnownWords);
    const lines = new Set(kept.map(({ line }) => line));
    const skipped = comments.filter(({ line }) => !lines.has(line));
    // In the end, refuse the text: ignoring all comments could drop `# S3 crashes`.
    const suspects = attempt < 2 * maxUnclearComments ? kept : [];
    const { description, unclear } = readComments(withoutLines(text, skipped), suspects, read);
    if (!unclear) return description && quoteComments(description, skipped);
    kept = kept.filter((comment) => comment !== unclear);
  }
}

function findComments(text: string, file: string): Comment[] {
  const all = text.split("\n").flatMap((one, at) => (isComment(one) ? [{ text: one.trim(), line: at + 1 }] : []));
  if (all.length === 0) return [];
  const { tableLines = new Set<number>(), faults = [] } = readTable(text, file) ?? {};
  const [headerLine = Infinity] = tableLines;
  const possibleRows = new Set(faults.filter(({ fault }) => fault[0] === "commentOrServer").map(({ line }) => line));
  return all.filter(({ line }) => line > headerLine && !tableLines.has(line) && !possibleRows.has(line));
}

/** A Markdown heading such as `## Questions`, or a line of dashes. These need no notice, unless they are unclear. */
const layout = /^#{2,} \D*$|^[^\p{L}\d]*$/u;

function isWorthReading({ text }: Comment): boolean {
  if (layout.test(text)) return true;
  return splitProseFromList(text.normalize("NFKC")).some(
    ({ parsed, generalRuleFacts = [] }) => parsed.facts.length > 0 || parsed.hasQuestion || generalRuleFacts.length > 0,
  );
}

function hasOnlyKnownWords({ text }: Comment): boolean {
  return splitProseFromList(text.normalize("NFKC")).every(({ parsed }) => parsed.unparsedWords.length === 0);
}

function withoutLines(text: string, comments: readonly Comment[]): string {
  const lines = text.split("\n");
  for (const { line } of comments) lines[line - 1] = "";
  return lines.join("\n");
}

/** Gives the description, or the first of the `comments` that prevents it. */
function readComments(
  text: string,
  comments: readonly Comment[],
  read: Read,
): { description?: Description | undefined; unclear?: Comment | undefined } {
  try {
    const description = read(text);
    // Of `# S3 crashes. Add server 4`, the second sentence would be left over as a row.
    return { description, unclear: comments.find(({ line }) => description?.tableLines?.has(line)) };
  } catch (error) {
    const faults = error instanceof InputError ? error.faults : [];
    const unclear = comments.find(({ line }) => faults.some((fault) => fault.line === line));
    if (!unclear) throw error;
    return { unclear };
  }
}

function quoteComments(description: Description, comments: readonly Comment[]): Description {
  const unread = comments.map(({ text }) => ({ text, kind: "comment" as const }));
  return { ...description, notices: addUnreadText(description.notices, unread) };
}
