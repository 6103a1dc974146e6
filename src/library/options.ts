import { unknownNameErrorCode } from "../core/errors/did-you-mean.ts";
import { InputError } from "../core/errors/input-error.ts";
import { describeValue } from "../core/errors/quote-value.ts";
import { isMapping } from "../core/formats/object-type-guards.ts";
import type { Language } from "../core/messages/languages.ts";

/** Options for text output. */
export interface TextOptions {
  /** The output language. Default: English. */
  readonly language?: Language;
  /** The line width in columns. Default: 80. */
  readonly width?: number;
  /** Use only ASCII symbols. Text from the scenario itself is not converted. */
  readonly ascii?: boolean;
}

/** Lists every field of `Options`, so that the compiler notices one that is missing. */
export type OptionNames<Options> = Readonly<Record<keyof Options, true>>;

export const textOptionNames: OptionNames<TextOptions> = { language: true, width: true, ascii: true };

/** An option whose value is undefined counts as not given. */
export function refuseUnknownOptions<Options extends object>(options: Options, names: OptionNames<Options>): void {
  if (typeof options === "string") {
    const example = `{ ${Object.keys(names)[0]}: … }`;
    throw new InputError([{ path: "options", fault: ["expected", ["objectSuchAs", example], describeValue(options)] }]);
  }
  const known = Object.keys(names);
  const errors = Object.entries(options)
    .filter(([name, value]) => value !== undefined && !known.includes(name))
    .map(([name]) => ({ path: "options", fault: unknownNameErrorCode("option", name, known) }));
  if (errors.length > 0) throw new InputError(errors);
}

export function validateFormat<T extends string>(format: T, known: readonly T[]): T {
  if (known.includes(format)) return format;
  throw new InputError([{ path: "format", fault: unknownNameErrorCode("format", String(format), known) }]);
}

/** Like `validateFormat`, for a command whose "document" is its "json". */
export function resolveFormat<T extends string>(format: T, known: readonly T[]): Exclude<T, "document"> | "json" {
  validateFormat(format, known);
  return format === "document" ? "json" : (format as Exclude<T, "document">);
}

/**
 * Settings as for `--set`: a `name=value` string, an array of them, or an object such as `{ "raft.preVote": true }` or
 * `{ raft: { preVote: true } }`.
 */
export type Settings = string | readonly string[] | { readonly [name: string]: unknown };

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
