import type { Summary } from "../../../compare/simulation-metrics-types.ts";
import { type Step, viewOf } from "../../../trace/query/trace-indexed-by-step-and-type.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import type { Part, ProtocolExplanation, Statement } from "../../api/protocol-output-interface.ts";
import {
  expiryNoticeFacts,
  leaderlessGapFacts,
  overlapAndFencingFacts,
  sessionExpiryFacts,
  sortFacts,
} from "../../zookeeper-clients/explain/explanation-types.ts";
import { measureZnodeOutages } from "../../zookeeper-clients/explain/time-without-leader.ts";
import {
  type CuratorFact,
  type CuratorTrace,
  findQueues,
  nameOf,
  optionsOf,
  type RequeueMode,
  type TracedCuratorEvent,
} from "./explanation-types.ts";

type CuratorStep = Step<CuratorTrace["events"][number]>;

/**
 * Builds the explanation of a Curator election from its trace. The server whose znode has the lowest sequence number
 * leads.
 */
export function explain(trace: CuratorTrace): ProtocolExplanation<CuratorFact> {
  const inTurns = requeueModeOf(trace);
  const recipeNote: CuratorFact = inTurns ? { kind: "rounds", inTurns } : { kind: "keeps" };
  return {
    answer: answerOf(trace, inTurns),
    parts: viewOf(trace).steps.map((step) => explainStep(trace, step, inTurns)),
    today: [
      recipeNote,
      inTurns ? { kind: "listener", interrupted: wasInterrupted(trace) } : { kind: "policy" },
      { kind: "timeout", ms: optionsOf(trace).sessionTimeout },
      { kind: "names", znode: inTurns ? "lock-0000000001" : "latch-0000000001" },
      { kind: "container" },
      { kind: "simulated" },
    ],
  };
}

function wasInterrupted(trace: CuratorTrace): boolean {
  return viewOf(trace)
    .ofType("turn")
    .some(({ event }) => event.change === "interrupted");
}

/**
 * Returns whether a LeaderSelector rejoins the queue after leading ("again") or not ("once"). Returns null for
 * LeaderLatch.
 */
function requeueModeOf(trace: CuratorTrace): RequeueMode | null {
  const { recipe, autoRequeue } = optionsOf(trace);
  if (recipe === "LeaderLatch") return null;
  return autoRequeue ? "again" : "once";
}

function answerOf(trace: CuratorTrace, inTurns: RequeueMode | null): Statement<CuratorFact> {
  const { events, result } = trace;
  const settled = events.findLast(({ type }) => type === "settled") as { readonly leader?: number | null } | undefined;
  const leader = result ? result.leader : (settled?.leader ?? null);
  if (leader === null) {
    const down = (result?.servers ?? []).every(({ state }) => state === "DOWN");
    return { fact: { kind: "nobody", down, empty: findQueues(events).after.length === 0 }, lines: [] };
  }
  const at = events.findLastIndex(({ type }) => type === "queue");
  const [first] = findQueues(events).after;
  return {
    fact: { kind: "leads", leader, znode: first?.znode ?? "", inTurns },
    lines: at < 0 ? [] : [viewOf(trace).lineOf(at)],
  };
}

function explainStep(trace: CuratorTrace, step: CuratorStep, inTurns: RequeueMode | null): Part<CuratorFact> {
  const { number, start } = step;
  const { action } = step.step;
  const of = viewOf(trace).steps.length;
  const options = optionsOf(trace);
  const stepFacts = sortFacts<CuratorFact>([
    ...stopFacts(step, Math.floor((options.sessionTimeout * 2) / 3)),
    ...sessionExpiryFacts(trace, step, options.sessionTimeout),
    ...overlapAndFencingFacts(trace, step),
    ...expiryNoticeFacts(trace, step),
    ...(inTurns
      ? turnFacts(step, options.turnMs, inTurns)
      : [...wakeUpFacts(step), ...newLeaderFacts(step), ...waitingFacts(step)]),
    // While Curator servers take turns as leader, short periods without a leader are normal. Report only those longer
    // than a turn.
    ...leaderlessGapFacts(trace, step).filter(
      ({ fact }) => !inTurns || (fact.kind === "gap" && fact.ms > options.turnMs),
    ),
  ]);
  const statements: Statement<CuratorFact>[] =
    stepFacts.length > 0 ? stepFacts : [{ fact: { kind: "nothing" }, lines: [] }];
  return { heading: { kind: "step", number, of, action }, at: start, told: [...queueFacts(step), ...statements] };
}

function queueFacts({ events, lineOf }: CuratorStep): Statement<CuratorFact>[] {
  const at = events.findIndex(({ type }) => type === "queue");
  const sids = findQueues(events).before.map(({ sid }) => sid);
  return sids.length === 0 ? [] : [{ fact: { kind: "line", sids }, lines: [lineOf(at)] }];
}

/**
 * Lists two kinds of event in one step of a Curator scenario: a leader stepped down because it lost its ZooKeeper
 * connection, or a server called `close()`.
 */
function stopFacts({ events, lineOf, start, step }: CuratorStep, silence: number): Statement<CuratorFact>[] {
  const resumed = parseSidList(step.action["resume"]);
  return (events as readonly TracedCuratorEvent[]).flatMap((event, at): Statement<CuratorFact>[] => {
    if (event.type !== "state") return [];
    const { sid, reason } = event;
    const led = event.from === "LEADING";
    const lines = [lineOf(at)];
    if (reason === "suspended" && led && resumed.includes(sid))
      return [{ fact: { kind: "led-on", sid, ms: event.t - start }, lines }];
    if (reason === "suspended" && led)
      return [{ fact: { kind: "stopped", sid, since: event.t - start, silence }, lines }];
    if (reason === "closed") return [{ fact: { kind: "closed", sid, led }, lines }];
    return [];
  });
}

