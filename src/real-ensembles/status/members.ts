import { type Endpoint, parseServerAddress } from "../../core/formats/containers/server-line.ts";
import { isWildcard } from "../../core/formats/hosts.ts";
import { isMapping } from "../../core/formats/object-type-guards.ts";
import type { Server, Timing } from "../../core/scenario/model/cluster.ts";

export interface Member extends Pick<Server, "sid" | "role" | "group" | "weight"> {
  /** Undefined if the server's line could not be read. */
  readonly endpoints?: readonly Endpoint[] | undefined;
}

export interface Membership {
  /** Sorted by sid. */
  readonly members: readonly Member[];
  /** True for the AdminServer's list, which has no observers, groups or weights. */
  readonly votersOnly: boolean;
  /**
   * A group gives weight to an observer, or to a server that has no line. QuorumHierarchical adds it to the group's
   * total, so the voters need more than `members` shows.
   */
  readonly hasNonVoterWeight?: boolean;
  readonly timing?: Pick<Timing, "tickTime" | "initLimit" | "syncLimit">;
}

/** A zoo.cfg that the user passed. */
export interface ConfigFile {
  readonly name: string;
  readonly membership: Membership;
}

/** A longer list is ignored, so that a faulty response cannot start a very long simulation. */
const maxMembers = 255;

/** `text` is the response to `conf` or `/commands/configuration`. */
export function parseOwnSid(text: string): number | undefined {
  const match = /^serverId=(\d{1,15})\r?\n|"server_id" ?: ?(\d{1,15})(?=\D)/m.exec(text);
  return match ? Number(match[1] ?? match[2]) : undefined;
}

/**
 * Parses the members in a response to `conf` (QuorumMaj.toString, QuorumHierarchical.toString). Since ZooKeeper 3.5.
 */
export function parseConfMembership(text: string): Membership | undefined {
  // Without a `version=` line, the list is missing or was cut off.
  if (!/^version=/m.test(text)) return undefined;
  const entries = (name: string) =>
    Array.from(
      text.matchAll(new RegExp(`^${name}\\.(\\d{1,15})=(.*)`, "gm")),
      ([, id, value = ""]) => [Number(id), value] as const,
    );
  const servers = new Map(entries("server"));
  if (servers.size > maxMembers) return undefined;
  const groups = new Map(
    entries("group").flatMap(([group, sids]) => sids.split(":").map((sid) => [Number(sid), group])),
  );
  const weights = new Map(entries("weight"));
  const members = Array.from(servers, ([sid, address]): Member => {
    const endpoints = parseServerAddress(address.replace(/;.*/, ""))?.endpoints;
    if (/:observer(?:;|$)/.test(address)) return { sid, role: "observer", endpoints };
    const group = groups.get(sid);
    const weight = Number(weights.get(sid) ?? 1);
    return { sid, role: "participant", endpoints, ...(group !== undefined && { group, weight }) };
  });
  const [tickTime, initLimit, syncLimit] = ["tickTime", "initLimit", "syncLimit"].map((name) =>
    Number(new RegExp(`^${name}=(\\d{1,6})$`, "m").exec(text)?.[1]),
  );
  const membership = toMembership(members, false);
  if (!membership) return undefined;
  const nonVoters = [...groups.keys()].filter((sid) => !members.some((one) => one.sid === sid && isVoter(one)));
  return {
    ...membership,
    ...(nonVoters.some((sid) => Number(weights.get(sid) ?? 1) !== 0) && { hasNonVoterWeight: true }),
    ...(tickTime && initLimit && syncLimit && { timing: { tickTime, initLimit, syncLimit } }),
  };
}

export function parseVotingView(text: string): Membership | undefined {
  try {
    const view: unknown = JSON.parse(text).current_config;
    const entries = isMapping(view) ? Object.entries(view) : [];
    if (entries.length > maxMembers || !entries.every(([sid]) => /^\d{1,15}$/.test(sid))) return undefined;
    return toMembership(
      entries.map(([sid, voter]) => ({ sid: Number(sid), role: "participant", endpoints: readEndpoints(voter) })),
      true,
    );
  } catch {
    return undefined;
  }
}

function readEndpoints(voter: unknown): Member["endpoints"] {
  const [quorum = [], election = []] = ["server_addresses", "election_addresses"].map((name) => {
    const addresses = isMapping(voter) ? voter[name] : undefined;
    return Array.isArray(addresses) ? addresses.map(String).sort() : [];
  });
  const parts = quorum.map((address, index) => `${address}:${election[index]?.split(":").at(-1)}`);
  return parseServerAddress(parts.join("|"))?.endpoints;
}

function toMembership(members: Member[], votersOnly: boolean): Membership | undefined {
  const isValid =
    members.some(isVoter) && members.every(({ weight = 1 }) => Number.isSafeInteger(weight) && weight >= 0);
  return isValid ? { members: members.sort((a, b) => a.sid - b.sid), votersOnly } : undefined;
}

export function hasWildcardHost({ endpoints = [] }: Member): boolean {
  return endpoints.some(({ host }) => isWildcard(host));
}

export function isVoter({ role }: Member): boolean {
  return role === "participant";
}
