import { groupBy } from "../../../trace/view/group-by.ts";
import type { OfServers, Presenter, Words } from "../../api/presenter.ts";
import { storyOf, type TimedRaftEvent } from "../explain/analyze-run.ts";
import type { RaftFact } from "../explain/facts.ts";
import { whyNot } from "../explain/losses.ts";
import { textsOf } from "./messages.ts";

/** The short explanation: who asked first with a log that is new enough. */
export const short: NonNullable<Presenter<TimedRaftEvent, RaftFact>["short"]> = {
  words: (language) => textsOf(language).short,
  others(trace, language): OfServers[] {
    const { short: words, words: inFull } = textsOf(language);
    const say = { ...inFull, ...words } as Words<RaftFact>;
    const reasons = whyNot(trace, storyOf(trace)).map(({ label, fact }) => {
      return { sid: Number(label), text: say[fact.kind](fact as never) };
    });
    const groups = groupBy(reasons, ({ text }) => text);
    return groups.map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
  },
};
