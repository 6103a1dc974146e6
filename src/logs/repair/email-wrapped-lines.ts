import { mapLines } from "./line-by-line.ts";

const quote = "(?:> ?)*";
const stamp = "\\[?\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d[.,\\d]*\\]?";
/** All or part of a header (time, id, level, thread), and no message. */
const headerOnly = new RegExp(
  `^${quote} *${stamp}(?: +-?(?: *\\[myid:\\d*\\])?(?: *-)?(?: *[A-Z]{4,5})?(?: *\\[\\S+\\])?)? *-? *\\r?$`,
);
const continuation = new RegExp(`^${quote} *(?!${stamp})(?:- |\\[\\S+\\] +- |[A-Z]{4,5} +\\[)`);

export function hasFoldedHeaders(lines: readonly string[]): boolean {
  return lines.some((line, at) => continuation.test(lines[at + 1] ?? "") && headerOnly.test(line));
}

/** Rejoins lines that an email program wrapped inside the header. */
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
