/** Predicates that relate two findings. Rules use them to decide whether one finding causes another. */

import { graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import type { FindingOf } from "../model/finding-helpers.ts";
import type { FollowCause } from "../model/findings/replication.ts";

/** The errors that followers see when their leader steps down or responds too slowly. */
export const leaderGaveUp: ReadonlySet<FollowCause> = new Set<FollowCause>(["read-timeout", "closed"]);

type WildcardFinding = FindingOf<"wildcard-address">;

/**
 * Returns whether a finding shows peers that never connect back to a server, without proof that 0.0.0.0 in its server
 * line is the cause.
 */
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
 * Returns whether `other` shows that the servers in `sids` use the wrong address for `peers`, or that `peers` listen at
 * another address than everyone else uses.
 */
export function hasOtherAddress(sids: readonly number[], peers: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address" || other.sids.length === 0) return false;
  const isOfAll = sids.every((sid) => other.sids.includes(sid)) && peers.every((peer) => other.ids.includes(peer));
  return isOfAll || listenAtOtherAddress(peers, other);
}

/**
 * Returns whether `other` shows that each of these servers has another address in its own zoo.cfg than in its peers'
 * files.
 */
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

/** Returns whether the second finding's first line is within `graceMs` of the first finding's last line. */
export function isSoonAfter({ last }: Finding, { first }: Finding): boolean {
  return Math.abs((first?.ms ?? 0) - (last?.ms ?? 0)) < graceMs;
}

/**
 * Returns whether a `one-way` finding is about the same server and leader as a `left-out` finding, which is more
 * specific.
 */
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

/** Returns whether a `no-quorum` finding already lists the silent peers of a `one-way` finding as not heard. */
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

/** Returns whether `other` reports two leaders, and one of them uses the differing server list of this finding. */
export function hasSecondMemberList({ sids }: FindingOf<"members-differ">, other: Finding): boolean {
  if (other.kind !== "two-leaders") return false;
  return sids.length === 0 || sids.some((sid) => other.leaders.includes(sid));
}
