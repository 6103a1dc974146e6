import { parseShallowJson } from "../../../core/text/limit-json-nesting.ts";

/** The message column's name in exports from Kibana, Grafana, CloudWatch, Splunk, Datadog and Azure. */
const messageColumnName =
  /^(?:@?message|_raw|line|log|msg|text|content|body|logmessage|logentry|textpayload|event\.original)$/i;
const timeColumnName = /^(?:@?timestamp|_?time|date|datetime|timegenerated|timestamp ?\[?utc\]?)$/i;

interface Row {
  readonly cells: readonly string[];
  readonly line: number;
}

/** Returns undefined unless the first line names a time column and a message column. */
export function detectSeparator(head: string): string | undefined {
  const [first = ""] = head.replace(/^(?:\xef\xbb\xbf|\ufeff)/, "").split("\n", 1);
  if (first.length > 2000) return undefined;
  return [",", "\t", ";"].find((separator) => {
    const names = cellsOf(first, separator);
    return names.some((name) => messageColumnName.test(name)) && names.some((name) => timeColumnName.test(name));
  });
}

function cellsOf(line: string, separator: string): readonly string[] {
  const [row] = rowsIn(line.replace(/\r$/, ""), separator);
  return row?.cells.map((cell) => cell.trim()) ?? [];
}

/** `numbers` has the rows' line numbers in `text`. */
export function csvToJsonLines(text: string, separator: string): { lines: string[]; numbers: number[] } {
  const [head, ...rows] = rowsIn(text.replace(/^\ufeff/, ""), separator);
  const names = (head?.cells ?? []).map((cell) => cell.trim());
  const [messageColumn, timeColumn] = [messageColumnName, timeColumnName].map((known) =>
    names.findIndex((name) => known.test(name)),
  ) as [number, number];
  const lines = rows.map(({ cells }) => {
    const others = names.flatMap((name, at) =>
      at === messageColumn || at === timeColumn ? [] : [[name, parseJsonCell(cells[at] ?? "")]],
    );
    const record = {
      ...Object.fromEntries(others),
      timestamp: cells[timeColumn] ?? "",
      message: cells[messageColumn] ?? "",
    };
    return `${cells[timeColumn] ?? ""} ${JSON.stringify(record)}`;
  });
  return { lines, numbers: rows.map(({ line }) => line) };
}

function parseJsonCell(cell: string): unknown {
  return (cell.startsWith("{") ? parseShallowJson(cell) : undefined) ?? cell;
}

function rowsIn(text: string, separator: string): Row[] {
  const rows: Row[] = [];
  let cells: string[] = [];
  let line = 1;
  let number = 1;
  for (let at = 0; at <= text.length;) {
    let cell = "";
    if (text[at] === '"') {
      const end = endOfQuote(text, at + 1);
      cell = text.slice(at + 1, end).replaceAll('""', '"');
      at = end + 1;
    }
    let end = at;
    while (end < text.length && text[end] !== separator && text[end] !== "\n") end++;
    cell += text.slice(at, end).replace(/\r$/, "");
    for (const char of cell) if (char === "\n") number++;
    cells.push(cell);
    at = end + 1;
    if (text[end] === separator) continue;
    if (cells.length > 1 || cells[0] !== "") rows.push({ cells, line });
    number++;
    cells = [];
    line = number;
  }
  return rows;
}

/** Finds the quote that closes a cell, skipping escaped quotes (`""`). */
function endOfQuote(text: string, from: number): number {
  for (let at = text.indexOf('"', from); at >= 0; at = text.indexOf('"', at + 2)) if (text[at + 1] !== '"') return at;
  return text.length;
}
