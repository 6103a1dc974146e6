/** Line ends of Windows in a zoo.cfg: Java takes them, and zkServer.sh reads them as a part of each value. */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { Document } from "../document/document.ts";

/** How `cat -A`, `cat -v`, `less` and vim show a CR, and `cat -A` the end of each line. */
const shownReturn = /\^M\$?$/gm;
const shownEnd = /\$$/gm;

/** A configuration as it is, where a command has shown the ends of its lines. */
export function restoreLineEndings(text: string): string {
  const lines = text.split("\n").filter((line) => /\S/.test(line));
  const isShown = lines.length > 1 && lines.every((line) => /\$\r?$/.test(line));
  const returned = text.replace(shownReturn, "\r");
  return isShown ? returned.replace(shownEnd, "") : returned;
}

/** The first setting whose line ends as on Windows. */
export function findCrlfLine(file: string, text: string): Evidence | undefined {
  const lines = text.split("\n");
  const at = lines.findIndex((line) => /^\s*[\w.-]+\s*=.*\r$/.test(line));
  return at < 0 ? undefined : evidenceAt(file, at, lines[at]);
}

/** A folder in the answer of `ls -l` beside one of the same name without the CR at its end. */
const listed = /^\s*d[rwxsStT-]{9}\S* .*\s'?([^\s'?]+?)'?(\?|\\r|\$'\\r'|\^M)?$/;

/** What zkServer.sh makes of such a zoo.cfg: a second folder for the file with its process id. */
export function findCrlfFolders({ file, text }: Document): Evidence[] {
  // Not `document.lines`: a lone carriage return does not end a line here.
  const lines = text.split(/\r?\n/);
  const folders = lines.map((line) => listed.exec(line));
  const plain = new Set(folders.flatMap((found) => (found && found[2] === undefined ? [found[1]] : [])));
  return folders.flatMap((found, at) =>
    found?.[2] !== undefined && plain.has(found[1]) ? [evidenceAt(file, at, lines[at])] : [],
  );
}
