/** Takes the remarks off values such as `15 (newest)` and `❌ down`. `applyRemarks` later reads or quotes them. */

import type { Cell, Row } from "../../formats/tables.ts";
import { parseStatusWords, suggestsOtherStatus } from "../../scenario/model/server-states.ts";
import { isFailureColumn } from "../../scenario/parse-values/failure-column.ts";
import { isClearRemark, splitRemark, withoutMarks, wordsOfRemark } from "../../scenario/parse-values/labels.ts";
import { type Column, matchColumnName } from "../../scenario/parse-values/table-column-names.ts";
import { parseVoteTuple } from "../../scenario/parse-values/vote-tuples.ts";
import { isValueOf, type Table } from "./table.ts";

export function splitOffRemarks(table: Table): Table {
  const columns = table.header.cells.map(({ text }) => matchColumnName(text)?.column);
  const mayHaveVotes = !columns.includes("zxid");
  const split = (cell: Cell, index: number): Cell => {
    const value = findValue(cell.text, columns[index], mayHaveVotes);
    return value === undefined ? cell : { ...cell, text: value, written: cell.text };
  };
  return { ...table, rows: table.rows.map((row) => ({ ...row, cells: row.cells.map(split) })) };
}

/** `10 (hex)`, `8 (epoch 2)` and `2 (8)` may not mean the first number, so they stay whole, and are refused. */
const changesNumber = /hex|0x|[进進][制位]|(?:epoch|term|\be|[纪紀]元|任期)\W*\d|^[^\p{L}]*\d[^\p{L}]*$/iu;

function findValue(text: string, column: Column | undefined, mayHaveVotes: boolean): string | undefined {
  const { value, remark = "" } = splitRemark(text) ?? {};
  // A name may be several words, and a mark under "failed" is a value. Their readers decide that.
  if (value === undefined || column === "sid" || isFailureColumn(column)) return undefined;
  if (parseVoteTuple(value)) return column === "zxid" || mayHaveVotes ? value : undefined;
  if (/^\d+$/.test(value) && changesNumber.test(remark)) return undefined;
  if (!column || isValueOf(column, text)) return undefined;
  if (column === "role") return findState(text, value, remark);
  return isValueOf(column, value) ? value : undefined;
}

/** `leader (old)` does not say whether the server still runs. */
const saysFormer = /^\((?:old|former|previous|ex|原|旧|舊|前任?)\)$/i;

function findState(text: string, value: string, remark: string): string | undefined {
  // `❌ leader (down)` is one state with a mark.
  if (parseStatusWords(withoutMarks(text))) return withoutMarks(text);
  // In `leader (crashed at noon)`, the remark is the more important half, so it must be understood.
  const isUnderstood = parseStatusWords(wordsOfRemark({ name: "", remark })) !== undefined;
  if (!isUnderstood && suggestsOtherStatus(remark, parseStatusWords(value) ?? {})) return undefined;
  if (saysFormer.test(remark)) return undefined;
  return isValueOf("role", value) ? value : undefined;
}

/** A remark to the right of the table, as in `2  64  ← newest`, has no column of its own. */
export function withRemarkInLastCell(row: Row, header: Row): Row {
  const lastIndex = header.cells.length - 1;
  const [last, ...extra] = row.cells.slice(lastIndex);
  const remark = extra
    .map(({ text }) => text)
    .join(" ")
    .trim();
  if (!last?.text || remark === "" || !isClearRemark(remark.normalize("NFKC"))) return row;
  return { ...row, cells: [...row.cells.slice(0, lastIndex), { ...last, text: `${last.text} ${remark}` }] };
}
