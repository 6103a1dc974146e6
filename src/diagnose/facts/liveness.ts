/** Servers that are gone, by what the others say of them. */
import { minSurvivalMs } from "../../logs/membership/departures.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/occurrence.ts";
import type { Facts } from "./facts.ts";

/** Threads of a server log some ms out of order, and clocks differ. */
const slackMs = 1000;

export interface ServerAbsence {
  /** When others first could not reach it; undefined when it was never there. */
  readonly since: Evidence | undefined;
  /** When they last could not, where their logs would not show that it is back; undefined where it is gone to the end. */
  readonly until: Evidence | undefined;
  readonly seen: readonly Occurrence[];
}

/** So long a server must have gone on without being reached, in ms: then that it cannot be says nothing of its end. */
const unreachedMs = 10_000;

/** Whether it looked for a leader while nobody could call it: its next line may come after a wait of a minute. */
export function wasLookingWhileUnreachable({ looking, exit, until }: ServerLog, { first }: Occurrence): boolean {
  return looking !== undefined && !exit && until - (first.ms ?? until) >= unreachedMs;
}

/** Whether a server ended, or was never there: others could not connect to it any more, or lost it as its log ends. */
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
  // One that logs only warnings may have none for hours, though connections break.
  const broken = last?.isFull ? others.flatMap(({ broken: lost }) => lost.get(sid) ?? []) : [];
  // Nobody can be reached before it listens, which is before it finds a leader.
  const upMs = Math.max(last?.foundMs ?? lastMs, lastMs - slackMs);
  const isOver = (one: Occurrence) => (one.last.ms ?? 0) < upMs;
  // A reconfiguration ends the connections for elections until there is one: then its leader alone misses it.
  // Without a log of its own that is all there is to see.
  const departed = others.flatMap(({ service, isFull }) =>
    (last?.isFull ?? isFull) ? (service.departed.get(sid) ?? []) : [],
  );
  const lost = broken.length === 0 || broken.some(isOver) ? departed : broken;
  const seen = refused.length > 0 ? refused : lost;
  if (seen.length === 0 || seen.some(isOver)) return undefined;
  if (last && refused.some((one) => wasLookingWhileUnreachable(last, one))) return undefined;
  const sinceMs = Math.max(lastMs, heard?.last ?? lastMs);
  const fromMs = Number.isFinite(sinceMs) ? sinceMs : (seen[0]?.first.ms ?? endMs);
  // Whoever was heard after its last connection broke is there.
  if (endMs - fromMs < minSurvivalMs || seen.every((one) => (one.last.ms ?? 0) < (heard?.last ?? 0))) return undefined;
  const inOrder = seen.sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
  const missed = latestOf(inOrder);
  // Once they have a leader they call nobody, and those that log only warnings do not tell whom they hear.
  const isUnsure = !others.some(({ isFull }) => isFull) && endMs - (missed?.ms ?? 0) >= minSurvivalMs;
  const [first] = inOrder;
  // What it wrote itself may stand between two times at which it was missed.
  const missedFrom = first && (first.first.ms ?? 0) < lastMs ? first.last : first?.first;
  const since = last || heard || isUnsure ? missedFrom : undefined;
  return { since, until: isUnsure ? missed : undefined, seen: inOrder };
}

function latestOf(seen: readonly Occurrence[]): Evidence | undefined {
  return seen.map(({ last }) => last).reduce((latest, one) => ((one.ms ?? 0) > (latest.ms ?? 0) ? one : latest));
}
