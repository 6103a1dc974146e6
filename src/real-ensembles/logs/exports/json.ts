import { parseShallowJson } from "../../../core/text/limit-json-nesting.ts";
import { jsonMessageOf, jsonTimeOf } from "../layout/json-lines.ts";

/** JSON, YAML and CSV logs up to this many bytes are parsed as a whole. Larger files are read line by line. */
export const maxLength = 64 << 20;
const maxNesting = 12;

/** Tells one big JSON document from a log with one JSON object per line. */
export function isJsonDocument(head: string): boolean {
  const [first = "", second] = head.split("\n", 40).filter((line) => /\S/.test(line));
  if (!/^(?:\xef\xbb\xbf)?\s*[{[]\s*(?:["[{]|$)/.test(first)) return false;
  return second === undefined || !/^\s*\{.*\}\s*$/.test(first);
}

/** A log export converted to one line per record. `numbers` has each record's line number in the original file. */
export interface ExportedRecords {
  readonly lines: readonly string[];
  readonly numbers: readonly number[];
}

/** If the input is longer than `maxLength`, `isWhole` is false and `rest` yields the unread part. */
export async function readWholeText(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ readonly held: Buffer; readonly isWhole: boolean; readonly rest: AsyncIterator<Uint8Array> }> {
  const rest = chunks[Symbol.asyncIterator]();
  const held: Buffer[] = [];
  let length = 0;
  while (length <= maxLength) {
    const { value, done } = await rest.next();
    if (done) return { held: Buffer.concat(held), isWhole: true, rest };
    held.push(Buffer.from(value));
    length += value.length;
  }
  return { held: Buffer.concat(held), isWhole: false, rest };
}

export function parseJsonDocument(text: string): ExportedRecords | undefined {
  const found = documentsIn(text.replace(/^\ufeff/, "")).flatMap((document) => [...findRecords(document, {}, 0)]);
  if (found.length === 0) return undefined;
  const numbers: number[] = [];
  let at = 0;
  let counted = 0;
  let number = 1;
  for (const { text: message } of found) {
    const next = text.indexOf(JSON.stringify(message).slice(1, 80).replace(/\\?$/, ""), at);
    if (next >= 0) at = next + 1;
    for (let end = text.indexOf("\n", counted); end >= 0 && end < at; end = text.indexOf("\n", counted)) {
      counted = end + 1;
      number++;
    }
    numbers.push(number);
  }
  return { lines: found.map(({ record }) => recordToLine(record)), numbers };
}

/** The time comes before the JSON, so that the lines can be ordered. */
export function recordToLine(record: Fields): string {
  const time = jsonTimeOf(record);
  return `${time === undefined ? "" : `${time} `}${JSON.stringify(record)}`;
}

/** Parses one JSON document, or several consecutive ones as `jq` prints them. */
function documentsIn(text: string): unknown[] {
  const whole = parseShallowJson(text);
  if (whole !== undefined) return [whole];
  return text.split(/(?<=^[}\]]),?\s*\n(?=[{[])/m).flatMap((one) => parseShallowJson(one) ?? []);
}

type Fields = Readonly<Record<string, unknown>>;

interface Found {
  readonly record: Fields;
  readonly text: string;
}

/** Yields the records nested anywhere in `value`. Each inherits `outerFields`, the fields of the enclosing objects. */
function* findRecords(value: unknown, outerFields: Fields, depth: number): Generator<Found> {
  if (typeof value !== "object" || value === null || depth > maxNesting) return;
  if (Array.isArray(value)) {
    const own = parseLokiEntry(value) ?? parseCloudWatchRow(value);
    if (own) yield* findRecords(own, outerFields, depth + 1);
    else {
      for (const each of value) {
        if (typeof each === "string") yield { record: { ...outerFields, message: each }, text: each };
        else yield* findRecords(each, outerFields, depth + 1);
      }
    }
    return;
  }
  const fields = value as Fields;
  const table = parseAzureRows(fields);
  const entries = Object.entries(table ? { rows: table } : fields);
  // An export can wrap its records in an object with shared fields, such as a pod name.
  const labels = Object.fromEntries(entries.filter(([, each]) => !containsRecords(each)));
  const nestedRecords = entries
    .filter(([, each]) => containsRecords(each))
    .flatMap(([, each]) => [...findRecords(each, { ...outerFields, ...labels }, depth + 1)]);
  if (nestedRecords.length > 0) yield* nestedRecords;
  else {
    const text = jsonMessageOf(fields);
    if (text !== undefined) yield { record: { ...outerFields, ...fields }, text };
  }
}

/** A value may hold records if it has a list of objects or of lists somewhere. */
function containsRecords(value: unknown): boolean {
  if (Array.isArray(value)) return value.some((each) => typeof each === "object" && each !== null);
  return typeof value === "object" && value !== null && Object.values(value).some(containsRecords);
}

/** Parses a Loki entry: `["1795341210612000000", "the line"]`. */
function parseLokiEntry(value: readonly unknown[]): Fields | undefined {
  const [time, line, ...more] = value;
  const isTime = /^(?:\d{10,19}|\d{4}-\d\d-\d\dT.*)$/.test(String(time));
  return isTime && typeof line === "string" && more.every((each) => typeof each === "object")
    ? { timestamp: String(time), line }
    : undefined;
}

/** Parses a row of a CloudWatch query result: `[{ field: "@message", value: "…" }, …]`. */
function parseCloudWatchRow(value: readonly unknown[]): Fields | undefined {
  const all = value as readonly { readonly field?: unknown; readonly value?: unknown }[];
  const isRow = all.length > 0 && all.every((one) => typeof one?.field === "string" && "value" in one);
  return isRow ? Object.fromEntries(all.map((one) => [String(one.field), one.value])) : undefined;
}

/** Parses an Azure query result: `{ columns: [{ name: "LogMessage" }, …], rows: [[…], …] }`. */
function parseAzureRows({ columns, rows }: Fields): Fields[] | undefined {
  if (!Array.isArray(columns) || !Array.isArray(rows)) return undefined;
  const names = columns.map((column) => String((column as Fields)?.["name"] ?? column));
  return rows.map((row) => Object.fromEntries(names.map((name, at) => [name, (row as unknown[])?.[at]])));
}
