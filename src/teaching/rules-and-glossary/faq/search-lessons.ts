import { type Language, languages } from "../../../core/messages/languages.ts";
import { getLesson, lessonIds } from "../../learn/lessons.ts";
import type { ScreenId } from "../../learn/screens.ts";
import { lessonMessagesOf, screenMessagesOf } from "../../translations.ts";
import { listKeywords, type Token } from "./tokenize.ts";

export interface LessonMatch {
  /** From 1. */
  readonly lesson: number;
  readonly screen: ScreenId;
}

/** Words with only these meanings make a question, but are not its topic. */
export const framingMeanings = "filler what how why when who and needs handles differ purpose acts".split(" ");

/** The share of the topic that a screen must contain. Rare words count for more. */
const minCoverage = 0.75;

/** The screen that says most about a topic or a question, which may be in any language. The earlier one wins a tie. */
export function searchLessons(words: readonly Token[]): LessonMatch | undefined {
  const screens = languages.flatMap(indexScreens);
  const weigh = (keyword: string) => {
    const count = screens.filter(({ fields }) => fields.some((field) => field.includes(keyword))).length;
    return { keyword, rarity: Math.log(screens.length / (count + 1)) };
  };
  const topic = listTopicKeywords(words).map(weigh);
  const needed = minCoverage * sum(topic.map(({ rarity }) => rarity));
  const candidates = screens.flatMap(({ match, fields }) => {
    const found = topic.filter(({ keyword }) => fields.some((field) => field.includes(keyword)));
    if (found.length === 0 || sum(found.map(({ rarity }) => rarity)) < needed) return [];
    const scores = found.flatMap(({ keyword, rarity }) => fields.map((field) => rarity * rateMentions(keyword, field)));
    return { match, score: sum(scores) };
  });
  return candidates.toSorted((a, b) => b.score - a.score)[0]?.match;
}

/** The number of the lesson whose id, title or listed topic is the whole phrase, or else what the phrase asks about. */
export function findLessonByName(phrase: string, words: readonly Token[]): number | undefined {
  const names = languages.flatMap((language) => {
    const { titles, topics } = lessonMessagesOf(language);
    const topicsById: Partial<typeof titles> = topics;
    return lessonIds.flatMap((id, index) =>
      [id, titles[id], ...(topicsById[id]?.split(",") ?? [])].map((name) => ({ name, lesson: index + 1 })),
    );
  });
  const find = (keywords: string[]) => names.find(({ name }) => listKeywords(name).join() === keywords.join())?.lesson;
  return find(listKeywords(phrase)) ?? findLessonByTitle(phrase) ?? find(listTopicKeywords(words));
}

/** The number of the only lesson whose title has every word of the phrase. */
function findLessonByTitle(phrase: string): number | undefined {
  const isMatch = (title: string) => listKeywords(phrase).every((keyword) => listKeywords(title).includes(keyword));
  const [id, other] = lessonIds.filter((id) => languages.some((code) => isMatch(lessonMessagesOf(code).titles[id])));
  return id && !other ? lessonIds.indexOf(id) + 1 : undefined;
}

function listTopicKeywords(words: readonly Token[]): string[] {
  const texts = words.map(({ text, meanings }) => {
    // An unknown Chinese word arrives as single characters, which must stay together.
    if (meanings.size === 0) return text.replace(/\w+/, " $& ");
    return [...meanings].every((meaning) => framingMeanings.includes(meaning)) ? " " : ` ${text} `;
  });
  return [...new Set(listKeywords(texts.join("")))];
}

function indexScreens(language: Language) {
  const { titles } = lessonMessagesOf(language);
  return lessonIds.flatMap((id, index) =>
    getLesson(id).screens.map((screen) => {
      const { title, paragraphs } = screenMessagesOf(language)[screen];
      const fields = [id, titles[id], `${screen} ${title}`, paragraphs.join(" ")].map(listKeywords);
      return { match: { lesson: index + 1, screen }, fields };
    }),
  );
}

/** Below 1, so that a word in the title and the text beats any number of mentions in the text alone. */
function rateMentions(keyword: string, field: readonly string[]): number {
  const count = field.filter((word) => word === keyword).length;
  return count / (count + 1);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
