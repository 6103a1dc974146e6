import { groupBy } from "../../../trace/lists.ts";
import type { FactMessages, Presenter, ServerGroupFact } from "../../presenter.ts";
import type { RaftFact } from "../explain/explanation-types.ts";
import { analyzeRun, type TimedRaftEvent } from "../explain/reconstruct-run-from-trace.ts";
import { explainLosses } from "../explain/why-others-did-not-win.ts";
import { messagesOf } from "../translations.ts";

export const shortExplanation: NonNullable<Presenter<TimedRaftEvent, RaftFact>["short"]> = {
  words: (language) => messagesOf(language).short,
  others(trace, language): ServerGroupFact[] {
    const { short: words, words: inFull } = messagesOf(language);
    const say = { ...inFull, ...words } as FactMessages<RaftFact>;
    const reasons = explainLosses(trace, analyzeRun(trace)).map(({ label, fact }) => {
      return { sid: Number(label), text: say[fact.kind](fact as never) };
    });
    const groups = groupBy(reasons, ({ text }) => text);
    return groups.map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
  },
};
