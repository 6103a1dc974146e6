/** Java accepts Windows line ends, but zkServer.sh reads the carriage return as part of each value. */

import type { Evidence } from "../model/finding.ts";
import { evidenceAt } from "../model/occurrence.ts";
import type { Document } from "./pasted-text/document.ts";

/** As `cat -A`, `cat -v`, `less` and vim display it. */
const visibleCarriageReturn = /\^M\$?$/gm;
const visibleLineEnd = /\$$/gm;

/** Undoes the `^M` and `$` that tools such as `cat -A` print. */
export function restoreLineEndings(text: string): string {
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const isShown = lines.length > 1 && lines.every((line) => /\$\r?$/.test(line));
  const restored = text.replace(visibleCarriageReturn, "\r");
  return isShown ? restored.replace(visibleLineEnd, "") : restored;
}

export function findCrlfLine(file: string, text: string): Evidence | undefined {
  const lines = text.split("\n");
  const at = lines.findIndex((line) => /^\s*[\w.-]+\s*=.*\r$/.test(line));
  return at < 0 ? undefined : evidenceAt(file, at, lines[at]);
}

/** Captures the name of a folder in `ls -l`, and a trailing carriage return. */
const folderRow = /^\s*d[rwxsStT-]{9}\S* .*\s'?([^\s'?]+?)'?(\?|\\r|\$'\\r'|\^M)?$/;

/** If zoo.cfg has Windows line ends, zkServer.sh creates a folder with a carriage return next to the real dataDir. */
export function findCrlfFolders({ file, text }: Document): Evidence[] {
  // `document.lines` would also split at the carriage return that is to be found.
  const lines = text.split(/\r?\n/);
  const folders = lines.map((line) => folderRow.exec(line));
  const plain = new Set(folders.flatMap((found) => (found && found[2] === undefined ? [found[1]] : [])));
  return folders.flatMap((found, at) =>
    found?.[2] !== undefined && plain.has(found[1]) ? [evidenceAt(file, at, lines[at])] : [],
  );
}
