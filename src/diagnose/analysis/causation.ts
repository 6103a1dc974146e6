import { graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import type { FollowCause } from "../model/finding-types/replication-problems.ts";
import type { FindingOf } from "../model/read-finding-fields.ts";

/** The errors that followers see when their leader steps down or responds too slowly. */
export const leaderLossErrors: ReadonlySet<FollowCause> = new Set<FollowCause>(["read-timeout", "closed"]);

type WildcardFinding = FindingOf<"wildcard-address">;

/** The logs suggest that a server gives its peers 0.0.0.0 as its address, but no zoo.cfg proves it. */
export function isSuspectedWildcard(one: Finding): one is WildcardFinding {
  return one.kind === "wildcard-address" && one.peer !== null && !one.proven;
}

export type Collision = FindingOf<"port-collision">;

export function isBlockedByRefusedReconfig(sids: readonly number[], other: Finding): boolean {
  return (
    other.kind === "reconfig-refused" &&
    other.joins === true &&
    sids.length > 0 &&
    sids.every((sid) => other.sids.includes(sid))
  );
}

export function hasWrongAddressFor(sids: readonly number[], peers: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address" || other.sids.length === 0) return false;
  const isOfAll = sids.every((sid) => other.sids.includes(sid)) && peers.every((peer) => other.ids.includes(peer));
  return isOfAll || disagreeOnOwnAddress(peers, other);
}

/** Each server in `sids` lists itself at a different address than its peers use. */
export function disagreeOnOwnAddress(sids: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address") return false;
  return sids.length > 0 && sids.every((sid) => other.ids.includes(sid) && other.sids.includes(sid));
}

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

export function isSoonAfter({ last }: Finding, { first }: Finding): boolean {
  return Math.abs((first?.ms ?? 0) - (last?.ms ?? 0)) < graceMs;
}

/** A server cannot join the ensemble because it receives no votes from the leader. */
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

/** `election` already names the peers whose votes do not arrive, so `silence` adds nothing. */
export function isReportedWithElection(silence: Finding, election: Finding): boolean {
  if (silence.kind !== "one-way" || silence.mutual || election.kind !== "no-quorum") return false;
  const unheard = election.missing.flatMap(({ sid, why }) => (why === "unheard" ? [sid] : []));
  return silence.peers.every((peer) => unheard.includes(peer)) && election.looking.includes(silence.sids[0] ?? -1);
}

export function isSameServer(one: Finding, other: Finding): boolean {
  if (one.sids.length > 0 && other.sids.length > 0) return one.sids.some((sid) => other.sids.includes(sid));
  return one.first !== null && one.first.file === other.first?.file;
}

export function explainsTwoLeaders({ sids }: FindingOf<"members-differ">, other: Finding): boolean {
  if (other.kind !== "two-leaders") return false;
  return sids.length === 0 || sids.some((sid) => other.leaders.includes(sid));
}
