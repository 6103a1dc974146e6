/** Finds the card that answers a question, by what its words mean. */
import { en, type FaqMessages } from "../../locales/en/faq.ts";
import type { QuorumCounts } from "../../locales/en/quorum-answers.ts";
import type { TermId } from "../content/terms.ts";
import { type FaqEntry, faqAnswers } from "./answers.ts";
import type { Token } from "./tokenize.ts";

type Aspect = keyof FaqMessages;
type Meaning = Aspect | TermId | "epoch";

/** In every question, and it changes nothing. */
const anywhere: readonly Meaning[] = ["filler", "how", "what", "needs", "and", "server", "ensemble"];

/** What asks for the meaning of a word, or of several. */
const meaning: readonly Aspect[] = ["filler", "how", "what", "needs", "and", "acts", "purpose", "differ"];
/** Nearly every question speaks of them; the first ones say least. */
const general: readonly (readonly string[])[] = [
  ["server", "ensemble"],
  ["leader", "follower", "election", "vote", "Zab"],
  ["state", "role"],
];

/** What a question must have in it: of each part one meaning. */
type Parts = readonly (readonly string[])[];

/** The card of which most is in a question, among those that answer something in it. */
function bestOf(
  words: readonly Token[],
  fits: (parts: Parts, besides: readonly string[]) => boolean,
): FaqEntry | undefined {
  const fitting = faqAnswers.flatMap(({ card, asked, besides = "" }) =>
    asked
      .map((one) => one.split(" ").map((part) => part.split("|")))
      .filter((parts) => parts.every((part) => words.some((word) => canMean(word, part))))
      .filter((parts) => fits(parts, besides.split(" ")))
      .map((parts) => ({ card, parts: parts.length })),
  );
  const [best] = fitting.toSorted((a, b) => b.parts - a.parts);
  return best?.card;
}

/** The card that answers all that is asked; undefined where none does. */
export function findFaqEntry(words: readonly Token[]): FaqEntry | undefined {
  if (words.some(({ means }) => means.size === 0)) return undefined;
  const best = bestOf(words, (parts, besides) =>
    words.every((word) => canMean(word, [...parts.flat(), ...besides, ...anywhere])),
  );
  return best ?? definition(words);
}

/** What else belongs to an answer that follows from the numbers of servers in a question. */
const aboutCounts: readonly string[] = ["service", "odd", "majority", "two-at-least", "half-survives"];
const asksForCounts: readonly Meaning[] = ["howMany", "majority", "fails", "works", "acts", "needs", "tally", "least"];

/**
 * The card below what follows from counts of servers; undefined where the question is about something else.
 *
 * @param card what answers the question without them, if anything does
 */
export function findQuorumFaqEntry(
  card: FaqEntry | undefined,
  counts: readonly QuorumCounts[],
  words: readonly Token[],
): FaqEntry | undefined {
  const id = card && ("question" in card ? card.question : "myth" in card ? card.myth : "");
  const isAsked = words.some((word) => canMean(word, asksForCounts)) && !words.some((word) => canMean(word, ["who"]));
  if (card ? !aboutCounts.includes(id ?? "") : !isAsked) return undefined;
  if (counts.every(({ servers }) => servers <= 2)) return { myth: "two-at-least" };
  return card && id !== "two-at-least" ? card : { question: "service" };
}

/**
 * What comes nearest to a question that nothing answers: the card that speaks of most that is in it, or else the terms
 * that it names; undefined where it is no question, or names none.
 */
export function findClosestFaqEntry(words: readonly Token[]): FaqEntry | undefined {
  if (!words.some((word) => canMean(word, asking))) return undefined;
  const best = bestOf(words, (parts) => parts.length > 1 || isTelling(parts));
  const terms = [...new Set(findSubjectTerms(words).flatMap(({ means }) => termsAmong(means)))];
  return best ?? (terms.length > 0 ? { terms: terms.slice(0, mostTerms) } : undefined);
}

/** Words that say alone what a question is about. */
const telling = "firstStart ties sites grows speed consistent sequence paxos odd leadsNow uncommitted".split(" ");

function isTelling(parts: Parts): boolean {
  return parts.flat().every((part) => telling.includes(part));
}

/** More would be a list to search. */
const mostTerms = 3;
/** What makes a phrase a question. */
const asking: readonly Aspect[] = [
  "why",
  "what",
  "how",
  "when",
  "who",
  "howLong",
  "howMany",
  "differ",
  "handles",
  "filler",
];

/** The terms whose meaning is asked for, where nothing else is. */
function definition(words: readonly Token[]): FaqEntry | undefined {
  const subjects = findSubjectTerms(words);
  const isAsked = (word: Token) => subjects.includes(word) || canMean(word, [...meaning, ...general.flat()]);
  const terms = [...new Set(subjects.map(({ means }) => termsAmong(means).join(" ")))];
  if (terms.length === 0 || (terms.length > 1 && !isList(words)) || !words.every(isAsked)) return undefined;
  return { terms: [...new Set(terms.flatMap((one) => one.split(" ")))] };
}

/** The terms that a phrase is about: of those in it the ones that say most. */
export function findSubjectTerms(words: readonly Token[]): readonly Token[] {
  const named = words.filter(({ means }) => termsAmong(means).length > 0);
  const tests = [
    (word: Token) => !canMean(word, meaning),
    ...(isList(words) ? general.slice(0, 1) : general).map(
      (ids) => (word: Token) => !termsAmong(word.means).every((id) => ids.includes(id)),
    ),
  ];
  return tests.reduce((left, says) => (left.some(says) ? left.filter(says) : left), named);
}

/** Whether several terms are asked about together: `leader / follower`, `zxid 和 epoch 的区别`. */
function isList(words: readonly Token[]): boolean {
  return words.every(({ means }) => termsAmong(means).length > 0) || words.some((w) => canMean(w, ["differ", "and"]));
}

function termsAmong(means: ReadonlySet<string>): string[] {
  return [...means].filter((one) => !Object.hasOwn(en, one));
}

function canMean({ means }: Token, meanings: readonly string[]): boolean {
  return meanings.some((one) => means.has(one));
}
