import { sanitize } from "../../text/strip-control-characters.ts";
import { formatCsvLine } from "../csv.ts";

/** The columns that every non-ZooKeeper protocol, such as Raft, has in its CSV output. */
const shared = `t type index sid from to reason term kind leader repeats
  action.start action.fail action.restart action.wipe action.pause action.resume action.partition action.cut action.heal
  action.write action.write.n action.write.reach action.wait action.for action.at`;

const namesIn = (text: string) => text.split(/\s+/);

/**
 * Returns a protocol's CSV columns: `t`, `type` and `index`, then its own columns, then the other shared ones.
 *
 * @param own the protocol's own column names, such as `content.term`, separated by whitespace
 */
export function buildCsvColumns(own: string): readonly string[] {
  return [...new Set(["t", "type", "index", ...namesIn(own), ...namesIn(shared)])];
}

/**
 * Renders events as CSV (RFC 4180), one line per event. Nested fields get dotted names such as `content.term`, and
 * lists are joined with spaces.
 *
 * @param events plain JSON data
 * @param known the columns that are always present; any other fields are appended after them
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
