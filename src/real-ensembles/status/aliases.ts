/** One name can stand for several servers, and one server can have several names. */
import type { Target } from "./addresses.ts";
import { areSameLists } from "./member-lists.ts";
import { isVoter } from "./members.ts";
import type { ServerReport } from "./query-servers.ts";

/** Returns one target for each server behind a name. An IPv4 and an IPv6 address are the same server. */
export function expandTarget(target: Target, found: readonly string[]): Target[] {
  const ips = [...new Set(found)].sort();
  const ipv4 = ips.filter((ip) => !ip.includes(":"));
  const ipv6 = ips.filter((ip) => ip.includes(":"));
  const family = ipv6.length > ipv4.length ? ipv6 : ipv4;
  // A `server.N` line names one server, which may have several network interfaces.
  if (family.length < 2 || target.sid !== undefined) return [{ ...target, ips }];
  return family.map((ip) => {
    const host = `${family === ipv6 ? `[${ip}]` : ip}:${target.port}`;
    const address = target.admin ? target.address.replace(/(?<=\/\/)[^/]+/, host) : host;
    return { ...target, address, ips: [ip], sharedAddress: target.address };
  });
}

/** Returns one report per server, in the order of their first names. */
export function mergeAliases(reports: readonly ServerReport[]): ServerReport[] {
  const servers: ServerReport[] = [];
  for (const report of reports) {
    const index = servers.findIndex((server) => isSameSocket(server, report) || isSameMember(server, report, reports));
    const first = servers[index];
    if (first) servers[index] = merge(first, report);
    else servers.push(report);
  }
  return servers;
}

/** With TLS or HTTP, a proxy can choose the server by the name. */
function isSameSocket({ target: a }: ServerReport, { target: b }: ServerReport): boolean {
  return a.port === b.port && isSameMachine(a, b) && [a, b].every(({ tls, admin }) => !tls && !admin);
}

function isSameMachine(a: Target, b: Target): boolean {
  const namesOf = ({ host, ips = [], sharedAddress }: Target) => (sharedAddress ? ips : [host, ...ips]);
  return namesOf(a).some((name) => namesOf(b).includes(name));
}

function isSameMember(a: ServerReport, b: ServerReport, reports: readonly ServerReport[]): boolean {
  if (a.sid === undefined || a.sid !== b.sid || a.state !== b.state) return false;
  const one = a.membership;
  const other = b.membership;
  if (one && other && !areSameLists({ sid: a.sid, membership: one }, { sid: b.sid, membership: other })) return false;
  if (Boolean(a.target.admin) !== Boolean(b.target.admin) && isSameMachine(a.target, b.target)) return true;
  // If a voter is missing, one of the two may be that voter with a wrong myid.
  const voters = (one ?? other)?.members.filter(isVoter);
  return voters?.every((voter) => reports.some(({ sid }) => sid === voter.sid)) ?? false;
}

function merge(first: ServerReport, second: ServerReport): ServerReport {
  const lists = [first.membership, second.membership].filter((list) => list !== undefined);
  const [sid, ...otherSids] = new Set([first.sid, second.sid].filter((one) => one !== undefined));
  return {
    ...first,
    aliases: [...(first.aliases ?? []), second.target],
    sid: otherSids.length === 0 ? sid : undefined,
    membership: lists.find(({ votersOnly }) => !votersOnly) ?? lists[0],
    leaderSid: first.leaderSid ?? second.leaderSid,
    synced: first.synced ?? second.synced,
    voters: first.voters ?? second.voters,
  };
}
