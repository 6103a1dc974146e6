/** Leaves a table with exactly one row for each server. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote-value.ts";
import type { Cell, Row } from "../../formats/tables.ts";
import { findRangeFault, parseStepFlag } from "../../scenario/flags/parse-flags.ts";
import { maxServers } from "../../scenario/model/limits.ts";
import {
  cellText,
  findSidColumn,
  isSid,
  isSidHeading,
  type ReportCell,
  type Table,
  tooManyServersError,
} from "./table.ts";

const summaryLabel = /^(?:(?:grand )?totals?|sum|average|mean|合计|总计|總計|合計|小计|平均)[:：]?$/i;

/** Such as `epoch: 3`. */
const setting = /^[\w-]+\s*[:=]/;

/** Drops totals and lines of text. Reports a second table, or else each setting: the user expects it to have an effect. */
export function keepServerRows(table: Table, report: ReportCell): Table {
  const { header, rows } = table;
  const sidIndex = findSidColumn(header);
  const serverRows: Row[] = [];
  const settings: Cell[] = [];
  for (const row of rows) {
    const [firstCell] = row.cells;
    const sidText = cellText(row, sidIndex);
    if (firstCell && isSidHeading(sidText)) {
      report(firstCell, ["secondTable", header.line]);
      return { ...table, rows: serverRows };
    }
    if (row.cells.some(({ text }) => summaryLabel.test(text))) continue;
    if (row.isSeparated || isSid(sidText)) serverRows.push(row);
    else if (firstCell && setting.test(firstCell.text)) settings.push(firstCell);
  }
  for (const cell of settings) report(cell, unexpectedCellError(cell));
  return { ...table, rows: serverRows };
}

export function unexpectedCellError({ text }: Cell): ErrorCode {
  return ["expected", ["tableRow"], ["written", quote(text)]];
}

/** Repeats the row of `S1-S3` or `1、2` for each server. Stops at the limit: a few ranges can stand for millions. */
export function expandSidRanges({ header, rows }: Table, report: ReportCell, file: string): Table {
  const sidIndex = findSidColumn(header);
  const expanded: Row[] = [];
  for (const row of rows) {
    const added = expandSidRange(row, sidIndex, report);
    if (expanded.length + added.length > maxServers) throw tooManyServersError(header, file);
    expanded.push(...added);
  }
  return { header, rows: expanded };
}

/** The cell has the syntax of a flag's list of servers. */
function expandSidRange(row: Row, sidIndex: number, report: ReportCell): readonly Row[] {
  const cell = row.cells[sidIndex];
  if (!cell) return [row];
  const fault = findRangeFault("fail", cell.text);
  if (fault) {
    report(cell, fault);
    return [];
  }
  if (isSid(cell.text)) return [row];
  const [sids] = parseStepFlag("members", cell.text) ?? [];
  if (!Array.isArray(sids)) return [row];
  return sids.map((sid) => ({ ...row, cells: row.cells.with(sidIndex, { ...cell, text: String(sid) }) }));
}
