/** Reads a column of start order. `plan/start-order.ts` turns it into steps. */

import type { StartOrder } from "../../scenario/model/initial-states.ts";
import { sidFromName } from "../../scenario/model/server-names.ts";
import { isUnknown } from "../../scenario/parse-values/cell-values.ts";
import { splitRemark } from "../../scenario/parse-values/labels.ts";
import type { ParsedServer } from "../../scenario/parse-values/server-fields.ts";
import { listCells, type Table } from "./table.ts";

const startOrderName =
  /^(?:(?:start(?:ing|[ -]?up)?|boot|launch)[ _-]?(?:order|seq(?:uence)?)|[启啟][动動]的?[顺順次]序)$/i;
/** Such a column may also number the rows, or rank the servers. */
const vagueOrderName = /^(?:order|[顺順次]序)$/i;

export function isStartOrderName(heading: string): boolean {
  return startOrderName.test(heading) || vagueOrderName.test(heading);
}

/** Undefined if no column puts one server before another. */
export function findStartOrder(table: Table, servers: readonly ParsedServer[], file: string): StartOrder | undefined {
  const headings = table.header.cells;
  const heading =
    headings.find(({ text }) => startOrderName.test(text)) ?? headings.find(({ text }) => vagueOrderName.test(text));
  if (!heading) return undefined;
  const cells = listCells(table, headings.indexOf(heading));
  if (new Set(cells).size < 2 || cells.every(isUnknown)) return undefined;

  const places = new Map<number, number>();
  for (const [row, cell] of cells.entries()) {
    const place = parsePlace(cell);
    if (place !== undefined) places.set(Number(servers[row]?.server["sid"]), Number(place));
  }
  const isVague = vagueOrderName.test(heading.text);
  if (isVague && places.size === 0) return undefined;
  return { heading: heading.text, location: { file, line: heading.line, column: heading.column }, isVague, places };
}

/** `2`, `2nd` or `第二个`, but not the server `S2`. */
function parsePlace(cell: string): string | undefined {
  const text = splitRemark(cell)?.value ?? cell;
  return /^[\d第]/.test(text) ? sidFromName(text.replace(/(?:st|nd|rd|th|[个個位])$/i, "")) : undefined;
}

/** The cell's text without its place in the start order. `plan/start-order.ts` refuses a missing place. */
export function withoutPlace(cell: string): string {
  if (isUnknown(cell)) return "";
  return parsePlace(cell) === undefined ? cell : (splitRemark(cell)?.remark ?? "");
}
