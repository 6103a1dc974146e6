import { groupBy } from "../../../trace/lists.ts";
import type { Presenter, ServerGroupFact } from "../../presenter.ts";
import type { ZenEvent } from "../algorithm/events.ts";
import { explain } from "../explain/explain-election.ts";
import type { ZenFact } from "../explain/explanation-types.ts";
import { fullMessagesOf, messagesOf } from "../translations.ts";

export const shortExplanation: NonNullable<Presenter<ZenEvent & { readonly t: number }, ZenFact>["short"]> = {
  words: (language) => messagesOf(language).short,
  others(trace, language): ServerGroupFact[] {
    const statements = explain(trace).parts.flatMap((part) => part.told);
    const reasons = statements.flatMap(({ fact }) => {
      return fact.kind === "not" ? [{ sid: fact.sid, text: fullMessagesOf(language).say(fact) }] : [];
    });
    const groups = groupBy(reasons, ({ text }) => text);
    return groups.map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
  },
};
