import { isQuorum } from "../../../../core/trace/cluster/quorum.ts";
import {
  disagreeOnOwnAddress,
  hasLostVoteThread,
  isBlockedByRefusedReconfig,
  isReportedWithElection,
} from "../../analysis/causes.ts";
import { firewallHints } from "../../analysis/failed-connections.ts";
import { findStalledElections } from "../../analysis/stalled-election.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { type Finding, type FindingOf, includesAll, includesAny } from "../../model/finding.ts";
import type { MissingCause } from "../../model/finding-types/election.ts";
import { mayBeRefused } from "../../parse/java-errors.ts";

export const noQuorumRule: Rule<"no-quorum"> = {
  kind: "no-quorum",
  summary: "Servers keep looking for a leader, but cannot elect one.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  needsWholeLog: true,
  rank: "symptom",
  tags: ["symptom-only", "no-service"],
  endsBy: ["closing-status"],
  check: (facts) => findingsOf("no-quorum", findStalledElections, facts),
  // That servers are missing from an election does not say what keeps them out.
  servers: { absent: missingSids, cutOff: () => [] },
  enrich: (finding, facts) => ({ ...finding, ...firewallHints(missingSids(finding), facts) }),
  // A finding about lost votes that this one already names adds nothing, and must not replace it.
  ignoresAsCause: (finding, other) => isReportedWithElection(other, finding),
  causedBy: [
    {
      kind: "reconfig-refused",
      because: "A missing server cannot join.",
      when: (effect, cause) => missingSids(effect).some((sid) => isBlockedByRefusedReconfig([sid], cause)),
    },
    {
      kind: "ended",
      because: "The looking servers lost a thread that handles votes.",
      when: (_effect, cause) => hasLostVoteThread(cause),
      forAll: (effect) => effect.looking,
    },
    {
      kind: "members-differ",
      because: "The looking servers listen at a different address than the others use.",
      when: (effect, cause) => disagreeOnOwnAddress(effect.looking, cause),
    },
    {
      kind: "cannot-bind",
      because: "No looking server listens on its election port.",
      when: (effect, cause) => cause.port === "election" && effect.missing.every(isUnheard),
      forAll: (effect) => effect.looking,
    },
    {
      kind: "sasl-refused",
      because: "The others reject the looking server.",
      when: (effect, cause) => effect.looking.every((sid) => sid === cause.peer),
    },
    {
      kind: "duplicate-sid",
      because: "No server has the id of a missing one.",
      when: (effect, cause) => includesAny(cause.free, missingSids(effect)),
    },
    {
      kind: "loopback",
      because: "Unidentified hosts listen only on loopback, and may be the missing servers.",
      when: (effect, cause) => cause.sids.length === 0 && effect.missing.some(({ why }) => mayBeRefused(why)),
    },
    {
      kind: "unpublished",
      because: "If one host does not publish its ports, the others probably do not either.",
      when: (effect) => effect.missing.every(({ why }) => mayBeRefused(why)),
    },
    {
      kind: "key-store",
      because: "A server without a usable key reaches no other server.",
      when: (effect, cause) => includesAll(cause.sids, effect.looking),
    },
    {
      kind: "members-disagree",
      because: "The looking server is not a voter in its own list.",
      when: (effect, cause) => isMissingFromOwnList(cause) && includesAll(cause.sids, effect.looking),
    },
    {
      kind: "unreachable",
      because: "The missing servers cannot reach the looking ones.",
      when: (effect, cause) =>
        effect.missing.length > 0 &&
        cause.peerRuns &&
        includesAll(cause.peers, effect.looking) &&
        includesAll(cause.sids, missingSids(effect)),
    },
    {
      kind: "members-differ",
      because: "The others do not list a looking server, and ignore its votes.",
      when: (effect, cause) =>
        (cause.how === "missing" || cause.how === "id") &&
        includesAny(cause.ids, effect.looking) &&
        effect.missing.every(isUnheard),
    },
    {
      anyOf: "all",
      errorsOnly: true,
      because: "The servers that a quorum needs are down or cut off.",
      when: (effect, _cause, context) =>
        lacksVoters(effect) &&
        effect.missing.every((server) => context.cutOff.has(server.sid) || isUnheard(server)) &&
        effect.missing.some(({ sid }) => context.cutOff.has(sid)),
    },
    {
      anyOf: ["loopback", "duplicate-sid"],
      because: "The missing servers cannot connect to a looking one.",
      when: (effect, cause, context) => lacksVoters(effect) && context.involves(cause, effect.looking),
    },
    {
      anyOf: ["link-broken", "blocks-leading", "duplicate-sid", "ids-moved"],
      because: "Enough servers are running, but one of them has a fault.",
      when: (effect, cause, context) =>
        !lacksVoters(effect) && !isCausedByStalledPeer(cause, effect) && context.involves(cause, effect.looking),
    },
  ],
  explains: [
    {
      kinds: ["never-synchronised", "one-way", "cannot-follow"],
      because: "Waiting for a server that does not answer delays the votes (ZOOKEEPER-2164).",
      when: isCausedByStalledPeer,
    },
  ],
};

function missingSids({ missing }: FindingOf<"no-quorum">): number[] {
  return missing.map(({ sid }) => sid);
}

function lacksVoters({ missing, support }: FindingOf<"no-quorum">): boolean {
  return missing.length > 0 && !isQuorum(support);
}

/** Its votes do not arrive, but the other servers log no error when they connect to it. */
function isUnheard({ why }: { readonly why: MissingCause }): boolean {
  return why === "silent" || why === "mute" || why === "unheard";
}

function isStalledByPeer(one: Finding): one is FindingOf<"no-quorum"> {
  if (one.kind !== "no-quorum" || one.support.guessed || !isQuorum(one.support)) return false;
  return one.missing.some(({ why }) => why === "timeout");
}

function isCausedByStalledPeer(one: Finding, other: Finding): boolean {
  const isTypicalSymptom =
    one.kind === "never-synchronised" ||
    (one.kind === "one-way" &&
      one.silentMs !== null &&
      isStalledByPeer(other) &&
      includesAll(other.looking, one.peers)) ||
    (one.kind === "cannot-follow" && /refused/i.test(`${one.reason}`));
  return isTypicalSymptom && isStalledByPeer(other) && includesAll(other.looking, one.sids);
}

function isMissingFromOwnList(one: Finding): boolean {
  return one.kind === "members-disagree" && one.sids.every((sid) => sid === one.stranger);
}
