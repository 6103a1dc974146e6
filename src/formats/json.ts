/**
 * A JSON parser that records the offset of every value. Unlike JSON.parse, it also detects duplicate keys and keeps
 * large integers exact.
 */

import type { ErrorCode, MessagePart } from "../errors/error-codes.ts";
import type { Path } from "../errors/field-path.ts";
import { quote } from "../errors/quote-value.ts";
import { maxDepth } from "../text/limit-json-nesting.ts";

/**
 * Records where each value starts in a JSON text, so that errors can point to it. To save memory, it uses one array per
 * property instead of one object per value.
 */
class ValueOffsets {
  /** The field name or list index of each JSON value, in text order. */
  readonly #names: (string | number)[] = [];
  readonly #offsets: number[] = [];
  readonly #keyOffsets: (number | undefined)[] = [];
  /**
   * For each JSON value, the index just past its last nested value. Values are numbered in text order. For example, in
   * `[[7, 8], 9]` the inner list has index 1 and ends at index 4, which is the `9`.
   */
  readonly #ends: number[] = [];

  /** Records where a JSON value starts. Returns an index to pass to `close` when the value ends. */
  open(offset: number, name: string | number = "", keyOffset?: number): number {
    this.#names.push(name);
    this.#offsets.push(offset);
    this.#keyOffsets.push(keyOffset);
    return this.#ends.push(0) - 1;
  }

  close(index: number): void {
    this.#ends[index] = this.#ends.length;
  }

  nearestOffset(path: Path, key?: string): number {
    let index = 0;
    for (const name of path) {
      const child = this.#childOf(index, name);
      if (child === undefined) return this.#offsets[index] ?? 0;
      index = child;
    }
    const field = key === undefined ? undefined : this.#childOf(index, key);
    return (field === undefined ? undefined : this.#keyOffsets[field]) ?? this.#offsets[index] ?? 0;
  }

  /**
   * Returns the index of the field or list item `name` inside the JSON value at index `parent`. If a field appears
   * twice, the last one wins.
   */
  #childOf(parent: number, name: string | number): number | undefined {
    const end = this.#ends[parent] ?? 0;
    let found: number | undefined;
    for (let child = parent + 1; child < end; child = this.#ends[child] ?? end) {
      if (this.#names[child] === name) found = child;
    }
    return found;
  }
}

export interface ParsedJson {
  /**
   * The parsed JSON value. Integers beyond 2^53 are bigints. Objects have no prototype, so `__proto__` is an ordinary
   * key.
   */
  data: unknown;
  /**
   * Returns the character offset at which the value at `path` starts in the JSON text. If `path` does not exist, its
   * nearest existing parent is used.
   *
   * @param key if the value is an object with this key, the offset of the key is returned instead
   */
  offset(path: Path, key?: string): number;
  /** The keys that appear twice in one object. `offset` points to the later one. */
  repeated: { path: Path; key: string; offset: number }[];
  bigints: { path: Path; value: bigint; offset: number }[];
}

export class JsonSyntaxError extends Error {
  readonly fault: ErrorCode;
  readonly offset: number;

  constructor(fault: ErrorCode, offset: number) {
    super();
    this.fault = fault;
    this.offset = offset;
  }
}

/** Matches whitespace and comments. Comments are accepted because many editors allow them in JSON. */
const whitespaceOrComments = /(?:[ \t\r\n]|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y;
const stringToken = /"(?:(?:[^"\\\p{Cc}]|[\x7f-\x9f])+|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4})*"/uy;
const numberToken = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?/y;
const wordToken = /true|false|null/y;
const anyToken = /"[^"\n]*"?|[\w.+-]+|\S|$/uy;

/**
 * Parses JSON, allowing comments and trailing commas.
 *
 * @throws {JsonSyntaxError} if the text is not valid
 */
export function readJson(text: string): ParsedJson {
  const reader = new JsonReader(text);
  const data = reader.document();
  const { offsets, repeated, bigints } = reader;
  return { data, repeated, bigints, offset: (path, key) => offsets.nearestOffset(path, key) };
}

/** A recursive descent JSON parser. `at` is the current offset in the text. */
class JsonReader {
  offsets = new ValueOffsets();
  readonly repeated: ParsedJson["repeated"] = [];
  readonly bigints: ParsedJson["bigints"] = [];
  private readonly text: string;
  private readonly path: (string | number)[] = [];
  private at = 0;

  constructor(text: string) {
    this.text = text;
  }

