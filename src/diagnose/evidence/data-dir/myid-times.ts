/** When myid files were written, as a terminal shows it. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

/** Rows of `ls -l` and answers of `stat` that tell when a myid file was written. */
export function readMyidTimes(document: Document): Evidence[] {
  let isOfMyid = false;
  return document.lines.flatMap((line, at): Evidence[] => {
    if (/^\s*File: /.test(line)) isOfMyid = /\bmyid\b/.test(line);
    const isRow = /^-[rwxsStT-]{9}.*\bmyid$/.test(line.trim());
    if (!isRow && !(isOfMyid && /^Modify: /.test(line))) return [];
    return [document.evidenceAt(at)];
  });
}
