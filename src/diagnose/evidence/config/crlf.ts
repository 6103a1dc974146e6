/**
 * Detects Windows line ends in a zoo.cfg. Java accepts them, but zkServer.sh reads the carriage return as part of each
 * value.
 */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/repeated-log-message.ts";
import type { Document } from "../document/document.ts";

/** `cat -A`, `cat -v`, `less` and vim show a carriage return as ^M. `cat -A` also ends each line with $. */
const shownReturn = /\^M\$?$/gm;
const shownEnd = /\$$/gm;

/** Restores the real content of a configuration that was printed with visible line ends. */
export function restoreLineEndings(text: string): string {
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const isShown = lines.length > 1 && lines.every((line) => /\$\r?$/.test(line));
  const restored = text.replace(shownReturn, "\r");
  return isShown ? restored.replace(shownEnd, "") : restored;
}

/** Returns the first setting that has a Windows line end. */
export function findCrlfLine(file: string, text: string): Evidence | undefined {
  const lines = text.split("\n");
  const at = lines.findIndex((line) => /^\s*[\w.-]+\s*=.*\r$/.test(line));
  return at < 0 ? undefined : evidenceAt(file, at, lines[at]);
}

/** Matches a folder in the output of `ls -l`. The second group is a carriage return at the end of its name. */
const folderRow = /^\s*d[rwxsStT-]{9}\S* .*\s'?([^\s'?]+?)'?(\?|\\r|\$'\\r'|\^M)?$/;

/** Finds the second data folder, ending with a carriage return, that zkServer.sh creates for its pid file. */
export function findCrlfFolders({ file, text }: Document): Evidence[] {
  // Not `document.lines`: a lone carriage return does not end a line here.
  const lines = text.split(/\r?\n/);
  const folders = lines.map((line) => folderRow.exec(line));
  const plain = new Set(folders.flatMap((found) => (found && found[2] === undefined ? [found[1]] : [])));
  return folders.flatMap((found, at) =>
    found?.[2] !== undefined && plain.has(found[1]) ? [evidenceAt(file, at, lines[at])] : [],
  );
}
