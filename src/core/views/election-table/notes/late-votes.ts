/** The facts for "The votes of S4 and S5 change nothing, because S3 is already the leader." */

import type { Proven } from "../../../explain/facts.ts";
import { stepAt } from "../../../explain/short/statements.ts";
import { commonValueOf, sidsOf, sortUnique } from "../../../lists.ts";
import { wrongTurnBefore } from "../../../timeline/detours.ts";
import type { LeaderTerm, Timeline } from "../../../timeline/timeline.ts";
import type { DecideEvent } from "../../../trace/format/events.ts";
import { type Election, isJoinOnly } from "../rows/elections.ts";
import type { StepRows } from "../rows/row.ts";

export interface LateVotes extends Proven {
  readonly kind: "late-votes";
  readonly sids: readonly number[];
  readonly leader: number;
  /** True if `leader` has stopped serving since. */
  readonly isPast: boolean;
  /** The step under which the note appears. Undefined for a note on the whole run. */
  readonly step: number | undefined;
  /** The step of the last of these votes. */
  readonly lastStep: number;
}

interface LateVote extends Proven {
  readonly sid: number;
  readonly leader: number;
  readonly step: number;
  readonly term: LeaderTerm | undefined;
}

/** The servers that began voting when a leader was already serving. Only those of the last such leader count. */
export function findLateVotes(timeline: Timeline, steps: readonly StepRows[]): LateVote[] {
  const joinRows = steps.flatMap((step) => step.rows).filter(({ cause }) => cause.kind === "joined");
  const joins = [...new Set(joinRows.flatMap(({ election }) => election ?? []))].filter(isJoinOnly);
  const votes = joins.flatMap((join) => join.decisions.flatMap((decision) => toLateVote(decision, join, timeline)));
  return votes.filter(({ term }) => term === votes.at(-1)?.term);
}

function toLateVote(decision: DecideEvent, { votes, decidedIndex }: Election, timeline: Timeline): LateVote[] {
  // A server that first tried another leader has a note of its own.
  if (wrongTurnBefore(decision)) return [];
  const { sid, leader } = decision;
  const ownVote = votes.find(({ event }) => event.sid === sid && event.by === "initial" && event.vote.leader === sid);
  if (!ownVote || timeline.serverAt(leader, ownVote.index).kind !== "leads") return [];
  const { view, terms } = timeline;
  const term = terms.findLast((term) => term.sid === leader && (term.began?.index ?? 0) <= ownVote.index);
  const events = [ownVote.line, view.lineBefore(decidedIndex)];
  return [{ sid, leader, term, step: stepAt(view, ownVote.index), events }];
}

export function mergeLateVotes(votes: readonly LateVote[], timeline: Timeline): LateVotes[] {
  const last = votes.at(-1);
  if (!last) return [];
  const { leader, term } = last;
  const isPast = term?.ended !== undefined || timeline.serverAt(leader, timeline.end).kind !== "leads";
  // A note on a past leader needs a step. Without one it would come last, and seem to be about a later election.
  const step = isPast ? last.step : commonValueOf(votes.map((vote) => vote.step));
  const events = sortUnique(votes.flatMap((vote) => vote.events));
  return [{ kind: "late-votes", sids: sortUnique(sidsOf(votes)), leader, isPast, step, lastStep: last.step, events }];
}
