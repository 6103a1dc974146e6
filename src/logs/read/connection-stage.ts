import type { Entry } from "../model/log-record-types.ts";
import { maxLookaheadLines } from "../scan/find-lines.ts";
import type { LineLookahead } from "./line-parser.ts";

/** The learner was still connecting or synchronizing. In that phase, the timeout is initLimit, not syncLimit. */
const joiningFrame = /\bLearner\.(?:registerWithLeader|syncWithLeader)\(/;
const learnerHandlerFrame = /\bLearnerHandler\.run\(LearnerHandler\.java:(\d+)\)/;
const frame = /^\W*(?:\S+ +\| +)?(?:at |\.\.\. )|Exception\b/;

/**
 * Whether the leader was waiting for a learner's first packet. LearnerHandler.java reads it before line 400 up to 3.5,
 * and in lines 466 to 474 in newer releases.
 */
function isFirstRead(line: number): boolean {
  return line < 400 || (line >= 466 && line <= 474);
}

/**
 * Uses the stack trace to mark a disconnect that happened while a learner was joining. The learner's entry gets
 * `joining`. The leader's gets `args.unnamed` if it had not yet received the learner's sid.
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
