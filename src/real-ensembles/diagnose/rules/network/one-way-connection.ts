import {
  disagreeOnOwnAddress,
  hasLostVoteThread,
  isAcrossPartition,
  isLeftOut,
  isReportedWithElection,
  sharesServer,
} from "../../analysis/causes.ts";
import { findSilentPeers } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingsOf } from "../../facts/facts.ts";
import { heardSince } from "../../facts/history.ts";
import {
  durationMs,
  type Finding,
  type FindingOf,
  includesAll,
  isAmong,
  ofKind,
  peersOf,
  sidsAndPeers,
} from "../../model/finding.ts";

export const oneWayRule: Rule<"one-way"> = {
  kind: "one-way",
  summary: "A server receives no votes from another server, although that other server is running.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "inferred",
  needsWholeLog: true,
  rank: "link",
  tags: ["link-broken"],
  endsBy: ["service", "closing-status"],
  check: (facts) => findingsOf("one-way", findSilentPeers, facts),
  servers: { involved: sidsAndPeers, cutOff: peersOf, recovered: sidsAndPeers },
  onceOver(finding, ending, facts) {
    if (ending === "service" && isSlowFirstElection(finding, facts)) return "nothing";
    return votesArriveAgain(finding, facts) ? "past" : "warning";
  },
  isRedundant: (finding, _facts, reported) => isToldAsRepairedLink(finding, reported),
  causedBy: [
    {
      kind: "no-quorum",
      because: "The failed election already names the server that is not heard.",
      when: isReportedWithElection,
    },
    {
      kind: "members-differ",
      because: "One side listens at a different address than the other one uses.",
      when: (effect, cause) => disagreeOnOwnAddress(effect.sids, cause) || disagreeOnOwnAddress(effect.peers, cause),
    },
    {
      kind: "members-disagree",
      because: "One side is no longer in the server lists of the others.",
      when: (effect, cause) => effect.sids[0] === cause.stranger || effect.peers.every((sid) => sid === cause.stranger),
    },
    {
      kind: "ended",
      because: "The peers lost a thread that handles votes.",
      when: (_effect, cause) => hasLostVoteThread(cause),
      forAll: (effect) => effect.peers,
    },
    {
      kind: "ended",
      because: "The server lost a thread that handles votes, and hears no peer.",
      when: (effect, cause) => hasLostVoteThread(cause) && isAmong(effect.sids[0], cause.sids),
    },
    {
      kind: "standstill",
      because: "The peers were busy the whole time.",
      when: (effect, cause) => includesAll(cause.sids, effect.peers),
    },
    {
      kind: "never-synchronised",
      because: "A server that leads or follows sends no votes unless it is asked.",
      when: belongToAbandonedLeader,
    },
    {
      kind: "partition",
      because: "The peers are on the other side of the partition.",
      when: isAcrossPartition,
    },
    {
      kind: "left-out",
      because: "The silent peer is the leader that the server cannot join.",
      when: isLeftOut,
    },
    {
      anyOf: ["wildcard-address", "sasl-refused", "loopback", "ends-at-once", "duplicate-sid", "tls-differs"],
      because: "The server's election connections fail for a known reason.",
      when: sharesServer,
    },
  ],
};

/** The servers can also find a leader through a third server, while the link between them stays broken. */
function votesArriveAgain({ sids: [sid], peers, mutual, last }: FindingOf<"one-way">, facts: Facts): boolean {
  const hears = (receiver: number, sender: number) => heardSince(receiver, sender, last?.ms ?? 0, facts);
  return sid !== undefined && peers.every((peer) => hears(sid, peer) && (!mutual || hears(peer, sid)));
}

/** The failed connections of the same time show why the votes were missing. */
function isToldAsRepairedLink(finding: FindingOf<"one-way">, reported: readonly Finding[]): boolean {
  const { past, first, last } = finding;
  if (!past) return false;
  return ofKind("unreachable", reported).some((link) => {
    const isSameTime = (link.first?.ms ?? 0) < (last?.ms ?? 0) && (link.last?.ms ?? 0) > (first?.ms ?? 0);
    return link.past && isSameTime && includesAll(sidsAndPeers(link), sidsAndPeers(finding));
  });
}

const firstElectionMs = 60_000;

/** Briefly missing each other's votes before the first leader is normal while the hosts are still booting. */
function isSlowFirstElection(finding: FindingOf<"one-way">, { logs }: Facts): boolean {
  const firstLeaderMs = Math.min(...logs.flatMap(({ roles: { terms } }) => terms[0]?.from.ms ?? []));
  return finding.mutual && (finding.last?.ms ?? 0) < firstLeaderMs && durationMs(finding) < firstElectionMs;
}

/** If some voters switch just as a server is elected, it and its remaining followers stop voting and wait in vain. */
function belongToAbandonedLeader({ peers }: FindingOf<"one-way">, other: Finding): boolean {
  if (other.kind !== "never-synchronised" || !other.deserted) return false;
  return peers.every((peer) => other.sids.includes(peer) || other.late.includes(peer));
}
