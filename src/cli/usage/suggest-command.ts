import { CommanderError } from "commander";
import type { Io } from "../../app/files/io.ts";
import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import { resolveStyle } from "../options/output-options.ts";
import { addSuggestion } from "./suggest-option.ts";

export async function addCommandSuggestion(error: unknown, argv: readonly string[], io: Io): Promise<unknown> {
  const end = argv.findIndex((word) => word.startsWith("-"));
  const words = end === -1 ? argv : argv.slice(0, end);
  const withSuggestion = addSuggestion(error, argv, io);
  const isUnknown = error instanceof CommanderError && error.code === "commander.unknownCommand";
  // Treat one or two unknown words as a mistyped command if a similar command exists. More words are probably a
  // question.
  if (!isUnknown || (withSuggestion !== error && words.length < 3)) return withSuggestion;
  const command = await findCommandFor(words, io);
  if (!command) return withSuggestion;
  return new InputError([{ fault: ["questionAsCommand", quote(words.join(" ")), formatShellCommand(command)] }]);
}

async function findCommandFor(words: readonly string[], io: Io): Promise<string[] | undefined> {
  if (words.length === 0) return undefined;
  const text = words.join(" ");
  const { parseProtocolNames } = await import("../../app/protocols/protocol-names.ts");
  if (words.length > 1 && parseProtocolNames(words)) return ["compare", ...words];
  const { loadDescription } = await import("../../app/input/load-scenario.ts");
  if (await succeeds(() => loadDescription(text, io))) return ["simulate", text];
  const { formatRules } = await import("../../app/teaching/render-election-rules.ts");
  const isAnswered = await succeeds(() =>
    formatRules({ term: text }, "json", "en", () => resolveStyle({ color: false }, { io, language: "en" })),
  );
  return isAnswered ? ["rules", text] : undefined;
}

async function succeeds(attempt: () => unknown): Promise<boolean> {
  try {
    await attempt();
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
