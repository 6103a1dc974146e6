/**
 * The languages there are, a line each. To add one, add its folder and its line here; nothing else names languages.
 * Where a protocol has no words in a language, it speaks what that falls back to.
 */
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** A module with the texts of a language; one of simplified Chinese has them in traditional characters, too. */
interface Spoken<Texts> {
  readonly texts: Texts;
  readonly traditional?: Texts;
}

interface Line<Code> {
  /** What `--lang` and POSIX locales call it, these without what follows a dot or an @. The last line that fits counts. */
  readonly called: RegExp;
  /** Absent: its texts are those that it falls back to, in its script. */
  readonly texts?: Spoken<en.SharedMessages>;
  readonly fallback?: Code;
  readonly script?: "traditional";
}

const languageLines = lines({
  en: { called: /^en([-_][a-z]{2})?$/i, texts: en },
  "zh-CN": { called: /^zh([-_]Hans)?([-_](CN|SG|TW|HK|MO))?$/i, texts: zhCN, fallback: "en" },
  "zh-TW": { called: /^zh([-_]Hant([-_]\w+)?|[-_](TW|HK|MO))$/i, fallback: "zh-CN", script: "traditional" },
});

/** The languages there are, by their BCP 47 names. */
export type Language = keyof typeof languageLines;

export const languages = Object.keys(languageLines) as readonly Language[];

function lines<Code extends string>(all: Readonly<Record<Code, Line<NoInfer<Code>>>>) {
  return all;
}

/** The language that is called so: `zh` and `zh_CN` are zh-CN. */
export function parseLanguageName(name: string): Language | undefined {
  return languages.findLast((language) => languageLines[language].called.test(name));
}

/** The language of a POSIX locale, such as `zh_TW.UTF-8`; English for one that is not known. */
export function languageOfLocale(locale: string): Language {
  const [name = ""] = locale.split(/[.@]/);
  const [withoutRegion = ""] = name.split(/[-_]/);
  return parseLanguageName(name) ?? parseLanguageName(withoutRegion) ?? "en";
}

/** The texts that all protocols share. */
export function sharedMessagesOf(language: Language): en.SharedMessages {
  return speak(language, (code) => languageLines[code].texts, en);
}

/**
 * The words of one protocol.
 *
 * @param words by language: a module each, and English at least
 */
export function createMessageLookup<Texts>(
  words: { readonly en: Spoken<Texts> } & { readonly [Code in Language]?: Spoken<Texts> },
): (language: Language) => Texts {
  return (language) => speak(language, (code) => words[code], words.en);
}

function speak<Texts>(
  language: Language,
  wordsIn: (code: Language) => Spoken<Texts> | undefined,
  english: Spoken<Texts>,
): Texts {
  const { fallback, script } = languageLines[language];
  const own = wordsIn(language);
  if (own) return own.texts;
  if (fallback === undefined) return english.texts;
  return (script && wordsIn(fallback)?.[script]) ?? speak(fallback, wordsIn, english);
}
