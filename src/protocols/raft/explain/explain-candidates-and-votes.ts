import type { Statement } from "../../presenter.ts";
import type { Answer, RaftFact } from "./explanation-types.ts";
import type { Candidacy, RaftEventOf, RaftRun, Step } from "./reconstruct-run-from-trace.ts";
import { type RepeatedFailedTerms, roundsOf, sortBySid, votesOf } from "./voting-rounds.ts";

type RaftStatement = Statement<RaftFact>;

export function buildElectionFacts(step: Step, run: RaftRun): RaftStatement[] {
  const { shown, likewise, rest } = roundsOf(step, run);
  const rounds = (list: typeof shown) =>
    list.flatMap(({ candidacies }) => candidacies.map((one) => candidacyFact(one, candidacies, step, run)));
  return [...rounds(shown), ...(likewise ? [repeatedTermsFact(likewise, run)] : []), ...rounds(rest)];
}

function candidacyFact(candidacy: Candidacy, all: readonly Candidacy[], step: Step, run: RaftRun): RaftStatement {
  const { event, end, ballots, won, line } = candidacy;
  const { sid, term, pre, cause, t } = event;
  const answered = new Set(ballots.map((ballot) => ballot.event.sid));
  const yes = sortBySid(ballots).filter((ballot) => ballot.event.granted);
  const no = sortBySid(ballots).filter((ballot) => !ballot.event.granted);
  const votes = won?.event.votes ?? votesOf(candidacy);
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
      silent: run.voters.filter((voter) => voter !== sid && !answered.has(voter)),
      votes: votes.length,
      need: run.majority,
      of: run.voters.length,
      won: won !== undefined,
      first: step.candidacies[0] === candidacy,
      rivals: all.map((one) => one.event.sid).filter((other) => other !== sid),
    },
    lines: [line, ...ballots.map((ballot) => ballot.line), ...(won ? [won.line] : [])],
  };
}

export function groupRefusals(ballots: readonly RaftEventOf<"ballot">[]): Answer[] {
  const answers: Answer[] = [];
  for (const ballot of ballots) {
    const { sid, why, lastLogTerm, lastLogIndex, voterTerm: term, votedFor, leader } = ballot;
    const { candidateLogTerm, candidateLogIndex } = ballot;
    const candidate = { term: candidateLogTerm, index: candidateLogIndex };
    const end = { term: lastLogTerm, index: lastLogIndex };
    const answer = { sids: [sid], why, end, candidate, term, votedFor, leader };
    const at = answers.findIndex((other) => isAlike(other, answer));
    const before = answers[at];
    if (before) answers[at] = { ...before, sids: [...before.sids, sid] };
    else answers.push(answer);
  }
  return answers;
}

function isAlike(one: Answer, other: Answer): boolean {
  const keyOf = ({ why, end, term, votedFor, leader, sids: [sid] }: Answer) => {
    switch (why) {
      case "granted":
        return why;
      case "log-behind":
        return `${why} ${end.term} ${end.index}`;
      case "older-term":
        return `${why} ${term}`;
      case "already-voted":
        return `${why} ${votedFor === sid ? "itself" : votedFor}`;
      case "leader-alive":
        return `${why} ${leader === sid ? "itself" : leader}`;
    }
  };
  return keyOf(one) === keyOf(other);
}

function repeatedTermsFact(
  { pre, first, last, candidates, unanswered, lines }: RepeatedFailedTerms,
  { majority }: RaftRun,
): RaftStatement {
  return { fact: { kind: "likewise", pre, first, last, candidates, unanswered, need: majority }, lines };
}
