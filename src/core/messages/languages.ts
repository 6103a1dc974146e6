import { programInExamples } from "../text/shell-quote.ts";

/** A `NAME.<language>.ts` file. The build adds `traditional` to the simplified Chinese ones. */
interface MessageModule<Messages> {
  readonly messages: Messages;
  readonly traditional?: Messages;
}

interface LanguageEntry<Code> {
  /** Matches `--lang` or a locale such as `zh_CN` (without `.UTF-8`). If several entries match, the last one wins. */
  readonly called: RegExp;
  /** Gives the messages that this language lacks, converted to `script` if that is set. */
  readonly fallback?: Code;
  readonly script?: "traditional";
}

const languageTable = defineLanguages({
  en: { called: /^en([-_][a-z]{2})?$/i },
  "zh-CN": { called: /^zh([-_]Hans)?([-_](CN|SG|TW|HK|MO))?$/i, fallback: "en" },
  "zh-TW": { called: /^zh([-_]Hant([-_]\w+)?|[-_](TW|HK|MO))$/i, fallback: "zh-CN", script: "traditional" },
});

/** The code of a supported language, such as "en" or "zh-CN" (a BCP 47 tag). */
export type Language = keyof typeof languageTable;

export const languages = Object.keys(languageTable) as readonly Language[];

function defineLanguages<Code extends string>(all: Readonly<Record<Code, LanguageEntry<NoInfer<Code>>>>) {
  return all;
}

export function parseLanguageName(name: string): Language | undefined {
  return languages.findLast((language) => languageTable[language].called.test(name));
}

/** Returns the language of a POSIX locale such as `zh_TW.UTF-8`, or English if it is not supported. */
export function languageOfLocale(locale: string): Language {
  const [name = ""] = locale.split(/[.@]/);
  const [withoutRegion = ""] = name.split(/[-_]/);
  return parseLanguageName(name) ?? parseLanguageName(withoutRegion) ?? "en";
}

type MessageModules<Messages> = { readonly en: MessageModule<Messages> } & {
  readonly [Code in Language]?: MessageModule<Messages>;
};

/** The lookup returns a language's messages, or those of its fallback if there is no translation. */
export function createMessageLookup<Messages>(modules: MessageModules<Messages>): (language: Language) => Messages {
  return (language) => resolveMessages(language, (code) => modules[code], modules.en);
}

/** For messages that suggest a command. They begin it with `program`, so that it keeps a typed `--lang`. */
export function createLookupWithProgram<Messages>(
  modules: MessageModules<(program: string) => Messages>,
): (language: Language, program?: string) => Messages {
  const lookUp = createMessageLookup(modules);
  return (language, program) => lookUp(language)(programInExamples(program));
}

function resolveMessages<Messages>(
  language: Language,
  moduleOf: (code: Language) => MessageModule<Messages> | undefined,
  english: MessageModule<Messages>,
): Messages {
  const { fallback, script } = languageTable[language];
  const own = moduleOf(language);
  if (own) return own.messages;
  if (fallback === undefined) return english.messages;
  return (script && moduleOf(fallback)?.[script]) ?? resolveMessages(fallback, moduleOf, english);
}
