import { Chalk } from "chalk";
import type { Language } from "../../core/messages/languages.ts";
import { tableMessagesOf } from "../../core/messages/translations.ts";
import type { Style } from "../../core/render/style.ts";
import type { Io } from "../../wiring/io.ts";
import { programFor } from "../context.ts";
import { isStdout, type TraceOutputOptions } from "../options/output-options.ts";

const pipeWidth = 80;

export function resolveStyle(
  options: Pick<TraceOutputOptions, "ascii" | "color" | "output"> & { readonly format?: string },
  { io, language }: { readonly io: Io; readonly language: Language },
): Style {
  const stdout = isStdout(options.output);
  const terminal = io.stdout.isTTY && stdout;
  return {
    messages: tableMessagesOf(language),
    width: terminal ? toTextWidth(io.stdout.columns) : pipeWidth,
    ascii: options.ascii === true || (terminal && !supportsUnicode(io.env)),
    chalk: new Chalk({ level: colorLevel(options.color && stdout, terminal, io.env) }),
    program: programFor(options, { io }),
  };
}

export function toTextWidth(columns: number | undefined): number {
  return Math.max(columns ?? pipeWidth, 40);
}

/** Returns false for a dumb terminal, or if the locale is set and does not use UTF-8. */
function supportsUnicode(env: Io["env"]): boolean {
  const locale = env["LC_ALL"] || env["LC_CTYPE"] || env["LANG"];
  return env["TERM"] !== "dumb" && (!locale || /utf-?8/i.test(locale));
}

function colorLevel(wanted: boolean, terminal: boolean, env: Io["env"]): 0 | 1 {
  if (!wanted) return 0;
  const forced = env["FORCE_COLOR"];
  if (forced !== undefined) return forced === "0" || forced === "false" ? 0 : 1;
  if (env["NO_COLOR"]) return 0;
  return terminal && env["TERM"] !== "dumb" ? 1 : 0;
}
