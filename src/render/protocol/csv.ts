import { sanitize } from "../../text/sanitize.ts";
import { formatCsvLine } from "../csv.ts";

/** Columns of what the traces of all protocols tell. */
const shared = `t type index sid from to reason term kind leader repeats
  action.start action.fail action.restart action.wipe action.pause action.resume action.partition action.cut action.heal
  action.write action.write.n action.write.reach action.wait action.for action.at`;

/** The names that a text has, of columns or parts of them. */
const namesIn = (text: string) => text.split(/\s+/);

/**
 * The columns of a protocol, which are the same for every run.
 *
 * @param own those of its events, and of what its messages say (`content.term`), with blanks between; they come first
 */
export function buildCsvColumns(own: string): readonly string[] {
  return [...new Set(["t", "type", "index", ...namesIn(own), ...namesIn(shared)])];
}

/**
 * Events for a spreadsheet, a line each (RFC 4180). What stands inside an object has the names of both, `content.term`;
 * lists are joined by blanks.
 *
 * @param events plain JSON data
 * @param known the columns that there always are; a field that is named in the description alone comes behind them
 */
export function eventsToCsv(events: readonly object[], known: readonly string[]): string {
  const rows = events.map((event) => new Map(fieldsOf("", event)));
  const columns = [...new Set([...known, ...rows.flatMap((row) => [...row.keys()])])];
  const lines = [columns, ...rows.map((row) => columns.map((column) => row.get(column) ?? ""))];
  return lines.map((cells) => `${formatCsvLine(cells.map(sanitize))}\r\n`).join("");
}

function fieldsOf(name: string, value: unknown): [string, string][] {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return [[name, value.map(itemText).join(" ")]];
  if (typeof value !== "object") return [[name, String(value)]];
  return Object.entries(value).flatMap(([key, part]) => fieldsOf(name === "" ? key : `${name}.${key}`, part));
}

function itemText(item: unknown): string {
  return typeof item === "object" ? JSON.stringify(item) : String(item);
}
