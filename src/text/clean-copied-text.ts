/** Removes extras, such as line numbers and `>` markers, from text that was copied from a web page, email or chat. */

/** Unicode spaces that YAML and JSON do not accept. Web pages, wikis and Chinese input methods produce them. */
export const unicodeSpaces = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g;

/** Matches the `>` markers that quote a line in emails and issues. */
const quoted = /^[^\S\n]*(?:>[^\S\n]?)+/gm;

/** Matches text that does not start with JSON. A log prefix such as `[pod/zk-0] ` matches too, despite its bracket. */
const nonJsonStart = /^\s*(?:[^\s{[]|\[[\w/.-]+\]\s)/;

const fence = /^[^\S\n]*(?:```|~~~)/;

const colour = /(?!\s)\p{Cc}\[[0-9;:]*m/gu;

/** Matches a line number and its separator, as added by pagers, grep and editors. */
const numbered = /^[^\S\n]*(\d+)(?:[^\S\n]*[|│][^\S\n]?|[:.)\t]|[^\S\n]{1,2}|$)/;

/** Matches a shell prompt line, with or without a command. */
const prompt = /^(?:[\w.-]+@[\w.-]+[^\n$%]*)?[$%❯➜](?:[^\S\n][^\n]*)?$/;

/**
 * Cleans up text that was copied from a terminal, an email or a web page. It removes:
 * - `>` quote markers, colour codes, line numbers and shell prompts
 * - Markdown fences and the prose around them
 *
 * Classic Mac line ends and leading Unicode spaces become ordinary ones. The result is padded with spaces, so its
 * length and line numbers stay the same.
 */
export function stripPasteArtifacts(text: string): string {
  const plain = stripLinePrefixes(text.replace(/\r(?!\n)/g, "\n"));
  const isQuoted = /\S/.test(plain) && !/^[^\S\n]*[^\s>]/m.test(plain);
  return stripCodeFence(isQuoted ? plain.replace(quoted, blankOut) : plain).replace(/^\s+/gm, (spaces) =>
    spaces.replace(unicodeSpaces, " "),
  );
}

/**
 * Returns true if pasted JSON may need cleaning up, for example because of Markdown fences or `>` quote markers.
 *
 * @param head the start of the input
 */
export function mayHavePasteArtifacts(head: string): boolean {
  const isMac = head.includes("\r") && !head.includes("\n");
  return (
    isMac ||
    /^[^\S\n]*(?:```|~~~|>)/m.test(head) ||
    head.trimStart().length < head.replace(/^[ \t\r\n]+/, "").length ||
    (nonJsonStart.test(head) && /\{.{0,40}"(?:type|cluster)"/su.test(head))
  );
}

/** Removes colours, shell prompts, diff markers and line numbers. */
function stripLinePrefixes(coloured: string): string {
  const text = /(?!\s)\p{Cc}\[0?m/u.test(coloured)
    ? mapLinesKeepingLength(coloured, (line) => line.replace(colour, ""))
    : coloured;
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const [first = "", last = ""] = [lines[0]?.trimEnd(), lines.at(-1)?.trimEnd()];
  if (prompt.test(first) || prompt.test(last)) {
    const rest = mapLinesKeepingLength(text, (line) => (prompt.test(line.trimEnd()) ? "" : line));
    return /\S/.test(rest) ? stripLinePrefixes(rest) : text;
  }
  // If every line starts with "+", the text was copied from a diff. Remove those markers.
  if (lines.length > 0 && lines.every((line) => line.startsWith("+")))
    return mapLinesKeepingLength(text, (line) => line.slice(1));
  const begin = Number(numbered.exec(first)?.[1] ?? Number.NaN);
  // A single line such as "5 servers start" only looks as if it had a line number. So for one-line input, require a
  // separator after the number, as in `1:`.
  const mayBeNumbered = lines.length > 1 || /^\s*\d+[:\t|│]/.test(first);
  const isNumbered = mayBeNumbered && lines.every((line, at) => Number(numbered.exec(line)?.[1]) >= begin + at);
  const isText = /^[^\S\n]*[\p{L}{["'#<-]/u.test(first.replace(numbered, ""));
  return isNumbered && isText ? mapLinesKeepingLength(text, (line) => line.replace(numbered, "")) : text;
}

/**
 * Extracts the JSON object from each line, dropping extras such as a file name, a timestamp or HTML tags. Each line is
 * then padded with spaces to its original length. Input that starts with JSON is returned unchanged.
 */
export function extractJsonLines(text: string): string {
  if (!nonJsonStart.test(text)) return text;
  return mapLinesKeepingLength(text, (line) => {
    const [begin, end] = [line.search(/\{\s*"/), line.lastIndexOf("}")];
    // Keep the JSON object on this line. If its closing brace was cut off, keep everything up to the end of the line.
    return begin === -1 ? "" : line.slice(begin, end > begin ? end + 1 : undefined);
  });
}

/** Transforms each line and pads it with spaces to its original length. */
function mapLinesKeepingLength(text: string, change: (line: string) => string): string {
  return text.replace(/[^\n]+/g, (line) => change(line).padEnd(line.length));
}

/**
 * Replaces the opening and closing lines of a Markdown code block with spaces. Also blanks the text around the block,
 * unless that text looks like scenario data.
 */
function stripCodeFence(text: string): string {
  if (!text.includes("```") && !text.includes("~~~")) return text;
  const lines = text.split("\n");
  const fences = lines.flatMap((line, at) => (fence.test(line) ? [at] : []));
  // If the closing Markdown fence was cut off, the code block runs to the end of the text.
  const [begin = 0, end = lines.length] = fences;
  const isBlock = fences.length <= 2 && !lines.some((line, at) => (at < begin || at > end) && hasContent.test(line));
  const isMargin = (at: number) => fences.includes(at) || (isBlock && (at < begin || at > end));
  return lines.map((line, at) => (isMargin(at) ? blankOut(line) : line)).join("\n");
}

/** Matches a line that looks like data (JSON, YAML or `key=value`) and not like a sentence. */
const hasContent = /^[^\S\n]*(?:[{["#-]|[a-z][\w.]*\s*[:=])/;

function blankOut(found: string): string {
  return found.replace(/[^\r\n]/g, " ");
}
