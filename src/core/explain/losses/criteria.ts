/** The reasons for a loss that apply both with and without a winner. */

import { sortUnique } from "../../lists.ts";
import type { WonElection } from "../../timeline/election-tracker.ts";
import type { ServerStanding } from "../../timeline/standing.ts";
import { firstDifference } from "../../trace/cluster/compare-votes.ts";
import type { TraceServer, Vote } from "../../trace/format/events.ts";
import type { Criterion, Loss } from "../explanation.ts";
import { comparisonOf } from "../vote-comparison.ts";

/** A server's vote beside the winner's. Adding a `criterion` makes it a `Loss`. */
export type ComparedVotes = Omit<Loss, "criterion">;

/** `lines` are the trace lines of the two votes, as far as the trace has them. */
export function compareWithWinner(
  sid: number,
  own: Vote | null,
  winner: Vote | null,
  lines: readonly (number | undefined)[],
): ComparedVotes {
  const events = sortUnique(lines.filter((line) => line !== undefined));
  return { sid, own, winner, comparison: comparisonOf(own, winner), events };
}

/** With these, a server cannot win, whatever its vote is. */
export const disqualifyingCriteria: readonly Criterion[] = ["member", "down", "observer", "weight"];

export function isOutvoted({ criterion }: Loss): boolean {
  return criterion === "peerEpoch" || criterion === "zxid" || criterion === "sid";
}

export function findDisqualification(
  { role, weight, member }: TraceServer,
  standing: ServerStanding | undefined,
  isDown: boolean,
  votes: ComparedVotes,
): Loss | undefined {
  if (member === false) return { ...votes, criterion: "member", events: [] };
  if (role === "observer") return { ...votes, criterion: "observer", events: [] };
  if (isDown) return { ...votes, criterion: "down", events: standing?.changed ? [standing.changed.line] : [] };
  if (weight === 0) return { ...votes, criterion: "weight", events: [] };
  return undefined;
}

/** The field that made `own` lose. */
export function findLosingField(own: Vote, winner: Vote): Criterion {
  const field = firstDifference(own, winner);
  return field === "equal" ? "unknown" : field;
}

/** Something that kept a running server's vote from reaching the winner. */
export interface Obstacle {
  readonly how: NonNullable<Loss["how"]>;
  /** The trace line at which it began, or 0 if it was there from the start. */
  readonly line: number;
}

export function findObstacle(
  { sid, state, changed, lost }: ServerStanding,
  winner: number,
  supporters: readonly number[],
  { network, paused }: Pick<WonElection, "network" | "paused">,
): Obstacle | undefined {
  if (state === "DOWN") return undefined;
  if (!network.areOnOneSide(sid, winner)) return { how: "partition", line: network.faults.partitionLine };
  if (network.isCut(sid, winner)) return { how: "link", line: network.faults.cutLine };
  const pauseLine = paused.lineOf(sid);
  if (pauseLine !== undefined) return { how: "pause", line: pauseLine };
  if (state !== "LOOKING") return { how: "away", line: changed?.line ?? 0 };
  for (const supporter of supporters) {
    const lostVoteLine = lost.get(supporter);
    if (lostVoteLine !== undefined) return { how: "loss", line: lostVoteLine };
  }
  return undefined;
}

export function toCutOffLoss(votes: ComparedVotes, { how, line }: Obstacle): Loss {
  const events = line === 0 ? votes.events : sortUnique([...votes.events, line]);
  return { ...votes, criterion: "cut-off", how, events };
}

export function toUnknownLoss({ sid, winner }: Loss): Loss {
  return { sid, criterion: "unknown", own: null, winner, comparison: undefined, events: [] };
}
