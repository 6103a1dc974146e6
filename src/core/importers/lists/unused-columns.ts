/** A table's column that is not a server field is ignored with a note, unless it may change the leader. */

import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import type { ColumnTopic, ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote-value.ts";
import type { Cell } from "../../formats/tables.ts";
import { findMentionedStates, parseStatusCell, parseStatusWords } from "../../scenario/model/server-states.ts";
import { isRemarkName } from "../../scenario/parse-values/remarks.ts";
import { isStatusColumn } from "../../scenario/parse-values/server-fields.ts";
import {
  type Column,
  columnFields,
  matchColumnName,
  parseCellValue,
} from "../../scenario/parse-values/table-column-names.ts";
import { parseVoteTuple } from "../../scenario/parse-values/vote-tuples.ts";
import { parseZxid } from "../../zxid.ts";

export interface TableColumn {
  readonly heading: Cell;
  /** One for each server. */
  readonly cells: readonly Cell[];
  /** Undefined if the column is not used. */
  readonly field: Column | undefined;
}

interface CellFault {
  readonly cell: Cell;
  readonly fault: ErrorCode;
}

/** Returns undefined if the unused `column` can be ignored. */
export function checkUnusedColumn(column: TableColumn, all: readonly TableColumn[]): CellFault | undefined {
  const badAnswer = findBadAnswer(column, all);
  if (badAnswer) return badAnswer;
  const fault = findHeadingFault(column, all);
  return fault && { cell: column.heading, fault };
}

/** The first cell that keeps a column of yes and no from being read. */
function findBadAnswer({ heading, cells }: TableColumn, all: readonly TableColumn[]): CellFault | undefined {
  const field = matchColumnName(heading.text)?.column;
  if (!isStatusColumn(field) || field === "type" || holdsQuantities(cells, all)) return undefined;
  const hasLeader = textsOf("role", all).some((text) => parseStatusWords(text)?.role === "leader");
  if (field === "isLeader" && hasLeader) return undefined;
  const cell = cells.find(({ text }) => !parseStatusCell(field, text)) ?? cells.find(({ text }) => text === "");
  const found: MessagePart = cell?.text ? ["written", quote(cell.text)] : ["nothing"];
  return cell && { cell, fault: ["expected", ["either", "yes", "no"], found] };
}

/** True for counts, uptimes, versions and votes. Unlike 1 and 0, or the same sid in each row, they mark no server. */
function holdsQuantities(cells: readonly Cell[], all: readonly TableColumn[]): boolean {
  const texts = [...new Set(cells.map(({ text }) => text))];
  if (!texts.every((text) => /\d/.test(text))) return false;
  const [first = ""] = texts;
  if (texts.length > 1) return !texts.every((text) => text === "0" || text === "1");
  return !textsOf("sid", all).some((sid) => parseCellValue("sid", sid) === parseCellValue("sid", first));
}

function textsOf(field: Column, all: readonly TableColumn[]): string[] {
  return all.find((column) => column.field === field)?.cells.map(({ text }) => text) ?? [];
}

/** Every table has its sid column, so "ssd" is not a typo for it. */
const otherFields = columnFields.filter((field) => field !== "sid");

function findHeadingFault(column: TableColumn, all: readonly TableColumn[]): ErrorCode | undefined {
  const name = column.heading.text;
  const known = matchColumnName(name)?.column;
  if (known === "zxid" || known === "epoch") {
    const used = all.find(({ field }) => field === known);
    return used && isRival(column, used, known) ? ["rivalColumns", quote(used.heading.text), quote(name)] : undefined;
  }
  if (columnFields.some((field) => field === known) || isRemarkName(name)) return undefined;
  const misspelt = known ? undefined : unknownNameErrorCode("field", name, otherFields);
  if (misspelt?.[0] === "unknownNear") return misspelt;
  const topic = findTopic(column, all);
  if (topic) return ["unclearColumn", quote(name), topic];
  const hasZxids = all.some(({ field }) => field === "zxid" || field === "counter");
  return !hasZxids && mayBeZxids(column) ? ["maybeZxids", quote(name)] : undefined;
}

/** Whether the column has as good a name as the one in use, but other numbers: "last logged zxid", "last committed zxid". */
function isRival(column: TableColumn, used: TableColumn, field: "zxid" | "epoch"): boolean {
  if (matchColumnName(column.heading.text)?.rank !== matchColumnName(used.heading.text)?.rank) return false;
  const valuesOf = ({ heading, cells }: TableColumn) =>
    cells.map(({ text }) => parseZxid(parseCellValue(field, text, heading.text)));
  const usedValues = valuesOf(used);
  return valuesOf(column).some((value, row) => typeof value === "bigint" && value !== usedValues[row]);
}

/** Each word must end the heading: "active connections" and "epoch time" say nothing about the election. */
const headingsByTopic = {
  start:
    /^(?:order|[顺順]序)$|(?:start|boot|join|launch)[a-z ]* order$|(?:[启啟][动動]|加入|[开開][机機])的?[顺順]序$/i,
  partition: /^(?:network )?partition$|^(?:[网網][络絡路])?分[区區]$/i,
  members: /\bmembers$/i,
  epoch: /(?:epoch|[纪紀]元|任期|[选選][举舉][周週]期)$|^(?:[轮輪]次|round|era|generation)$/i,
  fail: /\b(?:reachable|connected|health|active|available|started)$|健康(?:[状狀][态態况況])?$|可用$|[连連]通|是否[启啟][动動]/i,
} as const satisfies Record<ColumnTopic, RegExp>;

/** Guesses an unknown column's topic from its heading. Equal cells favour no server. */
function findTopic({ heading, cells }: TableColumn, all: readonly TableColumn[]): ColumnTopic | undefined {
  if (cells.every(({ text }) => text === cells[0]?.text)) return undefined;
  const words = heading.text.replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, " ").replace(/\s*(?:[(（].*|[?？])$/, "");
  if (headingsByTopic.start.test(words)) return "start";
  if (headingsByTopic.partition.test(words)) return "partition";
  if (headingsByTopic.members.test(words)) return "members";
  if (headingsByTopic.epoch.test(words) && !all.some(({ field }) => field === "epoch")) return "epoch";
  const isAboutFailure = headingsByTopic.fail.test(words) || findMentionedStates(words).includes("down");
  return isAboutFailure && !holdsQuantities(cells, all) ? "fail" : undefined;
}

function mayBeZxids({ cells }: TableColumn): boolean {
  const given = cells.flatMap(({ text }) => text || []);
  const isNumber = (text: string) => /^(?:0x[\da-f]+|[\d.,: -]+)$/i.test(text) || parseVoteTuple(text) !== undefined;
  return given.length > 0 && given.every(isNumber);
}
