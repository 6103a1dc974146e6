/** Lines that a mail program broke at a blank before their message: time, level and thread stand alone above it. */

import { mapLines } from "./map-lines.ts";

const quote = "(?:> ?)*";
const stamp = "\\[?\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d[.,\\d]*\\]?";
/** All that a layout has before a message, or a part of it. */
const front = new RegExp(
  `^${quote} *${stamp}(?: +-?(?: *\\[myid:\\d*\\])?(?: *-)?(?: *[A-Z]{4,5})?(?: *\\[\\S+\\])?)? *-? *\\r?$`,
);
const goesOn = new RegExp(`^${quote} *(?!${stamp})(?:- |\\[\\S+\\] +- |[A-Z]{4,5} +\\[)`);

/** Whether lines were broken in that way. */
export function hasFoldedHeaders(lines: readonly string[]): boolean {
  return lines.some((line, at) => goesOn.test(lines[at + 1] ?? "") && front.test(line));
}

/**
 * The same with each message behind what belongs before it; the line above is left empty, so that all keep their numbers.
 *
 * @param pieces the log; each piece is used before the next is asked for
 */
export function unfoldHeaders(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let above = "";
  const take = (line: string): string => {
    const isNext = above !== "" && goesOn.test(line);
    const whole = isNext ? `${above.trimEnd()} ${line.replace(new RegExp(`^${quote} *`), "")}` : line;
    const before = above === "" ? "" : `${isNext ? "" : above}\n`;
    const isFront = front.test(whole);
    above = isFront ? whole : "";
    return before + (isFront ? "" : `${whole}\n`);
  };
  return mapLines(pieces, take, () => above);
}
