import type { Occurrence } from "../../../trace/leaderships.ts";
import { sidsOf, sortUnique } from "../../../trace/lists.ts";
import type { Part, ProtocolExplanation, Statement } from "../../presenter.ts";
import { endOf } from "../algorithm/log.ts";
import { detectSlowNetwork } from "./detect-slow-network.ts";
import { buildElectionFacts } from "./explain-candidates-and-votes.ts";
import { buildLogFacts } from "./explain-log-changes.ts";
import type { RaftFact } from "./explanation-types.ts";
import { buildLateWinFacts, findLateRequests, findLateWins } from "./late-votes.ts";
import {
  analyzeRun,
  type Candidacy,
  eventsOfType,
  type RaftEventOf,
  type RaftRun,
  type RaftTrace,
  type Step,
} from "./reconstruct-run-from-trace.ts";
import { explainLosses } from "./why-others-did-not-win.ts";

type RaftStatement = Statement<RaftFact>;

export function explain(trace: RaftTrace): ProtocolExplanation<RaftFact> {
  const run = analyzeRun(trace);
  const steps = run.steps.filter(({ events }) => events[0]?.event.type === "step");
  const parts = steps.map((step, at) => explainStep(step, at + 1, steps.length, run));
  const answer = answerOf(trace, run);
  const preVote = run.steps.some(({ candidacies }) => candidacies.some(({ event }) => event.pre));
  const others = explainLosses(trace, run);
  return {
    answer,
    parts: [
      ...parts,
      ...(others.length > 0 ? [{ heading: { kind: "why-not" }, told: others } as const] : []),
      {
        heading: { kind: "beside-zookeeper" },
        told: [
          { fact: { kind: trace.result && answer.fact.kind === "too-few" ? "contrast-none" : "contrast" }, lines: [] },
        ],
      },
    ],
    today: [{ kind: "pre-vote-today", preVote }, { kind: "left-out" }],
  };
}

function answerOf({ header, events, result }: RaftTrace, run: RaftRun): RaftStatement {
  const last = run.steps.at(-1);
  const settled = events.findLast((event) => event.type === "settled");
  const leader = result ? result.leader : settled?.type === "settled" ? settled.leader : undefined;
  if (!last) return { fact: { kind: "unknown" }, lines: [] };
  const resultLine = result ? [events.length + 2] : [];
  if (typeof leader === "number") {
    for (const step of run.steps.toReversed()) {
      const candidacy = step.candidacies.findLast(({ won, event }) => won && event.sid === leader);
      if (candidacy?.won) return leadsFact(candidacy, step, run);
      const won = findLateWins(step).findLast(({ event }) => event.sid === leader);
      if (won) return leadsLateFact(won, step, run);
    }
    return { fact: { kind: "still-leads", leader, term: last.after.get(leader)?.term ?? 0 }, lines: resultLine };
  }
  const of = run.voters.length;
  const need = run.majority;
  const up = run.voters.filter((sid) => (last.after.get(sid)?.state ?? "DOWN") !== "DOWN").length;
  const rounds = new Set(last.candidacies.filter(({ event }) => !event.pre).map(({ event }) => event.term));
  const lines = [...last.candidacies.map(({ line }) => line), ...resultLine];
  if (up < need) return { fact: { kind: "too-few", up, of, need, terms: rounds.size }, lines };
  const [isolatedLeader] = last.leaders;
  if (isolatedLeader)
    return { fact: { kind: "cut-off", leader: isolatedLeader.sid, term: isolatedLeader.term, need, of }, lines };
  if (last.candidacies.length === 0) return { fact: { kind: "unknown" }, lines };
  const won = eventsOfType(last, "won");
  const terms = new Set([...rounds, ...won.map(({ event }) => event.term)]).size;
  const split = last.candidacies.every(({ ballots }) => ballots.some(({ event }) => event.why === "already-voted"));
  const fact = {
    kind: "no-winner",
    terms,
    won: won.length,
    split: split && won.length === 0,
    slow: detectSlowNetwork(header),
  } as const;
  return { fact, lines: [...lines, ...won.map(({ line }) => line)].sort((a, b) => a - b) };
}

function leadsFact(candidacy: Candidacy, step: Step, run: RaftRun): RaftStatement {
  const { event, end, won, line, ballots } = candidacy;
  // The winner's timer may have started a pre-vote before this candidacy.
  const timeoutCandidacy = step.candidacies.findLast(
    (one) => one.event.sid === event.sid && one.event.cause === "timeout" && one.line <= line,
  );
  const before = step.candidacies.filter((one) => one.line < (timeoutCandidacy ?? candidacy).line);
  const refused = before.filter(
    (one) => one.event.sid !== event.sid && one.ballots.some((ballot) => ballot.event.why === "log-behind"),
  );
  return {
    fact: {
      kind: "leads",
      leader: event.sid,
      term: event.term,
      votes: won?.event.votes ?? [],
      of: run.voters.length,
      ms: (timeoutCandidacy ?? candidacy).event.t - step.t,
      end,
      first: before.length === 0,
      split: countSplitTerms(before, event.term, run),
      behind: sortUnique(refused.map((one) => one.event.sid)),
    },
    lines: [
      line,
      ...ballots.filter((ballot) => ballot.event.granted).map((ballot) => ballot.line),
      ...(won ? [won.line] : []),
    ],
  };
}

