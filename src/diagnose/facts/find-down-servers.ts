/** Finds servers that are down, from the logs of their peers. */
import { minSurvivalMs } from "../../logs/membership/ensemble.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import type { Facts } from "./facts.ts";

/** A margin for comparing times in different logs, in ms. Threads log slightly out of order, and clocks differ. */
const slackMs = 1000;

export interface ServerAbsence {
  /**
   * The log line that marks the start of the server's outage: a peer's failed or broken connection to it. Undefined if
   * nothing shows that the server ever ran.
   */
  readonly since: Evidence | undefined;
  /**
   * The last log line in which a peer fails to reach the server. Set only if the failures stop before the logs end,
   * which suggests that the server is running again.
   */
  readonly until: Evidence | undefined;
  readonly seen: readonly Occurrence[];
}

/** A server that keeps logging for this many ms while a peer cannot reach it does not count as down. */
const minRunningUnreachableMs = 10_000;

/**
 * Returns whether a server kept running while a peer could not connect to it. The proof is the server's own log: it
 * ends in the LOOKING state, well after the peer's first failed connection.
 */
export function wasLookingWhileUnreachable({ looking, exit, until }: ServerLog, { first }: Occurrence): boolean {
  return looking !== undefined && !exit && until - (first.ms ?? until) >= minRunningUnreachableMs;
}

/**
 * Returns the log lines that show a server to be down, or undefined if there are none. These are its peers' failed or
 * broken connections.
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
  // A crash shows as two things together: peers lose their connections to the server, and the server's own log stops.
  // At level WARN, even a running server may log nothing for hours. So use broken connections only if the server logs
  // at level INFO.
  const broken = last?.hasInfoLines ? others.flatMap(({ broken: lost }) => lost.get(sid) ?? []) : [];
  // The last time at which the server is known to have been running, in ms.
  const upMs = Math.max(last?.leaderFoundMs ?? lastMs, lastMs - slackMs);
  const isBeforeLastAlive = (one: Occurrence) => (one.last.ms ?? 0) < upMs;
  // The leader's log lines about losing this follower, which may be the only sign that the follower is down.
  const departed = others.flatMap(({ roles, hasInfoLines }) =>
    (last?.hasInfoLines ?? hasInfoLines) ? (roles.departed.get(sid) ?? []) : [],
  );
  const lost = broken.length === 0 || broken.some(isBeforeLastAlive) ? departed : broken;
  const seen = refused.length > 0 ? refused : lost;
  if (seen.length === 0 || seen.some(isBeforeLastAlive)) return undefined;
  if (last && refused.some((one) => wasLookingWhileUnreachable(last, one))) return undefined;
  const sinceMs = Math.max(lastMs, heard?.last ?? lastMs);
  const fromMs = Number.isFinite(sinceMs) ? sinceMs : (seen[0]?.first.ms ?? endMs);
  // In these two cases, the server does not count as down either:
  // - All logs end right after its last activity, so the whole ensemble may have been shut down.
  // - A peer received a message from it after the last failed connection.
  if (endMs - fromMs < minSurvivalMs || seen.every((one) => (one.last.ms ?? 0) < (heard?.last ?? 0))) return undefined;
  const inOrder = seen.sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  const lastFailureLine = latestOf(inOrder);
  // Peers that log at level WARN write nothing when a stopped server comes back. They only stop logging connection
  // errors. So if those errors stop well before the logs end, the server may be running again.
  const mayBeBack =
    !others.some(({ hasInfoLines }) => hasInfoLines) && endMs - (lastFailureLine?.ms ?? 0) >= minSurvivalMs;
  const [first] = inOrder;
  // Pick the log line that marks the start of the outage. Normally this is a peer's first failed connection. If the
  // server's own log continues after that line, the server was not down yet, so use the peer's last failure.
  const outageStart = first && (first.first.ms ?? 0) < lastMs ? first.last : first?.first;
  const since = last || heard || mayBeBack ? outageStart : undefined;
  return { since, until: mayBeBack ? lastFailureLine : undefined, seen: inOrder };
}

function latestOf(seen: readonly Occurrence[]): Evidence | undefined {
  return seen.map(({ last }) => last).reduce((latest, one) => ((one.ms ?? 0) > (latest.ms ?? 0) ? one : latest));
}
