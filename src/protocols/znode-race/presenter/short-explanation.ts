import { viewOf } from "../../../trace/view/trace-view.ts";
import type { Presenter } from "../../api/presenter.ts";
import { othersBy } from "../../znodes/explain/non-leaders.ts";
import { type RaceFact, type RaceTrace, type TracedRaceEvent, tallyOf } from "../explain/facts.ts";
import type { Why } from "./en/explain-short.ts";
import { textsOf } from "./messages.ts";

/** The short explanation: whose request came first, and what the herd cost. */
export const short: NonNullable<Presenter<TracedRaceEvent, RaceFact>["short"]> = {
  words: (language) => textsOf(language).short.facts,
  others(trace, language) {
    const last = viewOf(trace)
      .steps.flatMap((step) => tallyOf(step).races)
      .findLast((race) => race.some(({ won }) => won));
    const late = new Set((last ?? []).flatMap(({ sid, won }) => (won ? [] : [sid])));
    const { why } = textsOf(language).short;
    return othersBy(trace, (sid) => why(whyNot(trace, sid, late)), why);
  },
};

function whyNot(trace: RaceTrace, sid: number, late: ReadonlySet<number>): Why {
  if (late.has(sid)) return "late";
  return viewOf(trace).leaderships.some((leadership) => leadership.sid === sid) ? "before" : "taken";
}
