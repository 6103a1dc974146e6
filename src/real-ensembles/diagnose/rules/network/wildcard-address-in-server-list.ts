import { isOwnHost, isWildcard } from "../../../../core/formats/hosts.ts";
import { sortUnique } from "../../../../core/lists.ts";
import { hasLostVoteThread, hasWrongAddressFor, isSameServer, isSuspectedWildcard } from "../../analysis/causes.ts";
import { checkEachConfig } from "../../analysis/config-checks.ts";
import { findSilentPeers } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import { type ConfigFile, type ConfigServer, isDynamic, versionOf } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles, findingsOf, loggedReleases } from "../../facts/facts.ts";
import { findServingServers } from "../../facts/leadership.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import { type FindingOf, peersOf, sidsAndPeers } from "../../model/finding.ts";
import { mayHaveDefect } from "../../model/releases.ts";
import { isWildcardAddress } from "../../parse/addresses.ts";

export const wildcardAddressRule: Rule<"wildcard-address"> = {
  kind: "wildcard-address",
  summary:
    "A server has 0.0.0.0 as its own election address. In ZooKeeper 3.5.0 to 3.5.7 and 3.6.0, servers with higher " +
    "ids then cannot connect back. With `reconfigEnabled=true`, the address spreads to the other servers, also in later " +
    "releases. A firewall leaves the same lines in a log, so it can get this finding too.",
  severities: ["error", "warning", "note"],
  needs: ["server logs", "zoo.cfg"],
  basis: ({ proven }) => (proven ? "observed" : "inferred"),
  needsOwnLog: true,
  rank: "link",
  tags: ["link-broken"],
  fileGroup: "ensemble",
  check(facts) {
    const silent = findingsOf("wildcard-address", findSilentPeers, facts);
    const spreading = findSpreadingWildcards(facts);
    if (spreading) return [...silent, spreading];
    return [...silent, ...(mayAnnounceWildcard(facts) ? checkEachConfig(facts, checkOwnAddress) : [])];
  },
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
        effect.peer === null && !effect.spreads && (cause.peer !== null || isSameServer(effect, cause, context)),
    },
    {
      kind: "cannot-follow",
      because: "A log shows that followers cannot use the address.",
      when: (effect, cause) => effect.peer === null && !effect.spreads && cause.wildcard,
    },
    {
      anyOf: ["sasl-refused", "duplicate-sid", "ends-at-once", "tls-differs"],
      because: "The peers do not connect back for another reason.",
      when: (effect, cause, context) => effect.peer !== null && context.involves(cause, effect.sids),
    },
  ],
  explains: [
    {
      kinds: ["unreachable", "cannot-follow"],
      because: "The address has spread to the server that connects to it.",
      when: (effect, cause) => cause.spreads === true && "address" in effect && isWildcardAddress(effect.address ?? ""),
    },
  ],
};

/**
 * With reconfiguration, all servers adopt the server list of the first leader, with that server's 0.0.0.0 in it
 * (Leader.lead, QuorumPeer.processReconfig). They then connect to themselves instead of that server.
 */
function findSpreadingWildcards(facts: Facts): FindingOf<"wildcard-address"> | undefined {
  const { configs, logs } = facts;
  const lines = configs.filter((config) => isReconfigurable(config, configs)).flatMap(findLoneWildcard);
  if (lines.length === 0) return undefined;
  const serving = findServingServers(facts);
  const failures = listFailedConnections(logs).filter(({ address }) => isWildcardAddress(address));
  const keepsServerOut = failures.some(({ log }) => !serving.includes(log.sid));
  const sids = sortUnique(lines.map(({ id }) => id));
  const evidence = lines.map((line) => line.evidence);
  const detail = { kind: "wildcard-address", peer: null, peers: [], proven: true, spreads: true } as const;
  return findingFromFiles(keepsServerOut ? "error" : "warning", sids, evidence, detail);
}

function enablesReconfig({ settings }: ConfigFile): boolean {
  return settings.get("reconfigEnabled")?.value.toLowerCase() === "true";
}

/** A dynamic file has only the list, and zoo.cfg has the setting. Without zoo.cfg, a version shows that it is enabled. */
function isReconfigurable(config: ConfigFile, configs: readonly ConfigFile[]): boolean {
  if (enablesReconfig(config)) return true;
  // Some releases write zoo.cfg.dynamic.next even without the setting.
  const hasVersion = versionOf(config) > 0n && !config.file.endsWith(".next");
  if (!hasVersion && !isDynamic(config)) return false;
  const wholeConfigs = configs.filter(({ settings, isPartial }) => settings.has("dataDir") && !isPartial);
  return wholeConfigs.length > 0 ? wholeConfigs.some(enablesReconfig) : hasVersion;
}

/** The address works if all servers are on one machine. Several such lines are left to the rule `no-such-host`. */
function findLoneWildcard({ servers }: ConfigFile): ConfigServer[] {
  const all = [...servers.values()];
  const wildcards = all.filter(({ endpoints }) => endpoints.every(({ host }) => isWildcard(host)));
  const hasOtherMachine = all.some(({ endpoints }) => endpoints.some(({ host }) => !isOwnHost(host)));
  return wildcards.length === 1 && hasOtherMachine ? wildcards : [];
}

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
