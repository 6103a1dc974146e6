import { viewOf } from "../../../trace/view/trace-view.ts";
import type { Presenter } from "../../api/presenter.ts";
import { explainNonLeaders } from "../../znodes/explain/non-leaders.ts";
import type { KafkaFact } from "../explain/facts.ts";
import type { KafkaTrace, TracedEvent } from "../explain/trace.ts";
import type { LossReason } from "./en/explain-short.ts";
import { messagesOf } from "./messages.ts";

/** The short explanation: who has /controller, and whom it made the partitions' leaders. */
export const shortExplanation: NonNullable<Presenter<TracedEvent, KafkaFact>["short"]> = {
  words: (language) => messagesOf(language).short.facts,
  others(trace, language) {
    const { why } = messagesOf(language).short;
    const asked = lastRace(trace);
    // Where nobody could have become it, nobody else is to be explained.
    return asked ? explainNonLeaders(trace, (sid) => why(whyNot(trace, sid, asked)), why) : [];
  },
};

/** Who asked for /controller when it was last given to somebody; undefined: it never was. */
function lastRace(trace: KafkaTrace): ReadonlySet<number> | undefined {
  const controllers = viewOf(trace).ofType("controller");
  const last = controllers.findLastIndex(({ event }) => event.change === "elected");
  if (last < 0) return undefined;
  const before = controllers.slice(0, last).findLastIndex(({ event }) => event.change === "elected");
  const race = controllers.slice(before + 1).filter(({ event }) => event.change === "attempt");
  return new Set(race.map(({ event }) => event.sid));
}

function whyNot(trace: KafkaTrace, sid: number, asked: ReadonlySet<number>): LossReason {
  if (asked.has(sid)) return "late";
  const { leaderships, trace: whole } = viewOf(trace);
  const { events } = whole;
  const crashed = events.some((event) => event.type === "state" && event.sid === sid && event.to === "DOWN");
  if (crashed) return "back";
  return leaderships.some((leadership) => leadership.sid === sid) ? "before" : "taken";
}
