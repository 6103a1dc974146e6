/** What a table says of servers: a row is one of them, and a column a field, or an answer to a question. */

import { unknownNameErrorCode } from "../../../errors/did-you-mean.ts";
import type { ErrorCode } from "../../../errors/error-codes.ts";
import type { LocatedError } from "../../../errors/input-error.ts";
import { pathToLocation } from "../../../errors/path.ts";
import { quote } from "../../../errors/quote.ts";
import type { Cell, Row } from "../../../parsers/table-rows.ts";
import { parseStepFlag } from "../../flags/parse-flags.ts";
import type { Description } from "../../model/description.ts";
import { renamedServerNotices, unreadFieldNotices } from "../../model/notice.ts";
import { findLetteredServers, type NamedServer, sidFromName } from "../../model/server-names.ts";
import { parseStatusCell } from "../../model/server-states.ts";
import {
  type Column,
  columnFields,
  ignoredColumnPattern,
  matchColumnName,
  parseCellValue,
} from "../../values/field-names.ts";
import { buildServerFromFields, isStatusColumn, serversToDescription } from "../../values/server-fields.ts";
import { expandVoteColumns, parseVoteTuple } from "../../values/vote-tuples.ts";

export interface Table {
  /** The names of the columns. */
  readonly header: Row;
  /** None of them empty. */
  readonly rows: readonly Row[];
}

/** What each column is for; undefined where that is nothing, or another column says it better. */
type Columns = readonly (Column | undefined)[];

function columnsOf({ cells }: Row): Columns {
  const found = cells.map(({ text }) => matchColumnName(text));
  return found.map((one, at) => {
    const isBetter = (other: typeof one, index: number) =>
      other?.column === one?.column && (other?.rank ?? 0) * cells.length + index < (one?.rank ?? 0) * cells.length + at;
    return found.some(isBetter) ? undefined : one?.column;
  });
}

/** Which column has the sids. */
export function findSidColumn(header: Row): number {
  return columnsOf(header).indexOf("sid");
}

export function tableToDescription(written: Table, file: string): Description {
  const table = expandVoteColumns(written, findSidColumn(written.header));
  const { header } = table;
  const columns = usable(columnsOf(header), table);
  const faults: LocatedError[] = [];
  const report = ({ line, column }: Cell, fault: ErrorCode) => faults.push({ file, line, column, fault });
  const unread: string[] = [];
  for (const [at, cell] of header.cells.entries()) {
    const isAgain = matchColumnName(cell.text) && header.cells.slice(0, at).some(({ text }) => text === cell.text);
    if (isAgain) report(cell, ["givenTwice", quote(cell.text)]);
    const known = matchColumnName(cell.text)?.column;
    // Another column may say the same better.
    if (cell.text === "" || columns[at] || columnFields.some((field) => field === known)) continue;
    const fault = known ? undefined : unknownNameErrorCode("field", cell.text, columnFields);
    if (fault?.[0] === "unknownNear") report(cell, fault);
    else if (!columns.includes("zxid") && !columns.includes("counter") && mayBeZxids(table, at)) {
      report(cell, ["maybeZxids", quote(cell.text)]);
    } else unread.push(cell.text);
  }
  const rows = serverRows(table, columns, report).flatMap((row) => forEach(row, columns.indexOf("sid")));
  const isUsed = columns.map((_, at) => rows.some(({ cells }) => (cells[at]?.text ?? "") !== ""));
  const told = rows.map(({ cells }) => {
    // The first column may only count the rows.
    const spare = cells.find(({ text }, at) => text !== "" && at > 0 && (header.cells[at]?.text ?? "") === "");
    if (spare) report(spare, other(spare));
    return buildServerFromFields(
      columns.flatMap((column, at) => {
        const { text = "" } = cells[at] ?? {};
        if (!column || (text === "" && !mustHave(column, isUsed[at]))) return [];
        // What has no number may have lost it to a cell above that was merged with it.
        return { column, name: header.cells[at]?.text ?? "", value: text === "" && column === "epoch" ? null : text };
      }),
    );
  });
  const leader = told.findIndex(({ standing }) => standing.role === "leader");
  const data = serversToDescription(told);
  const sidAt = columns.indexOf("sid");
  const renamed = otherNames(header, rows, sidAt) ?? findLetteredServers(rows.map(({ cells }) => cells[sidAt]?.text));
  return {
    data,
    faults,
    ...(data.steps && { implied: ["steps"] }),
    notices: [...unreadFieldNotices(unread), ...renamedServerNotices(renamed)],
    isTable: true,
    tableLines: new Set([header, ...rows].flatMap(({ cells }) => cells.map(({ line }) => line))),
    place: (path) => {
      const [first, index, name] = path;
      const isLeader = first === "leader";
      const row = rows[isLeader ? leader : Number(index)];
      const at = columns.indexOf((isLeader ? "role" : (name ?? "sid")) as Column);
      const cell = (row ?? header).cells[at] ?? (row ?? header).cells[0];
      const place = { file, line: cell?.line ?? header.line, column: cell?.column ?? 1 };
      if (!row) return { ...place, ...pathToLocation(path) };
      // Of a cell people know the column; what is wrong with a sid says so itself.
      const { text = "" } = header.cells[at] ?? {};
      return text === "" || columns[at] === "sid" ? place : { ...place, path: text };
    },
  };
}

