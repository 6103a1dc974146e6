import type { Summary } from "../../../compare/results.ts";
import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import { listZenEvents, type ZenTrace } from "./events-to-explanation-entries.ts";
import { minimumMasterNodesOf } from "./explain-election.ts";

/** An election counts as many attempts as the most ping rounds that any node needed. */
export function summarize(trace: ZenTrace): Summary {
  let count = 0;
  let rounds = new Map<number, number>();
  for (const { event } of listZenEvents(trace)) {
    if (event.type === "state" && event.from === "LEADING") {
      count += Math.max(0, ...rounds.values());
      rounds = new Map();
    }
    if (event.type === "pinged" && event.why !== "named") rounds.set(event.sid, (rounds.get(event.sid) ?? 0) + 1);
  }
  count += Math.max(0, ...rounds.values());
  return { watches: null, attempts: { count, unit: "round" }, write: "outside", ...measureOutages(trace) };
}

/** A master can serve while it reaches enough master-eligible nodes. */
function measureOutages(trace: ZenTrace) {
  const need = minimumMasterNodesOf(trace);
  const eligible = new Set(trace.header.cluster.servers.flatMap(({ sid, role }) => (role === "observer" ? [] : [sid])));
  return measureTimeWithoutService(trace, {
    canServe: (master, reachability) =>
      reachability.reachedBy(master).filter((sid) => eligible.has(sid)).length >= need,
  });
}
