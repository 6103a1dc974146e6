import type { Summary } from "../../../compare/summary.ts";
import { viewOf } from "../../../trace/view/trace-view.ts";
import { measureZnodeOutages } from "../../znodes/explain/outages.ts";
import { controllerPath } from "../rules/model/znodes.ts";
import { hasUndecidedRecords, leaderChanges } from "./surviving-records.ts";
import type { KafkaTrace } from "./trace-types.ts";

/**
 * Summarizes a Kafka trace for `compare`. To be comparable with the other protocols that elect through znodes, it
 * counts only the watches fired by the deletion of /controller, and not those fired by its re-creation.
 */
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
  const gone = changes.some((change) => change.lost > 0);
  const broken = changes.some((change) => change.committedLost > 0);
  const fate = broken ? "committed-lost" : kept && gone ? "split" : kept ? "kept" : gone ? "lost" : undefined;
  const write = fate ?? (hasUndecidedRecords(events) ? "open" : "none");
  return { watches, attempts: { count: attempts, unit: "attempt" }, write, ...measureZnodeOutages(trace) };
}
