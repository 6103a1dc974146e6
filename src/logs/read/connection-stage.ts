/** Reads from a stack trace how far a follower or observer (a "learner") got in connecting to its leader. */

import type { Entry } from "../model/log-record-types.ts";
import { maxLookaheadLines } from "../scan/find-lines.ts";
import type { LineLookahead } from "./line-parser.ts";

/**
 * Matches a stack frame that shows that a follower was still connecting to its leader or synchronizing. During that
 * phase, the timeout is initLimit, not syncLimit.
 */
const joiningFrame = /\bLearner\.(?:registerWithLeader|syncWithLeader)\(/;
const learnerHandlerFrame = /\bLearnerHandler\.run\(LearnerHandler\.java:(\d+)\)/;
const frame = /^\W*(?:\S+ +\| +)?(?:at |\.\.\. )|Exception\b/;

/**
 * Tells from a stack frame's line number whether the leader was still waiting for a follower's first packet.
 *
 * ZooKeeper reads that packet in LearnerHandler.java. In 3.5 and older, the line number is less than 400. In newer
 * releases, it is 466 to 474.
 */
function isFirstRead(line: number): boolean {
  return line < 400 || (line >= 466 && line <= 474);
}

/**
 * Marks a logged disconnect that happened while a follower was still joining its leader. The evidence is the stack
 * trace below the log line.
 *
 * A follower's message gets `joining` if the follower was still connecting or synchronizing.
 * A leader's message gets `args.unnamed` if the leader had not yet received the follower's sid.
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
