import { sortUnique } from "../../../../core/lists.ts";
import {
  disagreeOnOwnAddress,
  hasWrongAddressFor,
  isAcrossPartition,
  isNoteBesideOthers,
  isSuspectedWildcard,
  peersUnlessBrief,
} from "../../analysis/causes.ts";
import {
  connectionFindings,
  findBriefFailures,
  findRepairedLinks,
  firewallHints,
} from "../../analysis/failed-connections.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf, graceMs } from "../../facts/facts.ts";
import { durationMs, type Finding, type FindingOf, includesAll, ofKind, sidsAndPeers } from "../../model/finding.ts";
import { mayBeRefused } from "../../parse/java-errors.ts";

export const unreachableRule: Rule<"unreachable"> = {
  kind: "unreachable",
  summary: "A server cannot connect to the election port of another server.",
  severities: ["error", "warning", "note"],
  needs: ["server logs"],
  rank: "link",
  tags: ["link-broken", "symptom-only", "names-first-server"],
  endsBy: ["contact", "closing-status"],
  check: (facts) => [
    ...findingsOf("unreachable", connectionFindings, facts),
    ...findingsOf("unreachable", findBriefFailures, facts),
    ...findingsOf("unreachable", findRepairedLinks, facts),
  ],
  isRedundant: isNoteBesideOthers,
  basis: "observed",
  // After a brief failure, only the complete log shows whether the peer came back.
  needsWholeLog: (finding) => finding.severity !== "note" && durationMs(finding) < graceMs,
  servers: { involved: sidsAndPeers, absent: peersUnlessBrief },
  enrich: (finding, facts, all) => ({
    ...finding,
    ...firewallHints(finding.peers, facts),
    ...findPeersNotConnectingBack(finding, all),
  }),
  // What happened after a repair did not break the link.
  ignoresAsCause: ({ past, last }, other) => past === true && (other.first?.ms ?? 0) > (last?.ms ?? 0),
  causedBy: [
    {
      kind: "loopback",
      because: "Unidentified hosts listen only on loopback, and may be these peers.",
      when: (effect, cause) => mayBeRefused(effect.cause) && cause.sids.length === 0,
    },
    {
      anyOf: ["config-error"],
      errorsOnly: true,
      because: "The peers' own configurations prevent them from starting.",
      when: (effect) => mayBeRefused(effect.cause) && !effect.peerRuns,
      forAll: (effect) => effect.peers,
    },
    {
      kind: "duplicate-sid",
      because: "No server has these ids.",
      forAll: (effect) => effect.peers,
      covers: (_effect, cause) => cause.free,
    },
    {
      kind: "members-differ",
      because: "The peers exist only in an outdated server list.",
      when: (effect) => !effect.peerRuns,
      forAll: (effect) => effect.peers,
      covers: (_effect, cause) => cause.ids.filter((sid) => isMissingFromMostConfigs(sid, cause)),
    },
    {
      kind: "members-differ",
      because: "The peers listen at a different address than the one that is tried.",
      when: (effect, cause) =>
        effect.peerRuns
          ? hasWrongAddressFor(effect.sids, effect.peers, cause)
          : mayBeRefused(effect.cause) && disagreeOnOwnAddress(effect.peers, cause),
    },
    {
      kind: "unreachable",
      because: "The link is broken in both directions, and the other direction is reported.",
      when: coversSameConnections,
    },
    {
      anyOf: ["firewalled", "unpublished", "other-address"],
      because: "The peers' hosts show why connections do not arrive.",
      forAll: (effect) => effect.peers,
      covers: (_effect, cause, context) => context.absent(cause),
    },
    {
      kind: "partition",
      because: "The peers are on the other side of the partition.",
      when: (effect, cause) => (effect.first?.ms ?? 0) >= (cause.first?.ms ?? 0) && isAcrossPartition(effect, cause),
    },
    {
      anyOf: ["process-down"],
      errorsOnly: true,
      because: "The peers are not running.",
      forAll: (effect) => effect.peers,
    },
    {
      anyOf: ["loopback", "cannot-bind", "duplicate-sid"],
      because: "One side does not listen at its configured address.",
      when: (effect, cause, context) => context.involves(cause, sidsAndPeers(effect)),
    },
  ],
};

/** A server closes a connection from a lower id and opens its own, which never arrives if the address is outdated. */
function findPeersNotConnectingBack(
  finding: FindingOf<"unreachable">,
  all: readonly Finding[],
): Partial<Pick<FindingOf<"unreachable">, "evidence" | "uncalled">> {
  const isOver = (one: Finding) => one.past === true || one.severity !== "error";
  const missed = all.filter(isSuspectedWildcard).filter((one) => finding.past || !isOver(one));
  if (missed.length === 0 || finding !== ofKind("unreachable", all).find(({ movedTo }) => movedTo !== null)) return {};
  const sids = sortUnique(missed.flatMap((one) => one.sids));
  const by = sortUnique(missed.flatMap(({ peers }) => peers));
  const lines = missed.flatMap(({ evidence }) => evidence.slice(0, 1));
  return { evidence: [...finding.evidence, ...lines].slice(0, 4), uncalled: { sids, by } };
}

function coversSameConnections(one: FindingOf<"unreachable">, other: FindingOf<"unreachable">): boolean {
  const isReverse = includesAll(other.peers, one.sids) && includesAll(other.sids, one.peers);
  const isSmaller = one.sids.length < other.sids.length || (one.first?.ms ?? 0) > (other.first?.ms ?? 0);
  const isLarger = one.sids.length > other.sids.length;
  return isReverse && one.cause === other.cause && isSmaller && !isLarger;
}

function isMissingFromMostConfigs(sid: number, other: Finding): boolean {
  if (other.kind !== "members-differ" || other.how !== "missing" || !other.ids.includes(sid)) return false;
  return other.files.length > other.evidence.length;
}
