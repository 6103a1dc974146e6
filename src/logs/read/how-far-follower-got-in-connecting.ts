/** Reads from a stack trace how far a follower or observer (a "learner") got in connecting to its leader. */

import type { Entry } from "../model/log-record-types.ts";
import { maxLookaheadLines } from "../scan/find-lines-with-keywords.ts";
import type { LineLookahead } from "./line-parser.ts";

/**
 * Matches a stack frame that shows that a follower was still connecting to its leader or synchronizing. During that
 * phase, the timeout is initLimit, not syncLimit.
 */
const joiningFrame = /\bLearner\.(?:registerWithLeader|syncWithLeader)\(/;
const learnerHandlerFrame = /\bLearnerHandler\.run\(LearnerHandler\.java:(\d+)\)/;
const frame = /^\W*(?:\S+ +\| +)?(?:at |\.\.\. )|Exception\b/;

/**
 * Returns whether this line of LearnerHandler.java reads a follower's first packet. The read is before line 400 up to
 * ZooKeeper 3.5, and in lines 466 to 474 since then.
 */
function isFirstRead(line: number): boolean {
  return line < 400 || (line >= 466 && line <= 474);
}

/**
 * Uses the stack trace of a lost leader-follower connection to record how far the follower got:
 * - In the follower's log, sets `joining` if it was still connecting or synchronizing.
 * - In the leader's log, sets `args.unnamed` if the follower had not sent its sid yet.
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
