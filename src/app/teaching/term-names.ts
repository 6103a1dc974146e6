import { languages } from "../../locales/languages.ts";
import { termsTextsOf } from "../../zookeeper/locales/messages.ts";
import { walkedAt } from "../../zookeeper/teaching/content/source-tour.ts";
import { terms } from "../../zookeeper/teaching/content/terms.ts";
import { isOtherSystem } from "../../zookeeper/teaching/faq/other-systems.ts";
import { termsCalled } from "../../zookeeper/teaching/glossary/terms.ts";

/** The names by which `rules` has its entries. */
export const termNames: readonly string[] = ["epoch", ...Object.keys(terms)];

/** Whether `rules` knows what the word means, in any language. */
export function isTerm(name: string): boolean {
  const isCalled = termsCalled(name, languages.map(termsTextsOf)).length > 0;
  return isCalled || walkedAt(name) !== undefined || isOtherSystem(name);
}
