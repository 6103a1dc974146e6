/** The YAML parser needs several seconds for a megabyte of list items. */

interface LongList {
  readonly count: number;
  /** The list is replaced by a placeholder, padded so that everything else keeps its offset. */
  readonly text: string;
}

interface Extent {
  readonly count: number;
  readonly end: number;
}

/** Undefined if the list is short or cannot be counted. `field` is a top-level field of letters only. */
export function blankLongList(text: string, field: string, maxItems: number): LongList | undefined {
  if (text.length < 2 * maxItems) return undefined;
  const head = new RegExp(`^${field}:(?=\\s)[ \\t]*(?:(?:#.*)?\\r?\\n *){0,100}(?=\\[|-\\s)`, "m").exec(text);
  if (!head) return undefined;
  const start = head.index + head[0].length;
  const isFlow = text[start] === "[";
  const list = isFlow ? measureFlowList(text, start) : measureBlockList(text, start);
  // `&` may define an anchor that is used elsewhere.
  if (!list || list.count <= maxItems || text.slice(start, list.end).includes("&")) return undefined;
  const placeholder = `${isFlow ? "[]" : "- 0"} `.padEnd(list.end - start - 1);
  return { count: list.count, text: `${text.slice(0, start)}${placeholder}\n${text.slice(list.end)}` };
}

function measureBlockList(text: string, start: number): Extent | undefined {
  const lineStart = text.lastIndexOf("\n", start) + 1;
  const indent = text.slice(lineStart, start);
  if (indent.trim() !== "") return undefined;
  // The next line that starts an item or ends the list.
  const outerLine = new RegExp(`^( {0,${indent.length}})(?:(-)(?!\\S)|[^\\s#])`, "gm");
  outerLine.lastIndex = lineStart;
  let count = 0;
  for (let line = outerLine.exec(text); line; line = outerLine.exec(text)) {
    if (line[1] !== indent || !line[2]) return { count, end: line.index };
    count++;
  }
  return { count, end: text.length };
}

function measureFlowList(text: string, start: number): Extent | undefined {
  const token = /"[^"\\\n]*"|,\s*\]|[[\]{},"'#]/g;
  token.lastIndex = start;
  let count = 1;
  let depth = 0;
  for (let found = token.exec(text)?.[0]; found !== undefined; found = token.exec(text)?.[0]) {
    // Commas in a comment, or in a string that `token` cannot skip, would make the count wrong.
    if (found === '"' || found === "'" || found === "#") return undefined;
    if (found === "[" || found === "{") depth++;
    else if (found === "," && depth === 1) count++;
    else if ((found === "}" || found.endsWith("]")) && --depth === 0) return { count, end: token.lastIndex };
  }
  return undefined;
}