  document(): unknown {
    this.match(whitespaceOrComments);
    const isObject = this.text[this.at] === "{";
    const root = this.offsets.open(this.at);
    const data = this.value();
    this.offsets.close(root);
    this.match(whitespaceOrComments);
    if (this.at === this.text.length) return data;
    return isObject && /[{,]/.test(this.text[this.at] ?? "") ? this.objects() : this.fail(["end"]);
  }

  /** Parses several JSON objects in a row, as in JSON Lines, and returns them as an array. */
  private objects(): unknown[] {
    for (const found of [this.repeated, this.bigints]) found.length = 0;
    this.offsets = new ValueOffsets();
    const root = this.offsets.open(0);
    this.at = 0;
    this.match(whitespaceOrComments);
    const objects: unknown[] = [];
    while (this.at < this.text.length) {
      if (this.text[this.at] !== "{") this.fail(["end"]);
      objects.push(this.child(objects.length));
      this.match(whitespaceOrComments);
      if (this.text[this.at] === ",") this.at += 1;
      this.match(whitespaceOrComments);
    }
    this.offsets.close(root);
    return objects;
  }

  /** Reads a field's value or a list item. `key` is the offset of the field name. */
  private child(name: string | number, key?: number): unknown {
    const place = this.offsets.open(this.at, name, key);
    this.path.push(name);
    const value = this.value();
    this.path.pop();
    this.offsets.close(place);
    return value;
  }

  private value(): unknown {
    if (this.path.length > maxDepth) throw new JsonSyntaxError(["deepJson", maxDepth], this.at);
    const start = this.text[this.at];
    if (start === "{") return this.object();
    if (start === "[") return this.array();
    if (start === '"') return this.string();
    const word = this.match(wordToken);
    if (word !== undefined) return JSON.parse(word) as unknown;
    const offset = this.at;
    const digits = this.match(numberToken);
    return digits === undefined ? this.fail(["value"]) : this.number(digits, offset);
  }

  private object(): Record<string, unknown> {
    // Create an object without a prototype. `Object.create(null)` would take several times the memory, because V8
    // stores it as a hash table.
    const object = Object.setPrototypeOf({}, null) as Record<string, unknown>;
    this.items("}", () => {
      const offset = this.at;
      const key = this.text[this.at] === '"' ? this.string() : this.fail(["fieldName"]);
      if (Object.hasOwn(object, key)) this.repeated.push({ path: [...this.path], key, offset });
      this.match(whitespaceOrComments);
      this.expect(":");
      this.match(whitespaceOrComments);
      object[key] = this.child(key, offset);
    });
    return object;
  }

  private array(): unknown[] {
    const array: unknown[] = [];
    this.items("]", () => array.push(this.child(array.length)));
    // Return a copy to save memory: an array grown with `push` has spare capacity, and its copy does not.
    return array.slice();
  }

  /** Parses the comma-separated items of an object or array, including its brackets. Calls `item` for each one. */
  private items(close: "}" | "]", item: () => void): void {
    this.at += 1;
    this.match(whitespaceOrComments);
    if (this.text[this.at] === close) {
      this.at += 1;
      return;
    }
    for (;;) {
      item();
      this.match(whitespaceOrComments);
      if (this.text[this.at] !== ",") break;
      this.at += 1;
      this.match(whitespaceOrComments);
      // Allow a trailing comma.
      if (this.text[this.at] === close) break;
    }
    if (this.text[this.at] !== close) this.fail(["commaOr", close]);
    this.at += 1;
  }

  private string(): string {
    const offset = this.at;
    const token = this.match(stringToken);
    if (token === undefined) throw new JsonSyntaxError(["badJsonText"], offset);
    return token.includes("\\") ? (JSON.parse(token) as string) : token.slice(1, -1);
  }

  private number(digits: string, offset: number): number | bigint {
    const number = Number(digits);
    if (Number.isSafeInteger(number) || !/^-?\d+$/.test(digits)) return number === 0 ? 0 : number;
    const value = BigInt(digits);
    this.bigints.push({ path: [...this.path], value, offset });
    return value;
  }

  private expect(char: string): void {
    if (this.text[this.at] !== char) this.fail(["written", `"${char}"`]);
    this.at += 1;
  }

  private match(token: RegExp): string | undefined {
    const from = this.at;
    token.lastIndex = from;
    if (!token.test(this.text)) return undefined;
    this.at = token.lastIndex;
    return this.text.slice(from, this.at);
  }

  private fail(expected: MessagePart): never {
    const offset = this.at;
    const found = this.match(anyToken)?.replace(/^"|"$/g, "");
    throw new JsonSyntaxError(["badJson", expected, found ? ["written", quote(found)] : ["end"]], offset);
  }
}
