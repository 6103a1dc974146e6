import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { pathToLocation } from "../../errors/field-path.ts";
import type { LocatedError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import type { Cell, Row } from "../../formats/tables.ts";
import { findRangeFault, parseStepFlag } from "../../scenario/flags/parse-flags.ts";
import type { Description } from "../../scenario/model/description.ts";
import { renamedServerNotices, unreadFieldNotices } from "../../scenario/model/import-notice.ts";
import { findLetteredServers, type NamedServer, sidFromName } from "../../scenario/model/server-names.ts";
import { parseStatusCell } from "../../scenario/model/server-states.ts";
import {
  buildServerFromFields,
  isStatusColumn,
  serversToDescription,
} from "../../scenario/parse-values/server-fields.ts";
import {
  type Column,
  columnFields,
  ignoredColumnPattern,
  matchColumnName,
  parseCellValue,
} from "../../scenario/parse-values/table-column-names.ts";
import { expandVoteColumns, parseVoteTuple } from "../../scenario/parse-values/vote-tuples.ts";

export interface Table {
  readonly header: Row;
  /** Only those that are not empty. */
  readonly rows: readonly Row[];
}

/** Undefined for an unknown or duplicate column. */
type Columns = readonly (Column | undefined)[];

function columnsOf({ cells }: Row): Columns {
  const found = cells.map(({ text }) => matchColumnName(text));
  return found.map((one, at) => {
    const isBetter = (other: typeof one, index: number) =>
      other?.column === one?.column && (other?.rank ?? 0) * cells.length + index < (one?.rank ?? 0) * cells.length + at;
    return found.some(isBetter) ? undefined : one?.column;
  });
}

function findSidColumn(header: Row): number | undefined {
  const at = columnsOf(header).indexOf("sid");
  return at === -1 ? undefined : at;
}

export function findSidCell(row: Row | undefined, header: Row): Cell | undefined {
  const at = findSidColumn(header);
  return at === undefined ? undefined : row?.cells[at];
}

export function tableToDescription(written: Table, file: string): Description {
  const table = expandVoteColumns(written, findSidColumn(written.header));
  const { header } = table;
  const columns = keepUsableColumns(columnsOf(header), table);
  const faults: LocatedError[] = [];
  const report = ({ line, column }: Cell, fault: ErrorCode) => faults.push({ file, line, column, fault });
  const unread: string[] = [];
  for (const [at, cell] of header.cells.entries()) {
    const isDuplicate = matchColumnName(cell.text) && header.cells.slice(0, at).some(({ text }) => text === cell.text);
    if (isDuplicate) report(cell, ["givenTwice", quote(cell.text)]);
    const known = matchColumnName(cell.text)?.column;
    if (cell.text === "" || columns[at] || columnFields.some((field) => field === known)) continue;
    const fault = known ? undefined : unknownNameErrorCode("field", cell.text, columnFields);
    if (fault?.[0] === "unknownNear") report(cell, fault);
    else if (!columns.includes("zxid") && !columns.includes("counter") && mayBeZxids(table, at)) {
      report(cell, ["maybeZxids", quote(cell.text)]);
    } else unread.push(cell.text);
  }
  const rows = serverRows(table, columns, report).flatMap((row) => expandSidRange(row, columns.indexOf("sid"), report));
  const isUsed = columns.map((_, at) => rows.some(({ cells }) => (cells[at]?.text ?? "") !== ""));
  const parsed = rows.map(({ cells }) => {
    // The first column needs no name, because it may hold row numbers.
    const cellWithoutHeader = cells.find(
      ({ text }, at) => text !== "" && at > 0 && (header.cells[at]?.text ?? "") === "",
    );
    if (cellWithoutHeader) report(cellWithoutHeader, unexpectedCellError(cellWithoutHeader));
    return buildServerFromFields(
      columns.flatMap((column, at) => {
        const { text = "" } = cells[at] ?? {};
        if (!column || (text === "" && !isRequiredCell(column, isUsed[at]))) return [];
        // Validation rejects null. A default epoch could be wrong: of merged cells, only the first keeps the value.
        return { column, name: header.cells[at]?.text ?? "", value: text === "" && column === "epoch" ? null : text };
      }),
    );
  });
  const leader = parsed.findIndex(({ status }) => status.role === "leader");
  const data = serversToDescription(parsed);
  const sidAt = columns.indexOf("sid");
  const renamed =
    findMismatchedNames(header, rows, sidAt) ?? findLetteredServers(rows.map(({ cells }) => cells[sidAt]?.text));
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
      const field = name === "zxid" && columns.includes("counter") ? "counter" : (name ?? "sid");
      const at = columns.indexOf((isLeader ? "role" : field) as Column);
      const cell = (row ?? header).cells[at] ?? (row ?? header).cells[0];
      const place = { file, line: cell?.line ?? header.line, column: cell?.column ?? 1 };
      if (!row) return { ...place, ...pathToLocation(path) };
      // Errors in the sid column already mention the sid.
      const { text = "" } = header.cells[at] ?? {};
      return text === "" || columns[at] === "sid" ? place : { ...place, path: text };
    },
  };
}

