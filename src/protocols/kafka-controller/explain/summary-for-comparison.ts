import type { Summary } from "../../../compare/results.ts";
import { viewOf } from "../../../trace/trace-view.ts";
import { measureZnodeOutages } from "../../zookeeper-clients/explain/time-without-leader.ts";
import { controllerPath } from "../algorithm/model/znodes.ts";
import { hasUndecidedRecords, leaderChanges } from "./records-kept-after-leader-change.ts";
import type { KafkaTrace } from "./trace-types.ts";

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
