import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { isEnsembleConfig } from "../../analysis/config-checks.ts";
import { checkStatefulSets } from "../../analysis/pod-names.ts";
import { containerSetup, fullTextOf, presentIdsOf } from "../../analysis/startup-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import type { MyidFile } from "../../evidence/data-dir.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { isDynamic, myidBelongsToConfig } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles, findingFromLogs, findingsOf } from "../../facts/facts.ts";
import { type Finding, type FindingOf, includesAll } from "../../model/finding.ts";
import { notInPeerList } from "../../parse/java-errors.ts";

export const notInListRule: Rule<"not-in-list"> = {
  kind: "not-in-list",
  summary: "A server's id is not in the server list.",
  severities: ["error"],
  needs: ["server logs", "myid", "containers"],
  basis: "observed",
  tags: ["process-down", "failed-start", "startup-complaint", "unlisted-id"],
  endsBy: ["restart", "later-status", "closing-status"],
  check: (facts) => [...findUnlistedIds(facts), ...findingsOf("not-in-list", checkStatefulSets, facts)],
  servers: { involved: presentIdsOf, recovered: presentIdsOf },
  causedBy: [
    {
      anyOf: ["id-twice", "members-differ", "misread-key", "bad-server-line"],
      because: "The server's line exists, but is read under another id or not at all.",
      when: isServerLineMisread,
    },
  ],
};

function findUnlistedIds(facts: Facts): FindingOf<"not-in-list">[] {
  const { tallies, members, myids, configs, logs } = facts;
  const usesDynamicConfig = configs.some((config) => isDynamic(config) && config.servers.size > 0);
  const isRefused = tallies.of("reconfig-refused").length > 0;
  const kind = {
    kind: "not-in-list",
    ...(usesDynamicConfig && { dynamic: true as const }),
    ...(isRefused && { refused: true as const }),
  } as const;
  // A server may log the error twice: as a message and in the fatal exception.
  const fatalErrors = tallies.of("aborted").filter((tally) => notInPeerList.test(fullTextOf(tally)));
  const messagesOnly = tallies
    .of("not-in-list")
    .filter(({ stream }) => !fatalErrors.some((other) => other.stream === stream));
  const wasMember = (id: number) =>
    facts.formerMembers.has(id) || logs.some((log) => log.sid === id && Number.isFinite(log.leaderFoundMs));
  const wasNeverListed = (id: number) => members.sids.length > 0 && !members.has(id) && !wasMember(id);
  const keyOf = (tally: FailureCount) => {
    if (correctedIdOf(tally, facts) !== undefined) return `corrected ${tally.stream}`;
    return wasNeverListed(Number(idIn(tally))) ? "strangers" : idIn(tally);
  };
  const inLogs = groupBy([...fatalErrors, ...messagesOnly], keyOf).map((group): FindingOf<"not-in-list"> => {
    const id = Number(idIn(group[0]));
    const ids = sortUnique(group.map((tally) => Number(idIn(tally))));
    const listed = members.sids.filter((sid) => sid !== id);
    const detail = { ...kind, id, ids, listed, ...(wasMember(id) && { removed: true as const }) };
    const finding = findingFromLogs("error", ids, group, { ...detail, ...containerSetup(facts, ids) });
    const corrected = correctedIdOf(group[0], facts);
    return corrected === undefined ? finding : { ...finding, correctedTo: [corrected] };
  });
  const isCoveredByLog = (id: number) =>
    inLogs.some((one) => one.ids.includes(id) && !one.correctedTo) ||
    logs.some(({ sid, state }) => sid === id && state);
  // With a single server line, ZooKeeper runs standalone and ignores the id.
  const isStandalone = (myid: MyidFile) =>
    configs.some(
      (one) =>
        one.servers.size === 1 && !isEnsembleConfig(one) && !isDynamic(one) && myidBelongsToConfig(myid, one, configs),
    );
  // If the configurations differ, `members` has only one of their lists.
  const isListed = (myid: MyidFile, id: number) =>
    members.has(id) || configs.some((one) => one.servers.has(id) && myidBelongsToConfig(myid, one, configs));
  const unlistedMyids = configs.some((one) => one.servers.size > 0 && (isEnsembleConfig(one) || isDynamic(one)))
    ? myids.filter(
        (one) => one.id !== undefined && !isListed(one, one.id) && !isCoveredByLog(one.id) && !isStandalone(one),
      )
    : [];
  const ids = sortUnique(unlistedMyids.flatMap(({ id }) => id ?? []));
  const [id] = ids;
  if (id === undefined) return inLogs;
  const lines = unlistedMyids.map(({ evidence }) => evidence);
  const detail = { ...kind, id, ids, listed: members.sids, ...containerSetup(facts, ids) } as const;
  return [...inLogs, findingFromFiles("error", ids, lines, detail)];
}

function correctedIdOf({ stream }: FailureCount, { correctedIds }: Facts): number | undefined {
  return [...correctedIds].find(([log]) => log.stream === stream)?.[1];
}

function idIn(tally: FailureCount): string {
  return String(notInPeerList.exec(fullTextOf(tally))?.[1]);
}

function isServerLineMisread({ ids }: FindingOf<"not-in-list">, other: Finding): boolean {
  if (other.kind === "id-twice")
    return other.free === undefined ? ids.length < other.times : ids.every((id) => id === other.free);
  if (other.kind === "members-differ")
    return (other.how === "missing" || other.how === "id") && includesAll(other.ids, ids);
  const isAboutServerLine = other.kind === "misread-key" || other.kind === "bad-server-line";
  return isAboutServerLine && ids.every((id) => other.keys.includes(`server.${id}`));
}
