/** Myid files that are on another server than the one of their number: disks or volumes that changed places, or ids given by hand. */

import { sortUnique } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { classifyBindError } from "../../ending.ts";
import type { MyidFile } from "../../evidence/config/myid.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, Finding } from "../../model/finding.ts";
import { isKnownSid } from "../../model/server-id.ts";

interface Place {
  readonly host: string;
  readonly id: number;
  readonly evidence: Evidence;
}

export function movedIdFindings(about: Facts): Finding[] {
  const { myids, tallies } = about;
  const logged = loggedFindings(about);
  if (logged.length > 0) return logged;
  if (determineLeadership(about).isSeen) return [];
  const foreign = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "foreign");
  const places = [
    ...new Map(myids.flatMap((one) => placesOf(one, about).map((place) => [place.host, place]))).values(),
  ];
  const moved = places.flatMap((place) => {
    const wanted = idAt(place.host, about) ?? (foreign.length > 0 ? idOfPod(place.host, places) : undefined);
    return wanted === undefined || wanted === place.id ? [] : [{ ...place, wanted }];
  });
  // An id that is there twice, or that no server line has, is told as that.
  const isOwn = ({ id }: Place) => isListed(id, about) && places.filter((one) => one.id === id).length === 1;
  if (moved.length === 0 || !moved.every(isOwn)) return [];
  const sids = sortUnique(new Set(moved.flatMap(({ id, wanted }) => [id, wanted])));
  const seen = [...foreign, ...moved.map(({ evidence }) => singleOccurrence(evidence))];
  const hosts = moved.map(({ host, id, wanted }) => ({ host, id, wanted }));
  return [findingFromLogs("error", sids, seen, { kind: "ids-moved", hosts })];
}

function isListed(id: number, { configs }: Facts): boolean {
  return configs.every(({ servers }) => servers.size === 0 || servers.has(id));
}

/** Servers whose logs name another host than the server line of their id does, as on a copy of a machine. */
function loggedFindings(about: Facts): Finding[] {
  const { tallies, logs, misnamed } = about;
  const ms = ({ last }: FailureCount) => last.ms ?? 0;
  const known = tallies
    .of("host-name")
    .filter(({ sid }) => isKnownSid(sid) && !misnamed.has(sid) && isListed(sid, about));
  const latest = groupBy(known, ({ args, stream }) => `${args["host"]} ${stream}`).map((group) =>
    group.reduce((one, other) => (ms(other) >= ms(one) ? other : one)),
  );
  const moved = latest.flatMap((tally) => {
    const { sid: id, stream, args, first } = tally;
    const host = args["host"] ?? "";
    const wanted = idAt(host, about) ?? idCalledAt(host, about);
    // All names of one machine may lead to the first of them.
    const isShared = latest.some((one) => one !== tally && one.args["host"] === host && one.sid !== id);
    const serves = logs.some((log) => log.stream === stream && log.service.isDone);
    const isTwice = latest.some((one) => one !== tally && one.sid === id);
    if (wanted === undefined || wanted === id || isShared || (serves && !isTwice)) return [];
    return [{ host, id, wanted, seen: singleOccurrence(first) }];
  });
  if (moved.length === 0) return [];
  const hosts = moved.map(({ host, id, wanted }) => ({ host, id, wanted }));
  const sids = sortUnique(new Set(hosts.flatMap(({ id, wanted }) => [id, wanted])));
  const foreign = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "foreign");
  return [findingFromLogs("error", sids, [...moved.map(({ seen }) => seen), ...foreign], { kind: "ids-moved", hosts })];
}

/** Where a myid file is: as a terminal says, or by the folders above it. */
function placesOf({ file, host = "", id, evidence }: MyidFile, about: Facts): Place[] {
  if (id === undefined) return [];
  const hosts = host === "" ? file.split(/[/\\]/).slice(0, -1) : [host];
  const known = hosts.filter((one) => host !== "" || idAt(one, about) !== undefined).slice(-1);
  return known.map((one) => ({ host: one, id, evidence }));
}

/** The id that server lines give a host, where all have the same one; a pod has a longer name there. */
function idAt(host: string, { configs }: Facts): number | undefined {
  const lines = configs.flatMap(({ servers }) => [...servers.values()]);
  return idAmong(
    lines.flatMap(({ id, endpoints }) => endpoints.map((one) => ({ id, host: one.host }))),
    host,
  );
}

/** The same by the addresses at which servers call each other. */
function idCalledAt(host: string, { logs }: Facts): number | undefined {
  return idAmong(
    logs.flatMap((log) => [...log.hosts].map(([id, place]) => ({ id, host: place.replace(/:\d+$/, "") }))),
    host,
  );
}

function idAmong(all: readonly { readonly id: number; readonly host: string }[], host: string): number | undefined {
  const isHost = (name: string) => name === host || (!/^[\d.]+$/.test(host) && name.startsWith(`${host}.`));
  const ids = new Set(all.flatMap((one) => (isHost(one.host) ? [one.id] : [])));
  return ids.size === 1 ? [...ids][0] : undefined;
}

/** By custom a pod has its number and one; only where all pods together have these ids. */
function idOfPod(host: string, places: readonly Place[]): number | undefined {
  const numbers = places.map((place) => numberOf(place.host));
  const ids = new Set(places.map(({ id }) => id));
  const isAll = places.length > 1 && numbers.includes(0) && numbers.every((number) => ids.has(number + 1));
  return isAll ? numberOf(host) + 1 : undefined;
}

function numberOf(pod: string): number {
  return Number(/-(\d{1,3})$/.exec(pod)?.[1] ?? Number.NaN);
}
