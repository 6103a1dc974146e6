import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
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
  applyRemarks,
  isRemarkName,
  isRemarkUsed,
  mayChangeLeader,
  type Remark,
} from "../../scenario/parse-values/remarks.ts";
import {
  buildServerFromFields,
  isStatusColumn,
  serversToDescription,
} from "../../scenario/parse-values/server-fields.ts";
import {
  type Column,
  columnFields,
  matchColumnName,
  parseCellValue,
} from "../../scenario/parse-values/table-column-names.ts";
import { expandVoteColumns, parseVoteTuple } from "../../scenario/parse-values/vote-tuples.ts";
import { parseZxid } from "../../zxid.ts";

export interface Table {
  readonly header: Row;
  /** Only those that are not empty. */
  readonly rows: readonly Row[];
}

/** Undefined for an unknown or duplicate column. Several columns of yes and no are all read. */
type Columns = readonly (Column | undefined)[];

type ReportCell = (cell: Cell, fault: ErrorCode) => void;

function columnsOf({ cells }: Row): Columns {
  const found = cells.map(({ text }) => matchColumnName(text));
  return found.map((one, at) => {
    const isBetter = (other: typeof one, index: number) =>
      other?.column === one?.column && (other?.rank ?? 0) * cells.length + index < (one?.rank ?? 0) * cells.length + at;
    return found.some(isBetter) && !isStatusColumn(one?.column) ? undefined : one?.column;
  });
}

export function findSidColumn(header: Row): number | undefined {
  const at = columnsOf(header).indexOf("sid");
  return at === -1 ? undefined : at;
}

export function findSidCell(row: Row | undefined, header: Row): Cell | undefined {
  const at = findSidColumn(header);
  return at === undefined ? undefined : row?.cells[at];
}

