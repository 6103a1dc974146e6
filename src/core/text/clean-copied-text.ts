/** YAML and JSON do not accept these. Web pages, wikis and Chinese input methods produce them. */
export const unicodeSpaces = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g;

const quoted = /^[^\S\n]*(?:>[^\S\n]?)+/gm;

/** A log prefix such as `[pod/zk-0] ` matches too, despite its bracket. */
const nonJsonStart = /^\s*(?:[^\s{[]|\[[\w/.-]+\]\s)/;

const fence = /^[^\S\n]*(?:```|~~~)/;

const colour = /(?!\s)\p{Cc}\[[0-9;:]*m/gu;

/** Matches a line number and its separator, as added by pagers, grep and editors. */
const numbered = /^[^\S\n]*(\d+)(?:[^\S\n]*[|│][^\S\n]?|[:.)\t]|[^\S\n]{1,2}|$)/;

const prompt = /^(?:[\w.-]+@[\w.-]+[^\n$%]*)?[$%❯➜](?:[^\S\n][^\n]*)?$/;

/**
 * Removes `>` quote markers, colour codes, line numbers, shell prompts, and Markdown fences with the prose around them.
 * The result is padded with spaces, so its length and line numbers stay the same.
 */
export function stripPasteArtifacts(text: string): string {
  const plain = stripLinePrefixes(text.replace(/\r(?!\n)/g, "\n"));
  const isQuoted = /\S/.test(plain) && !/^[^\S\n]*[^\s>]/m.test(plain);
  return stripCodeFence(isQuoted ? plain.replace(quoted, blankOut) : plain).replace(/^\s+/gm, (spaces) =>
    spaces.replace(unicodeSpaces, " "),
  );
}

/** `head` is the start of an input that should be JSON. */
export function mayHavePasteArtifacts(head: string): boolean {
  const isMac = head.includes("\r") && !head.includes("\n");
  return (
    isMac ||
    /^[^\S\n]*(?:```|~~~|>)/m.test(head) ||
    head.trimStart().length < head.replace(/^[ \t\r\n]+/, "").length ||
    (nonJsonStart.test(head) && /\{.{0,40}"(?:type|cluster)"/su.test(head))
  );
}

function stripLinePrefixes(coloured: string): string {
  const text = /(?!\s)\p{Cc}\[0?m/u.test(coloured)
    ? mapLinesKeepingLength(coloured, (line) => line.replace(colour, ""))
    : coloured;
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const first = lines[0]?.trimEnd() ?? "";
  const last = lines.at(-1)?.trimEnd() ?? "";
  if (prompt.test(first) || prompt.test(last)) {
    const rest = mapLinesKeepingLength(text, (line) => (prompt.test(line.trimEnd()) ? "" : line));
    return /\S/.test(rest) ? stripLinePrefixes(rest) : text;
  }
  // The text was copied from a diff.
  if (lines.length > 0 && lines.every((line) => line.startsWith("+")))
    return mapLinesKeepingLength(text, (line) => line.slice(1));
  const begin = Number(numbered.exec(first)?.[1] ?? Number.NaN);
  // "5 servers start" only looks numbered, so a single line needs a separator, as in `1:`.
  const mayBeNumbered = lines.length > 1 || /^\s*\d+[:\t|│]/.test(first);
  const isNumbered = mayBeNumbered && lines.every((line, at) => Number(numbered.exec(line)?.[1]) >= begin + at);
  const isText = /^[^\S\n]*[\p{L}{["'#<-]/u.test(first.replace(numbered, ""));
  return isNumbered && isText ? mapLinesKeepingLength(text, (line) => line.replace(numbered, "")) : text;
}

/** Drops what surrounds each line's JSON object, such as a file name, a timestamp or HTML tags. */
export function extractJsonLines(text: string): string {
  if (!nonJsonStart.test(text)) return text;
  return mapLinesKeepingLength(text, (line) => {
    const begin = line.search(/\{\s*"/);
    const end = line.lastIndexOf("}");
    // The closing brace may have been cut off.
    return begin === -1 ? "" : line.slice(begin, end > begin ? end + 1 : undefined);
  });
}

function mapLinesKeepingLength(text: string, change: (line: string) => string): string {
  return text.replace(/[^\n]+/g, (line) => change(line).padEnd(line.length));
}

/** Also blanks the text around the block, unless that text looks like scenario data. */
function stripCodeFence(text: string): string {
  if (!text.includes("```") && !text.includes("~~~")) return text;
  const lines = text.split("\n");
  const fences = lines.flatMap((line, at) => (fence.test(line) ? [at] : []));
  // The closing fence may have been cut off.
  const [begin = 0, end = lines.length] = fences;
  const isBlock = fences.length <= 2 && !lines.some((line, at) => (at < begin || at > end) && hasContent.test(line));
  const isMargin = (at: number) => fences.includes(at) || (isBlock && (at < begin || at > end));
  return lines.map((line, at) => (isMargin(at) ? blankOut(line) : line)).join("\n");
}

/** A line that looks like JSON, YAML or `key=value`, and not like a sentence. */
const hasContent = /^[^\S\n]*(?:[{["#-]|[a-z][\w.]*\s*[:=])/;

function blankOut(found: string): string {
  return found.replace(/[^\r\n]/g, " ");
}
