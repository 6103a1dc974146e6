import { Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote.ts";
import { type Language, languageOfLocale, languages, parseLanguageName } from "../../locales/languages.ts";

/** Countries and languages, as they are typed; a locale has none of them. */
const otherNames: Readonly<Record<string, string>> = {
  ...{ cn: "zh-CN", chinese: "zh-CN", 中文: "zh-CN", 简体: "zh-CN", 简体中文: "zh-CN", tw: "zh-TW", hk: "zh-TW" },
  ...{ 繁體: "zh-TW", 繁體中文: "zh-TW", 正體中文: "zh-TW", english: "en", 英文: "en" },
};

/** `--lang`, for every command: each can print words, if only to say what is wrong. */
export function langOption(): Option {
  return new Option("--lang <language>").choices(languages).argParser((text: string) => {
    // Or as a locale has it: zh_CN.UTF-8.
    const language = parseLanguageName(withoutCharset(text));
    if (language) return language;
    // Two letters are near to any other two: then all languages are named, not the nearest.
    const isShort = text.length <= 2;
    const fault: ErrorCode = isShort
      ? ["unknownOf", "language", quote(text), languages]
      : unknownNameErrorCode("language", text, languages);
    throw new InputError([{ path: "--lang", fault }]);
  });
}

/** The language that was asked for, else that of the environment, where ZK_ELECT_LANG goes before the locale. */
export function resolveLanguage(lang: Language | undefined, env: Io["env"]): Language {
  return lang ?? languageOfLocale(env["ZK_ELECT_LANG"] || env["LC_ALL"] || env["LC_MESSAGES"] || env["LANG"] || "");
}

/** The same for arguments that may be wrong, in any way: what they say of `--lang` as far as it can be understood. */
export function languageFromArgv(argv: readonly string[], env: Io["env"]): Language {
  const end = argv.indexOf("--");
  const options = end === -1 ? argv : argv.slice(0, end);
  const asked = options.flatMap((word, at) => {
    if (word === "--lang") return options[at + 1] ?? [];
    return word.startsWith("--lang=") ? word.slice("--lang=".length) : [];
  });
  return resolveLanguage(parseLanguageName(withoutCharset(asked.at(-1) ?? "")), env);
}

/** As the languages are called: `zh_CN` for `zh_CN.UTF-8`, `zh-CN` for `cn`. */
function withoutCharset(text: string): string {
  const name = text.replace(/[.@].*/s, "");
  return otherNames[name.toLowerCase()] ?? name;
}
