import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Evidence } from "../model/finding.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";
import { findChangedAddress } from "./changed-server-addresses.ts";
import type { Facts } from "./facts.ts";
import { findServerAbsence, wasLookingWhileUnreachable } from "./find-down-servers.ts";
import { isSecondProcess } from "./last-logs.ts";

/** How far the clocks of servers may differ. */
export const maxClockSkewMs = 60_000;

/** Whether a server is down at the end of the logs, according to its own log or its peers' connections. */
export function isServerGone(sid: number, facts: Facts): boolean {
  const { logs } = facts;
  const gone = logs.some(({ unreachable }) => unreachable.has(sid)) ? undefined : findServerAbsence(sid, facts);
  if (gone?.since && !gone.until && (isLostByAll(sid, gone.since.ms ?? 0, facts) || hasLeft(sid, facts))) return true;
  const connectedLeaders = logs.filter(
    ({ state, roles, broken }) =>
      state === "LEADING" && roles.isSynchronised && roles.connectedFollowers.has(sid) && !broken.has(sid),
  );
  return logs.some((log) => {
    if (log.sid === sid) return log.exit !== undefined && !isSecondProcess(log);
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

/** Logs that end before `sinceMs` could not have noticed the loss. */
function isLostByAll(sid: number, sinceMs: number, { logs }: Facts): boolean {
  return logs.every((log) => log.sid === sid || log.until <= sinceMs || log.broken.has(sid));
}

function hasLeft(sid: number, { logs }: Facts): boolean {
  const isLogged = logs.some((log) => log.sid === sid);
  return isLogged && logs.some(({ state, roles }) => state === "LEADING" && roles.departed.has(sid));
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