export function tableToDescription(written: Table, file: string): Description {
  const expanded = expandVoteColumns(written, findSidColumn(written.header));
  const { header } = expanded;
  const faults: LocatedError[] = [];
  const report: ReportCell = ({ line, column }, fault) => faults.push({ file, line, column, fault });
  const table = { header, rows: serverRows(expanded, columnsOf(header), report) };
  const columns = keepUsableColumns(columnsOf(header), table);
  const unused = findUnusedColumns(table, columns, report);
  const rows = table.rows.flatMap((row) => expandSidRange(row, columns.indexOf("sid"), report));
  const isUsed = columns.map((_, at) => rows.some(({ cells }) => (cells[at]?.text ?? "") !== ""));
  const plain = rows.map(({ cells }) => {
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
  const remarks = rows.map(({ cells }) =>
    cells.flatMap((cell, at) => (unused.includes(at) ? [{ ...cell, name: header.cells[at]?.text ?? "" }] : [])),
  );
  const parsed = applyRemarks(plain, remarks, false, (cell) => report(cell, ["unclearRemark", quote(cell.text)]));
  const unread = listIgnoredNames(
    unused.map((at) => header.cells[at]?.text ?? ""),
    remarks.flat(),
  );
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

/** Returns the indexes of the columns that are no server fields, and reports those that must not be ignored. */
function findUnusedColumns(table: Table, columns: Columns, report: ReportCell): number[] {
  const { cells } = table.header;
  return cells.flatMap((cell, at) => {
    const known = matchColumnName(cell.text)?.column;
    const isDuplicate = known && cells.slice(0, at).some(({ text }) => text === cell.text);
    if (isDuplicate) report(cell, ["givenTwice", quote(cell.text)]);
    if (isDuplicate || columns[at]) return [];
    if (cell.text === "") return at === 0 ? [at] : [];
    const problem = findBadAnswer(table, at) ?? { cell, fault: findHeadingFault(table, columns, at) };
    if (!problem.fault) return [at];
    report(problem.cell, problem.fault);
    return [];
  });
}

/** Leaves out row numbers, the servers' names, and notes that were read. */
function listIgnoredNames(unused: readonly string[], remarks: readonly Remark[]): string[] {
  const read = new Set(remarks.filter(isRemarkUsed).map(({ name }) => name));
  return unused.filter((name) => name !== "" && matchColumnName(name)?.column !== "sid" && !read.has(name));
}

/** The first cell that keeps a column of yes and no from being read. */
function findBadAnswer({ header, rows }: Table, at: number): { cell: Cell; fault: ErrorCode } | undefined {
  const column = matchColumnName(header.cells[at]?.text ?? "")?.column;
  if (!isStatusColumn(column) || column === "type") return undefined;
  const cells = rows.map(({ cells, line }) => cells[at] ?? { text: "", line, column: 1 });
  // In a table of first votes, each server names itself as the leader.
  const isOwnSid = (cell: Cell, row: number) =>
    sidFromName(cell.text) === sidFromName(findSidCell(rows[row], header)?.text ?? "");
  if (column === "isLeader" && cells.every(isOwnSid)) return undefined;
  if (column !== "isUp" && cells.every(({ text }) => text === "0")) return undefined;
  // An uptime under "up", or a version under "running".
  if (column === "isUp" && cells.every(({ text }) => /\d/.test(text) && !parseStatusCell(column, text)))
    return undefined;
  const cell = cells.find(({ text }) => !parseStatusCell(column, text)) ?? cells.find(({ text }) => text === "");
  const found: MessagePart = cell?.text ? ["written", quote(cell.text)] : ["nothing"];
  return cell && { cell, fault: ["expected", ["either", "yes", "no"], found] };
}

/** Every table has its sid column, so "ssd" is no typo. */
const otherFields = columnFields.filter((field) => field !== "sid");

function findHeadingFault(table: Table, columns: Columns, at: number): ErrorCode | undefined {
  const name = table.header.cells[at]?.text ?? "";
  const known = matchColumnName(name)?.column;
  if (known === "zxid" || known === "epoch") {
    return isRivalColumn(table, known, at, columns.indexOf(known)) ? ["givenTwice", quote(known)] : undefined;
  }
  if (columnFields.some((field) => field === known)) return undefined;
  const misspelt = known ? undefined : unknownNameErrorCode("field", name, otherFields);
  if (misspelt?.[0] === "unknownNear") return misspelt;
  const differs = new Set(table.rows.map(({ cells }) => cells[at]?.text ?? "")).size > 1;
  if (differs && mayChangeLeader(name, columns.includes("epoch"))) return ["unclearColumn", quote(name)];
  const hasZxids = columns.includes("zxid") || columns.includes("counter");
  return !hasZxids && mayBeZxids(table, at) ? ["maybeZxids", quote(name)] : undefined;
}

/** Whether the column has as good a name as the one in use, but other numbers: "last logged zxid", "last committed zxid". */
function isRivalColumn({ header, rows }: Table, field: "zxid" | "epoch", at: number, usedAt: number): boolean {
  const nameAt = (index: number) => header.cells[index]?.text ?? "";
  if (matchColumnName(nameAt(at))?.rank !== matchColumnName(nameAt(usedAt))?.rank) return false;
  return rows.some(({ cells }) => {
    const [one, other] = [at, usedAt].map((index) =>
      parseZxid(parseCellValue(field, cells[index]?.text ?? "", nameAt(index))),
    );
    return typeof one === "bigint" && one !== other;
  });
}

function mayBeZxids({ header, rows }: Table, at: number): boolean {
  const given = rows.flatMap(({ cells }) => cells[at]?.text || []);
  const isNumber = (text: string) => /^(?:0x[\da-f]+|[\d.,: -]+)$/i.test(text) || parseVoteTuple(text) !== undefined;
  return given.length > 0 && given.every(isNumber) && !isRemarkName(header.cells[at]?.text ?? "");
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
function expandSidRange(row: Row, at: number, report: ReportCell): readonly Row[] {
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

/** For example, an "up" column cannot be read if it contains anything but yes or no. */
function keepUsableColumns(columns: Columns, { header, rows }: Table): Columns {
  const needsCounter = columns.includes("epoch") && !columns.includes("zxid");
  return columns.map((column, at) => {
    // Chinese articles also call a server's rank in the election its weight. Without groups, it changes nothing.
    const isWeightAlias = column === "weight" && matchColumnName(header.cells[at]?.text ?? "")?.rank !== 0;
    if (isWeightAlias && !columns.includes("group")) return undefined;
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

function serverRows({ rows }: Table, columns: Columns, report: ReportCell): readonly Row[] {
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
