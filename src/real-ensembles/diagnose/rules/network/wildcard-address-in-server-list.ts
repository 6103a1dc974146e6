import { isWildcard } from "../../../../core/formats/hosts.ts";
import { hasLostVoteThread, hasWrongAddressFor, isSameServer, isSuspectedWildcard } from "../../analysis/causes.ts";
import { checkEachConfig } from "../../analysis/config-checks.ts";
import { findSilentPeers } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles, findingsOf, loggedReleases } from "../../facts/facts.ts";
import { type FindingOf, peersOf, sidsAndPeers } from "../../model/finding.ts";
import { mayHaveDefect } from "../../model/releases.ts";

export const wildcardAddressRule: Rule<"wildcard-address"> = {
  kind: "wildcard-address",
  summary:
    "A server has 0.0.0.0 as its own election address. In ZooKeeper 3.5.0 to 3.5.7 and 3.6.0, servers with higher " +
    "ids then cannot connect back when that server contacts them. The finding is an error if a log shows that those " +
    "connections do not arrive. A firewall leaves the same lines in a log, so it can get this finding too. " +
    "If only the configuration shows the address, the finding is a note, or a warning if " +
    "the container image has one of those versions.",
  severities: ["error", "warning", "note"],
  needs: ["server logs", "zoo.cfg"],
  basis: ({ proven }) => (proven ? "observed" : "inferred"),
  needsOwnLog: true,
  rank: "link",
  tags: ["link-broken"],
  fileGroup: "ensemble",
  check: (facts) => [
    ...findingsOf("wildcard-address", findSilentPeers, facts),
    ...(mayAnnounceWildcard(facts) ? checkEachConfig(facts, checkOwnAddress) : []),
  ],
  servers: { involved: sidsAndPeers, cutOff: peersOf },
  endsBy: ({ peer }) => (peer === null ? [] : ["contact", "next-start", "rejoin"]),
  onceOver(_finding, ending, facts) {
    // A server can find its leader through the other servers, while this link stays broken.
    if (ending === "rejoin") return "warning";
    // Restarts in a lucky order hide the defect until the next one.
    return mayAnnounceWildcard(facts) ? "warning" : "past";
  },
  causedBy: [
    {
      kind: "unreachable",
      because: "The peers connect back to an old address.",
      when: (effect, cause) => isSuspectedWildcard(effect) && cause.uncalled !== undefined,
    },
    {
      kind: "ended",
      because: "The peers lost a thread that handles votes, and never connect back.",
      when: (_effect, cause) => hasLostVoteThread(cause),
      forAll: (effect) => effect.peers,
    },
    {
      kind: "members-differ",
      because: "The peers have the wrong address for this server.",
      when: (effect, cause) => effect.peers.length > 0 && hasWrongAddressFor(effect.peers, effect.sids, cause),
    },
    {
      kind: "unreachable",
      because: "The peers connect back to the wrong port.",
      when: (effect, cause) => cause.port !== undefined && effect.sids.every((sid) => sid === cause.peer),
    },
    {
      kind: "wildcard-address",
      because: "A log shows the harm that the configured address does.",
      when: (effect, cause, context) =>
        effect.peer === null && (cause.peer !== null || isSameServer(effect, cause, context)),
    },
    {
      kind: "cannot-follow",
      because: "A log shows that followers cannot use the address.",
      when: (effect, cause) => effect.peer === null && cause.wildcard,
    },
    {
      anyOf: ["sasl-refused", "duplicate-sid", "ends-at-once", "tls-differs"],
      because: "The peers do not connect back for another reason.",
      when: (effect, cause, context) => effect.peer !== null && context.involves(cause, effect.sids),
    },
  ],
};

function mayAnnounceWildcard(facts: Facts): boolean {
  return mayHaveDefect(loggedReleases(facts), "announces-wildcard");
}

function checkOwnAddress({ servers, image }: ConfigFile, sids: readonly number[]): FindingOf<"wildcard-address">[] {
  const own = sids[0] === undefined ? undefined : servers.get(sids[0]);
  if (!own?.endpoints.every(({ host }) => isWildcard(host))) return [];
  const affected = image && affectedVersions.test(image.version) ? [image.evidence] : [];
  if (image && affected.length === 0 && !floatingTags.test(image.version)) return [];
  const severity = affected.length > 0 && servers.size > 1 ? "warning" : "note";
  return [
    findingFromFiles(severity, sids, [own.evidence, ...affected], {
      kind: "wildcard-address",
      peer: null,
      peers: [],
      proven: true,
    }),
  ];
}

/** In these versions, a server that listens on 0.0.0.0 tells its peers to connect to 0.0.0.0 (ZOOKEEPER-2164). */
const affectedVersions = /^3\.(?:5\.[0-7]|6\.0)$/;

/** These image tags may point to an affected version. */
const floatingTags = /^3\.[56]$/;
