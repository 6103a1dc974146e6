import { groupBy, maxOf, minOf } from "../../core/lists.ts";
import type { Occurrence } from "../../core/trace/leaderships.ts";
import type { Statement } from "../presenter.ts";
import type { BallotReason } from "./events.ts";
import type { End } from "./log.ts";
import {
  type Candidacy,
  eventsOfType,
  periodsOf,
  type RaftEventOf,
  type RaftRun,
  type RepeatedFailedTerms,
  type Round,
  type Step,
  silentVoters,
  sortBySid,
  votesOf,
} from "./run.ts";

/** The answer that one or more voters gave to a candidate. */
export interface Answer {
  /** The voters that gave this answer. */
  readonly sids: readonly number[];
  readonly why: BallotReason;
  /** The term and index of the last entry in the voter's log. */
  readonly end: End;
  readonly term: number;
  /** The term and index of the last entry in the candidate's log. */
  readonly candidate: End;
  readonly votedFor: number | undefined;
  readonly leader: number | undefined;
  /** Set if the voters sent no answer at all (check quorum). */
  readonly ignored?: true;
}

export type VoteFact =
  | {
      readonly kind: "candidacy";
      readonly sid: number;
      readonly term: number;
      readonly pre: boolean;
      /** True if the server won a pre-vote (a trial election) before it became a candidate. */
      readonly encouraged: boolean;
      readonly ms: number;
      readonly end: End;
      readonly yes: readonly number[];
      readonly no: readonly Answer[];
      readonly silent: readonly number[];
      readonly votes: number;
      readonly need: number;
      readonly of: number;
      readonly won: boolean;
      /** True if this is the first candidacy in the scenario step. */
      readonly first: boolean;
      /** The other candidates in the same term. */
      readonly rivals: readonly number[];
      /** If `won` is false: the server that won this term, or `sid` itself if it won in a later scenario step. */
      readonly winner?: number;
    }
  | {
      readonly kind: "likewise";
      readonly pre: boolean;
      readonly first: number;
      readonly last: number;
      readonly candidates: readonly number[];
      readonly unanswered: boolean;
      readonly need: number;
    }
  /** A candidate's vote requests were delayed: they arrived in a later scenario step. */
  | {
      readonly kind: "late";
      readonly candidate: number;
      readonly pre: boolean;
      readonly first: number;
      readonly last: number;
      /** The voters that granted the candidate's latest request. `no` lists the voters that refused it. */
      readonly yes: readonly number[];
      readonly no: readonly Answer[];
    }
  /** A candidate won with delayed votes, which it had requested in an earlier scenario step. */
  | {
      readonly kind: "won-late";
      readonly sid: number;
      readonly term: number;
      readonly votes: readonly number[];
      readonly of: number;
    };

type LateFact = Extract<VoteFact, { kind: "late" }>;
type WonLateFact = Extract<VoteFact, { kind: "won-late" }>;

export function buildElectionFacts(step: Step, run: RaftRun): Statement<VoteFact>[] {
  const rounds = (list: readonly Round[]) =>
    list.flatMap(({ candidacies }) => candidacies.map((one) => candidacyFact(one, candidacies, step, run)));
  return periodsOf(step, run).flatMap(({ shown, likewise, rest }) => [
    ...rounds(shown),
    ...(likewise ? [repeatedTermsFact(likewise, run)] : []),
    ...rounds(rest),
  ]);
}

