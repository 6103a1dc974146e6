import { createMessageLookup, type Language } from "../../core/messages/languages.ts";
import type { FactMessages } from "../presenter.ts";
import type { ZenFact } from "./facts.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

export const messagesOf = createMessageLookup({ en, "zh-CN": zhCN });

export function fullMessagesOf(language: Language) {
  const { full } = messagesOf(language);
  return { ...full, say: (fact: ZenFact) => (full.facts as FactMessages<ZenFact>)[fact.kind](fact as never) };
}

export type ZenFactFormatter = ReturnType<typeof fullMessagesOf>;
