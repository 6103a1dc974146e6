/** A suggested command is the user's command with one repair. */

import type { Command, Option } from "commander";
import { stepFlags } from "../../core/scenario/flags/parse-flags.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import type { Io } from "../../wiring/io.ts";
import { beginningFlags } from "../options/scenario-options.ts";
import { findOption } from "./normalize-argv.ts";

/** Names the program as it was started, and quotes for the user's system. */
export function formatCommand(words: readonly string[], io: Io): string {
  return formatShellCommand(words, io.isWindows, io.program);
}

/** An option with its value, or any other word alone. */
interface Part {
  readonly option: Option | undefined;
  readonly words: readonly string[];
}

function splitParts(argv: readonly string[], command: Command): Part[] {
  const parts: Part[] = [];
  const words = [...argv];
  while (words.length > 0) {
    const [word = ""] = words;
    const option = findOption(word, command);
    parts.push({ option, words: words.splice(0, option?.required && !word.includes("=") ? 2 : 1) });
  }
  return parts;
}

/** Puts `--then` before the first step. Options that may not follow `--then` move before it. */
export function formatContinuedCommand(argv: readonly string[], command: Command, io: Io): string {
  const before: string[] = [];
  const after: string[] = [];
  for (const { option, words } of splitParts(argv, command)) {
    const isAmong = (names: readonly string[]) => names.includes(option?.name() ?? "");
    if (isAmong(["then"])) continue;
    const comesAfter = isAmong(stepFlags) || (after.length > 0 && !isAmong(beginningFlags));
    (comesAfter ? after : before).push(...words);
  }
  return formatCommand([...before, "--then", ...after], io);
}

/** Keeps unknown options, so that they get their own hint. Without them, the command would answer another question. */
export function dropInputs(args: readonly string[], command: Command, isInput: (word: string) => boolean): string[] {
  return splitParts(args, command).flatMap(({ option, words }) => (!option && words.some(isInput) ? [] : words));
}

/** Also drops a format that is given as an option, such as `--csv`, if `names` has "format". */
export function dropOptions(args: readonly string[], command: Command, names: readonly string[]): string[] {
  const formats = findOption("--format", command)?.argChoices ?? [];
  return splitParts(args, command).flatMap(({ option, words }) => {
    const isFormat = formats.some((format) => words[0] === `--${format}`);
    const name = option?.name() ?? (isFormat ? "format" : "");
    return names.includes(name) ? [] : words;
  });
}

/** The words of the options in `argv`, without those that the command `to` would refuse. */
export function listOptionsFor(to: Command, argv: readonly string[], from: Command): string[] {
  const formats = findOption("--format", to)?.argChoices ?? [];
  return splitParts(argv, from).flatMap(({ words }) => {
    const [name = "", value] = words.flatMap((word, at) => (at === 0 ? word.split("=") : word));
    const option = findOption(name, to);
    if (!option) return formats.some((format) => name === `--${format}`) ? words : [];
    const refusesValue = value !== undefined && option.name() === "format" && !formats.includes(value);
    return option.hidden || refusesValue ? [] : words;
  });
}
