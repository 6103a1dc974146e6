/** A YAML list that is too long to parse. The YAML parser needs several seconds for a megabyte of list items. */

interface LongList {
  readonly count: number;
  /**
   * A copy of the YAML text in which the oversized list is replaced by a short placeholder. The placeholder is padded
   * with spaces, so that everything else keeps its offset.
   */
  readonly text: string;
}

interface Extent {
  readonly count: number;
  readonly end: number;
}

/**
 * Blanks out a YAML list of more than `maxItems` items, so that the rest parses quickly. Returns undefined if the list
 * is shorter or cannot be counted.
 *
 * @param field the top-level field that holds the list; letters only
 */
export function blankLongList(text: string, field: string, maxItems: number): LongList | undefined {
  if (text.length < 2 * maxItems) return undefined;
  const head = new RegExp(`^${field}:(?=\\s)[ \\t]*(?:(?:#.*)?\\r?\\n *){0,100}(?=\\[|-\\s)`, "m").exec(text);
  if (!head) return undefined;
  const start = head.index + head[0].length;
  const isFlow = text[start] === "[";
  const list = isFlow ? measureFlowList(text, start) : measureBlockList(text, start);
  // Leave the YAML unchanged if the list is short, or if it contains `&`, which may define an anchor that is used
  // elsewhere.
  if (!list || list.count <= maxItems || text.slice(start, list.end).includes("&")) return undefined;
  const placeholder = `${isFlow ? "[]" : "- 0"} `.padEnd(list.end - start - 1);
  return { count: list.count, text: `${text.slice(0, start)}${placeholder}\n${text.slice(list.end)}` };
}

function measureBlockList(text: string, start: number): Extent | undefined {
  const lineStart = text.lastIndexOf("\n", start) + 1;
  const indent = text.slice(lineStart, start);
  if (indent.trim() !== "") return undefined;
  // Matches the next line that starts an item of a YAML list or ends the list.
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
    // Give up at a comment, a single quote, or a double-quoted string that `token` cannot skip. Commas inside them
    // would make the count wrong.
    if (found === '"' || found === "'" || found === "#") return undefined;
    if (found === "[" || found === "{") depth++;
    else if (found === "," && depth === 1) count++;
    else if ((found === "}" || found.endsWith("]")) && --depth === 0) return { count, end: token.lastIndex };
  }
  return undefined;
}
