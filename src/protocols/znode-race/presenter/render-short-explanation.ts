import { viewOf } from "../../../trace/trace-view.ts";
import type { Presenter } from "../../presenter.ts";
import { explainNonLeaders } from "../../zookeeper-clients/explain/why-participants-lost-election.ts";
import {
  collectStepStatistics,
  type RaceFact,
  type RaceTrace,
  type TracedRaceEvent,
} from "../explain/explanation-types.ts";
import type { LossReason } from "../explain-short.en.ts";
import { messagesOf } from "../translations.ts";

export const shortExplanation: NonNullable<Presenter<TracedRaceEvent, RaceFact>["short"]> = {
  words: (language) => messagesOf(language).short.facts,
  others(trace, language) {
    const last = viewOf(trace)
      .steps.flatMap((step) => collectStepStatistics(step).races)
      .findLast((race) => race.some(({ won }) => won));
    const late = new Set((last ?? []).flatMap(({ sid, won }) => (won ? [] : [sid])));
    const { why } = messagesOf(language).short;
    return explainNonLeaders(trace, (sid) => why(whyNot(trace, sid, late)), why);
  },
};

function whyNot(trace: RaceTrace, sid: number, late: ReadonlySet<number>): LossReason {
  if (late.has(sid)) return "late";
  return viewOf(trace).leaderships.some((leadership) => leadership.sid === sid) ? "before" : "taken";
}
