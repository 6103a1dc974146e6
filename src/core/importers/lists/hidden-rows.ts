/**
 * A column whose heading zk-elect does not know may hold passwords. Nothing proves that they stay in that column:
 *
 *   sid zxid password
 *   2   my   secret      has lost its zxid, and still has three cells
 *   hunter2              has lost its sid too, and looks like a comment
 *
 * So from the header of such a table down, errors and notes quote only the headings and our own words for states.
 */

import { formatProblem, InputError, type InputLocation, unlessRefused } from "../../errors/input-error.ts";
import { hiddenText } from "../../errors/quote-value.ts";
import { htmlTablesToText, type Row, separators } from "../../formats/tables.ts";
import type { Description } from "../../scenario/model/description.ts";
import type { ImportNotice, UnreadText } from "../../scenario/model/import-notice.ts";
import { statusWords } from "../../scenario/model/server-states.ts";
import { maxProseLength, readText } from "../prose/clauses.ts";
import { findTable } from "./find-table.ts";
import { type Grid, isComment, toGrid } from "./grid.ts";
import { sentenceEnd, splitWords, sureSeparator } from "./lines.ts";
import { hasUnknownColumn } from "./name-columns.ts";
import { isRowOfSids } from "./other-layouts.ts";
import { findSidColumn, hasOnlyHeadings, isSid, listLines, type Table } from "./table.ts";

/** Hides the rows in the errors and notices of `read`, and in the errors that validation adds. Throws `read` if it is an error. */
export function hideRows(read: Description | InputError, text: string, file: string): Description {
  if (!(read instanceof InputError) && !read.tableLines) return read;
  const lines = (htmlTablesToText(text) ?? text).split("\n");
  const { headings, isHidden } = findHiddenLines(lines, file);
  // The error about a second leader makes no sense without the word "leader".
  const quotable = [...headings, ...statusWords];
  const limitQuotes = <T extends InputLocation>(location: T): T =>
    isHidden(location.line ?? 0) ? { ...location, quotable } : location;
  if (read instanceof InputError) throw new InputError(read.faults.map(limitQuotes));

  const unevenLines = (read.unevenRows ?? []).map(({ line = 0 }) => line).filter(isHidden);
  const unevenRows = unevenLines.map((line) => lines[line - 1]).join("\n");
  const hideInNotice = (notice: ImportNotice): ImportNotice[] => {
    if (notice.kind === "unread-fields")
      return [{ ...notice, unread: notice.unread.map((unread) => hideLine(unread, lines, isHidden, file)) }];
    if (notice.kind !== "renamed-servers") return [notice];
    // Under `host`, `hunter2` is a valid name.
    const servers = notice.servers.filter(({ name }) => !unevenRows.includes(name));
    return servers.length > 0 ? [{ ...notice, servers }] : [];
  };
  return {
    ...read,
    faults: read.faults.map(limitQuotes),
    ...(read.notices && { notices: read.notices.flatMap(hideInNotice) }),
    place: (path, key) => limitQuotes(read.place(path, key)),
  };
}

type LineTest = (line: number) => boolean;

function findHiddenLines(lines: readonly string[], file: string): { headings: string[]; isHidden: LineTest } {
  const table = unlessRefused(() => findTable(lines.join("\n"), file));
  // Bad rows can keep a table from being found. The readers of lists and of sentences then quote them.
  const grids = table ? [] : separators.map((separator) => toGrid(lines, separator));
  const headers = table ? [table.header] : grids.flatMap(listLikelyHeaders);
  const cells = headers.find((header) => !isTitleOfStory(header, lines))?.cells ?? [];
  // Below a row of sids, "S3 has just crashed" has as many cells as a row.
  const headings = cells.map(({ text }) => text).filter((text) => !isSid(text));
  const firstLine = hasUnknownColumn({ headings }) ? Math.min(...cells.map(({ line }) => line)) : Infinity;

  const sidRow = table?.fieldRows ? table.header : grids.flatMap((grid) => grid.possibleHeaders).find(isRowOfSids);
  const isLostRow = (line: number) => sidRow !== undefined && mayBeLostRow(line, sidRow, table, lines);
  return { headings, isHidden: (line) => line >= firstLine || isLostRow(line) };
}

const idHeading = /\b(?:s|my|zx)id\b/i;
/** `S1: zxid=8` or `(1, 8)`. */
const listEntry = /^[\s-]*(?:\p{L}+ ?\d+(?::\s|：)|[(（]\d)/u;

function listLikelyHeaders({ possibleHeaders: rows, separator, lines }: Grid): Row[] {
  const textOf = ({ line }: Row) => lines[line - 1] ?? "";
  const mayBeServer = (row: Row) => row.cells.some(({ text }) => isSid(text)) && !sentenceEnd.test(textOf(row));
  return rows.filter((header, index) => {
    const text = textOf(header);
    if (!hasOnlyHeadings(header) || findSidColumn(header) === -1) return false;
    if (isComment(text) || /\d/.test(text) || sentenceEnd.test(text)) return false;
    // A title such as `Votes as sid and zxid` or `Node failure test` has a heading too.
    const below = rows.slice(index + 1);
    if (below[0] && listEntry.test(textOf(below[0]))) return false;
    return separator.isSure || idHeading.test(text) || below.filter(mayBeServer).length > 1;
  });
}

/** As `Node failure test` is above `S1 is the leader`. */
function isTitleOfStory({ line }: Row, lines: readonly string[]): boolean {
  const text = lines[line - 1] ?? "";
  if (sureSeparator.test(text) || idHeading.test(text) || /\d/.test(text)) return false;
  const next = lines.slice(line).find((below) => below.trim() !== "") ?? "";
  // `S1 down` may be a short row.
  return next.length <= maxProseLength && splitWords(next).length > 2 && !readText({ text: next, at: 0 }).unknown;
}

/** If each server has a column, the row of passwords itself may not fit, as `password my secret a b` does not. */
function mayBeLostRow(line: number, sidRow: Row, table: Table | undefined, lines: readonly string[]): boolean {
  const text = lines[line - 1] ?? "";
  const [first = "", second] = splitWords(text);
  if (second === undefined || isSid(first) || isComment(text) || sentenceEnd.test(text)) return false;
  if (!table) return true;
  const isSpaced = !sureSeparator.test(lines[sidRow.line - 1] ?? "");
  return isSpaced && line > sidRow.line && !listLines(table).includes(line);
}

/** Replaces a hidden text with its place, such as `servers.csv:4: ***`. A caller in JavaScript may give no file. */
function hideLine(unread: UnreadText, lines: readonly string[], isHidden: LineTest, file = "-"): UnreadText {
  if (unread.text === undefined) return unread;
  // The text of a skipped row has commas between its cells.
  const parts = unread.text.split(", ");
  const line = lines.findIndex((text) => parts.every((part) => text.includes(part))) + 1;
  // A text that is in no line as written may come from any line.
  if (!isHidden(line || lines.length)) return unread;
  const place = line > 0 ? { file: file.replace(/.*[/\\]/, ""), line } : {};
  return { ...unread, text: formatProblem({ ...place, message: hiddenText }) };
}
