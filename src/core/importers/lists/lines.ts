/**
 * Decides what each line of a text with a table is, before anything is read:
 *
 *   Exercise 2          above    a title or a sentence
 *   sid, zxid           header
 *   1,   8              row      is never read as a sentence, even if it has a bad cell
 *   # checked in May    remark   a comment that says nothing about the election
 *   # S1 crashes        comment  may say what happens
 *   Who wins?           below    a sentence, or else a row
 */

import { unlessRefused } from "../../errors/input-error.ts";
import type { Row, Separator } from "../../formats/tables.ts";
import type { Description } from "../../scenario/model/description.ts";
import { parseCellValue } from "../../scenario/parse-values/cell-values.ts";
import { splitLabel, withoutRemark } from "../../scenario/parse-values/labels.ts";
import { isRemarkName } from "../../scenario/parse-values/remarks.ts";
import { isStatusColumn } from "../../scenario/parse-values/server-fields.ts";
import { type Column, matchColumnName } from "../../scenario/parse-values/table-column-names.ts";
import { maxProseLength, maxSentenceLength, readSentence } from "../prose/sentences.ts";
import { splitProseFromList } from "../prose/separate-server-list.ts";
import { findTable } from "./find-table.ts";
import { isComment } from "./grid.ts";
import { keepServerRows } from "./server-rows.ts";
import { cellText, fillsColumns, fitsColumn, isSid, listLines, matchHeadings, type Table } from "./table.ts";

export interface Line {
  readonly kind: "above" | "header" | "row" | "remark" | "comment" | "below";
  readonly text: string;
  /** Counts from 1. */
  readonly number: number;
}

/** In a text without a table, such as a list of votes, every line is "above". */
export function classifyLines(whole: string, file: string): Line[] {
  const table = unlessRefused(() => findTable(whole, file));
  const rows = new Set(table && findClearRows(table).map(({ line }) => line));
  // A row may begin like a comment, as `#3,9` does.
  const possibleRows = new Set<number | undefined>(table && listLines(keepServerRows(table, () => {})));
  for (const { line } of table?.faults ?? []) possibleRows.add(line);

  function classify(text: string, number: number): Line["kind"] {
    if (rows.has(number)) return "row";
    if (!table || number < table.header.line) return "above";
    if (number === table.header.line) return "header";
    if (!isComment(text) || possibleRows.has(number)) return "below";
    return whole.length <= maxProseLength && isWorthReading(text.trim()) ? "comment" : "remark";
  }
  return whole.split("\n").map((text, index) => ({ text, number: index + 1, kind: classify(text, index + 1) }));
}

/** A Markdown heading such as `## Questions`, or a line of dashes. These need no notice, unless they are unclear. */
const layout = /^#{2,} \D*$|^[^\p{L}\d]*$/u;

function isWorthReading(comment: string): boolean {
  if (layout.test(comment)) return true;
  return splitProseFromList(comment.normalize("NFKC")).some(
    ({ parsed, generalRuleFacts = [] }) => parsed.facts.length > 0 || parsed.hasQuestion || generalRuleFacts.length > 0,
  );
}

export function isAboveTable(line: number, tableLines: Description["tableLines"]): boolean {
  return tableLines !== undefined && [...tableLines].every((tableLine) => tableLine > line);
}

/** A comment, a Markdown heading, a description, or a line that names no server and does not end like a sentence. */
export function isTitle(line: string): boolean {
  if (/^(?:#|\/\/|description:|comment:)/.test(line)) return true;
  if (line === "" || line.length > maxSentenceLength || /[.!?。！？]$/.test(line)) return false;
  return readSentence({ text: line.normalize("NFKC"), at: 0 }).parsed.namedSids.length === 0;
}

function findClearRows({ header, rows, separator, fieldRows = [] }: Table): Row[] {
  if (!separator) return fieldRows.filter((row) => isClearFieldRow(row, rows.length));
  const columns = matchHeadings(header);
  const sidIndex = columns.indexOf("sid");
  const rowsBySid = new Map<unknown, Row>();
  for (const row of rows) {
    const sid = parseCellValue("sid", withoutRemark(cellText(row, sidIndex)));
    // A line such as "1, 2 crash" is about a server that already has its row.
    if (!rowsBySid.has(sid) && fitsHeader(row, columns, separator)) rowsBySid.set(sid, row);
  }
  return [...rowsBySid.values()];
}

/** `notes, , , crashed` or `disk, old, old, very new`, but not `Then, S3 crashes`. */
function isClearFieldRow(row: Row, serverCount: number): boolean {
  const heading = cellText(row, 0);
  const column = matchColumnName(heading)?.column;
  const text = row.cells.map((cell) => cell.text).join(", ");
  if (!fillsColumns(row, serverCount + 1) || /[.?!。？！]$/.test(text) || isStatusColumn(column)) return false;
  return column !== undefined || isRemarkName(heading) || (/^\p{L}+$/u.test(heading) && !isWorthReading(text));
}

function fitsHeader(row: Row, columns: readonly (Column | undefined)[], { isSure, pattern }: Separator): boolean {
  const { cells } = row;
  const sidCell = cells[columns.indexOf("sid")];
  // If spaces separate the cells, "S4 is down" has three.
  if (!isSure && !cells.some((cell) => cell !== sidCell && /^\d/.test(cell.text))) return false;
  const [bad, secondBad] = cells.filter(({ text }, index) => !fitsColumn(text, columns[index]));
  const sid = sidCell?.text ?? "";
  const hasSidAndZxid = sid !== "" && Boolean(cells[columns.indexOf("zxid")]?.text);
  const lastCell = cells.at(-1)?.text ?? "";
  if (!fillsColumns(row, columns.length) || cells.length < 2 || /[.。]$/.test(lastCell))
    return !bad && hasSidAndZxid && cells.length <= columns.length;
  // `S3 crashes` may be a label, or the beginning of a sentence.
  if (withoutRemark(sid) !== sid) return !bad && (hasSidAndZxid || !/[?？]$/.test(lastCell));
  if (!bad) return true;
  if (secondBad) return false;
  // A cell of words may be part of a sentence, as in "S4, S5 crash", unless the rest of the line is clearly a row.
  const hasData =
    bad === sidCell ? hasSidAndZxid && isSid(splitLabel(sid).name) : columns.length > 2 || !pattern.test(",");
  return /^\d/.test(bad.text) || (isSure === true && hasData);
}
