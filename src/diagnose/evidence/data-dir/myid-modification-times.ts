import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

/** Reads `ls -l` and `stat`. */
export function readMyidTimes(document: Document): Evidence[] {
  let isOfMyid = false;
  return document.lines.flatMap((line, at): Evidence[] => {
    if (/^\s*File: /.test(line)) isOfMyid = /\bmyid\b/.test(line);
    const isRow = /^-[rwxsStT-]{9}.*\bmyid$/.test(line.trim());
    if (!isRow && !(isOfMyid && /^Modify: /.test(line))) return [];
    return [document.evidenceAt(at)];
  });
}
