/** Collects what the logs show of other servers. The record of states draws the conclusions. */

import { sidsOf, sortUnique } from "../../../core/lists.ts";
import type { LogPoint } from "../../logs/election-summary.ts";
import type { LostContact, PeerReports, TimeSpan } from "../../logs/server-states/state-context.ts";
import { outOfOrderMs } from "../../logs/server-states/timed-record.ts";
import { type FailedConnections, firstAttemptMs } from "../evidence/server-log/peer-tracker.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import type { Evidence } from "../model/finding.ts";
import { msOf, type Occurrence } from "../model/occurrence.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";
import { type Facts, partitionWindowMs } from "./facts.ts";
import { findChangedAddress } from "./listen-addresses.ts";

type Known = Pick<Facts, "logs" | "tallies">;

export function collectPeerReports(facts: Known): Map<number, PeerReports> {
  const sids = new Set(facts.logs.flatMap(({ peers }) => [...peers.known]));
  const reports = new Map<number, PeerReports>();
  for (const sid of sids) {
    const others = facts.logs.filter((log) => log.sid !== sid);
    const contacts = others.flatMap((log) => findContact(sid, log) ?? []);
    reports.set(sid, { contacts, losses: others.flatMap((log) => findLoss(sid, log, facts) ?? []) });
  }
  return reports;
}

function findContact(sid: number, log: ServerLog): TimeSpan | undefined {
  const contact = log.peers.heard.get(sid);
  return contact && { from: contact.first, to: staysInSyncWith(sid, log) ? log.until : contact.last };
}

/** A leader and its follower each log the loss of the other. */
function staysInSyncWith(sid: number, { state, roles, peers: { broken } }: ServerLog): boolean {
  if (!roles.isSynchronised || broken.has(sid)) return false;
  if (state === "LEADING") return roles.followers.connected.has(sid);
  return state === "FOLLOWING" && roles.leader === sid;
}

function findLoss(sid: number, log: ServerLog, facts: Known): LostContact | undefined {
  const toLoss = ({ first, last }: Occurrence, isDeparture: boolean) => ({
    by: log.sid,
    first: pointOf(first),
    last: pointOf(last),
    isDeparture,
    isOneSided: isDeparture || isClosedUnnoticed(sid, log, facts.logs),
  });
  const failed = log.peers.unreachable.get(sid);
  if (failed) {
    // After a partition or a change of address, the server may still be running.
    const isExplained = isCutOff(log, sid, facts.logs) || findChangedAddress(sid, failed.address, facts) !== null;
    if (isExplained || mayHaveConnected(failed)) return undefined;
    const loss = toLoss(failed.seen, false);
    return failed.cause === "timeout" ? { ...loss, firstAttemptMs: firstAttemptMs(failed) } : loss;
  }
  // After a reconfiguration, a follower may have no election connections, so only its leader notices that it is gone.
  const departure = log.roles.followers.departed.get(sid) ?? findExitSeenByFollowers(sid, log, facts.logs);
  return departure && toLoss(departure, true);
}

/** A firewall can reset a connection, but does not close it. */
function isClosedUnnoticed(sid: number, peer: ServerLog, logs: readonly ServerLog[]): boolean {
  const isClosed = peer.peers.broken.get(sid)?.last.text.includes("EOFException") ?? false;
  return isClosed && !logs.some((own) => own.sid === sid && own.peers.broken.has(peer.sid));
}

/**
 * For a server without a log, if the leader's log is missing too. An exit closes all its election connections at once.
 * One closed connection proves nothing, because proxies close idle ones, and nobody needs them until the next election.
 */
function findExitSeenByFollowers(sid: number, log: ServerLog, logs: readonly ServerLog[]): Occurrence | undefined {
  const closed = log.peers.broken.get(sid);
  const { leader } = log.roles;
  if (!closed || leader === null) return undefined;
  const logged = sortUnique(sidsOf(logs));
  if (logged.length < 2 || logged.includes(sid) || logged.includes(leader)) return undefined;
  const hasLostOnlyIt = ({ state, roles, peers: { broken } }: ServerLog) => {
    const line = broken.get(sid)?.last;
    if (!line?.text.includes("EOFException") || Math.abs(msOf(line) - msOf(closed.last)) >= outOfOrderMs) return false;
    return state === "FOLLOWING" && roles.isSynchronised && ![leader, ...logged].some((peer) => broken.has(peer));
  };
  return logs.every(hasLostOnlyIt) ? closed : undefined;
}

/**
 * An error such as "Broken pipe" comes after the server has accepted the connection. The cause is also "other" if the
 * log lacks the exception, and that is usually a refusal.
 */
function mayHaveConnected({ cause, seen }: FailedConnections): boolean {
  return cause === "tls" || (cause === "other" && seen.last.text.includes("Exception"));
}

export function pointOf({ ms, at, file, line }: Evidence): LogPoint {
  return { ms: ms ?? 0, at: at ?? "", file, line };
}

function isCutOff(log: ServerLog, peer: number, logs: readonly ServerLog[]): boolean {
  if (log.peers.unreachable.get(peer)?.cause !== "timeout") return false;
  return logs.some((own) => own.sid === peer && (isMutual(log, own) || wasPartitionedFrom(log, own, logs)));
}

/** Whether the connections in the opposite direction timed out too. */
function isMutual({ sid, first, until }: ServerLog, peerLog: ServerLog): boolean {
  const reverseFailure = peerLog.peers.unreachable.get(sid);
  const ms = reverseFailure?.seen.last.ms ?? 0;
  return reverseFailure?.cause === "timeout" && ms >= (first.ms ?? 0) && ms <= until;
}

/** The second server timed out waiting for the leader, while the first was still in contact with that leader. */
function wasPartitionedFrom({ sid, looking }: ServerLog, { roles }: ServerLog, logs: readonly ServerLog[]): boolean {
  const silent = roles.asFollower.leaderTimeouts;
  const quorumLoss = logs.find((log) => log.sid === silent?.leader)?.roles.asLeader.quorumLost;
  if (!silent || !quorumLoss || !looking) return false;
  const isNear = Math.abs((looking.since.ms ?? 0) - (silent.last.ms ?? 0)) < partitionWindowMs;
  return isNear && parseSyncedSids(quorumLoss.reason)?.includes(sid) === true;
}
