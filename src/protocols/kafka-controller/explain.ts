import type { Summary } from "../../compare/results.ts";
import type { StepAction } from "../../trace/format/events.ts";
import type { Leadership } from "../../trace/leaderships.ts";
import { lineOf, type Range, viewOf } from "../../trace/trace-view.ts";
import type { Part, ProtocolExplanation, Statement } from "../presenter.ts";
import { measureZnodeOutages } from "../zookeeper-clients/explain.ts";
import { inSyncFacts, leaderSelectionFacts, mergeConsecutiveRpcFacts, rpcFacts } from "./explain-partitions.ts";
import { hasUndecidedRecords, leaderChanges, writeFacts } from "./explain-records.ts";
import type { KafkaStatement } from "./facts.ts";
import {
  type IndexedEvent,
  type KafkaFact,
  type KafkaTrace,
  type KafkaView,
  type ReplicaState,
  sumOf,
} from "./facts.ts";
import { initialEpoch } from "./initial-state.ts";
import { controllerPath } from "./znodes.ts";

export function explain(trace: KafkaTrace): ProtocolExplanation<KafkaFact> {
  const { events } = trace;
  const { steps } = viewOf(trace);
  const changes = leaderChanges(events);
  const endsWithPreferredElection = isPreferredElection(steps.at(-1)?.step.action ?? {});
  const parts = steps.map((step, index): Part<KafkaFact> => {
    const { from, to, number } = step;
    const { action, t } = step.step;
    const heading: KafkaFact = { kind: "step", number, of: steps.length, action };
    const happened = [
      ...raceFacts(trace, from, to),
      ...missingOrStaleControllerFacts(trace, step),
      ...leaderSelectionFacts(trace, from, to),
      ...rpcFacts(trace, from, to),
      ...inSyncFacts(trace, from, to),
      ...writeFacts(trace, from, to, changes),
    ].sort((a, b) => (a.lines[0] ?? 0) - (b.lines[0] ?? 0));
    const rebalanceNote: KafkaStatement[] =
      endsWithPreferredElection && number === steps.length
        ? [{ fact: { kind: "rebalance", asked: true }, lines: [] }]
        : [];
    const statements = [
      ...(index === 0 ? initialStateFacts(trace) : []),
      ...mergeConsecutiveRpcFacts(happened),
      ...rebalanceNote,
    ];
    return {
      heading,
      at: t,
      told: statements.length > 0 ? statements : [{ fact: { kind: "nothing" }, lines: [lineOf(from)] }],
    };
  });
  const rebalance: KafkaFact[] = endsWithPreferredElection ? [] : [{ kind: "rebalance", asked: false }];
  return {
    answer: answerOf(trace),
    parts,
    today: [{ kind: "kraft" }, { kind: "defaults" }, ...rebalance, { kind: "epochs" }, { kind: "model" }],
  };
}

function isPreferredElection({ command }: StepAction): boolean {
  return typeof command === "object" && command !== null && "preferred-election" in command;
}

function initialStateFacts(trace: KafkaTrace): KafkaStatement[] {
  const [first] = viewOf(trace).ofType("partitions");
  if (!first) return [];
  const brokers = trace.header.cluster.servers.map(({ sid }) => sid);
  const { partitions } = first.event;
  const replicas = sumOf(partitions, (each) => each.replicas.length);
  return [{ fact: { kind: "before", brokers, partitions: partitions.length, replicas }, lines: [first.line] }];
}

function finalTotals(trace: KafkaTrace): ReplicaState {
  const partitions = partitionsAtEnd(trace);
  return {
    partitions: partitions.size,
    offline: [...partitions.values()].filter((leader) => leader === null).length,
    lost: sumOf(leaderChanges(trace.events), ({ committedLost }) => committedLost),
  };
}

function partitionsAtEnd({ events }: KafkaTrace): Map<string, number | null> {
  const leaders = new Map<string, number | null>();
  for (const event of events) {
    if (event.type === "partitions")
      for (const { partition, leader } of event.partitions) leaders.set(partition, leader);
    else if (event.type === "partition") leaders.set(event.partition, event.leader);
  }
  return leaders;
}

function answerOf(trace: KafkaTrace): KafkaStatement {
  const { events, result, header } = trace;
  const end = finalTotals(trace);
  const elections = viewOf(trace)
    .ofType("controller")
    .filter(({ event }) => event.change === "elected");
  const last = elections.at(-1);
  const resultLine = lineOf(events.length);
  if (result === undefined || result.leader === null) {
    const up = (result?.servers ?? []).filter(({ state }) => state !== "DOWN").map(({ sid }) => sid);
    return { fact: { kind: "nobody", up, ...end }, lines: result ? [resultLine] : [] };
  }
  const sid = result.leader;
  if (last?.event.sid !== sid) {
    const epoch = Number(
      result.servers.find((server) => server.sid === header.cluster.leader)?.["controllerEpoch"] ?? 1,
    );
    return { fact: { kind: "stayed", sid, epoch, ...end }, lines: [resultLine] };
  }
  const epoch = last.event.epoch ?? 0;
  const race = raceBefore(trace, last.line);
  const lines = [...race.lines, last.line, resultLine];
  const { tried } = race;
  if (tried.length < 2) return { fact: { kind: "alone", sid, epoch, ...end }, lines };
  return { fact: { kind: "wonRace", sid, epoch, tried, ...end }, lines };
}

