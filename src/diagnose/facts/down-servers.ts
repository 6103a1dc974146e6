import { minSurvivalMs } from "../../logs/membership/ensemble.ts";
import type { FailureCount } from "../evidence/server-log/failure-counts.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import { isWildcard } from "../evidence/zoo-cfg.ts";
import type { Evidence } from "../model/finding.ts";
import type { Occurrence } from "../model/occurrence.ts";
import { isIpv4Loopback, resolvedAddress } from "../parse/addresses.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";
import type { Facts } from "./facts.ts";

/** How far the clocks of servers may differ. */
export const maxClockSkewMs = 60_000;

/** Whether a server is down at the end of the logs, according to its own log or its peers' connections. */
export function isServerGone(sid: number, facts: Facts): boolean {
  const { logs, states } = facts;
  if (states.finalState(sid) === "down" || hasLeftLeader(sid, facts)) return true;
  const connectedLeaders = logs.filter(
    ({ state, roles, broken }) =>
      state === "LEADING" && roles.isSynchronised && roles.connectedFollowers.has(sid) && !broken.has(sid),
  );
  return logs.some((log) => {
    if (log.sid === sid) return false;
    const failedConnection = log.unreachable.get(sid);
    // The server runs if the leader was still connected to it after the failure.
    if (connectedLeaders.some(({ until }) => until >= (failedConnection?.seen.last.ms ?? 0))) return false;
    // After a partition or a change of address, the server may still be running.
    if (
      failedConnection &&
      (isCutOff(log, sid, logs) || findChangedAddress(sid, failedConnection.address, facts) !== null)
    )
      return false;
    // A failed connection proves nothing if the server's own log shows it running then or later.
    return (
      failedConnection !== undefined &&
      !logs.some(
        (own) =>
          own.sid === sid &&
          (continuesAfter(own, failedConnection.seen.last) || wasLookingWhileUnreachable(own, failedConnection.seen)),
      )
    );
  });
}

function continuesAfter({ until, last }: ServerLog, { ms, file, line }: Evidence): boolean {
  return until > (ms ?? 0) || (until === ms && last.file === file && last.line > line);
}

/** After a reconfiguration, a follower may have no election connections, so only its leader notices that it is gone. */
function hasLeftLeader(sid: number, facts: Facts): boolean {
  const { logs, states } = facts;
  const hasDeparted = logs.some(({ state, roles }) => state === "LEADING" && roles.departed.has(sid));
  if (!hasDeparted || !states.sids.includes(sid) || logs.some(({ unreachable }) => unreachable.has(sid))) return false;
  const absence = findServerAbsence(sid, facts);
  return absence?.since !== undefined && !absence.until;
}

function isCutOff(log: ServerLog, peer: number, logs: readonly ServerLog[]): boolean {
  if (log.unreachable.get(peer)?.cause !== "timeout") return false;
  return logs.some((own) => own.sid === peer && (isMutual(log, own) || wasPartitionedFrom(log, own, logs)));
}

/** Whether the connections in the opposite direction timed out too. */
function isMutual({ sid, first, until }: ServerLog, peerLog: ServerLog): boolean {
  const reverseFailure = peerLog.unreachable.get(sid);
  const ms = reverseFailure?.seen.last.ms ?? 0;
  return reverseFailure?.cause === "timeout" && ms >= (first.ms ?? 0) && ms <= until;
}

/** The second server timed out waiting for the leader, while the first was still in contact with that leader. */
function wasPartitionedFrom({ sid, looking }: ServerLog, { roles }: ServerLog, logs: readonly ServerLog[]): boolean {
  const { leaderTimeouts: silent } = roles;
  const quorumLoss = logs.find((log) => log.sid === silent?.leader)?.roles.quorumLost;
  if (!silent || !quorumLoss || !looking) return false;
  const isNear = Math.abs((looking.since.ms ?? 0) - (silent.last.ms ?? 0)) < maxClockSkewMs;
  return isNear && parseSyncedSids(quorumLoss.reason)?.includes(sid) === true;
}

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

function wasLookingWhileUnreachable({ looking, exit, until }: ServerLog, { first }: Occurrence): boolean {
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

/** The last line in which a server logs its election address. */
export function lastListenLine(sid: number, { tallies }: Pick<Facts, "tallies">): FailureCount | undefined {
  const own = tallies.of("listens").filter((one) => one.sid === sid);
  return own.sort((a, b) => (a.last.ms ?? 0) - (b.last.ms ?? 0)).at(-1);
}

/** Returns the new address of `peer` if its host name now has another IP address than the one that was tried. */
export function findChangedAddress(peer: number, triedAddress: string, facts: Pick<Facts, "tallies">): string | null {
  const latest = lastListenLine(peer, facts)?.args["address"] ?? "";
  const [, name, address = ""] = resolvedAddress.exec(latest) ?? [];
  const [, calledName, calledAddress] = resolvedAddress.exec(triedAddress) ?? [];
  const isElsewhere = name !== undefined && name === calledName && address !== calledAddress;
  return isElsewhere && !isWildcard(address) && !isIpv4Loopback(address) ? latest : null;
}
