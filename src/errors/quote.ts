/** Values and lists as error messages quote them: one line, no control characters, no secrets, never long. */
import { maskSecrets } from "../text/mask-secrets.ts";
import type { SidSummary } from "./error-codes.ts";
import type { MessagePart } from "./message-parts.ts";

const maxQuoted = 60;
const maxShown = 20;

/** A value as the user wrote it, near enough: text in quotes, numbers as they are, the kind of anything larger. */
export function describeValue(value: unknown): MessagePart {
  if (value === null || value === undefined) return ["nothing"];
  if (Array.isArray(value)) return value.length === 0 ? ["emptyList"] : ["list"];
  if (typeof value === "object") return ["object"];
  return ["written", formatScalar(value)];
}

/** Text in quotes, anything else as it is. */
export function formatScalar(value: unknown): string {
  return typeof value === "string" ? quote(value) : shorten(String(value));
}

/** Text in double quotes, as JSON has it; of very long text the beginning. */
export function quote(text: string): string {
  return escapeControlCharacters(JSON.stringify(shorten(text)));
}

/** The text with every character that could move a cursor, break or reverse the line written as `\uXXXX`. */
export function escapeControlCharacters(text: string): string {
  return text.replace(
    /[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

const steering = /[\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/;
const eachSteering = new RegExp(steering, "g");

/** The same JSON, with every character that could steer a terminal escaped: JSON.stringify does so up to U+001F alone. */
export function escapeJsonForTerminal(json: string): string {
  return steering.test(json) ? json.replace(eachSteering, (char) => escapeControlCharacters(char)) : json;
}

function shorten(written: string): string {
  const text = maskSecrets(written);
  return text.length > maxQuoted ? `${text.slice(0, maxQuoted)}…` : text;
}

/** Sids in ascending order; of very many only the first. */
export function summarizeSids(sids: readonly number[]): SidSummary {
  const [first, last] = [sids[0], sids.at(-1)];
  if (first !== undefined && last !== undefined && sids.length > 2 && last - first === sids.length - 1) {
    return { from: first, to: last };
  }
  return { first: sids.slice(0, maxShown), more: sids.length > maxShown };
}

/** A document as `--json` had it before documents said what they are. */
export function omitTypeAndVersion<T extends { readonly type: string; readonly version: number }>({
  type,
  version,
  ...rest
}: T) {
  return rest;
}
