/** What the stack below an exception tells: how far a learner and its leader had come with each other. */

import type { Entry } from "../model/record.ts";
import { maxLookaheadLines } from "../scan/line-scanner.ts";
import type { LineLookahead } from "./line-parser.ts";

/** Learner.registerWithLeader, syncWithLeader; Follower.followLeader calls them one after the other: initLimit holds, and not syncLimit. */
const joins = /\bLearner\.(?:registerWithLeader|syncWithLeader)\(/;
const handles = /\bLearnerHandler\.run\(LearnerHandler\.java:(\d+)\)/;
const frame = /^\W*(?:\S+ +\| +)?(?:at |\.\.\. )|Exception\b/;

/** Where LearnerHandler.run reads the first packet, by which a learner says who it is: up to 3.5, and from 3.6; it reads the others further down. */
function isFirstRead(line: number): boolean {
  return line < 400 || (line >= 466 && line <= 474);
}

/** The same entry, with that where it is shown. */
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
