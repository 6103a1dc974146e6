/** Logs that were given twice, as when one is packed or copied beside the other. */
import { sortUnique } from "../trace/cluster/sids.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import { hasSubsecondPrecision } from "./parse/timestamp-precision.ts";

/** So many lines in common, at the same ms, and two processes cannot have written them. */
const manyLines = 5;

/** Logs that repeat another log of the same server; of two, the one that says less is the copy. */
export function findDuplicateLogs(logs: readonly ServerLog[]): { copy: ServerLog; of: ServerLog }[] {
  const kept: ServerLog[] = [];
  /** By line: the positions in `kept` of the logs that have it. A copy shares a line with its original. */
  const byLine = new Map<string, number[]>();
  const bySize = [...logs].sort((a, b) => b.records - a.records);
  return bySize.flatMap((copy) => {
    const lines = [`${copy.first.at} ${copy.first.text}`, ...copy.lines];
    const sharing = new Set<number>();
    for (const line of lines) for (const at of byLine.get(line) ?? []) sharing.add(at);
    const candidates = copy.lines.size === 0 ? kept : sortUnique([...sharing]).map((at) => kept[at] as ServerLog);
    const of = candidates.find((other) => isCopy(copy, other));
    if (of) return [{ copy, of }];
    for (const line of lines) {
      const positions = byLine.get(line);
      if (positions) positions.push(kept.length);
      else byLine.set(line, [kept.length]);
    }
    kept.push(copy);
    return [];
  });
}

function isCopy(one: ServerLog, other: ServerLog): boolean {
  if (one.sid !== other.sid) return false;
  if (isAmid(one, other)) return false;
  // By times that are no finer than seconds servers that start together write the same.
  if (!hasSubsecondPrecision(one.first.at ?? "")) return [...one.lines].every((line) => other.lines.has(line));
  if (one.first.at === other.first.at && one.first.text === other.first.text) return true;
  let common = 0;
  for (const line of one.lines) if (other.lines.has(line)) common++;
  return common >= Math.min(manyLines, one.lines.size);
}

/** Whether the lines of both stand among each other, as those of two containers do, however alike they start. */
function isAmid(one: ServerLog, other: ServerLog): boolean {
  const isOne = one.first.file === other.first.file;
  return isOne && one.first.line < other.last.line && other.first.line < one.last.line;
}

/** One note for all of them. */
export function duplicateLogFindings({ copies }: Facts): Finding[] {
  if (copies.length === 0) return [];
  const sids = copies.map(({ copy }) => copy.sid);
  const seen = copies.map(({ copy }) => singleOccurrence(copy.first));
  const files = copies.map(({ copy, of }) => ({ file: copy.first.file, of: of.first.file }));
  return [findingFromLogs("note", sids, seen, { kind: "log-copy", files })];
}
