import { boardWordsOf } from "../../locales/index.ts";
import { languages } from "../../locales/languages.ts";
import type { Tables } from "../../protocols/api/protocol-service.ts";
import { titleOf } from "../../render/headings.ts";
import { signsOf } from "../../render/style.ts";
import { filmWordsOf } from "../locales/messages.ts";
import { filmOfElection } from "../views/animation/election-animation.ts";
import { viewed } from "./collect-view.ts";

/** Films for the page that plays, one in every language. They show who has received what. */
export function films(): Tables {
  return viewed(
    (type) => type !== "send" && type !== "timeout",
    (view) => {
      const inLanguages = languages.map((language) => {
        const words = { words: boardWordsOf(language), film: filmWordsOf(language), signs: signsOf(false) };
        return [language, filmOfElection(view, { ...words, title: titleOf(view.trace.header, language) })];
      });
      return JSON.stringify(Object.fromEntries(inLanguages));
    },
  );
}