/** For a leader that asked for votes in one scenario step and won in a later one. */
function leadsLateFact({ event, line }: Occurrence<RaftEventOf<"won">>, step: Step, run: RaftRun): RaftStatement {
  const { sid: leader, term, votes } = event;
  const granted = eventsOfType(step, "ballot").filter(
    ({ event: ballot }) => ballot.candidate === leader && ballot.term === term && !ballot.pre && ballot.granted,
  );
  const end = endOf(step.before.get(leader)?.log ?? []);
  return {
    fact: { kind: "leads-late", leader, term, votes, of: run.voters.length, end },
    lines: [...granted.map((ballot) => ballot.line), line],
  };
}

function countSplitTerms(candidacies: readonly Candidacy[], term: number, { steps }: RaftRun): number {
  const won = new Set(steps.flatMap((step) => eventsOfType(step, "won").map((one) => one.event.term)));
  const split = candidacies.filter(({ event, ballots }) => {
    return (
      !event.pre &&
      !won.has(event.term) &&
      event.term < term &&
      ballots.some((ballot) => ballot.event.why === "already-voted")
    );
  });
  return new Set(split.map(({ event }) => event.term)).size;
}

function explainStep(step: Step, number: number, of: number, run: RaftRun): Part<RaftFact> {
  const [begin] = step.events;
  const action = begin?.event.type === "step" ? begin.event.action : {};
  const statements = [
    ...leaderLossFacts(step, run),
    ...buildElectionFacts(step, run),
    ...findLateRequests(step),
    ...buildLateWinFacts(step, run),
    ...stepDownFacts(step),
    ...resumedLeaderFacts(step, run),
    ...buildLogFacts(step, run),
  ];
  // Statements without trace lines come last.
  const when = ({ lines: [first = Number.POSITIVE_INFINITY] }: RaftStatement) => first;
  statements.sort((a, b) => (when(a) === when(b) ? 0 : when(a) - when(b)));
  if (statements.length === 0) {
    const [leader] = step.leaders;
    statements.push({ fact: { kind: "quiet", leader: leader?.sid, term: leader?.term ?? 0 }, lines: [] });
  }
  return { heading: { kind: "step", number, of, action }, at: step.t, told: statements };
}

function leaderLossFacts(step: Step, { voters }: RaftRun): RaftStatement[] {
  return step.events.flatMap(({ event, line }): RaftStatement[] => {
    if (event.type !== "state" || event.from !== "LEADING" || event.to !== "DOWN") return [];
    const term = step.before.get(event.sid)?.term ?? 0;
    const alone = voters.every((sid) => (step.after.get(sid)?.state ?? "DOWN") === "DOWN");
    return [{ fact: { kind: "leader-gone", leader: event.sid, term, alone }, lines: [line] }];
  });
}

/** A leader that was replaced while it was paused keeps leading until it sees a higher term. */
function resumedLeaderFacts({ from, to, before }: Step, { overlaps }: RaftRun): RaftStatement[] {
  return overlaps.flatMap(({ leaderships, began, ended }): RaftStatement[] => {
    if (began?.index !== from || !ended || ended.index >= to) return [];
    const old = leaderships.find((leadership) => leadership.ended === ended);
    if (!old) return [];
    const beside = sidsOf(leaderships.filter((leadership) => leadership !== old));
    const { sid } = old;
    const term = before.get(sid)?.term ?? 0;
    const fact = { kind: "led-on", sid, term, beside, ms: ended.event.t - began.event.t } as const;
    return [{ fact, lines: [began.line, ended.line] }];
  });
}

/** Also reports replaced leaders that have not stepped down yet. */
function stepDownFacts(step: Step): RaftStatement[] {
  const stepDownLines = new Map<string, number>();
  for (const { event, line } of eventsOfType(step, "state").toReversed()) {
    if (event.from === "LEADING") stepDownLines.set(`${event.sid} ${event.term}`, line);
  }
  const statements = eventsOfType(step, "term").flatMap(({ event, line }): RaftStatement[] => {
    const stepDownLine = stepDownLines.get(`${event.sid} ${event.term}`);
    if (stepDownLine === undefined) return [];
    const { sid, was, term, from } = event;
    return [{ fact: { kind: "steps-down", sid, was, term, from }, lines: [line, stepDownLine] }];
  });
  const [leader, ...stale] = step.leaders;
  for (const { sid, term } of stale) {
    if (leader && eventsOfType(step, "won").some(({ event }) => event.sid === leader.sid))
      statements.push({
        fact: { kind: "two-leaders", old: sid, oldTerm: term, leader: leader.sid, term: leader.term },
        lines: [],
      });
  }
  return statements;
}
