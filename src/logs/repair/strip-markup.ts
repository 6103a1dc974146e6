/**
 * Colours, tags, quote marks and other signs that came along when a log was copied: written out, or within the words that are
 * sought.
 */
import { withMinFirstChunk } from "../../text/encoding.ts";
import { mapLines } from "./map-lines.ts";

/** How ESC is written where it is none: by `cat -v`, rsyslog, and languages; a page leaves it out. */
const written = "(?:\\^\\[|#033|\\\\u001[bB]|\\\\x1[bB]|\\\\033|\\\\e|\\xe2\\x90\\x9b|\\x1b)";
const code = "(?:0?[01247]|[349]\\d|10[0-7])(?:;\\d{1,3})*";
const colour = `${written}\\[(?:${code})?[mK]|\\[${code}m`;
const tag = "</?(?:br|p|div|span|code|pre|li|td|tr|b|i|font|mark|em|strong)\\b[^<>]*>";

/** Signs for which a page, a word processor or a blog has written others; a character a byte. */
const instead: Readonly<Record<string, string>> = {
  "&lt;": "<",
  "&gt;": ">",
  "&quot;": '"',
  "&#34;": '"',
  "&apos;": "'",
  "&#39;": "'",
  "&#x27;": "'",
  "&nbsp;": " ",
  "&#160;": " ",
  "&amp;": "&",
  "\xe2\x80\x98": "'",
  "\xe2\x80\x99": "'",
  "\xe2\x80\x9c": '"',
  "\xe2\x80\x9d": '"',
  "\xe2\x80\x93": "-",
  "\xe2\x80\x94": "--",
};
const others = Object.keys(instead).join("|");

/** Each kind: what shows that it is there, and what is left out then, or written as it was. */
const kinds: readonly (readonly [sign: RegExp, marks: string])[] = [
  [new RegExp(`(?!\\x1b)${written}\\[0?m|(?<!\\x1b)\\[0(?:;39)?m`), colour],
  // `aws logs get-log-events --output text`: when it was taken in, the line, and when it was written.
  [/^EVENTS\t\d+\t/m, "^EVENTS\\t(?:\\d+\\t)+|\\t\\d{13}(?=\\r?$)"],
  // A mail that is quoted in another.
  [/^(?:> ?)+(?=[^>]).*\d:\d\d:\d\d/m, "^(?:> ?)+"],
  [/<br ?\/?>\r?$|<\/(?:p|div|span|li|td)>\r?$/m, tag],
  [new RegExp(others), others],
  // Where an editor has broken a line, and joined it again, are two blanks; ZooKeeper writes them before these words itself.
  [/[a-z,] {2}(?!id\b|for\b)[a-z(]|\] - {2}[A-Z]/, "(?<=\\S) +(?= \\S)"],
];

/** So much of a log tells whether it has such marks. */
const headLength = 32 << 10;

/** With which `grep` ends the colour of a word; of lines in one colour the words are whole. */
const afterWord = "\x1b[K";

/** Numbers that an editor or `cat -n` puts before lines. */
const numbered = /^ *(\d{1,6})(?:\t|[:.|] ?| {2,})/;

/** What stands before every line: numbers that go up by one, or blanks. */
function frontIn(head: string): string[] {
  // The last line may go on behind the head.
  const lines = head
    .split("\n")
    .slice(0, -1)
    .filter((line) => /\S/.test(line));
  const numbers = lines.map((line) => Number(numbered.exec(line)?.[1] ?? Number.NaN));
  const isNumbered = numbers.length > 1 && numbers.every((number, at) => at === 0 || number > (numbers[at - 1] ?? 0));
  if (isNumbered) return [numbered.source];
  const blanks = Math.min(...lines.map((line) => line.search(/[^ ]/)));
  return lines.length > 1 && blanks > 0 ? [`^ {${blanks}}`] : [];
}

/** Such marks in each line of a log that begins so; undefined where there are none. */
function marksIn(begin: Uint8Array): RegExp | undefined {
  const bytes = Buffer.from(begin.buffer, begin.byteOffset, begin.length);
  const head = bytes.toString("latin1", 0, headLength);
  const found = [...kinds.flatMap(([sign, marks]) => (sign.test(head) ? [marks] : [])), ...frontIn(head)];
  if (found.length === 0 && bytes.includes(afterWord)) found.push(colour);
  return found.length === 0 ? undefined : new RegExp(found.join("|"), "g");
}

/** A text that was copied, as it was before: with as many lines. */
export function stripMarkupFromText(text: string): string {
  const bytes = Buffer.from(text.replace(/^\ufeff/, "").replace(/\r\n/g, "\n"), "utf8");
  const marks = marksIn(bytes);
  if (!marks) return bytes.toString("utf8");
  const lines = bytes.toString("latin1").split("\n");
  return Buffer.from(lines.map((line) => without(line, marks)).join("\n"), "latin1").toString("utf8");
}

function without(line: string, marks: RegExp): string {
  return line.replace(marks, (mark) => instead[mark] ?? "");
}

/** The same log without such marks; each piece is used before the next is asked for. */
export async function* stripMarkup(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const rest = withMinFirstChunk(pieces, headLength)[Symbol.asyncIterator]();
  const first = await rest.next();
  if (first.done) return;
  const all = joined(first.value, rest);
  const marks = marksIn(first.value);
  yield* marks
    ? mapLines(
        all,
        (line) => `${without(line, marks)}\n`,
        () => "",
      )
    : all;
}

async function* joined(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield first;
  for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value;
}
