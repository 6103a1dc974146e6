/** Compares the member lists of servers. Client addresses are left out, because the election does not use them. */

import type { Endpoint } from "../../core/formats/containers/server-line.ts";
import { isWildcard, normalizeHost } from "../../core/formats/hosts.ts";
import { hasWildcardHost, isVoter, type Member, type Membership } from "./members.ts";

export interface OwnedList {
  /** The server that uses the list. Undefined if any line could be its own. */
  readonly sid?: number | undefined;
  readonly membership: Membership;
}

/** Returns the sids whose lines differ, or are in only one of the lists. */
export function findDifferingLines(a: OwnedList, b: OwnedList): number[] {
  const sids = new Set([a, b].flatMap(({ membership }) => membership.members.map(({ sid }) => sid)));
  return [...sids].filter((sid) => !isSameLine(sid, a, b)).sort((one, other) => one - other);
}

function isSameLine(sid: number, a: OwnedList, b: OwnedList): boolean {
  const one = findMember(a, sid);
  const other = findMember(b, sid);
  // The AdminServer omits observers, and may show an IP address where `conf` shows a name.
  const areAlike = a.membership.votersOnly === b.membership.votersOnly;
  if (!one || !other) return !areAlike && (one ?? other)?.role === "observer";
  if (one.role !== other.role) return false;
  if (!one.endpoints || !other.endpoints) return true;
  const comparesHosts = areAlike && !isOwnWildcard(one, a) && !isOwnWildcard(other, b);
  const format = (endpoints: readonly Endpoint[]) =>
    formatEndpoints(endpoints.map((one) => ({ ...one, host: comparesHosts ? normalizeHost(one.host) : "" })));
  return format(one.endpoints) === format(other.endpoints);
}

function isOwnWildcard(member: Member, owner: OwnedList): boolean {
  return (owner.sid ?? member.sid) === member.sid && hasWildcardHost(member);
}

function findMember({ membership }: OwnedList, sid: number): Member | undefined {
  return membership.members.find((member) => member.sid === sid);
}

function formatEndpoints(endpoints: readonly Endpoint[]): string {
  const parts = endpoints.map(({ host, quorumPort, electionPort }) => `${host}:${quorumPort}:${electionPort}`);
  return parts.sort().join("|").toLowerCase();
}

/** Returns the value of a `server.N` line as printable ASCII, or null if the list has no such line. */
export function formatLine(list: OwnedList, sid: number): string | null {
  const member = findMember(list, sid);
  if (!member) return null;
  const line = `${formatEndpoints(member.endpoints ?? [])}${isVoter(member) ? "" : ":observer"}`;
  return toPrintable(line);
}

/** Returns null if the member's line shows no host that others can use. */
export function formatHost(member: Member): string | null {
  const host = member.endpoints?.[0]?.host;
  return host === undefined || hasWildcardHost(member) ? null : toPrintable(host);
}

function toPrintable(untrusted: string): string {
  return untrusted.replace(/[^ -~]/g, "?").slice(0, 300);
}

/** Compares the voters, and their groups and weights if both lists show them. */
export function haveSameQuorums(a: Membership, b: Membership): boolean {
  const showsWeights = !a.votersOnly && !b.votersOnly;
  const format = ({ members }: Membership) =>
    members
      .filter(isVoter)
      .map(({ sid, group, weight = 1 }) => (showsWeights ? `${sid} ${group} ${weight}` : sid))
      .join();
  return format(a) === format(b);
}

export function areSameLists(a: OwnedList, b: OwnedList): boolean {
  return haveSameQuorums(a.membership, b.membership) && findDifferingLines(a, b).length === 0;
}

export function areDifferentEnsembles(a: OwnedList, b: OwnedList): boolean {
  const [one = [], other = []] = [a, b].map(({ membership }) =>
    membership.members
      .flatMap(({ endpoints = [] }) => endpoints.map(({ host }) => normalizeHost(host)))
      .filter((host) => !isWildcard(host)),
  );
  if (a.membership.votersOnly !== b.membership.votersOnly || one.length === 0 || other.length === 0) return false;
  // In an ensemble of two, equal lists share no host if each server lists itself as 0.0.0.0.
  return !one.some((host) => other.includes(host)) && !areSameLists(a, b);
}
