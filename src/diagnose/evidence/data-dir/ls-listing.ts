/** Transaction logs without a byte, as a full disk leaves them: lists of files show which, and the server only that there is one. */

import type { Facts } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";
import type { DataFile } from "./data-files.ts";
import { parseDataFileName } from "./data-files.ts";

/** Rows of `ls -l` and `dir`. The groups are the size and the name. */
const rows: readonly RegExp[] = [
  /^-[rwxsStT-]{9}\S?\s+\d+\s+\S+\s+\S+\s+(\d+)\s.*\s(\S+)$/,
  /^\d[\d/.-]+\s+\d+:\d\d(?:\s?[AP]M)?\s+(\d[\d,.]*)\s+(\S+)$/i,
];

/** Returns the newest transaction log of each listing, if that log is empty. */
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

/** What a server says of its data, and the empty log that it is: one finding. */
export function withEmptyLogs(findings: readonly Finding[], { dataFiles }: Facts): Finding[] {
  const isOfLog = (one: Finding) => one.kind === "database" && one.problem === "cut-short" && one.first !== null;
  const told = findings.filter(isOfLog);
  const shown = findings.filter((one) => one.kind === "database" && one.empty !== undefined && one.first === null);
  if (told.length !== 1 || shown.length === 0 || dataFiles.length === 0) return [...findings];
  const empty = shown.flatMap((one) => (one.kind === "database" ? (one.empty ?? []) : []));
  const evidence = shown.flatMap((one) => one.evidence);
  return findings.flatMap((one) => {
    if (shown.includes(one)) return [];
    return told.includes(one)
      ? [{ ...one, evidence: [...one.evidence, ...evidence].slice(0, 4), empty } as Finding]
      : [one];
  });
}
