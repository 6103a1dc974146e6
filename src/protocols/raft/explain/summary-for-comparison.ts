import type { Summary } from "../../../compare/results.ts";
import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import type { RaftTrace } from "./reconstruct-run-from-trace.ts";
import { writeOutcomeOf } from "./uncommitted-writes.ts";
import { availabilityRequirementsOf } from "./when-leader-can-serve.ts";

export function summarize(trace: RaftTrace): Summary {
  return {
    watches: null,
    attempts: { count: countElectionTerms(trace), unit: "term" },
    write: writeOutcomeOf(trace),
    ...measureTimeWithoutService(trace, availabilityRequirementsOf(trace)),
  };
}

function countElectionTerms({ events }: RaftTrace): number {
  return new Set(events.flatMap((event) => (event.type === "candidate" && !event.pre ? [event.term] : []))).size;
}
