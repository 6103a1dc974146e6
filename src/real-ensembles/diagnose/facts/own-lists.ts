import { isOwnHost, isSameHost, isWildcard, normalizeHost } from "../../../core/formats/hosts.ts";
import { groupBy, sortUnique } from "../../../core/lists.ts";
import { findDisjointMajorities } from "../../../core/trace/cluster/member-lists.ts";
import { type ConfigFile, findConfigOwner, versionOf } from "../evidence/zoo-cfg.ts";
import { type Finding, type FindingOf, ofKind } from "../model/finding.ts";
import type { Facts } from "./facts.ts";
import { listServerLines } from "./hosts.ts";

/** Returns the field `twoLeaders` of a finding about the servers `ids`, if the files decide it. */
export function judgeLists(ids: readonly number[], { configs, myids }: Facts): { twoLeaders?: boolean } {
  const listed = configs.filter(({ servers }) => servers.size > 0);
  const roleIn = (id: number) => new Set(listed.map(({ servers }) => servers.get(id)?.role));
  if (!ids.some((id) => roleIn(id).size > 1) || !configs.every(isWholeStaticList)) return {};
  const ofVoters = listed.filter((config) => {
    const owner = findConfigOwner(config, myids, configs);
    return owner === undefined || votersOf(config).includes(owner);
  });
  if (findDisjointMajorities(ofVoters.map(votersOf))) return { twoLeaders: true };
  return hasIdOnTwoHosts(listed) ? {} : { twoLeaders: false };
}

/** Whether the lists that these findings report may allow two leaders, now or in the middle of a rolling restart. */
export function maySplit(findings: readonly Finding[], { configs }: Facts): boolean {
  const present = findings.filter(({ past }) => !past);
  // The new hosts could form a quorum without the old ones. A single line often differs on purpose, as behind NAT.
  const movesSeveral = ({ ids }: FindingOf<"members-differ">) => ids.filter((id) => isMoved(id, configs)).length > 1;
  if (ofKind("members-differ", present).some((one) => one.how === "address" && movesSeveral(one))) return true;

  const inFiles = ofKind("members-differ", present).filter(({ how }) => how === "missing" || how === "role");
  const inLogs = ofKind("members-disagree", present)
    .filter(({ sids, stranger }) => sids.some((sid) => sid !== stranger))
    .map((one) => ({ ...one, ids: [one.stranger] }));
  const differences = [...inFiles, ...inLogs];
  if (differences.some(({ twoLeaders }) => twoLeaders)) return true;
  // If two lists differ by only one server, their majorities always overlap.
  const undecided = differences.flatMap(({ twoLeaders, ids }) => (twoLeaders === undefined ? ids : []));
  return new Set(undecided).size > 1;
}

/** Whether the files may mean different machines by `id`. */
function isMoved(id: number, configs: readonly ConfigFile[]): boolean {
  const hosts = configs
    .flatMap(({ servers }) => servers.get(id)?.endpoints[0]?.host ?? [])
    .filter((host) => !isOwnHost(host))
    .map(normalizeHost);
  return areSeveralHosts(hosts);
}

function votersOf({ servers }: ConfigFile): number[] {
  return sortUnique([...servers.values()].flatMap(({ id, role }) => (role === "observer" ? [] : id)));
}

/** A pasted text may be an excerpt. With `reconfig`, a server adopts the list of another. */
function isWholeStaticList(config: ConfigFile): boolean {
  const { isPartial, isOpen, shown, badLines, groups, weights, settings } = config;
  const isDynamic = versionOf(config) > 0n || settings.get("reconfigEnabled")?.value === "true";
  const isMajority = groups.length + weights.size === 0 && !settings.has("oraclePath");
  return !isPartial && !isOpen && !shown && badLines.length === 0 && isMajority && !isDynamic;
}

/** Two majorities may then share an id, but no server. */
function hasIdOnTwoHosts(configs: readonly ConfigFile[]): boolean {
  const lines = listServerLines(configs)
    .map(({ id, endpoints }) => ({ id, host: normalizeHost(endpoints[0]?.host ?? "") }))
    .filter(({ host }) => !isWildcard(host));
  return groupBy(lines, ({ id }) => String(id)).some((group) => areSeveralHosts(group.map(({ host }) => host)));
}

function areSeveralHosts(names: readonly string[]): boolean {
  return names.some((name) => names.some((other) => !isSameHost(name, other)));
}
