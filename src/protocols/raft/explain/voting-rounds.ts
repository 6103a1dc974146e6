import { maxOf, minOf } from "../../../trace/cluster/min-max.ts";
import { sortUnique } from "../../../trace/cluster/sids.ts";
import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import type { Occurrence } from "../../../trace/view/event-position.ts";
import type { Candidacy, RaftRun, Step } from "./analyze-run.ts";

/** One round of voting in Raft: the candidacies for one term, or the pre-votes that precede that term. */
export interface Round {
  readonly term: number;
  readonly pre: boolean;
  readonly candidacies: readonly Candidacy[];
}

/** Consecutive terms without a winner, which are summarized instead of being described individually. */
export interface RepeatedFailedTerms {
  readonly rounds: readonly Round[];
  readonly pre: boolean;
  readonly first: number;
  readonly last: number;
  readonly candidates: readonly number[];
  /** True if no candidate in these failed terms received answers from a majority. */
  readonly unanswered: boolean;
  readonly lines: readonly number[];
}

/**
 * If more rounds of voting than this fail in a row, only the first few are described individually and the others are
 * summarized.
 */
const maxFailedRounds = 4;
const shownFailedRounds = 2;

/**
 * Groups the candidacies of a scenario step into rounds of voting. A long series of failed rounds is split into the
 * first few (`shown`), a summary of the similar ones that follow (`likewise`), and the remaining rounds (`rest`).
 */
export function roundsOf(
  step: Step,
  story: RaftRun,
): {
  readonly shown: readonly Round[];
  readonly likewise: RepeatedFailedTerms | undefined;
  readonly rest: readonly Round[];
} {
  const rounds = groupIntoRounds(step.candidacies);
  const end = rounds.findIndex(isWon);
  const inVain = end < 0 ? rounds.length : Math.max(0, end - 1);
  if (inVain <= maxFailedRounds) return { shown: rounds, likewise: undefined, rest: [] };
  const hidden = rounds.slice(shownFailedRounds, inVain);
  return {
    shown: rounds.slice(0, shownFailedRounds),
    likewise: summarizeFailedRounds(hidden, story),
    rest: rounds.slice(inVain),
  };
}

/**
 * Groups candidacies into rounds of voting, by term. A server can ask for pre-votes for the same term repeatedly; its
 * nth attempt goes into the nth round for that term.
 */
function groupIntoRounds(candidacies: readonly Candidacy[]): Round[] {
  const rounds = new Map<string, Round & { readonly candidacies: Candidacy[] }>();
  const attempts = new Map<string, number>();
  for (const candidacy of candidacies) {
    const { sid, term, pre } = candidacy.event;
    const serverKey = `${term} ${pre} ${sid}`;
    const attempt = (attempts.get(serverKey) ?? 0) + 1;
    attempts.set(serverKey, attempt);
    const roundKey = `${term} ${pre} ${attempt}`;
    const round = rounds.get(roundKey);
    if (round) round.candidacies.push(candidacy);
    else rounds.set(roundKey, { term, pre, candidacies: [candidacy] });
  }
  return [...rounds.values()];
}

function summarizeFailedRounds(rounds: readonly Round[], { majority }: RaftRun): RepeatedFailedTerms {
  const candidacies = rounds.flatMap((round) => round.candidacies);
  const terms = rounds.map(({ term }) => term);
  return {
    rounds,
    pre: rounds.every(({ pre }) => pre),
    first: minOf(terms),
    last: maxOf(terms),
    candidates: sortUnique(candidacies.map(({ event }) => event.sid)),
    unanswered: candidacies.every(({ ballots }) => ballots.length + 1 < majority),
    lines: candidacies.map(({ line }) => line),
  };
}

function isWon({ candidacies, pre }: Round): boolean {
  return !pre && candidacies.some(({ won }) => won);
}

/** Returns the servers that voted for a candidate, including the candidate itself. */
export function votesOf({ event, ballots }: Candidacy): number[] {
  const yes = ballots.filter((ballot) => ballot.event.granted).map((ballot) => ballot.event.sid);
  return sortUnique([event.sid, ...yes]);
}

export function sortBySid<E extends AnyEvent & { readonly sid: number }>(
  list: readonly Occurrence<E>[],
): Occurrence<E>[] {
  return [...list].sort((a, b) => a.event.sid - b.event.sid);
}
