/**
 * Detects Windows line ends in a zoo.cfg. Java accepts them, but zkServer.sh reads the carriage return as part of each
 * value.
 */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

/** Matches a carriage return as `cat -A`, `cat -v`, `less` and vim display it: ^M, with a final $ for `cat -A`. */
const visibleCarriageReturn = /\^M\$?$/gm;
const visibleLineEnd = /\$$/gm;

/**
 * Removes the line end markers that tools such as `cat -A` print. `^M` becomes a carriage return again, and a final `$`
 * is removed.
 */
export function restoreLineEndings(text: string): string {
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const isShown = lines.length > 1 && lines.every((line) => /\$\r?$/.test(line));
  const restored = text.replace(visibleCarriageReturn, "\r");
  return isShown ? restored.replace(visibleLineEnd, "") : restored;
}

/** Returns the first setting that has a Windows line end. */
export function findCrlfLine(file: string, text: string): Evidence | undefined {
  const lines = text.split("\n");
  const at = lines.findIndex((line) => /^\s*[\w.-]+\s*=.*\r$/.test(line));
  return at < 0 ? undefined : evidenceAt(file, at, lines[at]);
}

/** Matches a folder in `ls -l` output. Group 1 is its name. Group 2 is a trailing carriage return, if there is one. */
const folderRow = /^\s*d[rwxsStT-]{9}\S* .*\s'?([^\s'?]+?)'?(\?|\\r|\$'\\r'|\^M)?$/;

/**
 * Finds folders in `ls -l` output whose name ends with a carriage return. If zoo.cfg has Windows line ends, zkServer.sh
 * creates such a folder next to the real dataDir.
 */
export function findCrlfFolders({ file, text }: Document): Evidence[] {
  // Do not use `document.lines`: it also splits at a lone carriage return, which is the character to find here.
  const lines = text.split(/\r?\n/);
  const folders = lines.map((line) => folderRow.exec(line));
  const plain = new Set(folders.flatMap((found) => (found && found[2] === undefined ? [found[1]] : [])));
  return folders.flatMap((found, at) =>
    found?.[2] !== undefined && plain.has(found[1]) ? [evidenceAt(file, at, lines[at])] : [],
  );
}
