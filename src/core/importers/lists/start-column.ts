/** A column of start order is not simulated, but a note gives the same order as a flag. */

import { groupBy } from "../../lists.ts";
import type { ImportNotice } from "../../scenario/model/import-notice.ts";
import { sidFromName } from "../../scenario/model/server-names.ts";
import { splitRemark } from "../../scenario/parse-values/labels.ts";
import type { ParsedServer } from "../../scenario/parse-values/server-fields.ts";
import { cellText, listCells, type Table } from "./table.ts";

export function isStartOrderName(heading: string): boolean {
  return /^(?:(?:start(?:ing|[ -]?up)?|boot|launch)[ _-]?(?:order|seq(?:uence)?)|order|(?:[启啟][动動]的?)?[顺順次]序)$/i.test(
    heading,
  );
}

/** Gives no order unless each server that is not down has a place in it. */
export function findStartOrder(table: Table, servers: readonly ParsedServer[]): ImportNotice[] {
  const index = table.header.cells.findIndex(({ text }) => isStartOrderName(text));
  if (index === -1) return [];
  const places = listCells(table, index).map(parsePlace);
  const starts = servers.flatMap(({ server, status }, row) =>
    status.isDown ? [] : { sid: server["sid"], place: Number(places[row]) },
  );
  if (starts.some(({ place }) => Number.isNaN(place))) return [];
  const groups = groupBy(
    starts.toSorted((a, b) => a.place - b.place),
    ({ place }) => String(place),
  );
  const order = groups.map((group) => group.map(({ sid }) => sid).join("+")).join();
  return [{ kind: "start-column", name: cellText(table.header, index), order }];
}

/** `2`, `2nd` or `第二个`, but not the server `S2`. */
function parsePlace(cell: string): string | undefined {
  const text = splitRemark(cell)?.value ?? cell;
  return /^[\d第]/.test(text) ? sidFromName(text.replace(/(?:st|nd|rd|th|[个個位])$/i, "")) : undefined;
}
