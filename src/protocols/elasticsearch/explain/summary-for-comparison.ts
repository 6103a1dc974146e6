import type { Summary } from "../../../compare/results.ts";
import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import { listZenEvents, type ZenTrace } from "./events-to-explanation-entries.ts";
import { minimumMasterNodesOf } from "./explain-election.ts";

/**
 * Summarizes an Elasticsearch trace for the `zk-elect compare` command.
 *
 * A node searches for a master in rounds of pings. The number of attempts in an election is the highest number of
 * rounds that any node needed.
 */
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

/** Measures the time without a usable master. A master is usable while it reaches enough master-eligible nodes. */
function measureOutages(trace: ZenTrace) {
  const need = minimumMasterNodesOf(trace);
  const eligible = new Set(trace.header.cluster.servers.flatMap(({ sid, role }) => (role === "observer" ? [] : [sid])));
  return measureTimeWithoutService(trace, {
    canServe: (master, reachability) =>
      reachability.reachedBy(master).filter((sid) => eligible.has(sid)).length >= need,
  });
}
