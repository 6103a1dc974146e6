/** Logs exported as YAML, by `gcloud logging read` or `aws logs --output yaml`. */

import { minOf } from "../../../core/lists.ts";
import { jsonMessageOf } from "../layout/json-lines.ts";
import { type ExportedRecords, recordToLine } from "./json.ts";

const key = /^( *)((?:- +)*)(?:'([^']*)'|"([^"]*)"|([A-Za-z@_][^\s:'"{}[\]]*)):(?: +(.*))?$/;
const textKey = /^ *(?:- +)?["']?(?:textPayload|message|@message|MESSAGE|log|line|text|msg|body)["']?: +\S/m;
const timeKey = /^ *(?:- +)?["']?(?:@?timestamp|time|ts|eventTime|receiveTimestamp)["']?: +["']?\d/im;

export function isYamlExport(head: string): boolean {
  const begin = /^(?:\xef\xbb\xbf)?\s*(?:---\s*\n\s*)?([^\n]*)/.exec(head)?.[1] ?? "";
  return key.test(begin.replace(/\r$/, "")) && textKey.test(head) && timeKey.test(head);
}

export function parseYamlExport(text: string): ExportedRecords | undefined {
  const lines = text.replace(/^\ufeff/, "").split(/\r?\n/);
  const records: Record<string, string>[] = [];
  const numbers: number[] = [];
  let fields: Record<string, string> = {};
  let messageLine = 1;
  const finish = () => {
    if (jsonMessageOf(fields) !== undefined) {
      records.push(fields);
      numbers.push(messageLine);
    }
    fields = {};
  };
  const path: { readonly indent: number; readonly name: string }[] = [];
  let recordIndent = Number.POSITIVE_INFINITY;
  for (let at = 0; at < lines.length;) {
    const line = lines[at] ?? "";
    const match = key.exec(line);
    if (/^---/.test(line)) {
      finish();
      recordIndent = Number.POSITIVE_INFINITY;
    }
    at++;
    if (!match) continue;
    const [, spaces = "", dashes = "", single, double, bare, value = ""] = match;
    if (dashes !== "" && spaces.length <= recordIndent) {
      finish();
      recordIndent = spaces.length;
    }
    const indent = spaces.length + dashes.length;
    while (path.length > 0 && (path.at(-1)?.indent ?? 0) >= indent) path.pop();
    const name = single ?? double ?? bare ?? "";
    path.push({ indent, name });
    if (value === "" && key.test(lines[at] ?? "")) continue;
    const more = readContinuation(lines, at, indent);
    if (textKey.test(line)) messageLine = at;
    at += more.length;
    while (more.at(-1) === "") more.pop();
    fields[path.map((one) => one.name).join(".")] = parseScalar(value, more);
  }
  finish();
  return records.length > 0 ? { lines: records.map(recordToLine), numbers } : undefined;
}

function indentOf(line: string): number {
  return line.search(/\S|$/);
}

/** Parses a YAML scalar from its first line and its continuation lines. */
function parseScalar(begin: string, more: readonly string[]): string {
  if (/^[|>][-+\d]*$/.test(begin)) {
    const indent = minOf(more.filter((line) => /\S/.test(line)).map(indentOf));
    const lines = more.map((line) => line.slice(indent));
    return begin.startsWith("|") ? lines.join("\n") : joinFoldedLines(lines);
  }
  const text = joinFoldedLines([begin, ...more.map((line) => line.trim())]);
  if (text.startsWith("'")) return text.slice(1).replace(/'\s*$/, "").replaceAll("''", "'");
  if (!text.startsWith('"')) return text;
  try {
    return String(JSON.parse(text.replace(/\\ /g, " ").trim()));
  } catch {
    return text.slice(1).replace(/"\s*$/, "");
  }
}

/** An empty line becomes a line break. A line that ends in a backslash is joined without a space. */
function joinFoldedLines(lines: readonly string[]): string {
  let text = lines[0] ?? "";
  for (const line of lines.slice(1)) {
    if (line === "") text += "\n";
    else if (text.endsWith("\\")) text = text.slice(0, -1) + line;
    else text += text.endsWith("\n") ? line : ` ${line}`;
  }
  return text;
}

/** The lines from index `from` that are blank, or indented further than their key. */
function readContinuation(lines: readonly string[], from: number, indent: number): string[] {
  let to = from;
  while (to < lines.length && (/^\s*$/.test(lines[to] ?? "") || indentOf(lines[to] ?? "") > indent)) to++;
  return lines.slice(from, to);
}
