import { InputError } from "../core/errors/input-error.ts";
import { quote } from "../core/errors/quote-value.ts";
import { languages, parseLanguageName } from "../core/messages/languages.ts";
import type { Style } from "../core/render/style.ts";
import { plainStyle } from "../core/render/style.ts";
import type { TextOptions } from "./options.ts";

// Not in options.ts, because the declarations of that file ship, and must not name chalk.
export function createStyle({ language, width, ascii }: TextOptions): Style {
  const parsedLanguage = language === undefined ? undefined : parseLanguageName(String(language));
  if (language !== undefined && !parsedLanguage) {
    throw new InputError([{ path: "language", fault: ["unknownOf", "language", quote(String(language)), languages] }]);
  }
  return plainStyle(parsedLanguage, width, ascii);
}
