import { textOf } from "../core/formats/object-type-guards.ts";
import { formatCsvLine } from "../core/render/csv.ts";
import { sanitize } from "../core/text/strip-control-characters.ts";

const shared = `t type index sid from to reason term kind leader repeats
  action.start action.fail action.restart action.wipe action.pause action.resume action.partition action.cut action.heal
  action.write action.write.n action.write.reach action.wait action.for action.at`;

const namesIn = (text: string) => text.split(/\s+/);

/** `own` lists the protocol's own columns, such as `content.term`, separated by whitespace. */
export function buildCsvColumns(own: string): readonly string[] {
  return [...new Set(["t", "type", "index", ...namesIn(own), ...namesIn(shared)])];
}

/**
 * RFC 4180. Nested fields get dotted names, and lists are joined with spaces. Unknown fields follow the `known`
 * columns.
 */
export function eventsToCsv(events: readonly object[], known: readonly string[]): string {
  const rows = events.map((event) => new Map(fieldsOf("", event)));
  const columns = [...new Set([...known, ...rows.flatMap((row) => [...row.keys()])])];
  const lines = [columns, ...rows.map((row) => columns.map((column) => row.get(column) ?? ""))];
  return lines.map((cells) => `${formatCsvLine(cells.map(sanitize))}\r\n`).join("");
}

function fieldsOf(name: string, value: unknown): [string, string][] {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return [[name, value.map(textOf).join(" ")]];
  if (typeof value !== "object") return [[name, String(value)]];
  return Object.entries(value).flatMap(([key, part]) => fieldsOf(name === "" ? key : `${name}.${key}`, part));
}
