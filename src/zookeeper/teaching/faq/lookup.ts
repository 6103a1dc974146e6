/** Finds what answers a phrase, by the names that it has in any language. */

import type { Fault } from "../../../errors/error-codes.ts";
import { InputError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote.ts";
import { type Language, languages } from "../../../locales/languages.ts";
import { unknownWord } from "../../../text/did-you-mean.ts";
import { en } from "../../locales/en/faq.ts";
import { askedTextsOf, rulesTextsOf, termsTextsOf } from "../../locales/messages.ts";
import { walkedNames } from "../content/source-tour.ts";
import { namesIn } from "../content/terms.ts";
import { namesOfRules, rulesData } from "../glossary/rules-page.ts";
import { allEntries, namesOfTerms } from "../glossary/terms.ts";
import type { Card } from "./answers.ts";
import { answerTo, cardOfCounts, nearestTo, subjectsOf } from "./matching.ts";
import { answerAbout, isUntold, systemsIn } from "./other-systems.ts";
import { asNearest, type Page, pageOf, pageOfCard, withCounts } from "./pages.ts";
import { countsIn } from "./quorum-questions.ts";
import { dictionaryOf, type Word, wordsIn } from "./tokenize.ts";

/** A question that is copied from a list comes with its number. */
const numbered = /^\s*(?:[qQ]?\d*\s*[.、:：)）]|#+)\s*/;

/** A call, or a member of a class. */
const code = /\w[(.#]\w|\w\(\)/;

/**
 * The page for a term by any of its names, or for a question.
 *
 * @throws InputError where nothing answers it
 */
export function pageAbout(phrase: string, language: Language): Page {
  const own = pageOf([phrase], language);
  if (own) return own;
  const { called, found } = namesOfAll(language);
  const question = phrase.replace(numbered, "");
  const systems = systemsIn(question);
  const words = wordsIn(question, dictionaryOf([...called, ...askingWords()], found));
  if (systems.length > 0) {
    const about = answerAbout(systems, question, [...called, ...found], [...called, ...askingWords()]);
    const page = about && pageOfCard(about, language);
    if (page) return page;
    const nearest = pageOfCard({ terms: systems.flatMap(({ elects }) => elects) }, language);
    if (nearest && !isUntold(question)) return asNearest(nearest, language);
  }
  const page = pageAnswering(question, words, language) ?? pageWithin(phrase, words, language);
  if (page) return page;
  const nearest = isUntold(question) ? undefined : nearestTo(words);
  const near = nearest && pageOfCard(nearest, language);
  if (near) return asNearest(near, language);
  const known = [...new Set([...called, ...found].map(([name]) => name))];
  throw new InputError([{ fault: unknownFault(phrase, words, known, language) }]);
}

/** The page that answers all that is asked, and what follows from the numbers in it. */
function pageAnswering(question: string, words: readonly Word[], language: Language): Page | undefined {
  const card = answerTo(words);
  const counts = isUntold(question) ? [] : countsIn(question);
  const counting = counts.length > 0 ? cardOfCounts(card, counts, words) : undefined;
  const page = (counting ?? card) && pageOfCard((counting ?? card) as Card, language);
  return page && counting ? withCounts(counts, page, language) : page;
}

/** What everything is called that has a page, and what else it is found by, each with its id. */
function namesOfAll(language: Language) {
  const [rules, terms] = [namesOfRules(rulesTextsOf(language)), namesOfTerms(languages.map(termsTextsOf))];
  const walked = walkedNames.map((name) => [memberOf(name), name] as const);
  return { called: [...rules.called, ...terms.called], found: [...rules.found, ...terms.found, ...walked] };
}

/** The words that questions are made of, each with what it means. */
function askingWords() {
  return languages.flatMap((language) =>
    Object.entries(askedTextsOf(language)).flatMap(([meaning, words]) =>
      words.split(/[,，、]/).map((word) => [word, meaning] as const),
    ),
  );
}

/** Of the first name in a phrase that asks nothing and has no unknown word, or is copied from source code. */
function pageWithin(phrase: string, words: readonly Word[], language: Language): Page | undefined {
  const isQuestion = words.some(({ means }) => [...means].some((one) => Object.hasOwn(en, one)));
  const isKnown = words.every(({ means }) => means.size > 0);
  if ((isQuestion || !isKnown) && !code.test(phrase)) return undefined;
  return namesIn(phrase)
    .map((name) => pageOf([name], language))
    .find((page) => page !== undefined);
}

/** With the known names that come nearest. */
function unknownFault(phrase: string, words: readonly Word[], known: readonly string[], language: Language): Fault {
  const subjects = subjectsOf(words).map(({ text }) => text);
  if (subjects.length > 0) return nearFault(phrase, subjects);
  const fault = unknownWord("term", phrase, known);
  if (fault[0] !== "unknownOf") return fault;
  const alike = sharingWords(phrase, known);
  if (alike.length > 0) return nearFault(phrase, alike);
  // All names are too many to be read.
  const { rules, epochs } = rulesData(rulesTextsOf(language));
  const terms = allEntries(termsTextsOf(language), [...rules, ...epochs]).map(({ term }) => term);
  return ["unknownOf", fault[1], fault[2], ["epoch", ...terms]];
}

function nearFault(phrase: string, names: readonly string[]): Fault {
  return ["unknownNear", "term", quote(phrase), [...new Set(names)].slice(0, 3)];
}

/** Known names that have a word of the phrase in them. */
function sharingWords(phrase: string, known: readonly string[]): readonly string[] {
  const words = namesIn(phrase).filter((word) => word.length >= (/\p{Script=Han}/u.test(word) ? 2 : 5));
  return words.flatMap((word) => known.filter((name) => name.includes(word)));
}

/** `lookForLeader` of `FastLeaderElection.lookForLeader`. */
function memberOf(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}