function candidacyFact(candidacy: Candidacy, all: readonly Candidacy[], step: Step, run: RaftRun): Statement<VoteFact> {
  const { event, end, ballots, won, line } = candidacy;
  const { sid, term, pre, cause, t } = event;
  const yes = sortBySid(ballots).filter((ballot) => ballot.event.granted);
  const no = sortBySid(ballots).filter((ballot) => !ballot.event.granted);
  const winner = won || pre ? undefined : run.winners.get(term);
  return {
    fact: {
      kind: "candidacy",
      sid,
      term,
      pre,
      encouraged: cause === "pre-vote",
      ms: t - step.t,
      end,
      yes: yes.map((ballot) => ballot.event.sid),
      no: groupRefusals(no.map((ballot) => ballot.event)),
      silent: silentVoters(candidacy, run),
      votes: votesOf(candidacy).length,
      need: run.majority,
      of: run.voters.length,
      won: won !== undefined,
      first: step.candidacies[0] === candidacy,
      rivals: all.map((one) => one.event.sid).filter((other) => other !== sid),
      ...(winner !== undefined && { winner }),
    },
    lines: [line, ...ballots.map((ballot) => ballot.line), ...(won ? [won.line] : [])],
  };
}

function groupRefusals(ballots: readonly RaftEventOf<"ballot">[]): Answer[] {
  return groupBy(ballots, refusalKey).map((same) => {
    const [{ why, lastLogTerm, lastLogIndex, candidateLogTerm, candidateLogIndex, voterTerm, votedFor, leader }] = same;
    const end = { term: lastLogTerm, index: lastLogIndex };
    const candidate = { term: candidateLogTerm, index: candidateLogIndex };
    const { ignored } = same[0];
    const sids = same.map(({ sid }) => sid);
    return { sids, why, end, candidate, term: voterTerm, votedFor, leader, ...(ignored && { ignored }) };
  });
}

function refusalKey({
  sid,
  why,
  lastLogTerm,
  lastLogIndex,
  voterTerm,
  votedFor,
  leader,
  ignored,
}: RaftEventOf<"ballot">): string {
  switch (why) {
    case "granted":
      return why;
    case "log-behind":
      return `${why} ${lastLogTerm} ${lastLogIndex}`;
    case "older-term":
      return `${why} ${voterTerm}`;
    case "already-voted":
      return `${why} ${votedFor === sid ? "itself" : votedFor}`;
    case "leader-alive":
      return `${why} ${leader === sid ? "itself" : leader} ${ignored}`;
  }
}

function repeatedTermsFact(
  { pre, first, last, candidates, unanswered, lines }: RepeatedFailedTerms,
  { majority }: RaftRun,
): Statement<VoteFact> {
  return { fact: { kind: "likewise", pre, first, last, candidates, unanswered, need: majority }, lines };
}

/** Vote requests that are answered in `step` but were sent in an earlier one, for example to a paused voter. */
export function findLateRequests(step: Step): Statement<LateFact>[] {
  const currentBallotLines = new Set(step.candidacies.flatMap(({ ballots }) => ballots.map(({ line }) => line)));
  const ballots = eventsOfType(step, "ballot").filter(({ line }) => !currentBallotLines.has(line));
  return groupBy(ballots, ({ event }) => `${event.candidate} ${event.pre}`).map((requestBallots) => {
    const { candidate, pre } = requestBallots[0].event;
    const terms = requestBallots.map(({ event }) => event.term);
    const last = maxOf(terms);
    const newest = new Map(
      requestBallots.filter(({ event }) => event.term === last).map(({ event }) => [event.sid, event]),
    );
    const yes = [...newest.values()].filter(({ granted }) => granted).map(({ sid }) => sid);
    const no = groupRefusals([...newest.values()].filter(({ granted }) => !granted));
    return {
      fact: { kind: "late", candidate, pre, first: minOf(terms), last, yes, no },
      lines: requestBallots.map(({ line }) => line),
    };
  });
}

export function buildLateWinFacts(step: Step, run: RaftRun): Statement<WonLateFact>[] {
  return findLateWins(step).map(({ event, line }): Statement<WonLateFact> => {
    const { sid, term, votes } = event;
    return { fact: { kind: "won-late", sid, term, votes, of: run.voters.length }, lines: [line] };
  });
}

/** Elections that are won in `step` but began in an earlier one. */
export function findLateWins(step: Step): Occurrence<RaftEventOf<"won">>[] {
  return eventsOfType(step, "won").filter(({ line }) => !step.candidacies.some(({ won }) => won?.line === line));
}
