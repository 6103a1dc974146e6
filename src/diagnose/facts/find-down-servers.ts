import { minSurvivalMs } from "../../logs/membership/ensemble.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import type { Facts } from "./facts.ts";

/** Threads log slightly out of order, and clocks differ. */
const slackMs = 1000;

export interface ServerAbsence {
  /** The peer's line that marks the start of the outage. Undefined if nothing shows that the server ever ran. */
  readonly since: Evidence | undefined;
  /** The last failure. Set only if the failures stop before the logs end, so that the server may be back. */
  readonly until: Evidence | undefined;
  readonly seen: readonly Occurrence[];
}

/** A server that keeps logging this long while a peer cannot reach it is not down. */
const minRunningUnreachableMs = 10_000;

export function wasLookingWhileUnreachable({ looking, exit, until }: ServerLog, { first }: Occurrence): boolean {
  return looking !== undefined && !exit && until - (first.ms ?? until) >= minRunningUnreachableMs;
}

/** Returns the failed or broken connections of peers that show a server to be down. */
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
  // At level WARN, even a running server may log nothing for hours, so a broken connection does not prove a crash.
  const broken = last?.hasInfoLines ? others.flatMap(({ broken: lost }) => lost.get(sid) ?? []) : [];
  const upMs = Math.max(last?.leaderFoundMs ?? lastMs, lastMs - slackMs);
  const isBeforeLastAlive = (one: Occurrence) => (one.last.ms ?? 0) < upMs;
  // The leader's lines about losing a follower may be the only sign.
  const departed = others.flatMap(({ roles, hasInfoLines }) =>
    (last?.hasInfoLines ?? hasInfoLines) ? (roles.departed.get(sid) ?? []) : [],
  );
  const lost = broken.length === 0 || broken.some(isBeforeLastAlive) ? departed : broken;
  const seen = refused.length > 0 ? refused : lost;
  if (seen.length === 0 || seen.some(isBeforeLastAlive)) return undefined;
  if (last && refused.some((one) => wasLookingWhileUnreachable(last, one))) return undefined;
  const sinceMs = Math.max(lastMs, heard?.last ?? lastMs);
  const fromMs = Number.isFinite(sinceMs) ? sinceMs : (seen[0]?.first.ms ?? endMs);
  // If all logs end right after its last activity, the whole ensemble may have been shut down.
  if (endMs - fromMs < minSurvivalMs || seen.every((one) => (one.last.ms ?? 0) < (heard?.last ?? 0))) return undefined;
  const inOrder = seen.sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  const lastFailureLine = latestOf(inOrder);
  // At level WARN, peers log nothing when a server comes back. Their connection errors just stop.
  const mayBeBack =
    !others.some(({ hasInfoLines }) => hasInfoLines) && endMs - (lastFailureLine?.ms ?? 0) >= minSurvivalMs;
  const [first] = inOrder;
  // If the server's own log continues after the first failure, it was not down yet.
  const outageStart = first && (first.first.ms ?? 0) < lastMs ? first.last : first?.first;
  const since = last || heard || mayBeBack ? outageStart : undefined;
  return { since, until: mayBeBack ? lastFailureLine : undefined, seen: inOrder };
}

function latestOf(seen: readonly Occurrence[]): Evidence | undefined {
  return seen.map(({ last }) => last).reduce((latest, one) => ((one.ms ?? 0) > (latest.ms ?? 0) ? one : latest));
}
