import type { Occurrence } from "../../../trace/leaderships.ts";
import { maxOf, minOf } from "../../../trace/lists.ts";
import type { Statement } from "../../presenter.ts";
import { groupRefusals } from "./explain-candidates-and-votes.ts";
import type { LateFact, WonLateFact } from "./explanation-types.ts";
import { eventsOfType, type RaftEventOf, type RaftRun, type Step } from "./reconstruct-run-from-trace.ts";

/** Vote requests that are answered in `step` but were sent in an earlier one, for example to a paused voter. */
export function findLateRequests(step: Step): Statement<LateFact>[] {
  const currentBallotLines = new Set(step.candidacies.flatMap(({ ballots }) => ballots.map(({ line }) => line)));
  const ballots = eventsOfType(step, "ballot").filter(({ line }) => !currentBallotLines.has(line));
  const requestKeys = new Set(ballots.map(({ event }) => `${event.candidate} ${event.pre}`));
  return [...requestKeys].map((key): Statement<LateFact> => {
    const requestBallots = ballots.filter(({ event }) => `${event.candidate} ${event.pre}` === key);
    const terms = requestBallots.map(({ event }) => event.term);
    const { candidate = 0, pre = false } = requestBallots[0]?.event ?? {};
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
