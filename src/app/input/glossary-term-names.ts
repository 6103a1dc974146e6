import { languages } from "../../messages/languages.ts";
import { isOtherSystem } from "../../teaching/rules/faq/other-systems.ts";
import { terms } from "../../teaching/rules/glossary.ts";
import { findTermsByName } from "../../teaching/rules/glossary-entries.ts";
import { glossaryMessagesOf } from "../../teaching/translations.ts";
import { findTourStop } from "../../zookeeper/source-tour/stops.ts";

export const termNames: readonly string[] = ["epoch", ...Object.keys(terms)];

/** Whether `zk-elect rules` has an entry for the word, in any language. */
export function isTerm(name: string): boolean {
  const isInGlossary = findTermsByName(name, languages.map(glossaryMessagesOf)).length > 0;
  return isInGlossary || findTourStop(name) !== undefined || isOtherSystem(name);
}
