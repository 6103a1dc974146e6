import { languages } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { TracePrinter } from "../../protocols/service.ts";
import { titleOf } from "../../render/headings.ts";
import { symbolsFor } from "../../render/style.ts";
import { buildElectionAnimation } from "../views/animation/election-animation.ts";
import { animationMessagesOf } from "../views/translations.ts";
import { collectView } from "./collect-trace-events.ts";

export function createAnimationPrinter(): TracePrinter {
  return collectView(
    (type) => type !== "timeout",
    (view) => {
      const inLanguages = languages.map((language) => {
        const words = {
          words: electionTableMessagesOf(language),
          messages: animationMessagesOf(language),
          signs: symbolsFor(false),
        };
        return [language, buildElectionAnimation(view, { ...words, title: titleOf(view.trace.header, language) })];
      });
      return JSON.stringify(Object.fromEntries(inLanguages));
    },
  );
}
