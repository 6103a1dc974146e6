/** Conditions on findings that several rules use in their causes. */

import { graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import type { FindingOf } from "../model/finding-helpers.ts";
import type { FollowCause } from "../model/findings/replication.ts";

/** What followers see when their leader gives up or takes too long. */
export const leaderGaveUp: ReadonlySet<FollowCause> = new Set<FollowCause>(["read-timeout", "closed"]);

type WildcardFinding = FindingOf<"wildcard-address">;

/** Returns whether peers do not connect back to a server, and its own address is not known to be the reason. */
export function isNotCalledBack(one: Finding): one is WildcardFinding {
  return one.kind === "wildcard-address" && one.peer !== null && !one.proven;
}

export type Collision = FindingOf<"port-collision">;

/** Returns whether these servers do not start because their requests to join are refused. */
export function isBlockedByRefusedReconfig(sids: readonly number[], other: Finding): boolean {
  return (
    other.kind === "reconfig-refused" &&
    other.joins === true &&
    sids.length > 0 &&
    sids.every((sid) => other.sids.includes(sid))
  );
}

/**
 * Returns whether these servers' configurations have different addresses for the peers than the rest, or the peers'
 * own do.
 */
export function hasOtherAddress(sids: readonly number[], peers: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address" || other.sids.length === 0) return false;
  const isOfAll = sids.every((sid) => other.sids.includes(sid)) && peers.every((peer) => other.ids.includes(peer));
  return isOfAll || listenAtOtherAddress(peers, other);
}

/** Returns whether these servers' own configurations give them a different address than the others use. */
export function listenAtOtherAddress(sids: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address") return false;
  return sids.length > 0 && sids.every((sid) => other.ids.includes(sid) && other.sids.includes(sid));
}

/** Returns whether the servers that do not hear each other are on different sides of the partition. */
export function isSilentAcrossPartition(
  { sids, peers }: { readonly sids: readonly number[]; readonly peers: readonly number[] },
  { groups }: FindingOf<"partition">,
): boolean {
  const own = groups.find((group) => group.includes(sids[0] ?? -1));
  return own !== undefined && peers.every((peer) => !own.includes(peer) && groups.flat().includes(peer));
}

export function occurredOnce({ count }: Finding): boolean {
  return count === 1;
}

/** Returns whether the second finding began when the first ended. */
export function isSoonAfter({ last }: Finding, { first }: Finding): boolean {
  return Math.abs((first?.ms ?? 0) - (last?.ms ?? 0)) < graceMs;
}

/** Returns whether the silent peer is the leader that the server cannot join. `left-out` says more in that case. */
export function isLeftOut(silence: Finding, other: Finding): boolean {
  return (
    silence.kind === "one-way" &&
    other.kind === "left-out" &&
    !silence.mutual &&
    other.leader !== null &&
    silence.peers.includes(other.leader) &&
    silence.sids[0] === other.sids[0]
  );
}

/** Returns whether the failed election already names the server that is not heard. */
export function isReportedWithElection(silence: Finding, election: Finding): boolean {
  if (silence.kind !== "one-way" || silence.mutual || election.kind !== "no-quorum") return false;
  const unheard = election.missing.flatMap(({ sid, why }) => (why === "unheard" ? [sid] : []));
  return silence.peers.every((peer) => unheard.includes(peer)) && election.looking.includes(silence.sids[0] ?? -1);
}

/** Returns whether both findings are about one server: by id, or by log file if one has no id. */
export function isSameServer(one: Finding, other: Finding): boolean {
  if (one.sids.length > 0 && other.sids.length > 0) return one.sids.some((sid) => other.sids.includes(sid));
  return one.first !== null && one.first.file === other.first?.file;
}

/** Returns whether one of two simultaneous leaders has a different server list, which makes a second ensemble. */
export function hasSecondMemberList({ sids }: FindingOf<"members-differ">, other: Finding): boolean {
  if (other.kind !== "two-leaders") return false;
  return sids.length === 0 || sids.some((sid) => other.leaders.includes(sid));
}
