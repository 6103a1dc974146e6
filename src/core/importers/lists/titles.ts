import { InputError } from "../../errors/input-error.ts";
import type { Description } from "../../scenario/model/description.ts";
import { addUnreadText } from "../../scenario/model/import-notice.ts";
import { maxSentenceLength, readSentence } from "../prose/sentences.ts";

const maxSkippedTitles = 20;

/** The errors about a sentence, as opposed to those about a table. */
const sentenceErrors: ReadonlySet<string> = new Set(["unclearSentence", "leaderUnsaid", "whichUnsaid", "countOrSid"]);

/** If `read` does not understand a title above a table, reads the text without it, and quotes it in a notice. */
export function skipUnclearTitles(
  text: string,
  read: (text: string) => Description | undefined,
  titles: readonly string[] = [],
): Description | undefined {
  try {
    const description = read(text);
    if (!description || titles.length === 0) return description;
    const unread = titles.map((title) => ({ text: title }));
    return { ...description, notices: addUnreadText(description.notices, unread) };
  } catch (error) {
    const [first] = error instanceof InputError ? error.faults : [];
    if (!first?.line || !sentenceErrors.has(first.fault[0]) || titles.length === maxSkippedTitles) throw error;
    const { line } = first;
    const lines = text.split("\n");
    const title = lines[line - 1]?.trim() ?? "";
    if (!isTitle(title)) throw error;
    const table = skipUnclearTitles(lines.with(line - 1, "").join("\n"), read, [...titles, title]);
    if (!isAboveTable(line, table?.tableLines)) throw error;
    return table;
  }
}

export function isAboveTable(line: number, tableLines: Description["tableLines"]): boolean {
  return tableLines !== undefined && [...tableLines].every((one) => one > line);
}

/** A comment, a Markdown heading, a description, or a line that names no server and does not end like a sentence. */
export function isTitle(line: string): boolean {
  if (/^(?:#|\/\/|description:|comment:)/.test(line)) return true;
  if (line === "" || line.length > maxSentenceLength || /[.!?。！？]$/.test(line)) return false;
  return readSentence({ text: line.normalize("NFKC"), at: 0 }).parsed.namedSids.length === 0;
}
