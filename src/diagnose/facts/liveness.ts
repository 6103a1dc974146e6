/** Finds servers that are gone, from the logs of the others. */
import { minSurvivalMs } from "../../logs/membership/removed-servers.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import type { Facts } from "./facts.ts";

/** Threads log a few ms out of order, and clocks differ. */
const slackMs = 1000;

export interface ServerAbsence {
  /** The first failure to reach the server; undefined if it was never there. */
  readonly since: Evidence | undefined;
  /** The last failure, if the logs would not show its return; undefined if it is gone until the end. */
  readonly until: Evidence | undefined;
  readonly seen: readonly Occurrence[];
}

/** If a server keeps running this long while unreachable, failed connections do not show that it ended. In ms. */
const unreachedMs = 10_000;

/** Returns whether the server was LOOKING while it was unreachable. Its next line may then be a minute away. */
export function wasLookingWhileUnreachable({ looking, exit, until }: ServerLog, { first }: Occurrence): boolean {
  return looking !== undefined && !exit && until - (first.ms ?? until) >= unreachedMs;
}

/** Detects that a server ended or was never there: others can no longer connect, or lost it when its log ends. */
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
  // A server that logs only warnings may be silent for hours, even if connections break.
  const broken = last?.isFull ? others.flatMap(({ broken: lost }) => lost.get(sid) ?? []) : [];
  // A server is unreachable until it listens, which happens before it finds a leader.
  const upMs = Math.max(last?.foundMs ?? lastMs, lastMs - slackMs);
  const isOver = (one: Occurrence) => (one.last.ms ?? 0) < upMs;
  // A reconfiguration closes the election connections until the next election, so only the leader misses the server.
  // Without the server's own log, that is the only sign.
  const departed = others.flatMap(({ service, isFull }) =>
    (last?.isFull ?? isFull) ? (service.departed.get(sid) ?? []) : [],
  );
  const lost = broken.length === 0 || broken.some(isOver) ? departed : broken;
  const seen = refused.length > 0 ? refused : lost;
  if (seen.length === 0 || seen.some(isOver)) return undefined;
  if (last && refused.some((one) => wasLookingWhileUnreachable(last, one))) return undefined;
  const sinceMs = Math.max(lastMs, heard?.last ?? lastMs);
  const fromMs = Number.isFinite(sinceMs) ? sinceMs : (seen[0]?.first.ms ?? endMs);
  // A server that was heard after its last connection broke is still there.
  if (endMs - fromMs < minSurvivalMs || seen.every((one) => (one.last.ms ?? 0) < (heard?.last ?? 0))) return undefined;
  const inOrder = seen.sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  const missed = latestOf(inOrder);
  // Servers with a leader contact no one, and logs with only warnings do not show which peers were heard.
  const isUnsure = !others.some(({ isFull }) => isFull) && endMs - (missed?.ms ?? 0) >= minSurvivalMs;
  const [first] = inOrder;
  // The server's own lines may fall between two periods in which it was missing.
  const missedFrom = first && (first.first.ms ?? 0) < lastMs ? first.last : first?.first;
  const since = last || heard || isUnsure ? missedFrom : undefined;
  return { since, until: isUnsure ? missed : undefined, seen: inOrder };
}

function latestOf(seen: readonly Occurrence[]): Evidence | undefined {
  return seen.map(({ last }) => last).reduce((latest, one) => ((one.ms ?? 0) > (latest.ms ?? 0) ? one : latest));
}