/**
 * Lists each server whose znode was deleted in a Curator election, and the servers that ZooKeeper notified about it.
 */
function wakeUpFacts({ events: stepEvents, lineOf }: CuratorStep): Statement<CuratorFact>[] {
  const events = stepEvents as readonly TracedCuratorEvent[];
  return events.flatMap((event, at): Statement<CuratorFact>[] => {
    if (event.type !== "znode" || event.change !== "deleted" || event.owner === null) return [];
    const fired = events.flatMap((other, index) =>
      other.type === "watch" && other.change === "fired" && other.path === event.path ? [{ other, index }] : [],
    );
    const woken = fired.map(({ other }) => other.sid);
    const queue = events.slice(at).find(({ type }) => type === "queue");
    const places = queue?.type === "queue" ? queue.places : [];
    const asleep = places.filter(({ sid }) => !woken.includes(sid)).length;
    const lines = [at, ...fired.map(({ index }) => index)].map(lineOf);
    return [{ fact: { kind: "woken", gone: event.owner, woken, asleep }, lines }];
  });
}

function newLeaderFacts({ events: stepEvents, lineOf, start }: CuratorStep): Statement<CuratorFact>[] {
  const events = stepEvents as readonly TracedCuratorEvent[];
  return events.flatMap((event, at): Statement<CuratorFact>[] => {
    if (event.type !== "state" || event.to !== "LEADING") return [];
    const queue = events.slice(0, at).findLast(({ type }) => type === "queue");
    const [first] = queue?.type === "queue" ? queue.places : [];
    const znode = first?.znode ?? "";
    return [{ fact: { kind: "first", sid: event.sid, since: event.t - start, znode }, lines: [lineOf(at)] }];
  });
}

/**
 * Lists who starts waiting for whom in a Curator election. A waiting server watches the znode numbered just below its
 * own.
 */
function waitingFacts({ events: stepEvents, lineOf }: CuratorStep): Statement<CuratorFact>[] {
  const events = stepEvents as readonly TracedCuratorEvent[];
  return events.flatMap((event, at): Statement<CuratorFact>[] => {
    if (event.type !== "watch" || event.change !== "set") return [];
    const queue = events.slice(0, at).findLast(({ type }) => type === "queue");
    const places = queue?.type === "queue" ? queue.places : [];
    const behind = places.find(({ znode }) => znode === nameOf(event.path))?.sid;
    if (behind === undefined) return [];
    return [{ fact: { kind: "behind", sid: event.sid, behind }, lines: [lineOf(at)] }];
  });
}

function turnFacts(
  { events: stepEvents, lineOf }: CuratorStep,
  ms: number,
  inTurns: RequeueMode,
): Statement<CuratorFact>[] {
  const events = stepEvents as readonly TracedCuratorEvent[];
  const turnEvents = events.flatMap((event, at) => (event.type === "turn" ? [{ event, line: lineOf(at) }] : []));
  // The sids of the servers that were leader during this scenario step, in chronological order.
  const order = turnEvents
    .filter(({ event }, at) => event.change === "begins" || at === 0)
    .map(({ event }) => event.sid);
  const last = turnEvents.at(-1)?.event;
  if (order.length === 0) return [];
  // The simulation stops rotating the leadership when a server becomes leader for the second time. That server then
  // leads until the next scenario step. Check whether this happened to the last leader.
  const turnsOfLast = turnEvents.filter(({ event }) => event.change === "begins" && event.sid === last?.sid).length;
  const holds = last?.change === "begins" && turnsOfLast > 1 ? last.sid : null;
  return [{ fact: { kind: "turns", order, ms, holds, inTurns }, lines: turnEvents.map(({ line }) => line) }];
}

/**
 * Summarizes a Curator trace for the `zk-elect compare` command.
 *
 * Curator has no voting rounds, so something else is reported as the number of election attempts. For LeaderSelector,
 * it is how often a server became leader. For LeaderLatch, it is how often a server checked whether it leads.
 */
export function summarize(trace: CuratorTrace): Summary {
  const events = trace.events as readonly TracedCuratorEvent[];
  const count = (matches: (event: TracedCuratorEvent) => boolean) => events.filter(matches).length;
  const watches = count((event) => event.type === "watch" && event.change === "fired");
  if (optionsOf(trace).recipe === "LeaderSelector") {
    const turns = count((event) => event.type === "turn" && event.change === "begins");
    return { watches, attempts: { count: turns, unit: "turn" }, write: "outside", ...measureZnodeOutages(trace) };
  }
  return {
    watches,
    attempts: { count: count(isLeadershipCheck), unit: "attempt" },
    write: "outside",
    ...measureZnodeOutages(trace),
  };
}

/**
 * Recognizes a trace event that results from Curator's "am I the leader?" check.
 *
 * The check has no event of its own, so one of these results stands for it:
 * - The server becomes leader.
 * - The server starts watching the znode before its own.
 * - The server fails to read the znode before its own, because that znode was just deleted.
 */
function isLeadershipCheck(event: TracedCuratorEvent): boolean {
  if (event.type === "state") return event.to === "LEADING";
  if (event.type === "refused") return event.request === "get";
  return event.type === "watch" && event.change === "set";
}
