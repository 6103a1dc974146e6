/** Holds the containers of a file against the list of servers that they have: who is who, and who is missing. */

import type { ComposeServer } from "../../../deployment/compose.ts";
import type { LocatedError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote.ts";
import type { Property } from "../../../parsers/properties.ts";
import { groupBy } from "../../../trace/view/group-by.ts";

/** A container that is told of an ensemble. */
export type ConfiguredContainer = Pick<ComposeServer, "name" | "settings" | "myid" | "copies" | "setup">;

export interface ContainerEnsemble {
  /** What keeps it from being the ensemble that its list describes. */
  readonly faults: readonly LocatedError[];
  /** Servers of the list that the file does not start: it says so itself. */
  readonly off: readonly number[];
  /** Servers of the list that no container is, where all say who they are. */
  readonly elsewhere: readonly number[];
}

/** @param all of a file, of which the first that has a list says which ensemble is meant */
export function matchContainers(all: readonly ConfiguredContainer[], file: string): ContainerEnsemble {
  const members = membersWith(all.find(isListed), all.filter(isListed));
  const [first] = members;
  if (!first) return { faults: [], off: [], elsewhere: [] };
  const running = members.filter(({ copies }) => copies > 0);
  const faults = [...differentLists(members), ...sameIds(running), ...unlistedIds(running)];
  const own = new Set(members.map(({ myid }) => Number(myid?.text)));
  const off = members.flatMap(({ copies, myid }) => (copies === 0 && myid ? [Number(myid.text)] : []));
  const isKnown = all.every(
    ({ myid, settings }) => myid !== undefined || (settings.length > 0 && !hasServerLines(settings)),
  );
  const elsewhere = isKnown ? [...rolesIn(first).keys()].filter((sid) => !own.has(sid)) : [];
  return { faults: faults.map((fault) => ({ file, ...fault })), off, elsewhere };
}

function isListed({ settings }: ConfiguredContainer): boolean {
  return hasServerLines(settings);
}

export function hasServerLines(settings: readonly Property[]): boolean {
  return settings.some(({ key }) => key.startsWith("server."));
}

/** Those whose lists name the same hosts as that of the first, or as each other's: a file may have several ensembles. */
function membersWith(
  first: ConfiguredContainer | undefined,
  all: readonly ConfiguredContainer[],
): readonly ConfiguredContainer[] {
  if (!first) return [];
  const hosts = new Set<string>();
  const members = new Set<ConfiguredContainer>();
  for (
    let next: ConfiguredContainer | undefined = first;
    next;
    next = all.find((one) => !members.has(one) && isNear(one))
  ) {
    members.add(next);
    for (const host of hostsOf(next)) hosts.add(host);
  }
  return all.filter((one) => members.has(one));

  function isNear(one: ConfiguredContainer): boolean {
    return hostsOf(one).some((host) => hosts.has(host));
  }
}

/** 0.0.0.0 is each to itself. */
function hostsOf({ name, settings }: ConfiguredContainer): string[] {
  const named = settings.flatMap(({ key, value }) => (key.startsWith("server.") ? value.replace(/:.*$/s, "") : []));
  return [name, ...named.filter((host) => host !== "0.0.0.0")];
}

/** Sids of the list, each with its role. */
function rolesIn({ settings }: ConfiguredContainer): Map<number, string> {
  const lines = settings.filter(({ key }) => key.startsWith("server."));
  return new Map(
    lines.map(({ key, value }) => [Number(key.slice("server.".length)), /:observer\b/.test(value) ? "observer" : ""]),
  );
}

function differentLists([first, ...others]: readonly ConfiguredContainer[]): LocatedError[] {
  if (!first) return [];
  const roles = rolesIn(first);
  return others.flatMap((one): LocatedError[] => {
    const own = rolesIn(one);
    const sids = [...new Set([...roles.keys(), ...own.keys()])].filter((sid) => roles.get(sid) !== own.get(sid));
    const line = one.settings.find(({ key }) => key.startsWith("server."))?.line ?? 1;
    return sids.length === 0 ? [] : [{ line, fault: ["listsDiffer", [first.name, one.name], sids] }];
  });
}

function sameIds(members: readonly ConfiguredContainer[]): LocatedError[] {
  const known = members.flatMap(({ myid, ...one }) => (myid ? [{ ...one, myid }] : []));
  return groupBy(known, ({ myid }) => myid.text).flatMap((group): LocatedError[] => {
    const [{ myid, setup }] = group;
    const names = group.map(({ name, copies }) => (copies > 1 ? `${name} (×${copies})` : name));
    const isUnset = group.some((one) => one.setup?.isIdSet === false);
    const line = (group[1]?.myid ?? myid).line;
    const fault = ["sameId", myid.text, names, setup?.id || "ZOO_MY_ID", isUnset] as const;
    return group.length === 1 && group[0].copies < 2 ? [] : [{ line, fault }];
  });
}

function unlistedIds(members: readonly ConfiguredContainer[]): LocatedError[] {
  return members.flatMap((one): LocatedError[] => {
    const { name, myid, setup } = one;
    const sids = [...rolesIn(one).keys()];
    // Where nothing gives it, the file may be an excerpt.
    if (!myid || setup?.isIdSet === false || sids.includes(Number(myid.text))) return [];
    const id = /^\d+$/.test(myid.text) ? myid.text : quote(myid.text);
    return [{ line: myid.line, fault: ["idNotListed", name, id, sids] }];
  });
}
