import { Chalk } from "chalk";
import { tableMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import type { Style } from "../../render/colour-width-and-language.ts";

export function plainStyle(language: Language = "en", width = 80, ascii = false): Style {
  return { messages: tableMessagesOf(language), width, ascii, chalk: new Chalk({ level: 0 }) };
}
