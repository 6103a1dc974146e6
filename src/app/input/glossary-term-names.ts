import { languages } from "../../messages/languages.ts";
import { findTourStop } from "../../zookeeper/source-tour/stops.ts";
import { terms } from "../../zookeeper/teaching/content/glossary-terms.ts";
import { isOtherSystem } from "../../zookeeper/teaching/faq/questions-about-non-zookeeper-systems.ts";
import { findTermsByName } from "../../zookeeper/teaching/reference-pages/render-glossary-term.ts";
import { glossaryMessagesOf } from "../../zookeeper/teaching/translations.ts";

/** The names of the terms that `zk-elect rules` explains. */
export const termNames: readonly string[] = ["epoch", ...Object.keys(terms)];

/** Returns whether `zk-elect rules` has an entry for the word, in any language. */
export function isTerm(name: string): boolean {
  const isInGlossary = findTermsByName(name, languages.map(glossaryMessagesOf)).length > 0;
  return isInGlossary || findTourStop(name) !== undefined || isOtherSystem(name);
}
