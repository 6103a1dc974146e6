/** Uses stack traces to determine how far a learner got in connecting to its leader. */

import type { Entry } from "../model/record.ts";
import { maxLookaheadLines } from "../scan/line-scanner.ts";
import type { LineLookahead } from "./line-parser.ts";

/** Matches the stack frames of a learner that is still joining, when initLimit applies instead of syncLimit. */
const joins = /\bLearner\.(?:registerWithLeader|syncWithLeader)\(/;
const handles = /\bLearnerHandler\.run\(LearnerHandler\.java:(\d+)\)/;
const frame = /^\W*(?:\S+ +\| +)?(?:at |\.\.\. )|Exception\b/;

/**
 * Checks whether a line number in LearnerHandler.run is the read of the first packet, which identifies the learner. The
 * two ranges are for releases up to 3.5 and since 3.6.
 */
function isFirstRead(line: number): boolean {
  return line < 400 || (line >= 466 && line <= 474);
}

/**
 * Marks a log message about a lost leader or learner if the stack trace below it shows that the learner had not
 * finished connecting: `joining` on the learner's side, `unnamed` on the leader's.
 */
export function addJoinProgress(entry: Entry, below: LineLookahead | undefined): Entry {
  const isBroken = entry.kind === "failure" && entry.signature === "learner-broken";
  if ((entry.kind !== "left" && !isBroken) || !below) return entry;
  for (let count = 1; count <= maxLookaheadLines; count++) {
    const text = below(count);
    if (text === undefined || !frame.test(text)) return entry;
    if (entry.kind === "left" && joins.test(text)) return { ...entry, joining: true };
    const line = isBroken ? handles.exec(text)?.[1] : undefined;
    if (isBroken && line !== undefined)
      return isFirstRead(Number(line)) ? { ...entry, args: { ...entry.args, unnamed: "yes" } } : entry;
  }
  return entry;
}
