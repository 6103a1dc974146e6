import type { LocatedError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote-value.ts";
import type { ComposeServer } from "../../../formats/containers/compose-servers.ts";
import type { Property } from "../../../formats/java-properties.ts";
import { groupBy } from "../../../trace/lists.ts";

export type ConfiguredContainer = Pick<ComposeServer, "name" | "settings" | "myid" | "copies" | "setup">;

export interface ContainerEnsemble {
  readonly faults: readonly LocatedError[];
  /** The sids whose container has 0 replicas. */
  readonly off: readonly number[];
  /** The sids that have a `server.N` line but no container in this file. Empty if any container's id is unknown. */
  readonly externalSids: readonly number[];
}

/** Checks the containers against their `server.N` lines. Of several ensembles, only the first is checked. */
export function matchContainers(all: readonly ConfiguredContainer[], file: string): ContainerEnsemble {
  const members = findEnsembleMembers(all.find(hasServerList), all.filter(hasServerList));
  const [first] = members;
  if (!first) return { faults: [], off: [], externalSids: [] };
  const running = members.filter(({ copies }) => copies > 0);
  const faults = [...findListMismatches(members), ...findDuplicateIds(running), ...findUnlistedIds(running)];
  const own = new Set(members.map(({ myid }) => Number(myid?.text)));
  const off = members.flatMap(({ copies, myid }) => (copies === 0 && myid ? [Number(myid.text)] : []));
  const isKnown = all.every(
    ({ myid, settings }) => myid !== undefined || (settings.length > 0 && !hasServerLines(settings)),
  );
  const externalSids = isKnown ? [...rolesIn(first).keys()].filter((sid) => !own.has(sid)) : [];
  return { faults: faults.map((fault) => ({ file, ...fault })), off, externalSids };
}

function hasServerList({ settings }: ConfiguredContainer): boolean {
  return hasServerLines(settings);
}

export function hasServerLines(settings: readonly Property[]): boolean {
  return settings.some(({ key }) => key.startsWith("server."));
}

/** Two containers belong to one ensemble if they mention the same host. */
function findEnsembleMembers(
  first: ConfiguredContainer | undefined,
  all: readonly ConfiguredContainer[],
): readonly ConfiguredContainer[] {
  if (!first) return [];
  const hosts = new Set<string>();
  const members = new Set<ConfiguredContainer>();
  for (
    let next: ConfiguredContainer | undefined = first;
    next;
    next = all.find((one) => !members.has(one) && sharesHost(one))
  ) {
    members.add(next);
    for (const host of hostsOf(next)) hosts.add(host);
  }
  return all.filter((one) => members.has(one));

  function sharesHost(one: ConfiguredContainer): boolean {
    return hostsOf(one).some((host) => hosts.has(host));
  }
}

/** Leaves out 0.0.0.0, because every server may use that address for itself. */
function hostsOf({ name, settings }: ConfiguredContainer): string[] {
  const named = settings.flatMap(({ key, value }) => (key.startsWith("server.") ? value.replace(/:.*$/s, "") : []));
  return [name, ...named.filter((host) => host !== "0.0.0.0")];
}

/** By sid: "observer", or "" for a voter. */
function rolesIn({ settings }: ConfiguredContainer): Map<number, string> {
  const lines = settings.filter(({ key }) => key.startsWith("server."));
  return new Map(
    lines.map(({ key, value }) => [Number(key.slice("server.".length)), /:observer\b/.test(value) ? "observer" : ""]),
  );
}

function findListMismatches([first, ...others]: readonly ConfiguredContainer[]): LocatedError[] {
  if (!first) return [];
  const roles = rolesIn(first);
  return others.flatMap((one): LocatedError[] => {
    const own = rolesIn(one);
    const sids = [...new Set([...roles.keys(), ...own.keys()])].filter((sid) => roles.get(sid) !== own.get(sid));
    const line = one.settings.find(({ key }) => key.startsWith("server."))?.line ?? 1;
    return sids.length === 0 ? [] : [{ line, fault: ["listsDiffer", [first.name, one.name], sids] }];
  });
}

function findDuplicateIds(members: readonly ConfiguredContainer[]): LocatedError[] {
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

function findUnlistedIds(members: readonly ConfiguredContainer[]): LocatedError[] {
  return members.flatMap((one): LocatedError[] => {
    const { name, myid, setup } = one;
    const sids = [...rolesIn(one).keys()];
    if (!myid || setup?.isIdSet === false || sids.includes(Number(myid.text))) return [];
    const id = /^\d+$/.test(myid.text) ? myid.text : quote(myid.text);
    return [{ line: myid.line, fault: ["idNotListed", name, id, sids] }];
  });
}
