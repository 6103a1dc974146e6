/** Functions that return one group of messages, such as the help or the errors, in a given language. */
import type { TableCatalog } from "./en/vote-tables.ts";
import { type Language, sharedMessagesOf } from "./languages.ts";

export const electionTableMessagesOf = (language: Language) => sharedMessagesOf(language).electionTable;
export const compareMessagesOf = (language: Language) => sharedMessagesOf(language).compare;
export const explanationMessagesOf = (language: Language) => sharedMessagesOf(language).explanation;
export const helpMessagesOf = (language: Language) => sharedMessagesOf(language).help;
export const noticeMessagesOf = (language: Language) => sharedMessagesOf(language).hints;
export const logMessagesOf = (language: Language) => sharedMessagesOf(language).logs;
export const pageMessagesOf = (language: Language) => sharedMessagesOf(language).page;
export const errorMessagesOf = (language: Language) => sharedMessagesOf(language).problems;
export const protocolElectionTableMessagesOf = (language: Language) => sharedMessagesOf(language).protocolElectionTable;
export const protocolMessagesOf = (language: Language) => sharedMessagesOf(language).protocol;
export const helpTopicsOf = (language: Language) => sharedMessagesOf(language).topics;

/** The texts used in tables, in one language. */
export interface TableMessages extends TableCatalog {
  readonly language: Language;
}

export function tableMessagesOf(language: Language): TableMessages {
  return { ...sharedMessagesOf(language).tables, language };
}
