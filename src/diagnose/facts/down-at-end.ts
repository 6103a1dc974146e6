import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { Evidence } from "../model/finding.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";
import { findChangedAddress } from "./changed-server-addresses.ts";
import type { Facts } from "./facts.ts";
import { findServerAbsence, wasLookingWhileUnreachable } from "./find-down-servers.ts";
import { isSecondProcess } from "./last-logs.ts";

/** How far the clocks of servers may differ, in ms. */
export const maxClockSkewMs = 60_000;

/**
 * Returns whether a server is down at the end of the logs. The evidence is an exit in the server's own log, or broken
 * or failed connections in its peers' logs.
 */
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
    // One peer may have failed to reach server `sid`. But if the leader was still connected to `sid` after that, then
    // `sid` is running.
    if (connectedLeaders.some(({ until }) => until >= (failedConnection?.seen.last.ms ?? 0))) return false;
    // The connection may have failed because of a network partition, or because the server's address has changed. In
    // both cases, the server may still be running.
    if (
      failedConnection &&
      (isCutOff(log, sid, logs) || findChangedAddress(sid, failedConnection.address, facts) !== null)
    )
      return false;
    // A failed connection to server `sid` suggests that it is down. The exception is if the log of `sid` itself shows
    // it running at that time or later.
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

/** Returns whether a log continues after a given line. Compares timestamps first, then line numbers. */
function continuesAfter({ until, last }: ServerLog, { ms, file, line }: Evidence): boolean {
  return until > (ms ?? 0) || (until === ms && last.file === file && last.line > line);
}

/**
 * Returns true if every other server logged a broken connection to server `sid`.
 *
 * @param sinceMs the time at which `sid` disappeared. Logs that end before then could not have noticed, so they are
 *   ignored.
 */
function isLostByAll(sid: number, sinceMs: number, { logs }: Facts): boolean {
  return logs.every((log) => log.sid === sid || log.until <= sinceMs || log.broken.has(sid));
}

/**
 * Returns true if the current leader's log shows that its follower `sid` has disconnected. Always returns false if the
 * input has no log from that follower.
 */
function hasLeft(sid: number, { logs }: Facts): boolean {
  const isLogged = logs.some((log) => log.sid === sid);
  return isLogged && logs.some(({ state, roles }) => state === "LEADING" && roles.departed.has(sid));
}

/**
 * Returns whether connections to a peer time out because of a network partition, rather than because the peer is down.
 */
function isCutOff(log: ServerLog, peer: number, logs: readonly ServerLog[]): boolean {
  if (log.unreachable.get(peer)?.cause !== "timeout") return false;
  return logs.some((own) => own.sid === peer && (isMutual(log, own) || wasPartitionedFrom(log, own, logs)));
}

/**
 * Call this for a server whose connections to a peer timed out. Returns true if connections in the opposite direction
 * also timed out, according to `peerLog`.
 */
function isMutual({ sid, first, until }: ServerLog, peerLog: ServerLog): boolean {
  const reverseFailure = peerLog.unreachable.get(sid);
  const ms = reverseFailure?.seen.last.ms ?? 0;
  return reverseFailure?.cause === "timeout" && ms >= (first.ms ?? 0) && ms <= until;
}

/**
 * Returns true if a network partition separated two servers. The sign is that the second server timed out waiting for
 * the leader, while the first was still in contact with that leader.
 */
function wasPartitionedFrom({ sid, looking }: ServerLog, { roles }: ServerLog, logs: readonly ServerLog[]): boolean {
  const { leaderTimeouts: silent } = roles;
  const quorumLoss = logs.find((log) => log.sid === silent?.leader)?.roles.quorumLost;
  if (!silent || !quorumLoss || !looking) return false;
  const isNear = Math.abs((looking.since.ms ?? 0) - (silent.last.ms ?? 0)) < maxClockSkewMs;
  return isNear && parseSyncedSids(quorumLoss.reason)?.includes(sid) === true;
}
