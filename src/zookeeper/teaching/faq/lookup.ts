/** Finds what answers a phrase, by the names that it has in any language. */

import { unknownNameErrorCode } from "../../../errors/did-you-mean.ts";
import type { ErrorCode } from "../../../errors/error-codes.ts";
import { InputError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote.ts";
import { type Language, languages } from "../../../locales/languages.ts";
import { en } from "../../locales/en/faq.ts";
import { faqMessagesOf, glossaryMessagesOf, rulesMessagesOf } from "../../locales/messages.ts";
import { sourceTourNames } from "../content/source-tour.ts";
import { extractCandidateNames } from "../content/terms.ts";
import { buildRulesData, listRuleNames } from "../glossary/rules-page.ts";
import { listGlossaryEntries, listTermNames } from "../glossary/terms.ts";
import type { FaqEntry } from "./answers.ts";
import { findClosestFaqEntry, findFaqEntry, findQuorumFaqEntry, findSubjectTerms } from "./matching.ts";
import { answerSystemQuestion, findOtherSystems, isAboutUncoveredSystem } from "./other-systems.ts";
import {
  buildPageForEntry,
  buildPageForNames,
  type FaqPage,
  markAsClosestMatch,
  prependQuorumAnswers,
} from "./pages.ts";
import { parseQuorumQuestion } from "./quorum-questions.ts";
import { buildDictionary, type Dictionary, type Token, tokenize } from "./tokenize.ts";

/** A question that is copied from a list comes with its number. */
const numbered = /^\s*(?:[qQ]?\d*\s*[.、:：)）]|#+)\s*/;

/** A call, or a member of a class. */
const code = /\w[(.#]\w|\w\(\)/;

/** Building a dictionary takes longer than answering a question, so each one is kept. */
const dictionaries = new Map<Language, Dictionary>();

/**
 * The page for a term by any of its names, or for a question.
 *
 * @throws InputError where nothing answers it
 */
export function lookUpPage(phrase: string, language: Language): FaqPage {
  const own = buildPageForNames([phrase], language);
  if (own) return own;
  const { called, found } = namesOfAll(language);
  const question = phrase.replace(numbered, "");
  const systems = findOtherSystems(question);
  const dictionary = dictionaries.get(language) ?? buildDictionary([...called, ...askingWords()], found);
  dictionaries.set(language, dictionary);
  const words = tokenize(question, dictionary);
  if (systems.length > 0) {
    const about = answerSystemQuestion(systems, question, [...called, ...found], [...called, ...askingWords()]);
    const page = about && buildPageForEntry(about, language);
    if (page) return page;
    const nearest = buildPageForEntry({ terms: systems.flatMap(({ elects }) => elects) }, language);
    if (nearest && !isAboutUncoveredSystem(question)) return markAsClosestMatch(nearest, language);
  }
  const page = pageAnswering(question, words, language) ?? pageWithin(phrase, words, language);
  if (page) return page;
  const nearest = isAboutUncoveredSystem(question) ? undefined : findClosestFaqEntry(words);
  const near = nearest && buildPageForEntry(nearest, language);
  if (near) return markAsClosestMatch(near, language);
  const known = [...new Set([...called, ...found].map(([name]) => name))];
  throw new InputError([{ fault: unknownFault(phrase, words, known, language) }]);
}

/** The page that answers all that is asked, and what follows from the numbers in it. */
function pageAnswering(question: string, words: readonly Token[], language: Language): FaqPage | undefined {
  const card = findFaqEntry(words);
  const counts = isAboutUncoveredSystem(question) ? [] : parseQuorumQuestion(question);
  const counting = counts.length > 0 ? findQuorumFaqEntry(card, counts, words) : undefined;
  const page = (counting ?? card) && buildPageForEntry((counting ?? card) as FaqEntry, language);
  return page && counting ? prependQuorumAnswers(counts, page, language) : page;
}

/** What everything is called that has a page, and what else it is found by, each with its id. */
function namesOfAll(language: Language) {
  const [rules, terms] = [listRuleNames(rulesMessagesOf(language)), listTermNames(languages.map(glossaryMessagesOf))];
  const walked = sourceTourNames.map((name) => [memberOf(name), name] as const);
  return { called: [...rules.called, ...terms.called], found: [...rules.found, ...terms.found, ...walked] };
}

/** The words that questions are made of, each with what it means. */
function askingWords() {
  return languages.flatMap((language) =>
    Object.entries(faqMessagesOf(language)).flatMap(([meaning, words]) =>
      words.split(/[,，、]/).map((word) => [word, meaning] as const),
    ),
  );
}

/** Of the first name in a phrase that asks nothing and has no unknown word, or is copied from source code. */
function pageWithin(phrase: string, words: readonly Token[], language: Language): FaqPage | undefined {
  const isQuestion = words.some(({ means }) => [...means].some((one) => Object.hasOwn(en, one)));
  const isKnown = words.every(({ means }) => means.size > 0);
  if ((isQuestion || !isKnown) && !code.test(phrase)) return undefined;
  return extractCandidateNames(phrase)
    .map((name) => buildPageForNames([name], language))
    .find((page) => page !== undefined);
}

/** With the known names that come nearest. */
function unknownFault(
  phrase: string,
  words: readonly Token[],
  known: readonly string[],
  language: Language,
): ErrorCode {
  const subjects = findSubjectTerms(words).map(({ text }) => text);
  if (subjects.length > 0) return nearFault(phrase, subjects);
  const fault = unknownNameErrorCode("term", phrase, known);
  if (fault[0] !== "unknownOf") return fault;
  const alike = sharingWords(phrase, known);
  if (alike.length > 0) return nearFault(phrase, alike);
  // All names are too many to be read.
  const { rules, epochs } = buildRulesData(rulesMessagesOf(language));
  const terms = listGlossaryEntries(glossaryMessagesOf(language), [...rules, ...epochs]).map(({ term }) => term);
  return ["unknownOf", fault[1], fault[2], ["epoch", ...terms]];
}

function nearFault(phrase: string, names: readonly string[]): ErrorCode {
  return ["unknownNear", "term", quote(phrase), [...new Set(names)].slice(0, 3)];
}

/** Known names that have a word of the phrase in them. */
function sharingWords(phrase: string, known: readonly string[]): readonly string[] {
  const words = extractCandidateNames(phrase).filter((word) => word.length >= (/\p{Script=Han}/u.test(word) ? 2 : 5));
  return words.flatMap((word) => known.filter((name) => name.includes(word)));
}

/** `lookForLeader` of `FastLeaderElection.lookForLeader`. */
function memberOf(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}
