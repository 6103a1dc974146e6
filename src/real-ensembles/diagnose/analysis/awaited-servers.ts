import { maxFragmentLines, type ServerLog } from "../evidence/server-log/summary.ts";
import type { Facts } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import { lastLogs } from "../facts/logs.ts";
import { msOf } from "../model/occurrence.ts";

/** How long a restart or a staggered start may keep a server away. */
export const minDownMs = 60_000;

/** The servers that the others could not reach, but that may have started just after the logs end. */
export function findAwaitedServers(facts: Facts): number[] {
  const { leader, following, missing, unlogged } = determineLeadership(facts);
  const current = lastLogs(facts.logs);
  const unreached = [...missing, ...unlogged].filter((sid) => current.some(({ peers }) => peers.unreachable.has(sid)));
  if (areCutAfterStart(current)) return unreached.filter((sid) => unlogged.includes(sid));
  if (!current.every((log) => isFirstMinute(log, facts))) return [];
  const hasAnswered = (sid: number) =>
    current.some(({ peers }) => peers.heard.has(sid)) || facts.states.servedAfter(sid, Number.NEGATIVE_INFINITY);
  return unreached.filter(
    (sid) =>
      facts.members.participants.includes(sid) && !following.includes(sid) && sid !== leader && !hasAnswered(sid),
  );
}

/** Equally short logs from the start, as after `head`, end too early to show a peer that starts later. */
function areCutAfterStart(current: readonly ServerLog[]): boolean {
  const [length, ...lengths] = new Set(current.map((log) => log.length));
  const isCut = current.length > 1 && lengths.length === 0 && length !== undefined && length <= maxFragmentLines;
  return isCut && current.every(({ start }) => start);
}

/** Whether the logs end soon after the server has started without any writes. */
function isFirstMinute({ sid, start }: ServerLog, { data, endMs }: Facts): boolean {
  const zxid = data.get(sid)?.restarts.list.at(-1)?.zxid ?? 0n;
  return start !== undefined && zxid === 0n && endMs - msOf(start) < minDownMs;
}
