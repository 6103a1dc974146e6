import type { ProtocolTrace } from "../../../trace/format/protocol-events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import { type Range, viewOf } from "../../../trace/trace-view.ts";
import type { Statement } from "../../presenter.ts";
import type { StateEvent, ZenEvent } from "../algorithm/events.ts";
import type { ZenFact } from "./explanation-types.ts";

export type ZenTrace = ProtocolTrace<ZenEvent & { readonly t: number }>;
export type ZenStatement = Statement<ZenFact>;
type TimedZenEvent = ZenEvent & { readonly t: number };

/** The nodes' events, without messages and the simulation's own events. */
export function listZenEvents(
  trace: ZenTrace,
  { from, to }: Range = { from: 0, to: trace.events.length },
): Occurrence<TimedZenEvent>[] {
  const view = viewOf(trace);
  const nodeEvents: Occurrence<TimedZenEvent>[] = [];
  for (let index = from; index < to; index++) {
    const type = trace.events[index]?.type;
    if (type !== "step" && type !== "message" && type !== "settled")
      nodeEvents.push(view.occurrence(index) as Occurrence<TimedZenEvent>);
  }
  return nodeEvents;
}

/** Similar statements are merged, such as the same event on two nodes. */
export function collectFacts(trace: ZenTrace, { from, to }: Range): ZenStatement[] {
  const statements: ZenStatement[] = [];
  const start = trace.events[from]?.t ?? 0;
  const unanswered = new Map<number, number>();
  let joins: Extract<TimedZenEvent, { type: "joins" }> | undefined;
  for (const { event, line } of listZenEvents(trace, { from, to })) {
    if (event.type === "unanswered") unanswered.set(event.sid, event.attempt);
    if (event.type === "joins") joins = event;
    const context = { afterMs: event.t - start, tries: unanswered.get(event.sid) ?? 0 };
    const fact = factOf(event, context, joins);
    if (fact) addOrMerge(statements, fact, line);
  }
  return statements;
}

interface EventContext {
  readonly afterMs: number;
  readonly tries: number;
}

function factOf(
  event: TimedZenEvent,
  context: EventContext,
  joins: Extract<TimedZenEvent, { type: "joins" }> | undefined,
): ZenFact | undefined {
  switch (event.type) {
    case "state":
      return stateFact(event, context, joins);
    case "pinged": {
      const { sees, versions, masters, need, chosen, why } = event;
      return { kind: "round", sids: [event.sid], sees, versions, masters, need, chosen, why, times: 1 };
    }
    case "again":
      return { kind: "again", sids: [event.sid], chosen: event.chosen, why: event.why };
    case "removed":
      return { kind: "removed", master: event.sid, nodes: [event.node], why: event.why, ...context };
    case "stepped-down":
      return { kind: "stepped-down", sid: event.sid, why: event.why, have: event.have, need: event.need };
    case "another-master": {
      const { sid, other, version, otherVersion, yields } = event;
      return { kind: "another-master", sid, other, version, otherVersion, yields };
    }
    default:
      return undefined;
  }
}

function stateFact(
  { sid, reason, master }: StateEvent,
  context: EventContext,
  joins: { readonly sid: number; readonly have: number; readonly need: number } | undefined,
): ZenFact | undefined {
  switch (reason) {
    case "start":
    case "restart":
      return { kind: "started", sids: [sid] };
    case "elected": {
      const { have, need } = joins?.sid === sid ? joins : { have: 1, need: 1 };
      return { kind: "elected", sid, have, need, afterMs: context.afterMs };
    }
    case "joined":
      return master === undefined ? undefined : { kind: "joined", sids: [sid], master };
    case "master-crashed":
    case "master-silent":
    case "no-longer-master":
    case "not-in-cluster":
      return master === undefined ? undefined : { kind: "lost", sids: [sid], master, why: reason, ...context };
    default:
      // A master that steps down is already explained by its `stepped-down` event.
      return undefined;
  }
}

function addOrMerge(statements: ZenStatement[], fact: ZenFact, line: number): void {
  const at = statements.findLastIndex((earlier) => mergeKey(earlier.fact) === mergeKey(fact));
  const earlier = statements[at];
  if (earlier) statements[at] = { fact: mergeFacts(earlier.fact, fact), lines: [...earlier.lines, line] };
  else statements.push({ fact, lines: [line] });
}

function mergeKey(fact: ZenFact): string {
  return JSON.stringify({ ...fact, sids: null, nodes: null, times: null, afterMs: null });
}

function mergeFacts(earlier: ZenFact, later: ZenFact): ZenFact {
  if (earlier.kind === "removed" && later.kind === "removed") {
    return { ...later, nodes: union(earlier.nodes, later.nodes) };
  }
  if (earlier.kind === "round" && later.kind === "round") {
    const times = earlier.times + (later.sids[0] === earlier.sids[0] ? 1 : 0);
    return { ...earlier, sids: union(earlier.sids, later.sids), times };
  }
  if ("sids" in earlier && "sids" in later) return { ...earlier, sids: union(earlier.sids, later.sids) } as ZenFact;
  return later;
}

function union(a: readonly number[], b: readonly number[]): number[] {
  return [...new Set([...a, ...b])].sort((x, y) => x - y);
}
