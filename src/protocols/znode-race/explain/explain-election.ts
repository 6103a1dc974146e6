import type { Summary } from "../../../compare/results.ts";
import { type Step, viewOf } from "../../../trace/trace-view.ts";
import type { Part, ProtocolExplanation, Statement } from "../../presenter.ts";
import {
  expiryNoticeFacts,
  leaderlessGapFacts,
  overlapAndFencingFacts,
  sessionExpiryFacts,
  sortFacts,
} from "../../zookeeper-clients/explain/explanation-types.ts";
import { measureZnodeOutages } from "../../zookeeper-clients/explain/time-without-leader.ts";
import {
  collectStepStatistics,
  partitionsOf,
  type RaceFact,
  type RaceTrace,
  type StepStatistics,
  type TracedRaceEvent,
  timeoutOf,
} from "./explanation-types.ts";

type RaceStep = Step<RaceTrace["events"][number]>;

export function explain(trace: RaceTrace): ProtocolExplanation<RaceFact> {
  const { steps } = viewOf(trace);
  const stepStatistics = steps.map(collectStepStatistics);
  return {
    answer: answerOf(trace, stepStatistics),
    parts: steps.map((step, at) => explainStep(trace, step, stepStatistics[at] ?? collectStepStatistics(step))),
    today: [{ kind: "choice" }, { kind: "kafka" }, { kind: "simulated" }],
  };
}

function answerOf(trace: RaceTrace, stepStatistics: readonly StepStatistics[]): Statement<RaceFact> {
  const { events, result } = trace;
  const settled = events.findLast(({ type }) => type === "settled") as { readonly leader?: number | null } | undefined;
  const leader = result ? result.leader : (settled?.leader ?? null);
  if (leader === null) {
    const servers = result?.servers ?? [];
    return { fact: { kind: "nobody", down: servers.every(({ state }) => state === "DOWN") }, lines: [] };
  }
  const race = stepStatistics.flatMap(({ races }) => races).findLast((order) => order.some(({ won }) => won)) ?? [];
  const server = result?.servers.find(({ sid }) => sid === leader);
  const led = typeof server?.["leads"] === "number" ? server["leads"] : 1;
  const tried = new Set(race.map(({ sid }) => sid)).size;
  const lines = race.map(({ line }) => line);
  return { fact: { kind: "leads", leader, tried, partitions: partitionsOf(trace), led }, lines };
}

function explainStep(trace: RaceTrace, step: RaceStep, statistics: StepStatistics): Part<RaceFact> {
  const { number, start } = step;
  const { action } = step.step;
  const of = viewOf(trace).steps.length;
  const statements = sortFacts<RaceFact>([
    ...sessionExpiryFacts(trace, step, timeoutOf(trace)),
    ...overlapAndFencingFacts(trace, step),
    ...expiryNoticeFacts(trace, step),
    ...herdFacts(trace, statistics),
    ...raceFacts(statistics),
    ...ownZnodeFacts(step),
    ...viewFacts(trace, statistics),
    ...leaderlessGapFacts(trace, step),
    ...distributionFacts(trace, statistics),
    ...loadFacts(trace, statistics),
  ]);
  const nothing: Statement<RaceFact>[] = statements.length > 0 ? [] : [{ fact: { kind: "nothing" }, lines: [] }];
  return { heading: { kind: "step", number, of, action }, at: start, told: [...statements, ...nothing] };
}

function herdFacts(
  trace: RaceTrace,
  { fired, woken, before, after, firedLines }: StepStatistics,
): Statement<RaceFact>[] {
  if (fired === 0) return [];
  const partitions = partitionsOf(trace);
  return [{ fact: { kind: "herd", fired, partitions, woken, before, after }, lines: firedLines }];
}

function raceFacts(statistics: StepStatistics): Statement<RaceFact>[] {
  return statistics.races.map((order) => {
    const winner = order.find(({ won }) => won)?.sid ?? null;
    const sids = order.map(({ sid }) => sid);
    return { fact: { kind: "race", order: sids, winner }, lines: order.map(({ line }) => line) };
  });
}

/** Such a server created the leader znode in an earlier session, and now reads its own id there. */
function ownZnodeFacts({ events, lineOf }: RaceStep): Statement<RaceFact>[] {
  return (events as readonly TracedRaceEvent[]).flatMap((event, at): Statement<RaceFact>[] => {
    if (event.type !== "view" || event.partition !== 1) return [];
    const own = event.leader === event.sid && event.why === "read";
    return own ? [{ fact: { kind: "own-znode", sid: event.sid }, lines: [lineOf(at)] }] : [];
  });
}

function distributionFacts(
  trace: RaceTrace,
  { races: { length }, won, tried, refused }: StepStatistics,
): Statement<RaceFact>[] {
  if (length === 0 || partitionsOf(trace) === 1) return [];
  const shares = [...won].sort(([a], [b]) => a - b);
  return [{ fact: { kind: "spread", won: shares, tried, refused }, lines: [] }];
}

function viewFacts(trace: RaceTrace, statistics: StepStatistics): Statement<RaceFact>[] {
  const first = statistics.views.get(1);
  if (!first || first.first.sid === first.last.sid) return [];
  const spans = [...statistics.views.values()].map((view) => view.last.t - view.first.t);
  const worst = spans.reduce((most, span) => Math.max(most, span), 0);
  const ms = first.last.t - first.first.t;
  const lines = [first.first.line, first.last.line];
  const fact = { kind: "views", first: first.first.sid, last: first.last.sid, ms, worst } as const;
  return [{ fact: { ...fact, partitions: partitionsOf(trace) }, lines }];
}

function loadFacts(trace: RaceTrace, { messages, after, tried }: StepStatistics): Statement<RaceFact>[] {
  if (tried === 0) return [];
  const partitions = partitionsOf(trace);
  const replicas = Math.round(after / partitions);
  return [{ fact: { kind: "load", messages, held: after, replicas, partitions }, lines: [] }];
}

export function summarize(trace: RaceTrace): Summary {
  let watches = 0;
  let count = 0;
  for (const event of trace.events as readonly TracedRaceEvent[]) {
    if (event.type === "watch" && event.change === "fired") watches++;
    if (event.type === "znode" && event.change === "created") count++;
    if (event.type === "refused" && event.request === "create") count++;
  }
  return { watches, attempts: { count, unit: "attempt" }, write: "outside", ...measureZnodeOutages(trace) };
}
