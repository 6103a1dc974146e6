/** Says why an answer is right, in the words of the election table. The page uses this file too. */
import { firstDifference, isBetterVote } from "../../core/trace/cluster/compare-votes.ts";
import type { Vote } from "../../core/trace/format/events.ts";
import type { Outcome, Voter } from "../../core/views/election-table/blank/rules.ts";
import type { Gap } from "../../core/views/election-table/blank/sheet.ts";
import type { SheetWording } from "../../core/views/election-table/blank/words.ts";
import { formatComparison } from "../../core/views/notation.ts";
import { shortZxid } from "../../core/zxid.ts";
import { pickBestVote } from "../quiz/miscomparisons.ts";
import type { Fault, Mark } from "./mark.ts";
import type { GradeMessages } from "./messages.en.ts";

export interface GradeWording extends SheetWording {
  readonly grade: GradeMessages;
}

/** Whole sentences: the reason for the right answer, and the rule that the written one breaks. */
export function explainMark({ gap, fault, misconception }: Mark, wording: GradeWording): string[] {
  const { messages, grade } = wording;
  if (!fault) {
    const why = messages.ends(explainGap(gap, wording));
    return misconception ? [why, grade.mistakes[misconception]] : [why];
  }
  // Round 2 is otherwise explained by comparing two votes, of which the student may have written neither.
  const why = gap.why.kind === "best-vote" ? grade.takesBest : explainGap(gap, wording);
  const broken = explainFault(fault, wording);
  const isSlip = fault.kind === "swapped" || fault.kind === "otherValues";
  return (isSlip ? [broken] : [why, broken]).map(messages.ends);
}

function explainFault(fault: Fault, wording: GradeWording): string {
  const { grade } = wording;
  if (fault.kind === "loses") return grade.beats(compareVotes(fault.better, fault.worse, wording));
  if (fault.kind === "notHeard") return grade.notHeard(fault.voter, fault.sid);
  if (fault.kind === "otherValues") return grade.otherValues(fault.sid, shortZxid(fault.zxid), fault.epoch);
  return grade[fault.kind](fault.sid);
}

function explainGap({ why, right }: Gap, wording: GradeWording): string {
  const { grade } = wording;
  switch (why.kind) {
    case "own-vote":
      return grade.ownVote(why.sid);
    case "held-vote":
      return grade.heldVote(why.sid);
    case "no-vote":
      return grade.noVote(why.sid);
    case "stopped-leader":
      return grade.stoppedLeader(why.sid);
    case "count":
      return grade.count(why.leader, why.voters);
    case "best-vote":
      return explainBestVote(why.voter, wording);
    case "outcome":
      return explainState(why.sid, right, why.outcome, wording);
  }
}

function explainBestVote({ sid, first, heard, best }: Voter, wording: GradeWording): string {
  const { messages, grade } = wording;
  if (best !== first) {
    const { rule, numbers } = compareVotes(best, first, wording);
    return messages.reason(rule, [sid], best.leader ?? undefined, numbers, undefined);
  }
  const [other, ...others] = heard.filter(({ leader }) => leader !== first.leader);
  if (!other) return grade.hearsNoOther(sid);
  return grade.keptVote(sid, compareVotes(first, pickBestVote(isBetterVote, other, others), wording));
}

export function compareVotes(better: Vote, worse: Vote, { messages }: SheetWording) {
  const difference = firstDifference(better, worse);
  if (difference === "equal") throw new Error("a vote is compared with itself");
  const numbers = formatComparison(difference, [better, worse], messages.mixedZxids.inSentence);
  return { better: better.leader, worse: worse.leader, rule: difference, numbers };
}

function explainState(sid: number, state: Gap["right"], outcome: Outcome, { grade }: GradeWording): string {
  const { kind, leader, support } = outcome;
  if (kind === "no-quorum" || leader === undefined) return grade.noQuorum(support);
  if (state === "LOOKING") return grade.cutOff(sid, leader);
  const leads = kind === "stays" ? grade.stays(leader, support) : grade.elected(leader, support);
  return sid === leader ? leads : grade.follows(leads, sid, state === "OBSERVING");
}
