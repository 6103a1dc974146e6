/** Converts values such as `30s`, `S2` and `1-3` to numbers. A field's name says which kind of value it takes. */

import { isMapping } from "../../formats/object-type-guards.ts";
import { parseSidList } from "../flags/parse-flags.ts";
import { maxServers } from "../model/limits.ts";
import { acceptsRoles, parseRole } from "../model/roles.ts";
import { parseCellValue } from "./cell-values.ts";
import { parseNumberWithUnit } from "./quantities.ts";

const serverListFields: ReadonlySet<string> = new Set(
  "members down start failed fail stop restart wipe pause resume reach between close shut-down replicas isr".split(" "),
);

/** The converted objects of each field. YAML aliases can repeat one object many times. */
type Cache = Map<string, Map<object, unknown>>;

/** Converts a value and those nested in it. Anything unknown is left for the schema check to report. */
export function convertValue(field: string, value: unknown, cache: Cache = new Map()): unknown {
  if (typeof value === "string") return convertText(field, value);
  if (typeof value !== "object" || value === null) return value;
  const converted = cache.get(field) ?? new Map<object, unknown>();
  cache.set(field, converted);
  if (!converted.has(value)) converted.set(value, convertCollection(field, value, cache));
  return converted.get(value);
}

function convertText(field: string, value: string): unknown {
  if (!serverListFields.has(field)) return parseNumberWithUnit(field, value);
  // In `start: 1,2`, it is unclear whether the servers start together.
  if (field === "start" && /[,，、\s]/.test(value.trim())) return value;
  return parseServers(value) ?? value;
}

function convertCollection(field: string, value: object, cache: Cache): unknown {
  if (isMapping(value)) {
    // The keys of `reassign` are the names of partitions.
    const fieldOf = (key: string) => (field === "reassign" ? "replicas" : key);
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, convertValue(fieldOf(key), item, cache)]),
    );
  }
  if (!Array.isArray(value)) return value;
  if (field === "partition") return value.map((side) => convertSide(side, value.length, cache));
  if (acceptsRoles(field)) return expandServers(value).map((item) => parseRole(item, field) ?? item);
  if (serverListFields.has(field)) return expandServers(value);
  return value.map((item) => convertValue(field, item, cache));
}

/** A bare number is no side: `partition: [1, 2]` could be one side or two. `[leader]` can only be one. */
function convertSide(side: unknown, sideCount: number, cache: Cache): unknown {
  const role = parseRole(side, "partition");
  if (role) return sideCount === 1 ? [role] : side;
  return isOneServer(side) ? side : convertValue("fail", side, cache);
}

/** Stops at the largest valid length, so that a few ranges cannot fill the memory. */
export function expandServers(items: readonly unknown[]): unknown[] {
  const sids: unknown[] = [];
  for (const item of items) {
    const expanded = sids.length <= maxServers ? parseServers(item) : undefined;
    for (const sid of expanded ?? [item]) sids.push(sid);
  }
  return sids;
}

function isOneServer(value: unknown): boolean {
  return parseServers(value)?.length === 1;
}

/** Parses one server, or several as in `S1-S3`. */
export function parseServers(value: unknown): unknown[] | undefined {
  if (typeof value !== "string") return typeof value === "number" ? [value] : undefined;
  // As a cell of a table, `101,102` would be one number.
  const sids = parseSidList(value);
  if (sids) return sids;
  const sid = parseCellValue("sid", value);
  return typeof sid === "number" ? [sid] : undefined;
}
