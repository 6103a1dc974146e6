import { plainStyle } from "../app/run/default-output-style.ts";
import { InputError } from "../errors/input-error.ts";
import { quote } from "../errors/quote-value.ts";
import { languages, parseLanguageName } from "../messages/languages.ts";
import type { Style } from "../render/style.ts";
import type { TextOptions } from "./validate-options.ts";

export function createStyle({ language, width, ascii }: TextOptions): Style {
  const parsedLanguage = language === undefined ? undefined : parseLanguageName(String(language));
  if (language !== undefined && !parsedLanguage) {
    throw new InputError([{ path: "language", fault: ["unknownOf", "language", quote(String(language)), languages] }]);
  }
  return plainStyle(parsedLanguage, width, ascii);
}
