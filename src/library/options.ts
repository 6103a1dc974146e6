/** Options of programs, which types cannot hold to what they say: checked as the command line checks its own. */

import { unknownNameErrorCode } from "../errors/did-you-mean.ts";
import { InputError } from "../errors/input-error.ts";
import type { Language } from "../locales/languages.ts";
import { isMapping } from "../parsers/plain-data.ts";

/** How text is to look. */
export interface TextOptions {
  /** Default English. */
  readonly language?: Language;
  /** Columns; default 80. */
  readonly width?: number;
  /** Nothing but ASCII, apart from what the scenario's own texts hold. */
  readonly ascii?: boolean;
}

/** @throws InputError for a format that is none of these */
export function validateFormat<T extends string>(format: T, known: readonly T[]): T {
  if (known.includes(format)) return format;
  throw new InputError([{ path: "format", fault: unknownNameErrorCode("format", String(format), known) }]);
}

/** As `--set`, one or several; or as an object, `{ "raft.preVote": true }` or `{ raft: { preVote: true } }`. */
export type Settings = string | readonly string[] | { readonly [name: string]: unknown };

/**
 * The same as `--set` has it.
 *
 * @throws InputError for what is neither
 */
export function normalizeSettings(set: Settings): readonly string[] {
  if (typeof set === "string") return [set];
  if (isMapping(set)) return settingsIn(set, "");
  if (Array.isArray(set)) return set.map(String);
  throw new InputError([{ path: "set", fault: ["expected", ["setting"], ["written", String(set)]] }]);
}

function settingsIn(fields: Readonly<Record<string, unknown>>, path: string): string[] {
  return Object.entries(fields).flatMap(([name, value]) =>
    isMapping(value) ? settingsIn(value, `${path}${name}.`) : `${path}${name}=${JSON.stringify(value)}`,
  );
}
