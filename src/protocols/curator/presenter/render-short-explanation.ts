import { viewOf } from "../../../trace/query/trace-indexed-by-step-and-type.ts";
import type { Presenter } from "../../api/protocol-output-interface.ts";
import { explainNonLeaders } from "../../zookeeper-clients/explain/why-participants-lost-election.ts";
import {
  type CuratorFact,
  type CuratorTrace,
  findQueues,
  optionsOf,
  type TracedCuratorEvent,
} from "../explain/explanation-types.ts";
import type { LossReason } from "./en/explain-short.ts";
import { messagesOf } from "./translations.ts";

/**
 * The short output of `zk-elect explain` for a Curator election. It says which server leads, and why each other server
 * does not.
 */
export const shortExplanation: NonNullable<Presenter<TracedCuratorEvent, CuratorFact>["short"]> = {
  words: (language) => messagesOf(language).short.facts,
  others(trace, language) {
    const { why } = messagesOf(language).short;
    return explainNonLeaders(trace, (sid) => why(whyNot(trace, sid)), why);
  },
};

function whyNot(trace: CuratorTrace, sid: number): LossReason {
  const { events } = trace;
  const view = viewOf(trace);
  if (view.servers.of(sid, events.length)?.state === "OBSERVING") return "gone";
  if (!findQueues(events).after.some((place) => place.sid === sid)) return "outside";
  if (optionsOf(trace).recipe === "LeaderSelector") return "waits";
  return view.leaderships.some((leadership) => leadership.sid === sid) ? "back" : "behind";
}
