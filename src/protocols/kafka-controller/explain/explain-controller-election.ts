import { type Range, viewOf } from "../../../trace/trace-view.ts";
import type { Statement } from "../../presenter.ts";
import { controllerPath } from "../algorithm/model/znodes.ts";
import type { KafkaFact } from "./explanation-types.ts";
import { sumOf } from "./group-identical-partitions.ts";
import type { IndexedEvent, KafkaTrace, KafkaView } from "./trace-types.ts";

type KafkaStatement = Statement<KafkaFact>;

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