/** Finds the brokers that tried to create /controller in the last election before trace line `line`. */
function raceBefore(trace: KafkaTrace, line: number): { tried: number[]; lines: number[] } {
  const { events } = trace;
  const before = events.slice(0, line - 1);
  const created = before.findLastIndex(
    (event) => event.type === "znode" && event.path === controllerPath && event.change === "created",
  );
  const begun = events
    .slice(0, created)
    .findLastIndex((event) => event.type === "znode" && event.path === controllerPath && event.change === "deleted");
  const from = Math.max(0, begun);
  const attempts = viewOf(trace)
    .ofType("controller", { from, to: created })
    .filter(({ event }) => event.change === "attempt");
  return { tried: attempts.map(({ event }) => event.sid), lines: [lineOf(created)] };
}

export function raceFacts(trace: KafkaTrace, from: number, to: number): KafkaStatement[] {
  const view = viewOf(trace);
  const step = { from, to };
  const start = trace.events[from]?.t ?? 0;
  return [
    ...sessionEndFacts(view, step, start),
    ...wakeUpFacts(view, step),
    ...resignationFacts(view, step),
    ...shutdownFacts(view, step),
    ...registrationFacts(view, step),
    ...failedStartFacts(view, step),
    ...electionFacts(view, step, start),
  ];
}

function sessionEndFacts(view: KafkaView, step: Range, start: number): KafkaStatement[] {
  return view.ofType("session", step).flatMap(({ event, line }): KafkaStatement[] => {
    const { sid, session, change, t } = event;
    if (change !== "expired" && change !== "closed") return [];
    const gone = view
      .ofType("znode", step)
      .filter(({ event: znode }) => znode.change === "deleted" && znode.session === session);
    // A session without an ephemeral znode belonged to a broker that never registered.
    if (gone.length === 0) return [];
    const controller = gone.some(({ event: znode }) => znode.path === controllerPath);
    const lines = [line, ...gone.map((znode) => znode.line)];
    return [{ fact: { kind: "ended", sid, how: change, ms: t - start, controller }, lines }];
  });
}

function controllerWatches(view: KafkaView, step: Range, change: "deleted" | "created"): IndexedEvent<"watch">[] {
  return view
    .ofType("watch", step)
    .filter(({ event }) => event.change === "fired" && event.path === controllerPath && event.event === change);
}

function wakeUpFacts(view: KafkaView, step: Range): KafkaStatement[] {
  const fired = controllerWatches(view, step, "deleted");
  if (fired.length === 0) return [];
  const again = controllerWatches(view, step, "created");
  const partitions = view.ofType("partitions")[0]?.event.partitions ?? [];
  const followers = sumOf(partitions, ({ replicas }) => replicas.length - 1);
  const counts = { woken: fired.length, again: again.length, partitions: partitions.length, followers };
  return [{ fact: { kind: "woken", ...counts }, lines: [...fired, ...again].map(({ line }) => line) }];
}

function resignationFacts(view: KafkaView, step: Range): KafkaStatement[] {
  return view.ofType("controller", step).flatMap(({ event, line }): KafkaStatement[] => {
    const { sid, epoch, change, reason } = event;
    if (change !== "resigned" || reason === undefined) return [];
    return [{ fact: { kind: "resigned", sid, epoch, reason }, lines: [line] }];
  });
}

function shutdownFacts(view: KafkaView, step: Range): KafkaStatement[] {
  return view.ofType("left", step).map(({ event, line }) => ({
    fact: { kind: "left", sid: event.sid, remaining: event.remaining.length },
    lines: [line],
  }));
}

function registrationFacts(view: KafkaView, step: Range): KafkaStatement[] {
  const found = view.ofType("registered", step);
  if (found.length === 0) return [];
  const sids = found.map(({ event }) => event.sid);
  return [{ fact: { kind: "registered", sids }, lines: found.map(({ line }) => line) }];
}

/** A broker that restarts before its old session has expired cannot register. */
function failedStartFacts(view: KafkaView, step: Range): KafkaStatement[] {
  return view.ofType("state", step).flatMap(({ event, line }): KafkaStatement[] => {
    return event.reason === "already-registered"
      ? [{ fact: { kind: "not-started", sid: event.sid }, lines: [line] }]
      : [];
  });
}

