import { withoutService } from "../../../compare/service-times.ts";
import type { Summary } from "../../../compare/summary.ts";
import type { RaftTrace } from "./analyze-run.ts";
import { needsOf } from "./availability.ts";
import { fateOf } from "./writes.ts";

/** What a comparison takes from a trace. */
export function summary(trace: RaftTrace): Summary {
  return {
    watches: null,
    attempts: { count: termsOf(trace), unit: "term" },
    write: fateOf(trace),
    ...withoutService(trace, needsOf(trace)),
  };
}

/** How many terms were begun: a vote is asked for in each. */
function termsOf({ events }: RaftTrace): number {
  return new Set(events.flatMap((event) => (event.type === "candidate" && !event.pre ? [event.term] : []))).size;
}
