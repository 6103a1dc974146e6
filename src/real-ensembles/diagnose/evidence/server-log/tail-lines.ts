/** Parses every line at the end of a log, including the lines that no pattern recognizes. */

import { readLog } from "../../../logs/read/read-log.ts";
import type { Pattern } from "../../../logs/records.ts";
import type { Zone } from "../../../logs/time/time-zone.ts";
import { placeholderSid } from "../../model/member.ts";

/** A line with a log level such as INFO. Its time is not corrected for clock skew. */
export interface TailLine {
  readonly sid: number;
  readonly ms: number;
  readonly at: string;
  /** Counted from 1 within the tail, not the file. */
  readonly line: number;
  /** The message, without the time, the level and the thread. */
  readonly text: string;
}

const anyLevelPattern: Pattern = {
  words: ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"],
  parse: (text) => ({ kind: "failure", signature: "any", args: { text } }),
};

const anyLine = [anyLevelPattern];

export async function parseTailLines(file: string, text: string, zone: Zone): Promise<TailLine[]> {
  const tailLines: TailLine[] = [];
  let streams = 0;
  const chunks = (async function* () {
    yield new TextEncoder().encode(text);
  })();
  const reading = { patterns: anyLine, zone, unnamed: placeholderSid(), nextStream: () => streams++, warn: () => {} };
  for await (const records of readLog({ file, chunks }, reading)) {
    for (const { sid, ms, at, line, entry } of records) {
      if (entry.kind === "failure") tailLines.push({ sid, ms, at, line, text: entry.args["text"] ?? "" });
    }
  }
  return tailLines;
}

export function textBeforeMessage({ line, text }: TailLine, lines: readonly string[]): string {
  const whole = lines[line - 1] ?? "";
  const at = whole.indexOf(text);
  return text === "" || at < 0 ? whole.slice(0, 200) : whole.slice(0, at);
}
