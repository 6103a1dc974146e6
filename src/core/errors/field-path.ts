import type { InputLocation } from "./input-error.ts";
import { quote } from "./quote-value.ts";

/** The field names and list indexes that lead to a value, such as `["servers", 2, "zxid"]`. */
export type Path = readonly (string | number)[];

/** Formats a path as `servers[2].zxid`. */
export function formatPath(path: Path): string {
  return path
    .map((part, index) => {
      if (typeof part === "number") return `[${part}]`;
      if (!/^[\p{L}\w-]+$/u.test(part)) return `[${quote(part)}]`;
      return index === 0 ? part : `.${part}`;
    })
    .join("");
}

/** Parses `servers[2].zxid` or `servers.2.zxid`. */
export function parsePath(text: string): Path {
  const parts = text.match(/\["(?:[^"\\]|\\.)*"\]|[^.[\]]+/g) ?? [];
  return parts.map((part) => (part.startsWith("[") ? String(JSON.parse(part.slice(1, -1))) : index(part)));
}

function index(part: string): string | number {
  return /^\d{1,9}$/.test(part) ? Number(part) : part;
}

/** Converts `["servers", 2]` to `{ path: "servers[2]" }`, and an empty path to `{}`. */
export function pathToLocation(path: Path): InputLocation {
  return path.length > 0 ? { path: formatPath(path) } : {};
}
