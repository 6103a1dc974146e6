/** Counts the items of a long YAML list without the parser, which needs several seconds for a megabyte of them. */

interface LongList {
  readonly count: number;
  /** The document with the list's items blanked out. All offsets stay the same. */
  readonly text: string;
}

interface Extent {
  readonly count: number;
  /** Offset after the list. */
  readonly end: number;
}

/**
 * Blanks out the list under a top-level field if it has more than `maxItems` items. Returns undefined if it is shorter, or if
 * only the parser can tell.
 *
 * @param field letters only
 */
export function blankLongList(text: string, field: string, maxItems: number): LongList | undefined {
  if (text.length < 2 * maxItems) return undefined;
  const head = new RegExp(`^${field}:(?=\\s)[ \\t]*(?:(?:#.*)?\\r?\\n *){0,100}(?=\\[|-\\s)`, "m").exec(text);
  if (!head) return undefined;
  const start = head.index + head[0].length;
  const isFlow = text[start] === "[";
  const list = isFlow ? measureFlowList(text, start) : measureBlockList(text, start);
  // The rest of the document may refer to an anchor in the list.
  if (!list || list.count <= maxItems || text.slice(start, list.end).includes("&")) return undefined;
  const placeholder = `${isFlow ? "[]" : "- 0"} `.padEnd(list.end - start - 1);
  return { count: list.count, text: `${text.slice(0, start)}${placeholder}\n${text.slice(list.end)}` };
}

function measureBlockList(text: string, start: number): Extent | undefined {
  const lineStart = text.lastIndexOf("\n", start) + 1;
  const indent = text.slice(lineStart, start);
  if (indent.trim() !== "") return undefined;
  // Matches the lines that are not blank, not comments, and not indented further than the dashes.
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
  let [count, depth] = [1, 0];
  for (let found = token.exec(text)?.[0]; found !== undefined; found = token.exec(text)?.[0]) {
    // Comments and other kinds of strings can contain commas and brackets.
    if (found === '"' || found === "'" || found === "#") return undefined;
    if (found === "[" || found === "{") depth++;
    else if (found === "," && depth === 1) count++;
    else if ((found === "}" || found.endsWith("]")) && --depth === 0) return { count, end: token.lastIndex };
  }
  return undefined;
}
