import { viewOf } from "../../../trace/view/trace-view.ts";
import type { Presenter } from "../../api/presenter.ts";
import { othersBy } from "../../znodes/explain/non-leaders.ts";
import { type CuratorFact, type CuratorTrace, optionsOf, queuesIn, type TracedCuratorEvent } from "../explain/facts.ts";
import type { Why } from "./en/explain-short.ts";
import { textsOf } from "./messages.ts";

/** The short explanation: who is first in line, and why the others are not. */
export const short: NonNullable<Presenter<TracedCuratorEvent, CuratorFact>["short"]> = {
  words: (language) => textsOf(language).short.facts,
  others(trace, language) {
    const { why } = textsOf(language).short;
    return othersBy(trace, (sid) => why(whyNot(trace, sid)), why);
  },
};

function whyNot(trace: CuratorTrace, sid: number): Why {
  const { events } = trace;
  const view = viewOf(trace);
  if (view.servers.of(sid, events.length)?.state === "OBSERVING") return "gone";
  if (!queuesIn(events).after.some((place) => place.sid === sid)) return "outside";
  if (optionsOf(trace).recipe === "LeaderSelector") return "waits";
  return view.leaderships.some((leadership) => leadership.sid === sid) ? "back" : "behind";
}