function mayBeZxids({ header, rows }: Table, at: number): boolean {
  const given = rows.flatMap(({ cells }) => cells[at]?.text || []);
  const isNumber = (text: string) => /^(?:0x[\da-f]+|[\d.,: -]+)$/i.test(text) || parseVoteTuple(text) !== undefined;
  return given.length > 0 && given.every(isNumber) && !ignoredColumnPattern.test(header.cells[at]?.text ?? "");
}

/** Such as `zk1` with myid 3. Returns undefined if there are none. */
function findMismatchedNames(header: Row, rows: readonly Row[], sidAt: number): NamedServer[] | undefined {
  const at = header.cells.findIndex(({ text }, index) => index !== sidAt && matchColumnName(text)?.column === "sid");
  const named = rows.flatMap(({ cells }) => {
    const { text: name = "" } = cells[at] ?? {};
    const sid = sidFromName(cells[sidAt]?.text ?? "");
    const sidInName = sidFromName(name);
    return sidInName === undefined || sid === undefined || sidInName === sid ? [] : [{ name, sid }];
  });
  return named.length > 0 ? named : undefined;
}

/** `S1-S3` or `1、2` gives one row per server. */
function expandSidRange(row: Row, at: number, report: (cell: Cell, fault: ErrorCode) => void): readonly Row[] {
  const sidCell = row.cells[at];
  const text = sidCell?.text ?? "";
  const fault = findRangeFault("fail", text);
  if (sidCell && fault) {
    report(sidCell, fault);
    return [];
  }
  const [sids] = typeof parseCellValue("sid", text) === "number" ? [] : (parseStepFlag("fail", text) ?? []);
  if (!Array.isArray(sids)) return [row];
  const cellsForSid = (sid: unknown) =>
    row.cells.map((cell, index) => (index === at ? { ...cell, text: String(sid) } : cell));
  return sids.map((sid) => ({ ...row, cells: cellsForSid(sid) }));
}

/** Whether an empty cell has a meaning: an unknown zxid, or "no" under "up". `isUsed`: some row has a value there. */
function isRequiredCell(column: Column, isUsed: boolean | undefined): boolean {
  return column === "zxid" || (isUsed === true && ["epoch", "counter", "isUp"].includes(column));
}

/** For example, an "up" column is ignored if it contains anything but yes or no. */
function keepUsableColumns(columns: Columns, { rows }: Table): Columns {
  const needsCounter = columns.includes("epoch") && !columns.includes("zxid");
  return columns.map((column, at) => {
    if (column === "counter") return needsCounter ? column : undefined;
    if (!isStatusColumn(column)) return column;
    const given = rows.map(({ cells }) => cells[at]?.text ?? "");
    // An empty cell means no, but is unclear if other rows say "no" explicitly.
    const isAmbiguous =
      column === "isUp" && given.includes("") && given.some((text) => text && parseStatusCell(column, text)?.isDown);
    return !isAmbiguous && given.every((text) => parseStatusCell(column, text)) ? column : undefined;
  });
}

const summaryRowLabel = /^(?:(?:grand )?totals?|sum|average|mean|合计|总计|總計|合計|小计|平均)[:：]?$/i;

function serverRows({ rows }: Table, columns: Columns, report: (cell: Cell, fault: ErrorCode) => void): readonly Row[] {
  const sid = columns.indexOf("sid");
  const second = rows.findIndex(({ cells }) => matchColumnName(cells[sid]?.text ?? "")?.column === "sid");
  const [cell] = rows[second]?.cells ?? [];
  if (cell) report(cell, ["secondTable"]);
  return rows.slice(0, second === -1 ? undefined : second).filter((row) => {
    if (row.cells.some(({ text }) => summaryRowLabel.test(text))) return false;
    if (row.isSeparated || typeof parseCellValue("sid", row.cells[sid]?.text ?? "") === "number") return true;
    // The line is not a row. If it looks like a setting, such as `epoch: 3`, the user expects it to have an effect.
    const [first] = row.cells;
    if (first && !cell && /^[\w-]+\s*[:=]/.test(first.text)) report(first, unexpectedCellError(first));
    return false;
  });
}

function unexpectedCellError({ text }: Cell): ErrorCode {
  return ["expected", ["tableRow"], ["written", quote(text)]];
}
