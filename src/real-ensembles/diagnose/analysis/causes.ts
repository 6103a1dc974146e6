import { isKnownSid } from "../../logs/membership/member.ts";
import type { Cause, CauseContext, EarlierFindings } from "../engine/rule.ts";
import { graceMs } from "../facts/facts.ts";
import { type Finding, type FindingOf, includesAll, includesAny, isAmong, ofKind } from "../model/finding.ts";
import type { FollowCause } from "../model/finding-types/replication.ts";

/** The errors that followers see when their leader steps down or responds too slowly. */
export const leaderLossErrors: ReadonlySet<FollowCause> = new Set<FollowCause>(["read-timeout", "closed"]);

type WildcardFinding = FindingOf<"wildcard-address">;

/** The logs suggest that a server gives its peers 0.0.0.0 as its address, but no zoo.cfg proves it. */
export function isSuspectedWildcard(one: Finding): one is WildcardFinding {
  return one.kind === "wildcard-address" && one.peer !== null && !one.proven;
}

export type Collision = FindingOf<"port-collision">;

export function isBlockedByRefusedReconfig(sids: readonly number[], other: Finding): boolean {
  return other.kind === "reconfig-refused" && other.joins === true && sids.length > 0 && includesAll(other.sids, sids);
}

export function hasWrongAddressFor(sids: readonly number[], peers: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address" || other.sids.length === 0) return false;
  const isOfAll = includesAll(other.sids, sids) && includesAll(other.ids, peers);
  return isOfAll || disagreeOnOwnAddress(peers, other);
}

/** Each server in `sids` lists itself at a different address than its peers use. */
export function disagreeOnOwnAddress(sids: readonly number[], other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "address") return false;
  return sids.length > 0 && sids.every((sid) => other.ids.includes(sid) && other.sids.includes(sid));
}

/** A finding without `sids` is from a log without an id, which has a placeholder in `groups`. */
export function findOwnSide(
  sids: readonly number[],
  { groups }: FindingOf<"partition">,
): readonly number[] | undefined {
  const [sid] = sids;
  return groups.find((group) => (sid === undefined ? !group.every(isKnownSid) : group.includes(sid)));
}

export function isAcrossPartition(
  { sids, peers }: { readonly sids: readonly number[]; readonly peers: readonly number[] },
  partition: FindingOf<"partition">,
): boolean {
  const own = findOwnSide(sids, partition);
  return own !== undefined && peers.every((peer) => !own.includes(peer) && partition.groups.flat().includes(peer));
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
  return includesAll(unheard, silence.peers) && isAmong(silence.sids[0], election.looking);
}

type WithServers = Pick<CauseContext, "servers">;

/** `sids` lacks the servers that have no id. */
export function isSameServer(one: Finding, other: Finding, context: WithServers): boolean {
  if (one.sids.length > 0 && other.sids.length > 0) return includesAny(other.sids, one.sids);
  return isFromSameLog(one, other, context);
}

export function isFromSameLog({ first }: Finding, other: Finding, { servers }: WithServers): boolean {
  return first !== null && other.first !== null && servers.shareServer(first.file, other.first.file);
}

export function explainsTwoLeaders({ sids }: FindingOf<"members-differ">, other: Finding): boolean {
  if (other.kind !== "two-leaders" || other.ended) return false;
  return sids.length === 0 || includesAny(other.leaders, sids);
}

export function sharesServer(effect: Finding, cause: Finding, { involves }: CauseContext): boolean {
  return involves(cause, effect.sids);
}

export const repeatedElectionsCause: Cause<Finding> = {
  kind: "repeated-elections",
  because: "It is one of many elections that are reported together.",
  when: (effect, elections, { isExplained }) =>
    (effect.first?.ms ?? 0) >= (elections.first?.ms ?? 0) - graceMs &&
    (effect.last?.ms ?? 0) <= (elections.last?.ms ?? 0) + graceMs &&
    !isExplained(elections),
};

function mayHaveWrongId(finding: Finding): boolean {
  // With the id of a peer, a server tries to listen on that peer's address.
  if (finding.kind === "cannot-bind") return finding.port !== "client" && finding.why === "foreign";
  return finding.kind === "not-in-list" || finding.kind === "duplicate-sid";
}

