import { groupBy } from "../../../trace/view/group-by.ts";
import type { OfServers, Presenter } from "../../api/presenter.ts";
import { explain } from "../explain/explain.ts";
import type { ZenFact } from "../explain/facts.ts";
import type { ZenEvent } from "../rules/events.ts";
import { textsOf, wordsOf } from "./messages.ts";

/** The short explanation: whose id is the lowest of those that see each other. */
export const short: NonNullable<Presenter<ZenEvent & { readonly t: number }, ZenFact>["short"]> = {
  words: (language) => textsOf(language).short,
  others(trace, language): OfServers[] {
    const told = explain(trace).parts.flatMap((part) => part.told);
    const reasons = told.flatMap(({ fact }) => {
      return fact.kind === "not" ? [{ sid: fact.sid, text: wordsOf(language).say(fact) }] : [];
    });
    const groups = groupBy(reasons, ({ text }) => text);
    return groups.map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
  },
};
