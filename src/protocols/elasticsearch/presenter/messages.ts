import { type Language, spoken } from "../../../locales/languages.ts";
import type { Words } from "../../api/presenter.ts";
import type { ZenFact } from "../explain/facts.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** What Elasticsearch says about itself. */
export const textsOf = spoken({ en, "zh-CN": zhCN });

/** The words of a language, and how a fact is said in them. */
export function wordsOf(language: Language) {
  const { words } = textsOf(language);
  return { ...words, say: (fact: ZenFact) => (words.facts as Words<ZenFact>)[fact.kind](fact as never) };
}

export type ZenWords = ReturnType<typeof wordsOf>;