/** Whether `cause` may be about one of `sids`. A server with no id, or with a wrong one, may be any server. */
export function mayConcern(cause: Finding, sids: readonly number[], { involves, absent }: CauseContext): boolean {
  if (sids.length === 0 || cause.sids.length === 0 || mayHaveWrongId(cause)) return true;
  return involves(cause, sids) || includesAny(absent(cause), sids);
}

export const underlyingErrorCauses: readonly Cause<Finding>[] = [
  {
    anyOf: "all",
    errorsOnly: true,
    because: "For each of the servers, another error says why.",
    when: (_effect, cause, context) => !context.hasTag(cause, "seen-from-outside"),
    forAll: (effect) => effect.sids,
    covers: (effect, cause, context) => effect.sids.filter((sid) => mayConcern(cause, [sid], context)),
  },
  {
    anyOf: "all",
    errorsOnly: true,
    because: "The host is not identified, and may be that of another error.",
    when: (effect, cause, context) => effect.sids.length === 0 && !context.hasTag(cause, "seen-from-outside"),
  },
];

export function hasLostVoteThread({ thread, said }: FindingOf<"ended">): boolean {
  return thread && voteThreads.test(`${said}`);
}

export const leaderLossCauses: readonly Cause<FindingOf<"leader-silent" | "leader-lost">>[] = [
  repeatedElectionsCause,
  {
    anyOf: ["paused", "slow-disk", "out-of-memory", "disk-failed"],
    because: "The leader stalled or failed.",
    when: (effect, cause) => effect.leader === null || cause.sids.includes(effect.leader),
  },
  {
    kind: "unreachable",
    because: "The leader has been unreachable since then.",
    when: (effect, cause) =>
      effect.leader !== null && cause.peers.includes(effect.leader) && isSoonAfter(effect, cause),
  },
  {
    kind: "no-quorum",
    because: "It was the first sign of the lasting outage.",
    when: (effect, cause) =>
      occurredOnce(effect) &&
      includesAll(cause.looking, effect.sids) &&
      cause.missing.some(({ sid }) => effect.leader === null || sid === effect.leader) &&
      isSoonAfter(effect, cause),
  },
  {
    kind: "follower-silent",
    because: "The leader reports the same event.",
    when: (effect, cause) =>
      cause.mutual && cause.sids.some((sid) => sid === effect.leader) && includesAll(cause.followers, effect.sids),
  },
];

export const ensembleSizeCauses: readonly Cause<Finding>[] = [
  {
    anyOf: ["misread-key", "bad-server-line", "id-twice"],
    because: "A server is not counted because its line is wrong.",
  },
  {
    kind: "members-differ",
    because: "A server votes in only some of the files.",
    when: (_effect, cause) => cause.how !== "address",
  },
];

/** Up to 3.5, the listener thread is named after its address (QuorumCnxManager.Listener.run). */
const voteThreads = /Worker(?:Receiver|Sender)|Listener|Thread\[(?:[\w.-]*\w)?\/[\w.:]+:\d+,/;

/** Findings from command output or a manifest do not count, because those may be older or newer than the logs. */
export function findServersReportedAbsent({ all, absent }: EarlierFindings): Set<number> {
  const elections = ofKind("no-quorum", all);
  const others = all.filter(({ kind }) => kind !== "no-quorum");
  return new Set([...elections, ...others.filter((finding) => !isFromCommandOrManifest(finding))].flatMap(absent));
}

function isFromCommandOrManifest(finding: Finding): boolean {
  if (finding.kind === "stand-alone") return finding.first === null;
  if (finding.kind === "not-in-list") return finding.pods !== undefined;
  return finding.kind === "firewalled" || finding.kind === "unpublished" || finding.kind === "other-address";
}

/** A note is about a brief failure, so its peers do not count as absent. */
export function peersUnlessBrief({ severity, peers }: FindingOf<"unreachable" | "unresolved">): readonly number[] {
  return severity === "note" ? [] : peers;
}

/** A note on a brief failure only keeps the report from calling that failure "no problem". */
export function isNoteBesideOthers(
  { severity, past }: Finding,
  _facts: unknown,
  reported: readonly Finding[],
): boolean {
  return severity === "note" && !past && reported.some((one) => one.severity !== "note" || one.kind === "server-down");
}
