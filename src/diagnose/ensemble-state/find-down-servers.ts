/** Finds servers that are down, from the logs of their peers. */
import { minSurvivalMs } from "../../logs/membership/removed-servers.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import type { Facts } from "./ensemble-state.ts";

/** A margin for comparing times in different logs, in ms. Threads log slightly out of order, and clocks differ. */
const slackMs = 1000;

export interface ServerAbsence {
  /** The first line that shows the server missing, or undefined if the server never appears in the logs. */
  readonly since: Evidence | undefined;
  /**
   * The last line that shows the server as missing. Set only if the server may have returned afterwards without any log
   * showing it.
   */
  readonly until: Evidence | undefined;
  readonly seen: readonly Occurrence[];
}

/**
 * If a server keeps logging for this many ms while its peers cannot reach it, the problem is the network and the server
 * is not down.
 */
const unreachedMs = 10_000;

/**
 * Returns whether a server stayed LOOKING long after its peers first failed to reach it. If so, the server was running
 * all along.
 */
export function wasLookingWhileUnreachable({ looking, exit, until }: ServerLog, { first }: Occurrence): boolean {
  return looking !== undefined && !exit && until - (first.ms ?? until) >= unreachedMs;
}

/**
 * Returns the evidence that a server stopped or never ran, or undefined if there is none. The evidence is peers' failed
 * connections to the server, or connections that broke when the server's log ended.
 */
export function findServerAbsence(
  sid: number,
  { logs, endMs }: Pick<Facts, "logs" | "endMs">,
): ServerAbsence | undefined {
  const last = logs
    .filter((log) => log.sid === sid)
    .sort((a, b) => a.until - b.until)
    .at(-1);
  const others = logs.filter((log) => log.sid !== sid);
  const lastMs = last?.until ?? Number.NEGATIVE_INFINITY;
  const heard = others
    .flatMap((log) => log.heard.get(sid) ?? [])
    .sort((a, b) => a.last - b.last)
    .at(-1);
  const refused = others.flatMap(({ unreachable }) => unreachable.get(sid)?.seen ?? []);
  // Broken connections count only if the server logs at level INFO. At level WARN, a running server may log nothing for
  // hours.
  const broken = last?.isFull ? others.flatMap(({ broken: lost }) => lost.get(sid) ?? []) : [];
  // The last time at which the server was known to be running. Earlier failed connections are ignored.
  const upMs = Math.max(last?.foundMs ?? lastMs, lastMs - slackMs);
  const isOver = (one: Occurrence) => (one.last.ms ?? 0) < upMs;
  // Also use the leader's lines about disconnected followers. These are the only evidence if the server has no log, or
  // if a reconfiguration has closed the election connections.
  const departed = others.flatMap(({ service, isFull }) =>
    (last?.isFull ?? isFull) ? (service.departed.get(sid) ?? []) : [],
  );
  const lost = broken.length === 0 || broken.some(isOver) ? departed : broken;
  const seen = refused.length > 0 ? refused : lost;
  if (seen.length === 0 || seen.some(isOver)) return undefined;
  if (last && refused.some((one) => wasLookingWhileUnreachable(last, one))) return undefined;
  const sinceMs = Math.max(lastMs, heard?.last ?? lastMs);
  const fromMs = Number.isFinite(sinceMs) ? sinceMs : (seen[0]?.first.ms ?? endMs);
  // The server is not reported if it has only just disappeared, or if it voted after its last connection broke.
  if (endMs - fromMs < minSurvivalMs || seen.every((one) => (one.last.ms ?? 0) < (heard?.last ?? 0))) return undefined;
  const inOrder = seen.sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  const missed = latestOf(inOrder);
  // If all other logs are at level WARN and the failures stopped before the end, the server may have returned
  // unnoticed.
  const isUnsure = !others.some(({ isFull }) => isFull) && endMs - (missed?.ms ?? 0) >= minSurvivalMs;
  const [first] = inOrder;
  // If the server logged anything after the first failure, it was running again at that point. Use the last failure as
  // the start of the absence.
  const missedFrom = first && (first.first.ms ?? 0) < lastMs ? first.last : first?.first;
  const since = last || heard || isUnsure ? missedFrom : undefined;
  return { since, until: isUnsure ? missed : undefined, seen: inOrder };
}

function latestOf(seen: readonly Occurrence[]): Evidence | undefined {
  return seen.map(({ last }) => last).reduce((latest, one) => ((one.ms ?? 0) > (latest.ms ?? 0) ? one : latest));
}
