/**
 * Repairs lines that an email program wrapped before the message, leaving the time, level or thread on its own line.
 */

import { mapLines } from "./map-lines.ts";

const quote = "(?:> ?)*";
const stamp = "\\[?\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d[.,\\d]*\\]?";
/** Matches a line that has only a layout header, or the first part of one. */
const headerOnly = new RegExp(
  `^${quote} *${stamp}(?: +-?(?: *\\[myid:\\d*\\])?(?: *-)?(?: *[A-Z]{4,5})?(?: *\\[\\S+\\])?)? *-? *\\r?$`,
);
const continuation = new RegExp(`^${quote} *(?!${stamp})(?:- |\\[\\S+\\] +- |[A-Z]{4,5} +\\[)`);

/** Checks whether any line was wrapped within its layout header. */
export function hasFoldedHeaders(lines: readonly string[]): boolean {
  return lines.some((line, at) => continuation.test(lines[at + 1] ?? "") && headerOnly.test(line));
}

/**
 * Joins each header with the rest of its line. The first line becomes empty, to keep the line numbers.
 *
 * @param pieces the chunks; each is consumed before the next is requested
 */
export function unfoldHeaders(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let above = "";
  const take = (line: string): string => {
    const isNext = above !== "" && continuation.test(line);
    const whole = isNext ? `${above.trimEnd()} ${line.replace(new RegExp(`^${quote} *`), "")}` : line;
    const before = above === "" ? "" : `${isNext ? "" : above}\n`;
    const isFront = headerOnly.test(whole);
    above = isFront ? whole : "";
    return before + (isFront ? "" : `${whole}\n`);
  };
  return mapLines(pieces, take, () => above);
}
