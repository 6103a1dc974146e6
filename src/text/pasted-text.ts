/** What comes along when a text is copied from a page, a mail or a chat, and is no part of it. */

/** Blanks that are not those of YAML and JSON, as web pages, wikis and Chinese keyboards write them. */
export const unicodeSpaces = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g;

/** The marks with which mails and issues quote a line. */
const quoted = /^[^\S\n]*(?:>[^\S\n]?)+/gm;

/** What is no JSON where a line begins, though it may be in brackets, as the name of a pod. */
const otherFront = /^\s*(?:[^\s{[]|\[[\w/.-]+\]\s)/;

const fence = /^[^\S\n]*(?:```|~~~)/;

/** How terminals are coloured. */
const colour = /(?!\s)\p{Cc}\[[0-9;:]*m/gu;

/** What pagers, grep and editors put before each line: its number, and a sign or a blank behind that. */
const numbered = /^[^\S\n]*(\d+)(?:[^\S\n]*[|│][^\S\n]?|[:.)\t]|[^\S\n]{1,2}|$)/;

/** A line in which a shell waits for a command, or was given one. */
const prompt = /^(?:[\w.-]+@[\w.-]+[^\n$%]*)?[$%❯➜](?:[^\S\n][^\n]*)?$/;

/**
 * The text without the marks of a quotation, the fence of a Markdown block and what stands around it, colours, numbers of lines,
 * the prompt above it, line ends of old systems, and other blanks at the beginning of a line. It is as long as before, and has
 * the same lines, so that places in it stay what they are.
 */
export function stripPasteArtifacts(text: string): string {
  const plain = withoutFronts(text.replace(/\r(?!\n)/g, "\n"));
  const isQuoted = /\S/.test(plain) && !/^[^\S\n]*[^\s>]/m.test(plain);
  return withoutFence(isQuoted ? plain.replace(quoted, blanked) : plain).replace(/^\s+/gm, (blanks) =>
    blanks.replace(unicodeSpaces, " "),
  );
}

/** Whether the beginning of a text may have any of that, where a JSON value is expected. */
export function mayHavePasteArtifacts(begin: string): boolean {
  const isMac = begin.includes("\r") && !begin.includes("\n");
  return (
    isMac ||
    /^[^\S\n]*(?:```|~~~|>)/m.test(begin) ||
    begin.trimStart().length < begin.replace(/^[ \t\r\n]+/, "").length ||
    (otherFront.test(begin) && /\{.{0,40}"(?:type|cluster)"/su.test(begin))
  );
}

/** Without what programs put before lines, or above them. */
function withoutFronts(coloured: string): string {
  const text = /(?!\s)\p{Cc}\[0?m/u.test(coloured) ? eachLine(coloured, (line) => line.replace(colour, "")) : coloured;
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const [first = "", last = ""] = [lines[0]?.trimEnd(), lines.at(-1)?.trimEnd()];
  if (prompt.test(first) || prompt.test(last)) {
    const rest = eachLine(text, (line) => (prompt.test(line.trimEnd()) ? "" : line));
    return /\S/.test(rest) ? withoutFronts(rest) : text;
  }
  // Of a new file in a diff.
  if (lines.length > 0 && lines.every((line) => line.startsWith("+"))) return eachLine(text, (line) => line.slice(1));
  const begin = Number(numbered.exec(first)?.[1] ?? Number.NaN);
  // A sentence may begin with a number.
  const isSure = lines.length > 1 || /^\s*\d+[:\t|│]/.test(first);
  const isNumbered = isSure && lines.every((line, at) => Number(numbered.exec(line)?.[1]) >= begin + at);
  const isText = /^[^\S\n]*[\p{L}{["'#<-]/u.test(first.replace(numbered, ""));
  return isNumbered && isText ? eachLine(text, (line) => line.replace(numbered, "")) : text;
}

/**
 * The JSON objects of a text that has one a line, without what stands before and behind them, such as the name of a file, a time
 * or the tags of a web page; any other text as it is. It is as long as before.
 */
export function extractJsonLines(text: string): string {
  if (!otherFront.test(text)) return text;
  return eachLine(text, (line) => {
    const [begin, end] = [line.search(/\{\s*"/), line.lastIndexOf("}")];
    // Of a text that is cut the last line may have no end.
    return begin === -1 ? "" : line.slice(begin, end > begin ? end + 1 : undefined);
  });
}

/** Each line changed, with blanks behind it for what it has lost. */
function eachLine(text: string, change: (line: string) => string): string {
  return text.replace(/[^\n]+/g, (line) => change(line).padEnd(line.length));
}

/** Of a block only what is between its fences, unless there is something of its own outside. */
function withoutFence(text: string): string {
  if (!text.includes("```") && !text.includes("~~~")) return text;
  const lines = text.split("\n");
  const fences = lines.flatMap((line, at) => (fence.test(line) ? [at] : []));
  // Of a text that is cut the last one may be missing.
  const [begin = 0, end = lines.length] = fences;
  const isBlock = fences.length <= 2 && !lines.some((line, at) => (at < begin || at > end) && hasContent.test(line));
  const isMargin = (at: number) => fences.includes(at) || (isBlock && (at < begin || at > end));
  return lines.map((line, at) => (isMargin(at) ? blanked(line) : line)).join("\n");
}

/** How a line of a description, a configuration or a trace begins, and no sentence does. */
const hasContent = /^[^\S\n]*(?:[{["#-]|[a-z][\w.]*\s*[:=])/;

function blanked(found: string): string {
  return found.replace(/[^\r\n]/g, " ");
}
