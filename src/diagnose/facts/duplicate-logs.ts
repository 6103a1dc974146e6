import { sortUnique } from "../../trace/lists.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import { hasSubsecondPrecision } from "../parse/timestamp-precision.ts";

/** Two logs with the same id may overlap this long and still count as one server. */
const overlapMs = 1000;

/** Returns pairs of logs that claim the same server id at the same time. */
export function findDuplicateServerLogs(logs: readonly ServerLog[]): [ServerLog, ServerLog][] {
  const spans = logs.map((log, at) => ({ log, at, begins: log.first.ms ?? 0, ends: log.last.ms ?? 0 }));
  const pairs: [number, number][] = [];
  let running: typeof spans = [];
  for (const span of spans.sort((a, b) => a.begins - b.begins)) {
    if (span.ends - span.begins <= overlapMs) continue;
    running = running.filter(({ ends }) => ends - span.begins > overlapMs);
    for (const { log, at } of running) {
      if (log.sid === span.log.sid) pairs.push([Math.min(at, span.at), Math.max(at, span.at)]);
    }
    running.push(span);
  }
  pairs.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  return pairs.map(([one, other]) => [logs[one] as ServerLog, logs[other] as ServerLog]);
}

/** Logs that share this many lines, including the timestamps, are copies. */
const minSharedLines = 5;

/** Finds logs that were passed twice, in whole or in part. `copy` is the shorter one. */
export function findDuplicateLogs(logs: readonly ServerLog[]): { copy: ServerLog; of: ServerLog }[] {
  const kept: ServerLog[] = [];
  const byLine = new Map<string, number[]>();
  const bySize = [...logs].sort((a, b) => b.recordCount - a.recordCount);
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
  if (areInterleaved(one, other)) return false;
  // With whole seconds, different logs can share lines by chance.
  if (!hasSubsecondPrecision(one.first.at ?? "")) return [...one.lines].every((line) => other.lines.has(line));
  if (one.first.at === other.first.at && one.first.text === other.first.text) return true;
  let common = 0;
  for (const line of one.lines) if (other.lines.has(line)) common++;
  return common >= Math.min(minSharedLines, one.lines.size);
}

/** As in the output of two containers. */
function areInterleaved(one: ServerLog, other: ServerLog): boolean {
  const isOne = one.first.file === other.first.file;
  return isOne && one.first.line < other.last.line && other.first.line < one.last.line;
}
