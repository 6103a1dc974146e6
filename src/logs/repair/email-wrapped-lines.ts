/** Repairs log lines that an email program wrapped inside the header (time, level, thread), before the message. */

import { mapLines } from "./line-by-line.ts";

const quote = "(?:> ?)*";
const stamp = "\\[?\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d[.,\\d]*\\]?";
/** Matches a line that has all or part of a log header (time, id, level, thread), but no message. */
const headerOnly = new RegExp(
  `^${quote} *${stamp}(?: +-?(?: *\\[myid:\\d*\\])?(?: *-)?(?: *[A-Z]{4,5})?(?: *\\[\\S+\\])?)? *-? *\\r?$`,
);
const continuation = new RegExp(`^${quote} *(?!${stamp})(?:- |\\[\\S+\\] +- |[A-Z]{4,5} +\\[)`);

/** Checks whether any log line was wrapped inside its header (time, level, thread). */
export function hasFoldedHeaders(lines: readonly string[]): boolean {
  return lines.some((line, at) => continuation.test(lines[at + 1] ?? "") && headerOnly.test(line));
}

/**
 * Rejoins log lines that were wrapped inside the header (time, level, thread). Line numbers stay the same.
 *
 * @param chunks the input; each is consumed before the next is requested
 */
export function unfoldHeaders(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let above = "";
  const take = (line: string): string => {
    const isContinuation = above !== "" && continuation.test(line);
    const whole = isContinuation ? `${above.trimEnd()} ${line.replace(new RegExp(`^${quote} *`), "")}` : line;
    const before = above === "" ? "" : `${isContinuation ? "" : above}\n`;
    const isHeaderOnly = headerOnly.test(whole);
    above = isHeaderOnly ? whole : "";
    return before + (isHeaderOnly ? "" : `${whole}\n`);
  };
  return mapLines(chunks, take, () => above);
}
