/** Finds servers that are down, from the logs of their peers. */
import { minSurvivalMs } from "../../logs/membership/servers-removed-by-reconfiguration.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import type { Facts } from "./build-facts-about-ensemble.ts";

/** A margin for comparing times in different logs, in ms. Threads log slightly out of order, and clocks differ. */
const slackMs = 1000;

export interface ServerAbsence {
  /** The log line from which the server counts as down, or undefined if the server may never have started. */
  readonly since: Evidence | undefined;
  /** The last log line that shows the server as down. Set only if the server may have restarted since. */
  readonly until: Evidence | undefined;
  readonly seen: readonly Occurrence[];
}

/** A server that keeps logging for this many ms while it is unreachable is not down. The network is at fault. */
const minRunningUnreachableMs = 10_000;

/** Returns whether a server stayed LOOKING, and so was running, long after its peers first failed to reach it. */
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
  // A broken connection suggests a crash only if the server logs at level INFO, because at WARN a running server may
  // log nothing for hours.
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
  // Do not report the server as down if it disappeared just before the logs end, or if it voted after the connection
  // errors.
  if (endMs - fromMs < minSurvivalMs || seen.every((one) => (one.last.ms ?? 0) < (heard?.last ?? 0))) return undefined;
  const inOrder = seen.sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  const lastFailureLine = latestOf(inOrder);
  // At log level WARN, a server's return is not logged. If the connection errors stop well before the logs end, the
  // server may be running again.
  const mayBeBack =
    !others.some(({ hasInfoLines }) => hasInfoLines) && endMs - (lastFailureLine?.ms ?? 0) >= minSurvivalMs;
  const [first] = inOrder;
  // The outage starts at a peer's first failed connection, or at its last one if the server was still logging after the
  // first.
  const outageStart = first && (first.first.ms ?? 0) < lastMs ? first.last : first?.first;
  const since = last || heard || mayBeBack ? outageStart : undefined;
  return { since, until: mayBeBack ? lastFailureLine : undefined, seen: inOrder };
}

function latestOf(seen: readonly Occurrence[]): Evidence | undefined {
  return seen.map(({ last }) => last).reduce((latest, one) => ((one.ms ?? 0) > (latest.ms ?? 0) ? one : latest));
}
