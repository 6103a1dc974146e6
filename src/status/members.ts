import { isMapping } from "../formats/object-type-guards.ts";
import type { Server, Timing } from "../scenario/model/cluster.ts";

export type Member = Pick<Server, "sid" | "role" | "group" | "weight">;

export interface Membership {
  /** Sorted by sid. */
  readonly members: readonly Member[];
  /** True for the AdminServer's list, which has no observers, groups or weights. */
  readonly votersOnly: boolean;
  readonly timing?: Pick<Timing, "tickTime" | "initLimit" | "syncLimit">;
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
    if (/:observer(?:;|$)/.test(address)) return { sid, role: "observer" };
    const [group, weight] = [groups.get(sid), Number(weights.get(sid) ?? 1)];
    return { sid, role: "participant", ...(group !== undefined && { group, weight }) };
  });
  const [tickTime, initLimit, syncLimit] = ["tickTime", "initLimit", "syncLimit"].map((name) =>
    Number(new RegExp(`^${name}=(\\d{1,6})$`, "m").exec(text)?.[1]),
  );
  const membership = toMembership(members, false);
  return membership && tickTime && initLimit && syncLimit
    ? { ...membership, timing: { tickTime, initLimit, syncLimit } }
    : membership;
}

export function parseVotingView(text: string): Membership | undefined {
  try {
    const view: unknown = JSON.parse(text).current_config;
    const sids = isMapping(view) ? Object.keys(view) : [];
    if (sids.length > maxMembers || !sids.every((sid) => /^\d{1,15}$/.test(sid))) return undefined;
    return toMembership(
      sids.map((sid) => ({ sid: Number(sid), role: "participant" })),
      true,
    );
  } catch {
    return undefined;
  }
}

function toMembership(members: Member[], votersOnly: boolean): Membership | undefined {
  const isValid =
    members.some(isVoter) && members.every(({ weight = 1 }) => Number.isSafeInteger(weight) && weight >= 0);
  return isValid ? { members: members.sort((a, b) => a.sid - b.sid), votersOnly } : undefined;
}

export function isVoter({ role }: Member): boolean {
  return role === "participant";
}
