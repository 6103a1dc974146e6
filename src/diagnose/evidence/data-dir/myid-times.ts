/** When myid files were written, as a terminal shows it. */
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";

/** Rows of `ls -l` and answers of `stat` that tell when a myid file was written. */
export function readMyidTimes(file: string, text: string): Evidence[] {
  const lines = text.split(/\r\n|\r|\n/);
  let isOfMyid = false;
  return lines.flatMap((line, at): Evidence[] => {
    if (/^\s*File: /.test(line)) isOfMyid = /\bmyid\b/.test(line);
    const isRow = /^-[rwxsStT-]{9}.*\bmyid$/.test(line.trim());
    if (!isRow && !(isOfMyid && /^Modify: /.test(line))) return [];
    return [evidenceAt(file, at, line)];
  });
}