function electionFacts(view: KafkaView, step: Range, start: number): KafkaStatement[] {
  let attempts: { sid: number; line: number }[] = [];
  return view.ofType("controller", step).flatMap(({ event, line }): KafkaStatement[] => {
    if (event.change === "attempt") attempts.push({ sid: event.sid, line });
    if (event.change !== "elected" || event.epoch === null) return [];
    const tried = attempts.map(({ sid }) => sid);
    const lines = [...attempts.map((attempt) => attempt.line), line];
    attempts = [];
    const { sid, epoch, t } = event;
    const fact: KafkaFact =
      tried.length > 1
        ? { kind: "race", tried, winner: sid, epoch, ms: t - start }
        : { kind: "unopposed", sid, epoch, ms: t - start };
    return [{ fact, lines }];
  });
}

function missingOrStaleControllerFacts(trace: KafkaTrace, step: Range): Statement<KafkaFact>[] {
  return [...vacantFacts(trace, step), ...staleFacts(trace, step)];
}

/** Only periods that begin and end within the scenario step. */
function vacantFacts(trace: KafkaTrace, { from, to }: Range): Statement<KafkaFact>[] {
  const { leaderships, vacancies } = viewOf(trace);
  return vacancies.flatMap(({ began, ended }): Statement<KafkaFact>[] => {
    if (!began || !ended || began.index < from || ended.index >= to) return [];
    if (!leaderships.some((leadership) => leadership.ended === began)) return [];
    return [{ fact: { kind: "vacant", ms: ended.event.t - began.event.t }, lines: [ended.line, began.line] }];
  });
}

/** Of two brokers that act as the controller, the one with the lower epoch has been replaced. */
function staleFacts(trace: KafkaTrace, step: Range): Statement<KafkaFact>[] {
  const { leaderships } = viewOf(trace);
  return leaderships.flatMap((newer, at) => {
    const { began } = newer;
    if (!began || began.index < step.from || began.index >= step.to) return [];
    const overlapping = leaderships.slice(0, at).filter(({ ended }) => !ended || ended.index > began.index);
    return overlapping.flatMap((older) => {
      const stale = epochOf(newer) < epochOf(older) ? newer : older;
      // An overlap of 0 ms does not count.
      return stale.ended?.event.t === began.event.t ? [] : [staleFact(trace, stale, began, step)];
    });
  });
}

function epochOf({ term }: Leadership): number {
  return term ?? initialEpoch;
}

function staleFact(
  trace: KafkaTrace,
  stale: Leadership,
  began: NonNullable<Leadership["began"]>,
  step: Range,
): Statement<KafkaFact> {
  const { sid, ended } = stale;
  const within = ended && ended.index < step.to;
  const last = viewOf(trace).steps.find(({ from, to }) => ended && ended.index >= from && ended.index < to);
  return {
    fact: {
      ...{ kind: "stale", sid, epoch: epochOf(stale) },
      ms: within ? ended.event.t - began.event.t : null,
      step: within ? null : (last?.number ?? null),
    },
    lines: [began.line, ...(ended ? [ended.line] : [])],
  };
}

export function summarize(trace: KafkaTrace): Summary {
  const { events } = trace;
  const view = viewOf(trace);
  const watches = view
    .ofType("watch")
    .filter(
      ({ event }) => event.change === "fired" && event.path === controllerPath && event.event === "deleted",
    ).length;
  const attempts = view.ofType("controller").filter(({ event }) => event.change === "attempt").length;
  const changes = leaderChanges(events);
  const kept = changes.some((change) => change.kept > 0);
  const hasLostUncommitted = changes.some((change) => change.lost > 0);
  const hasLostCommitted = changes.some((change) => change.committedLost > 0);
  const fate = hasLostCommitted
    ? "committed-lost"
    : kept && hasLostUncommitted
      ? "split"
      : kept
        ? "kept"
        : hasLostUncommitted
          ? "lost"
          : undefined;
  const write = fate ?? (hasUndecidedRecords(events) ? "open" : "none");
  return { watches, attempts: { count: attempts, unit: "attempt" }, write, ...measureZnodeOutages(trace) };
}

/** Returns the brokers that competed in the last controller election, or undefined if there was none. */
export function lastRace(trace: KafkaTrace): ReadonlySet<number> | undefined {
  const controllers = viewOf(trace).ofType("controller");
  const last = controllers.findLastIndex(({ event }) => event.change === "elected");
  if (last < 0) return undefined;
  const before = controllers.slice(0, last).findLastIndex(({ event }) => event.change === "elected");
  const race = controllers.slice(before + 1).filter(({ event }) => event.change === "attempt");
  return new Set(race.map(({ event }) => event.sid));
}

export function whyNotController(trace: KafkaTrace, sid: number, contenders: ReadonlySet<number>) {
  if (contenders.has(sid)) return "late";
  const { events } = trace;
  const election = events.findLastIndex((event) => event.type === "controller" && event.change === "elected");
  const before = events.findLast((event, at) => at < election && event.type === "state" && event.sid === sid);
  if (before?.type === "state" && before.to === "DOWN") return "back";
  return viewOf(trace).leaderships.some((leadership) => leadership.sid === sid) ? "before" : "taken";
}
