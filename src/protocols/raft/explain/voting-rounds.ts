import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import { maxOf, minOf, sortUnique } from "../../../trace/lists.ts";
import type { Candidacy, RaftRun, Step } from "./reconstruct-run-from-trace.ts";

/** All candidates that ask for votes, or for pre-votes, in the same term. */
export interface Round {
  readonly term: number;
  readonly pre: boolean;
  readonly candidacies: readonly Candidacy[];
}

/** Consecutive terms without a winner, which the output summarizes. */
export interface RepeatedFailedTerms {
  readonly rounds: readonly Round[];
  readonly pre: boolean;
  readonly first: number;
  readonly last: number;
  readonly candidates: readonly number[];
  /** Whether no candidate got replies from a majority. */
  readonly unanswered: boolean;
  readonly lines: readonly number[];
}

/** More failed rounds in a row are summarized. The round just before a winning one is not counted. */
const maxFailedRounds = 4;
const shownFailedRounds = 2;

/** If many rounds fail in a row, `likewise` summarizes those between `shown` and `rest`. */
export function roundsOf(
  step: Step,
  run: RaftRun,
): {
  readonly shown: readonly Round[];
  readonly likewise: RepeatedFailedTerms | undefined;
  readonly rest: readonly Round[];
} {
  const rounds = groupIntoRounds(step.candidacies);
  const wonIndex = rounds.findIndex(isWon);
  const failedCount = wonIndex < 0 ? rounds.length : Math.max(0, wonIndex - 1);
  if (failedCount <= maxFailedRounds) return { shown: rounds, likewise: undefined, rest: [] };
  const hidden = rounds.slice(shownFailedRounds, failedCount);
  return {
    shown: rounds.slice(0, shownFailedRounds),
    likewise: summarizeFailedRounds(hidden, run),
    rest: rounds.slice(failedCount),
  };
}

/** If a server repeats its pre-vote for a term, that is a new round. */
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

export function votesOf({ event, ballots }: Candidacy): number[] {
  const yes = ballots.filter((ballot) => ballot.event.granted).map((ballot) => ballot.event.sid);
  return sortUnique([event.sid, ...yes]);
}

export function sortBySid<E extends AnyEvent & { readonly sid: number }>(
  list: readonly Occurrence<E>[],
): Occurrence<E>[] {
  return [...list].sort((a, b) => a.event.sid - b.event.sid);
}
