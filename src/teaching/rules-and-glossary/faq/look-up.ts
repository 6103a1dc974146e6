import { findNearestWords, unknownNameErrorCode } from "../../../core/errors/did-you-mean.ts";
import { InputError } from "../../../core/errors/input-error.ts";
import { quote } from "../../../core/errors/quote-value.ts";
import { type Language, languages } from "../../../core/messages/languages.ts";
import type { Block } from "../../../core/render/document.ts";
import { sourceTourNames } from "../../../core/views/source-tour/stops.ts";
import { lessonIds } from "../../learn/lessons.ts";
import {
  faqMessagesOf,
  glossaryMessagesOf,
  lessonMessagesOf,
  rulesMessagesOf,
  screenMessagesOf,
} from "../../translations.ts";
import { extractCandidateNames, normalizeTermName } from "../glossary.ts";
import { listTermNames } from "../glossary-entries.ts";
import { listRuleNames } from "../overview.ts";
import {
  buildGlossaryPage,
  buildPageForEntry,
  buildPageForNames,
  buildPageForTerms,
  type FaqPage,
  listAllEntries,
  markAsBestMatch,
  markAsClosestMatch,
  prependQuorumAnswers,
  type RelatedEntry,
} from "./answer-page.ts";
import {
  findClosestFaqEntry,
  findFaqEntry,
  findQuorumFaqEntry,
  findSubjectTerms,
  rankFaqEntries,
} from "./match-question.ts";
import { messages as en } from "./messages.en.ts";
import { answerSystemQuestion, findOtherSystems, isAboutUncoveredSystem } from "./other-systems.ts";
import { type FaqEntry, faqAnswers } from "./patterns.ts";
import { parseQuorumQuestion } from "./quorum-sizes.ts";
import { findLessonByName, type LessonMatch, searchLessons } from "./search-lessons.ts";
import { buildDictionary, type Dictionary, type Token, tokenize } from "./tokenize.ts";
import { buildZxidPage, findEpochStartIn, parseZxidTerm } from "./zxid-page.ts";

/** A prefix such as "1.", "Q2:" or "##" in a question that was copied from a list. */
const listNumber = /^\s*(?:[qQ]?\d*\s*[.、:：)）]|#+)\s*/;

/** A vote as a table writes it, such as (2, 1:8). In (2, 1:0), it is the zxid that needs an explanation. */
const writtenVote = /[(（]\d+[,，] ?[\d:]+(?<!:0)(?:[,，] ?e\d+)?[)）]/;

