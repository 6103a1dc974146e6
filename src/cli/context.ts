import type { Command } from "commander";
import type { Language } from "../core/messages/languages.ts";
import { heightOf } from "../core/render/text-width.ts";
import type { Context } from "../wiring/input/caller.ts";
import type { Io } from "../wiring/io.ts";
import { resolveLanguage } from "./options/language-option.ts";
import { formatNotice } from "./terminal/print-warnings.ts";

/** A command parses options, calls `wiring/` or a wing, prints, and returns an exit code. */
export interface CommandDefinition<Argument, Options> {
  define(): Command;
  /** Chooses the format if none was given, for a command whose default depends on its input and output. */
  defaultFormat?(argument: Argument, options: Options, context: CommandContext): string;
  /** Throws an InputError for bad input. */
  run(argument: Argument, options: Options, context: CommandContext, command: Command): Promise<number>;
}

export interface CommandContext extends Context {
  /** The language from `--lang`, or else from the environment. */
  readonly language: Language;
  /** Returns how many more rows fit on the terminal below what the command has printed. */
  freeRows(): number;
}

/** @param continued the user's command with `--then` before its steps, which a note may suggest */
export function createContext(untracked: Io, lang: Language | undefined, continued?: string): CommandContext {
  const { io, freeRows } = trackFreeRows(untracked);
  const language = resolveLanguage(lang, io.env);
  let isExample = false;
  const notify: Context["notify"] = (notice) => {
    isExample ||= notice.kind === "steps-on-example";
    // The note on the example has said this.
    if (isExample && notice.kind === "replaced-steps") return;
    io.notes.write(`zk-elect: ${formatNotice(notice, language, io.program, continued)}\n`);
  };
  return { io, language, freeRows, notify };
}

/** The shell's next prompt. That of cmd.exe, like many others, takes two rows. */
const promptHeight = 2;

/**
 * Wraps an `Io` to count what it prints on a terminal. `freeRows` returns how many more rows can be printed before the
 * first one scrolls out of sight.
 */
function trackFreeRows(io: Io): { readonly io: Io; freeRows(): number } {
  const { stdout, notes } = io;
  const { rows, columns, page } = stdout;
  if (rows === undefined) return { io, freeRows: () => Number.POSITIVE_INFINITY };
  let free = rows - promptHeight;
  const counted =
    <T>(print: (text: string) => T) =>
    (text: string) => {
      if (free > 0) free -= heightOf(text.split("\n", rows).join("\n"), columns);
      return print(text);
    };
  return {
    io: {
      ...io,
      stdout: { ...stdout, write: counted(stdout.write), ...(page && { page: counted(page) }) },
      notes: notes.isTTY ? { ...notes, write: counted(notes.write) } : notes,
    },
    freeRows: () => free,
  };
}

/** How the output's commands begin. Markdown and pages are for other people, who may start the program in another way. */
export function programFor({ format }: { readonly format?: string }, { io }: { readonly io: Io }): string {
  return format === "markdown" || format === "html" ? "zk-elect" : io.program;
}
