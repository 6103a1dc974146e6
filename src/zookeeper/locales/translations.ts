import { createMessageLookup, type Language } from "../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** Returns the user-facing texts about ZooKeeper, such as explanations and lessons, in one language. */
const textsOf = createMessageLookup({ en, "zh-CN": zhCN });

export const faqMessagesOf = (language: Language) => textsOf(language).asked;
export const quorumAnswerMessagesOf = (language: Language) => textsOf(language).counted;
export const explainMessagesOf = (language: Language) => textsOf(language).explain;
export const animationMessagesOf = (language: Language) => textsOf(language).animation;
export const checkMessagesOf = (language: Language) => textsOf(language).check;
export const lessonMessagesOf = (language: Language) => textsOf(language).lessons;
export const mythMessagesOf = (language: Language) => textsOf(language).myths;
export const phaseMessagesOf = (language: Language) => textsOf(language).phases;
export const quizMessagesOf = (language: Language) => textsOf(language).quiz;
export const rulesMessagesOf = (language: Language) => textsOf(language).rules;
export const sourceTourMessagesOf = (language: Language) => textsOf(language).source;
export const shortExplanationMessagesOf = (language: Language) => textsOf(language).short;
export const glossaryMessagesOf = (language: Language) => textsOf(language).terms;
export const whatIfMessagesOf = (language: Language) => textsOf(language).whatIf;
