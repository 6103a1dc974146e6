/** Uses stack traces to determine how far a learner got in connecting to its leader. */

import type { Entry } from "../model/log-record-types.ts";
import { maxLookaheadLines } from "../scan/line-scanner.ts";
import type { LineLookahead } from "./line-parser.ts";

/**
 * Matches the stack frames of a learner that is still connecting to its leader or synchronizing. In that phase, the
 * timeout is initLimit and not syncLimit.
 */
const joiningFrame = /\bLearner\.(?:registerWithLeader|syncWithLeader)\(/;
const learnerHandlerFrame = /\bLearnerHandler\.run\(LearnerHandler\.java:(\d+)\)/;
const frame = /^\W*(?:\S+ +\| +)?(?:at |\.\.\. )|Exception\b/;

/**
 * Checks whether this line of LearnerHandler.java reads a learner's first packet, which identifies the learner.
 * Releases up to 3.5 do that before line 400, and later releases in lines 466 to 474.
 */
function isFirstRead(line: number): boolean {
  return line < 400 || (line >= 466 && line <= 474);
}

/**
 * Marks a lost connection between leader and learner if its stack trace shows that the learner was still joining. Sets
 * `joining` on a learner's entry, or `args.unnamed` on a leader's.
 */
export function addJoinProgress(entry: Entry, below: LineLookahead | undefined): Entry {
  const isBroken = entry.kind === "failure" && entry.signature === "learner-broken";
  if ((entry.kind !== "left" && !isBroken) || !below) return entry;
  for (let count = 1; count <= maxLookaheadLines; count++) {
    const text = below(count);
    if (text === undefined || !frame.test(text)) return entry;
    if (entry.kind === "left" && joiningFrame.test(text)) return { ...entry, joining: true };
    const line = isBroken ? learnerHandlerFrame.exec(text)?.[1] : undefined;
    if (isBroken && line !== undefined)
      return isFirstRead(Number(line)) ? { ...entry, args: { ...entry.args, unnamed: "yes" } } : entry;
  }
  return entry;
}
