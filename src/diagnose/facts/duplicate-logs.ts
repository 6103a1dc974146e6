/** Finds logs that are copies of each other, and different logs that claim the same server id. */

import { sortUnique } from "../../trace/lists.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import { hasSubsecondPrecision } from "../parse/timestamp-precision.ts";

/** Two logs with the same server id may overlap by this many ms and still count as one server. */
const overlapMs = 1000;

/** Returns pairs of logs that claim the same server id at the same time. */
export function findDuplicateServerLogs(logs: readonly ServerLog[]): [ServerLog, ServerLog][] {
  const spans = logs.map((log, at) => ({ log, at, begins: log.first.ms ?? 0, ends: log.last.ms ?? 0 }));
  const pairs: [number, number][] = [];
  // The logs that have not ended yet when the current log begins. Only these can overlap with it.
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

/** A log counts as a copy of another if they share this many identical lines, including the timestamps. */
const minSharedLines = 5;

/**
 * Detects logs that the user passed twice, in whole or in part. Returns each shorter log (`copy`) with the longer log
 * that it duplicates (`of`).
 */
export function findDuplicateLogs(logs: readonly ServerLog[]): { copy: ServerLog; of: ServerLog }[] {
  const kept: ServerLog[] = [];
  /** An index for finding duplicate logs quickly: maps the text of a log line to the logs in `kept` that contain it. */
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
  // If timestamps have only whole seconds, two different logs can have some identical lines by chance. Treat `one` as a
  // copy only if all its lines are also in `other`.
  if (!hasSubsecondPrecision(one.first.at ?? "")) return [...one.lines].every((line) => other.lines.has(line));
  if (one.first.at === other.first.at && one.first.text === other.first.text) return true;
  let common = 0;
  for (const line of one.lines) if (other.lines.has(line)) common++;
  return common >= Math.min(minSharedLines, one.lines.size);
}

/** Returns whether two logs are mixed in one file, as in the output of two containers. */
function areInterleaved(one: ServerLog, other: ServerLog): boolean {
  const isOne = one.first.file === other.first.file;
  return isOne && one.first.line < other.last.line && other.first.line < one.last.line;
}
