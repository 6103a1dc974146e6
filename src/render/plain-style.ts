import { Chalk } from "chalk";
import type { Language } from "../messages/languages.ts";
import { tableMessagesOf } from "../messages/translations.ts";
import type { Style } from "./style.ts";

export function plainStyle(language: Language = "en", width = 80, ascii = false): Style {
  return { messages: tableMessagesOf(language), width, ascii, chalk: new Chalk({ level: 0 }) };
}
