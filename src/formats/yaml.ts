/** Parses YAML and records the offset of every value. The yaml package is slow to load, so it is imported on demand. */
import type { Document } from "yaml";
import type { Path } from "../errors/field-path.ts";
import { quote } from "../errors/quote-value.ts";
import { isValueTooDeep, maxDepth } from "../text/limit-json-nesting.ts";
import { translateYamlError, unknownAliasProblem, type YamlProblem } from "./yaml-errors.ts";

export interface ParsedYaml {
  /** The parsed value, or undefined if there are errors. Integers beyond 2^53 are bigints. */
  data: unknown;
  errors: readonly YamlProblem[];
  /** Set if the text has a YAML syntax error, which may mean that it is not YAML at all. */
  isBroken?: true;
  /**
   * Returns the character offset at which the value at `path` starts in the YAML text. If `path` does not exist, its
   * nearest existing parent is used.
   *
   * @param key if the value is a mapping with this key, the offset of the key is returned instead
   */
  offset(path: Path, key?: string): number;
}

type Yaml = typeof import("./yaml-library.ts");

/** Limits how often YAML aliases (`*name`) are expanded. Nested aliases can turn one line into gigabytes. */
export const maxAliases = 1000;

export async function readYaml(text: string): Promise<ParsedYaml> {
  const deep = findTooDeepOffset(text);
  if (deep !== undefined) return failed({ offset: deep, fault: ["deepYaml", maxDepth] });
  const yaml = await import("./yaml-library.ts");
  const document = yaml.parseDocument(text, {
    intAsBigInt: true,
    merge: true,
    stringKeys: true,
    // The YAML parser needs seconds to check a few thousand keys for duplicates, so `repeatedFields` checks them
    // instead.
    uniqueKeys: false,
    prettyErrors: false,
    logLevel: "error",
  });
  const [first] = document.errors;
  const syntaxErrors = first ? [translateYamlError(first, text)] : repeatedFields(yaml, document.contents);
  if (syntaxErrors.length > 0) return { ...failed(...syntaxErrors), isBroken: true };
  try {
    const data = toPlainData(document.toJS({ maxAliasCount: maxAliases }));
    // Check the nesting depth again after parsing. The earlier check of the raw text can be misled by aliases, or by
    // brackets inside strings.
    if (isValueTooDeep(data)) return failed({ offset: 0, fault: ["deepYaml", maxDepth] });
    return { data, errors: [], offset: (path, key) => nearestOffset(yaml, document, path, key) };
  } catch (error) {
    const [, name] = /^Unresolved alias .*: (.*)$/s.exec((error as Error).message) ?? [];
    if (name !== undefined) return failed(unknownAliasProblem(text, name));
    return failed({
      offset: 0,
      fault: error instanceof CircularAliasError ? ["aliasInItself"] : ["aliasesForTooMuch"],
    });
  }
}

function failed(...errors: YamlProblem[]): ParsedYaml {
  return { data: undefined, errors, offset: () => 0 };
}

/** Returns an error for every duplicate key. The merge key `<<` may be repeated. */
function repeatedFields(yaml: Yaml, node: unknown): YamlProblem[] {
  if (yaml.isSeq(node)) return node.items.flatMap((item) => repeatedFields(yaml, item));
  if (!yaml.isMap(node)) return [];
  const names = new Set<string>();
  return node.items.flatMap(({ key, value }) => {
    const nestedProblems = repeatedFields(yaml, value);
    const name = yaml.isScalar(key) ? String(key.value) : "";
    if (!names.has(name) || name === "<<") {
      names.add(name);
      return nestedProblems;
    }
    return [{ offset: startOffsetOf(yaml, key) ?? 0, fault: ["givenTwice", quote(name)] }, ...nestedProblems];
  });
}

/**
 * Returns the offset where a YAML text is first nested deeper than `maxDepth`, or undefined. Counts brackets, list
 * dashes and indentation, even inside quotes.
 */
function findTooDeepOffset(text: string): number | undefined {
  const dashes = text.search(new RegExp(`(?:[-?:][ \\t]+){${maxDepth + 1}}`));
  if (dashes !== -1) return dashes;
  const indented = findTooIndentedOffset(text);
  if (indented !== undefined) return indented;
  let depth = 0;
  for (let offset = 0; offset < text.length; offset++) {
    const char = text[offset];
    if (char === "[" || char === "{") depth += 1;
    else if ((char === "]" || char === "}") && depth > 0) depth -= 1;
    if (depth > maxDepth) return offset;
  }
  return undefined;
}

/** Returns the offset of the first line that is more than `maxDepth` indentation levels deep. */
function findTooIndentedOffset(text: string): number | undefined {
  const openIndents: number[] = [];
  for (const { 0: line, index } of text.matchAll(/^ *(?=\S)/gm)) {
    while ((openIndents.at(-1) ?? -1) >= line.length) openIndents.pop();
    openIndents.push(line.length);
    if (openIndents.length > maxDepth) return index + line.length;
  }
  return undefined;
}

class CircularAliasError extends Error {}

/**
 * Copies parsed YAML and converts small bigints to numbers. An object that several aliases refer to is copied only
 * once.
 */
function toPlainData(value: unknown, copies = new Map<object, unknown>()): unknown {
  if (typeof value === "bigint") {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : value;
  }
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) {
    const copy = copies.get(value);
    if (copy === undefined) throw new CircularAliasError();
    return copy;
  }
  copies.set(value, undefined);
  const copy = Array.isArray(value)
    ? value.map((item) => toPlainData(item, copies))
    : Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toPlainData(item, copies)]));
  copies.set(value, copy);
  return copy;
}

function nearestOffset(yaml: Yaml, document: Document, path: Path, key?: string): number {
  let node: unknown = document.contents;
  let offset = startOffsetOf(yaml, node) ?? 0;
  for (const part of path) {
    node = child(yaml, document, node, part)?.value;
    const found = startOffsetOf(yaml, node);
    if (found === undefined) return offset;
    offset = found;
  }
  return (key === undefined ? undefined : startOffsetOf(yaml, child(yaml, document, node, key)?.key)) ?? offset;
}

function startOffsetOf(yaml: Yaml, node: unknown): number | undefined {
  return yaml.isNode(node) ? node.range?.[0] : undefined;
}

/**
 * Looks up the field name or list index `part` in the YAML node `parent`. If `parent` is an alias, follows it first.
 */
function child(
  yaml: Yaml,
  document: Document,
  parent: unknown,
  part: string | number,
): { key?: unknown; value: unknown } | undefined {
  const node = yaml.isAlias(parent) ? parent.resolve(document) : parent;
  if (yaml.isSeq(node)) return typeof part === "number" ? { value: node.items[part] } : undefined;
  if (!yaml.isMap(node)) return undefined;
  return node.items.find(({ key }) => yaml.isScalar(key) && String(key.value) === part);
}
