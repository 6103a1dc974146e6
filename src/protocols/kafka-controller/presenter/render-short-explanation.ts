import { viewOf } from "../../../trace/trace-view.ts";
import type { Presenter } from "../../presenter.ts";
import { explainNonLeaders } from "../../zookeeper-clients/explain/why-participants-lost-election.ts";
import type { KafkaFact } from "../explain/explanation-types.ts";
import type { KafkaTrace, TracedEvent } from "../explain/trace-types.ts";
import type { LossReason } from "../explain-short.en.ts";
import { messagesOf } from "../translations.ts";

export const shortExplanation: NonNullable<Presenter<TracedEvent, KafkaFact>["short"]> = {
  words: (language) => messagesOf(language).short.facts,
  others(trace, language) {
    const { why } = messagesOf(language).short;
    const contenders = lastRace(trace);
    return contenders ? explainNonLeaders(trace, (sid) => why(whyNot(trace, sid, contenders)), why) : [];
  },
};

/** Returns the brokers that competed in the last controller election, or undefined if there was none. */
function lastRace(trace: KafkaTrace): ReadonlySet<number> | undefined {
  const controllers = viewOf(trace).ofType("controller");
  const last = controllers.findLastIndex(({ event }) => event.change === "elected");
  if (last < 0) return undefined;
  const before = controllers.slice(0, last).findLastIndex(({ event }) => event.change === "elected");
  const race = controllers.slice(before + 1).filter(({ event }) => event.change === "attempt");
  return new Set(race.map(({ event }) => event.sid));
}

function whyNot(trace: KafkaTrace, sid: number, contenders: ReadonlySet<number>): LossReason {
  if (contenders.has(sid)) return "late";
  const { leaderships, trace: whole } = viewOf(trace);
  const { events } = whole;
  const election = events.findLastIndex((event) => event.type === "controller" && event.change === "elected");
  const before = events.findLast((event, at) => at < election && event.type === "state" && event.sid === sid);
  if (before?.type === "state" && before.to === "DOWN") return "back";
  return leaderships.some((leadership) => leadership.sid === sid) ? "before" : "taken";
}
