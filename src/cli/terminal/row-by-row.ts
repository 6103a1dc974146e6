import type { Io } from "../../app/files/io.ts";
import type { Language } from "../../messages/languages.ts";
import { noticeMessagesOf } from "../translations.ts";
import { Screen } from "./screen.ts";

interface TableParts {
  /** The first sentence, which names the winner. */
  readonly headline: string;
  readonly legend: string;
  readonly columnHeadings: string;
  readonly rows: readonly string[];
  /** The text below the election table, starting with an empty line. */
  readonly footer: string;
}

/**
 * Shows an election table one row at a time, and then the result. Enter shows the next row, a number jumps to that row,
 * and `q` quits. If `text` has no table, it is shown one screen at a time.
 */
export async function stepThroughTable(text: string, language: Language, io: Io): Promise<void> {
  const screen = new Screen(io, language);
  const parts = splitTable(text);
  if (!parts) return screen.printParagraphs(text);
  const total = parts.rows.length;
  for (let shown = 0; shown <= total; ) {
    await screen.print(renderFrame(parts, shown, screen));
    const reply = await screen.ask(`\n${noticeMessagesOf(language).play(shown, total)}`);
    if (reply === undefined) return;
    screen.erase();
    shown = /^\d+$/.test(reply) ? Math.min(Number(reply), total) : shown + 1;
  }
  await screen.print(renderFrame(parts, total, screen));
  await screen.printParagraphs(`\n${parts.headline}${parts.footer}`);
}

/**
 * Renders the first `shown` rows of the election table. If the screen is too small, the legend is left out first, and
 * then the oldest rows.
 */
function renderFrame({ legend, columnHeadings, rows }: TableParts, shown: number, screen: Screen): string {
  // Keep one line free, because pressing Enter adds a line. Otherwise the top of the table would scroll away and could
  // not be erased.
  const fits = (frame: string) => screen.heightOf(frame) < screen.capacity;
  const from = (first: number) => columnHeadings + rows.slice(first, shown).join("");
  if (fits(legend + from(0))) return legend + from(0);
  let first = Math.max(0, shown - screen.capacity);
  while (first < shown - 1 && !fits(from(first))) first++;
  return from(first);
}

const colourEscape = /\p{Cc}\[[\d;]*m/gu;

/** Splits a rendered election table into its parts. Returns undefined if the text has no such table. */
function splitTable(text: string): TableParts | undefined {
  const lines = text.split(/(?<=\n)/);
  const plain = lines.map((line) => line.replace(colourEscape, "").trimEnd());
  // Find the line of column headings (S1, S2, …). Its indentation equals the width of the row labels.
  const head = plain.findIndex((line) => /^ {4,}S\d+/.test(line));
  if (head < 0) return undefined;
  const labelWidth = plain[head]?.search(/\S/) ?? 0;
  const blank = plain.indexOf("", head);
  const end = blank < 0 ? lines.length : blank;
  const rows: string[] = [];
  for (let at = head + 1; at < end; at++) {
    // A long row label wraps onto extra lines, which have no cells. So a line that ends within the label column belongs
    // to the row above.
    const isContinuation = rows.length > 0 && (plain[at]?.length ?? 0) <= labelWidth;
    rows.push(`${isContinuation ? rows.pop() : ""}${lines[at]}`);
  }
  const afterHeadline = Math.min(head, plain.findIndex((line) => /[.。]$/.test(line)) + 1);
  return {
    headline: lines.slice(0, afterHeadline).join(""),
    legend: lines.slice(afterHeadline, head).join(""),
    columnHeadings: lines[head] ?? "",
    rows,
    footer: lines.slice(end).join(""),
  };
}