/** Whether a column that has another name has nothing but numbers, or votes, and may so hold what decides the election. */
function mayBeZxids({ header, rows }: Table, at: number): boolean {
  const given = rows.flatMap(({ cells }) => cells[at]?.text || []);
  const isNumber = (text: string) => /^(?:0x[\da-f]+|[\d.,: -]+)$/i.test(text) || parseVoteTuple(text) !== undefined;
  return given.length > 0 && given.every(isNumber) && !ignoredColumnPattern.test(header.cells[at]?.text ?? "");
}

/** The servers that a column beside the one with the sids calls by names of other numbers, or of letters; undefined where none does. */
function otherNames(header: Row, rows: readonly Row[], sidAt: number): NamedServer[] | undefined {
  const at = header.cells.findIndex(({ text }, index) => index !== sidAt && matchColumnName(text)?.column === "sid");
  const named = rows.flatMap(({ cells }) => {
    const { text: name = "" } = cells[at] ?? {};
    const sid = sidFromName(cells[sidAt]?.text ?? "");
    const meant = sidFromName(name);
    return meant === undefined || sid === undefined || meant === sid ? [] : [{ name, sid }];
  });
  return named.length > 0 ? named : undefined;
}

/** A row for each of the servers that one is for: `S1-S3`, `1、2`. */
function forEach(row: Row, at: number): readonly Row[] {
  const { text = "" } = row.cells[at] ?? {};
  const [sids] = typeof parseCellValue("sid", text) === "number" ? [] : (parseStepFlag("fail", text) ?? []);
  if (!Array.isArray(sids)) return [row];
  const ofOne = (sid: unknown) =>
    row.cells.map((cell, index) => (index === at ? { ...cell, text: String(sid) } : cell));
  return sids.map((sid) => ({ ...row, cells: ofOne(sid) }));
}

/** An empty cell says nothing, but for the numbers that decide an election. */
function mustHave(column: Column, isUsed: boolean | undefined): boolean {
  return column === "zxid" || (isUsed === true && ["epoch", "counter", "isUp"].includes(column));
}

/** The columns without those that answer their question otherwise than by yes and no, and a counter that stands alone. */
function usable(columns: Columns, { rows }: Table): Columns {
  const isHalf = columns.includes("epoch") && !columns.includes("zxid");
  return columns.map((column, at) => {
    if (column === "counter") return isHalf ? column : undefined;
    if (!isStatusColumn(column)) return column;
    const given = rows.map(({ cells }) => cells[at]?.text ?? "");
    // Where others say no, an empty cell may mean anything.
    const isOpen =
      column === "isUp" && given.includes("") && given.some((text) => text && parseStatusCell(column, text)?.isDown);
    return !isOpen && given.every((text) => parseStatusCell(column, text)) ? column : undefined;
  });
}

/** What spreadsheets call the row below all others. */
const summary = /^(?:(?:grand )?totals?|sum|average|mean|合计|总计|總計|合計|小计|平均)[:：]?$/i;

/** The rows that are servers; what else was to be read is reported. */
function serverRows({ rows }: Table, columns: Columns, report: (cell: Cell, fault: ErrorCode) => void): readonly Row[] {
  const sid = columns.indexOf("sid");
  const second = rows.findIndex(({ cells }) => matchColumnName(cells[sid]?.text ?? "")?.column === "sid");
  const [cell] = rows[second]?.cells ?? [];
  if (cell) report(cell, ["secondTable"]);
  return rows.slice(0, second === -1 ? undefined : second).filter((row) => {
    if (row.cells.some(({ text }) => summary.test(text))) return false;
    if (row.isSeparated || typeof parseCellValue("sid", row.cells[sid]?.text ?? "") === "number") return true;
    // A sentence below the table, or something that was to be read.
    const [first] = row.cells;
    if (first && !cell && /^[\w-]+\s*[:=]/.test(first.text)) report(first, other(first));
    return false;
  });
}

function other({ text }: Cell): ErrorCode {
  return ["expected", ["tableRow"], ["written", quote(text)]];
}
