import { isSameHost } from "../../../../core/formats/hosts.ts";
import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import { isInEveryList } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { MyidFile } from "../../evidence/data-dir.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { idsOnHost } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { serversListedOnHost } from "../../facts/hosts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";
import { classifyBindError } from "../../parse/java-errors.ts";

export const idsMovedRule: Rule<"ids-moved"> = {
  kind: "ids-moved",
  summary: "A server runs with an id that the server list assigns to a different host.",
  severities: ["error"],
  needs: ["server logs", "myid"],
  basis: "observed",
  tags: ["process-down"],
  check: findMovedIds,
};

interface HostWithId {
  readonly host: string;
  readonly id: number;
  readonly evidence: Evidence;
}

function findMovedIds(facts: Facts): FindingOf<"ids-moved">[] {
  const { myids, tallies } = facts;
  const logged = findInLogs(facts);
  if (logged.length > 0) return logged;
  if (determineLeadership(facts).isSeen) return [];
  const foreign = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "foreign");
  const places = [
    ...new Map(myids.flatMap((one) => hostsOfMyid(one, facts).map((place) => [place.host, place]))).values(),
  ];
  const moved = places.flatMap((place) => {
    const wanted = idOfHost(place.host, facts) ?? (foreign.length > 0 ? idOfPod(place.host, places) : undefined);
    return wanted === undefined || wanted === place.id ? [] : [{ ...place, wanted }];
  });
  const isListedAndUnique = ({ id }: HostWithId) =>
    isInEveryList(id, facts) && places.filter((one) => one.id === id).length === 1;
  if (moved.length === 0 || !moved.every(isListedAndUnique)) return [];
  const sids = sortUnique(moved.flatMap(({ id, wanted }) => [id, wanted]));
  const seen = [...foreign, ...moved.map(({ evidence }) => singleOccurrence(evidence))];
  const hosts = moved.map(({ host, id, wanted }) => ({ host, id, wanted }));
  return [findingFromLogs("error", sids, seen, { kind: "ids-moved", hosts })];
}

/** For example after cloning a machine: the server on zk3 has id 2, but zoo.cfg says `server.3=zk3`. */
function findInLogs(facts: Facts): FindingOf<"ids-moved">[] {
  const { tallies, logs, misnamed } = facts;
  const ms = ({ last }: FailureCount) => last.ms ?? 0;
  const known = tallies
    .of("host-name")
    .filter(({ sid }) => isKnownSid(sid) && !misnamed.has(sid) && isInEveryList(sid, facts));
  const latest = groupBy(known, ({ args, stream }) => `${args["host"]} ${stream}`).map((group) =>
    group.reduce((one, other) => (ms(other) >= ms(one) ? other : one)),
  );
  const moved = latest.flatMap((tally) => {
    const { sid: id, stream, args, first } = tally;
    const host = args["host"] ?? "";
    const wanted = findOnlyId(serversListedOnHost(host, facts));
    // Two servers that log the same host name probably share a machine, so the name does not tell which id is right.
    const isShared = latest.some((one) => one !== tally && isSameHost(one.args["host"], host) && one.sid !== id);
    const serves = logs.some((log) => log.stream === stream && log.roles.isSynchronised);
    const isIdDuplicated = latest.some((one) => one !== tally && one.sid === id);
    if (wanted === undefined || wanted === id || isShared || (serves && !isIdDuplicated)) return [];
    return [{ host, id, wanted, seen: singleOccurrence(first) }];
  });
  if (moved.length === 0) return [];
  const hosts = moved.map(({ host, id, wanted }) => ({ host, id, wanted }));
  const sids = sortUnique(hosts.flatMap(({ id, wanted }) => [id, wanted]));
  const foreign = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "foreign");
  return [findingFromLogs("error", sids, [...moved.map(({ seen }) => seen), ...foreign], { kind: "ids-moved", hosts })];
}

function hostsOfMyid({ file, host, id, evidence }: MyidFile, facts: Facts): HostWithId[] {
  if (id === undefined) return [];
  // If one file sets several ids, as a Compose file does, its folder does not show which host has which id.
  const setsSeveralIds = facts.myids.some((other) => other.evidence.file === evidence.file && other.id !== id);
  const folders = setsSeveralIds ? [] : file.split(/[/\\]/).slice(0, -1);
  const known = host ?? folders.findLast((folder) => idOfHost(folder, facts) !== undefined);
  return known === undefined ? [] : [{ host: known, id, evidence }];
}

function idOfHost(host: string, { configs }: Facts): number | undefined {
  return findOnlyId(idsOnHost(host, configs));
}

function findOnlyId(ids: readonly number[]): number | undefined {
  return ids.length === 1 ? ids[0] : undefined;
}

/** Returns 1 for `zk-0`, 2 for `zk-1`, and so on, or undefined if the ensemble is numbered in another way. */
function idOfPod(host: string, places: readonly HostWithId[]): number | undefined {
  const numbers = places.map((place) => numberOf(place.host));
  const ids = new Set(places.map(({ id }) => id));
  const usesUsualIds = places.length > 1 && numbers.includes(0) && numbers.every((number) => ids.has(number + 1));
  return usesUsualIds ? numberOf(host) + 1 : undefined;
}

function numberOf(pod: string): number {
  return Number(/-(\d{1,3})$/.exec(pod)?.[1] ?? Number.NaN);
}
