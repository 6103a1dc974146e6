import type { Summary } from "../../../compare/run-summary-type.ts";
import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import type { RaftTrace } from "./analyze-run.ts";
import { availabilityRequirementsOf } from "./availability.ts";
import { writeOutcomeOf } from "./uncommitted-writes.ts";

/** Summarizes a trace for `compare`. */
export function summarize(trace: RaftTrace): Summary {
  return {
    watches: null,
    attempts: { count: countElectionTerms(trace), unit: "term" },
    write: writeOutcomeOf(trace),
    ...measureTimeWithoutService(trace, availabilityRequirementsOf(trace)),
  };
}

/** Counts the terms in which a candidate requested votes, ignoring pre-votes. */
function countElectionTerms({ events }: RaftTrace): number {
  return new Set(events.flatMap((event) => (event.type === "candidate" && !event.pre ? [event.term] : []))).size;
}
