/**
 * A very long YAML list that was counted without the YAML parser. The parser needs several seconds for a megabyte of
 * list items.
 */

interface LongList {
  readonly count: number;
  /** The YAML text with the long list's items replaced by spaces. All offsets stay the same. */
  readonly text: string;
}

interface Extent {
  readonly count: number;
  /** The offset just after the end of the YAML list. */
  readonly end: number;
}

/**
 * Removes an overlong list from a YAML text, so that the rest can be parsed quickly. If the top-level field `field` has
 * more than `maxItems` items, they are replaced with spaces. Returns undefined if the list is shorter, or if its items
 * cannot be counted without the YAML parser.
 *
 * @param field the field's name, which must consist of letters only
 */
export function blankLongList(text: string, field: string, maxItems: number): LongList | undefined {
  if (text.length < 2 * maxItems) return undefined;
  const head = new RegExp(`^${field}:(?=\\s)[ \\t]*(?:(?:#.*)?\\r?\\n *){0,100}(?=\\[|-\\s)`, "m").exec(text);
  if (!head) return undefined;
  const start = head.index + head[0].length;
  const isFlow = text[start] === "[";
  const list = isFlow ? measureFlowList(text, start) : measureBlockList(text, start);
  // Leave the list alone if it is short, or if it may define an anchor (`&`) that the rest of the document refers to.
  if (!list || list.count <= maxItems || text.slice(start, list.end).includes("&")) return undefined;
  const placeholder = `${isFlow ? "[]" : "- 0"} `.padEnd(list.end - start - 1);
  return { count: list.count, text: `${text.slice(0, start)}${placeholder}\n${text.slice(list.end)}` };
}

function measureBlockList(text: string, start: number): Extent | undefined {
  const lineStart = text.lastIndexOf("\n", start) + 1;
  const indent = text.slice(lineStart, start);
  if (indent.trim() !== "") return undefined;
  // Matches a line that starts a new list item or ends the list. Such a line is indented no further than the list's
  // dashes, and is not blank or a comment.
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
    // Stop counting at a comment, a single-quoted string or a string with escapes. Commas and brackets inside them
    // would make the count wrong.
    if (found === '"' || found === "'" || found === "#") return undefined;
    if (found === "[" || found === "{") depth++;
    else if (found === "," && depth === 1) count++;
    else if ((found === "}" || found.endsWith("]")) && --depth === 0) return { count, end: token.lastIndex };
  }
  return undefined;
}