/** A call or a class member. */
const looksLikeCode = /\w[(.#]\w|\w\(\)/;

const maxSuggestions = 3;

/** A phrase with fewer known words is a term. An unknown term is an error, even if a lesson mentions it. */
const minQuestionWords = 4;

const glossaryNames = ["glossary", "terms", "术语", "术语表", "術語", "術語表"];

/** Building a dictionary takes longer than answering a question. */
const dictionaries = new Map<Language, Dictionary>();

/**
 * Answers a question or a term in any supported language.
 *
 * @throws InputError if there is no answer and no related entry
 */
export function lookUpPage(phrase: string, language: Language): FaqPage {
  const own = findExactPage(phrase, language);
  if (own) return own;
  const { called, found } = listAllNames(language);
  const question = phrase.replace(listNumber, "").replace(writtenVote, " vote ");
  const systems = findOtherSystems(question);
  const words = splitIntoWords(question, language);
  if (systems.length > 0) {
    const about = answerSystemQuestion(systems, question, [...called, ...found], [...called, ...listQuestionWords()]);
    const page = about && buildPageForEntry(about, language);
    if (page) return markAsBestMatch(page, language);
    const nearest = buildPageForEntry({ terms: systems.flatMap(({ electionTerms }) => electionTerms) }, language);
    if (nearest && !isAboutUncoveredSystem(question)) return markAsClosestMatch(nearest, language);
  }
  const page =
    findAnswerPage(question, words, language) ??
    findPageForNameIn(phrase, words, language) ??
    findNearestPage(question, words, language);
  const epochStart = findEpochStartIn(phrase);
  // The general definition of a zxid does not say what 1:0 is.
  if (epochStart && (!page || page.data.terms[0]?.id === "zxid")) return buildZxidPage(epochStart, language);
  if (page && !page.data.nearest) return page;
  const lesson = isAboutUncoveredSystem(question) ? undefined : searchLessons(words);
  const isQuestion = words.filter(({ meanings }) => meanings.size > 0).length >= minQuestionWords;
  if (lesson && (page || isQuestion)) return appendLesson(page ?? buildPageForTerms([], language), lesson, language);
  if (page) return page;
  const known = [...new Set([...called, ...found].map(([name]) => name))];
  const suggestions = [...new Set(findNearestTerms(phrase, words, known, language))].slice(0, maxSuggestions);
  throw new InputError([{ fault: ["unknownTerm", quote(phrase), suggestions, lesson?.lesson] }]);
}

/** The number of the lesson about a topic or a question. */
export function lookUpLesson(phrase: string, language: Language): number | undefined {
  const words = splitIntoWords(phrase, language);
  return findLessonByName(phrase, words) ?? searchLessons(words)?.lesson;
}

export function splitIntoWords(question: string, language: Language): Token[] {
  let dictionary = dictionaries.get(language);
  if (!dictionary) {
    const { called, found } = listAllNames(language);
    dictionary = buildDictionary([...called, ...listQuestionWords()], found);
    dictionaries.set(language, dictionary);
  }
  return tokenize(question, dictionary);
}

function appendLesson({ blocks, data }: FaqPage, { lesson, screen }: LessonMatch, language: Language): FaqPage {
  const { title } = screenMessagesOf(language)[screen];
  const heading = lessonMessagesOf(language).heading(lesson, lessonIds.length, title);
  const command = `zk-elect learn ${lesson}`;
  return {
    blocks: [
      ...blocks,
      { kind: "heading", text: rulesMessagesOf(language).inCourse },
      { kind: "entry", text: heading, note: command },
    ],
    data: { ...data, nearest: true, related: [...(data.related ?? []), { heading, command }].slice(0, maxRelated) },
  };
}

function findNearestPage(question: string, words: readonly Token[], language: Language): FaqPage | undefined {
  const nearest = isAboutUncoveredSystem(question) ? undefined : findClosestFaqEntry(words);
  const near = nearest && buildPageForEntry(nearest, language);
  return near && appendRelatedEntries(markAsClosestMatch(near, language), words, language);
}

function findExactPage(phrase: string, language: Language): FaqPage | undefined {
  if (glossaryNames.includes(normalizeTermName(phrase))) return buildGlossaryPage(language);
  const zxid = parseZxidTerm(phrase);
  if (zxid !== undefined) return buildZxidPage(zxid, language);
  return buildPageForNames([phrase], language) ?? findPageForEntryId(phrase, language);
}

/** If the question contains a server count, the page starts with the computed quorum size. */
function findAnswerPage(question: string, words: readonly Token[], language: Language): FaqPage | undefined {
  const entry = findFaqEntry(words);
  const counts = isAboutUncoveredSystem(question) ? [] : parseQuorumQuestion(question);
  const quorumEntry = counts.length > 0 ? findQuorumFaqEntry(entry, counts, words) : undefined;
  const chosen = quorumEntry ?? entry;
  const page = chosen && buildPageForEntry(chosen, language);
  if (!page) return undefined;
  // A plain definition, as for "what is a zxid", gets no related entries.
  if (!quorumEntry && !faqAnswers.some((answer) => answer.entry === entry)) return page;
  const listed = appendRelatedEntries(page, words, language);
  if (!quorumEntry) return markAsBestMatch(listed, language);
  const computed = prependQuorumAnswers(counts, listed, language);
  // If the question has an unknown word, the answer may not fit.
  return words.some(({ meanings }) => meanings.size === 0) ? markAsClosestMatch(computed, language) : computed;
}

function findPageForEntryId(id: string, language: Language): FaqPage | undefined {
  const found = faqAnswers.find(({ entry }) => "myth" in entry && entry.myth === id);
  return found && buildPageForEntry(found.entry, language);
}

/** Returns [word, id] pairs: synonyms in `called`, and related keywords in `found`. */
function listAllNames(language: Language) {
  const rules = listRuleNames(rulesMessagesOf(language));
  const terms = listTermNames(languages.map(glossaryMessagesOf));
  const javaNames = sourceTourNames.map((name) => [memberOf(name), name] as const);
  return { called: [...rules.called, ...terms.called], found: [...rules.found, ...terms.found, ...javaNames] };
}

/** The everyday words of all languages, each with its category, as in ["how come", "why"]. */
function listQuestionWords() {
  return languages.flatMap((language) =>
    Object.entries(faqMessagesOf(language)).flatMap(([meaning, words]) =>
      words.split(/[,，、]/).map((word) => [word, meaning] as const),
    ),
  );
}

/** Searches the phrase for a glossary term or a Java name: `Leader.lead()` contains `Leader.lead`. */
function findPageForNameIn(phrase: string, words: readonly Token[], language: Language): FaqPage | undefined {
  const isQuestion = words.some(({ meanings }) => [...meanings].some((one) => Object.hasOwn(en, one)));
  const isKnown = words.every(({ meanings }) => meanings.size > 0);
  if ((isQuestion || !isKnown) && !looksLikeCode.test(phrase)) return undefined;
  return extractCandidateNames(phrase)
    .map((name) => buildPageForNames([name], language))
    .find((page) => page !== undefined);
}

function findNearestTerms(
  phrase: string,
  words: readonly Token[],
  known: readonly string[],
  language: Language,
): readonly string[] {
  const subjects = findSubjectTerms(words).map(({ text }) => text);
  if (subjects.length > 0) return subjects;
  const misspelt = unknownNameErrorCode("term", phrase, known);
  if (misspelt[0] === "unknownNear") return misspelt[3];
  const alike = findNamesSharingWords(phrase, known);
  if (alike.length > 0) return alike;
  return findNearestWords(
    phrase,
    listAllEntries(language).map(({ term }) => term),
  );
}

function findNamesSharingWords(phrase: string, known: readonly string[]): readonly string[] {
  const words = extractCandidateNames(phrase).filter((word) => word.length >= (/\p{Script=Han}/u.test(word) ? 2 : 5));
  return words.flatMap((word) => known.filter((name) => name.includes(word)));
}

function memberOf(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}

const maxRelated = 2;

/** Adds the next best matches below an answer, because the best one may be the wrong one. */
function appendRelatedEntries(page: FaqPage, words: readonly Token[], language: Language): FaqPage {
  const { questions, misunderstandings, myths, terms } = page.data;
  const shown = new Set<string>([...questions, ...misunderstandings, ...myths, ...terms].map(({ id }) => id));
  const related: RelatedEntry[] = [];
  for (const entry of rankFaqEntries(words)) {
    const id = idOf(entry);
    if (related.length === maxRelated || shown.has(id)) continue;
    shown.add(id);
    related.push({ heading: headingOf(entry, language), command: `zk-elect rules ${id}` });
  }
  if (related.length === 0) return page;
  const blocks: Block[] = [
    { kind: "heading", text: rulesMessagesOf(language).otherMatches },
    ...related.map(({ heading, command }): Block => ({ kind: "entry", text: heading, note: command })),
  ];
  return { blocks: [...page.blocks, ...blocks], data: { ...page.data, related } };
}

function idOf(entry: FaqEntry): string {
  if ("terms" in entry) return entry.question ?? entry.terms[0] ?? "";
  if ("myth" in entry) return entry.myth;
  return "question" in entry ? entry.question : entry.misunderstanding;
}

function headingOf(entry: FaqEntry, language: Language): string {
  const id = idOf(entry);
  const find = <Item extends { readonly id: string }>(items: readonly Item[] = []) =>
    items.find((item) => item.id === id);
  const data = buildPageForEntry(entry, language)?.data;
  const claim = (find(data?.misunderstandings) ?? find(data?.myths))?.claim;
  if (claim !== undefined) return rulesMessagesOf(language).misconception(claim);
  return find(data?.questions)?.question ?? find(data?.terms)?.term ?? id;
}
