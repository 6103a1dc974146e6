import type { Document } from "../pasted-text/split-into-lines.ts";
import type { DataFile } from "./data-files.ts";
import { parseDataFileName } from "./data-files.ts";

/** Capture the size and name of a file in `ls -l` or `dir`. */
const rows: readonly RegExp[] = [
  /^-[rwxsStT-]{9}\S?\s+\d+\s+\S+\s+\S+\s+(\d+)\s.*\s(\S+)$/,
  /^\d[\d/.-]+\s+\d+:\d\d(?:\s?[AP]M)?\s+(\d[\d,.]*)\s+(\S+)$/i,
];

/** A full disk can leave the newest transaction log empty, and the server's error does not name the file. */
export function findEmptyTransactionLogs(document: Document): DataFile[] {
  if (!/\bversion-2\b|\bsnapshot\.[\da-f]/.test(document.text)) return [];
  const found: DataFile[] = [];
  let newest: DataFile | undefined;
  for (const [at, line] of [...document.lines, ""].entries()) {
    const [, size, name = ""] = rows.flatMap((row) => [row.exec(line.trim()) ?? []]).find(([all]) => all) ?? [];
    if (size === undefined) {
      if (newest?.isEmpty) found.push(newest);
      newest = undefined;
      continue;
    }
    const data = parseDataFileName(name, true);
    if (data?.which !== "log" || (newest && newest.zxid > data.zxid)) continue;
    const evidence = document.evidenceAt(at);
    newest = { ...data, isEmpty: size === "0", evidence };
  }
  return found;
}
