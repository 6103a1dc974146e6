import { createLookupWithProgram, createMessageLookup } from "../core/messages/languages.ts";
import * as notesEn from "./terminal/notes.en.ts";
import * as notesZh from "./terminal/notes.zh-CN.ts";
import * as promptsEn from "./terminal/prompts.en.ts";
import * as promptsZh from "./terminal/prompts.zh-CN.ts";
import * as helpEn from "./usage/help.en.ts";
import * as helpZh from "./usage/help.zh-CN.ts";
import * as topicsEn from "./usage/help-topics.en.ts";
import * as topicsZh from "./usage/help-topics.zh-CN.ts";

export const helpMessagesOf = createMessageLookup<helpEn.HelpMessages>({ en: helpEn, "zh-CN": helpZh });
export const helpTopicsOf = createMessageLookup({ en: topicsEn, "zh-CN": topicsZh });
export const promptMessagesOf = createMessageLookup({ en: promptsEn, "zh-CN": promptsZh });
export const noticeMessagesOf = createLookupWithProgram({ en: notesEn, "zh-CN": notesZh });
