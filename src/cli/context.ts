import type { Io } from "../app/files/io.ts";
import type { Context } from "../app/input/caller.ts";
import type { Language } from "../messages/languages.ts";
import { resolveLanguage } from "./options/language-option.ts";
import { trackFreeRows } from "./terminal/free-rows.ts";
import { formatNotice } from "./terminal/print-warnings.ts";
export interface CommandContext extends Context {
  /** The language from `--lang`, or else from the environment. */
  readonly language: Language;
  /** Returns how many more rows fit on the terminal below what the command has printed. */
  freeRows(): number;
}

export function createContext(untracked: Io, lang: Language | undefined): CommandContext {
  const { io, freeRows } = trackFreeRows(untracked);
  const language = resolveLanguage(lang, io.env);
  return {
    io,
    language,
    freeRows,
    notify: (notice) => io.notes.write(`zk-elect: ${formatNotice(notice, language)}\n`),
  };
}
