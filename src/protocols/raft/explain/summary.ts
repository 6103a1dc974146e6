import { measureTimeWithoutService } from "../../../compare/service-times.ts";
import type { Summary } from "../../../compare/summary.ts";
import type { RaftTrace } from "./analyze-run.ts";
import { availabilityRequirementsOf } from "./availability.ts";
import { writeOutcomeOf } from "./writes.ts";

/** What a comparison takes from a trace. */
export function summarize(trace: RaftTrace): Summary {
  return {
    watches: null,
    attempts: { count: termsOf(trace), unit: "term" },
    write: writeOutcomeOf(trace),
    ...measureTimeWithoutService(trace, availabilityRequirementsOf(trace)),
  };
}

/** How many terms were begun: a vote is asked for in each. */
function termsOf({ events }: RaftTrace): number {
  return new Set(events.flatMap((event) => (event.type === "candidate" && !event.pre ? [event.term] : []))).size;
}
