import type { Command } from "commander";
import { stepFlags } from "../../core/scenario/flags/parse-flags.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import type { Io } from "../../wiring/files/io.ts";
import { beginningFlags } from "../options/scenario-options.ts";
import { findOption } from "./normalize-argv.ts";

/** The user's command with `--then` before its first step. Options that may not follow `--then` move before it. */
export function formatContinuedCommand(argv: readonly string[], command: Command, io: Io): string {
  const before: string[] = [];
  const after: string[] = [];
  const words = [...argv];
  while (words.length > 0) {
    const [word = ""] = words;
    const option = findOption(word, command);
    const taken = words.splice(0, option?.required && !word.includes("=") ? 2 : 1);
    const isAmong = (names: readonly string[]) => names.includes(option?.name() ?? "");
    if (isAmong(["then"])) continue;
    const comesAfter = isAmong(stepFlags) || (after.length > 0 && !isAmong(beginningFlags));
    (comesAfter ? after : before).push(...taken);
  }
  return formatShellCommand([...before, "--then", ...after], io.isWindows);
}
