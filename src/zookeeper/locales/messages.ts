import { type Language, spoken } from "../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** What ZooKeeper says about itself. */
const textsOf = spoken({ en, "zh-CN": zhCN });

export const askedTextsOf = (language: Language) => textsOf(language).asked;
export const countedTextsOf = (language: Language) => textsOf(language).counted;
export const explainMessagesOf = (language: Language) => textsOf(language).explain;
export const filmWordsOf = (language: Language) => textsOf(language).film;
export const lessonsTextsOf = (language: Language) => textsOf(language).lessons;
export const mythsTextsOf = (language: Language) => textsOf(language).myths;
export const phaseMessagesOf = (language: Language) => textsOf(language).phases;
export const quizWordsOf = (language: Language) => textsOf(language).quiz;
export const rulesTextsOf = (language: Language) => textsOf(language).rules;
export const sourceTextsOf = (language: Language) => textsOf(language).source;
export const storyWordsOf = (language: Language) => textsOf(language).short;
export const termsTextsOf = (language: Language) => textsOf(language).terms;
export const whatIfMessagesOf = (language: Language) => textsOf(language).whatIf;
