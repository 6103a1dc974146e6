/** Which servers are on a machine that a terminal names, and what is known of them there. */
import { sidFromName } from "../../logs/identity/id-from-name.ts";
import { sortUnique } from "../../trace/cluster/sids.ts";
import type { ConfigServer } from "../evidence/config/zoo-cfg.ts";
import type { StatusResponse } from "../evidence/status/status-response.ts";
import type { Facts } from "./facts.ts";
import { determineLeadership } from "./leadership.ts";

/** Larger ids are those of hosts, as a rule. */
const most = 9;

/** The servers on a host, by configurations, by what logs call them, else by its name. */
export function serversOnHost(host: string, about: Facts): number[] {
  const { configs, members } = about;
  const listed = serversListedOnHost(host, about);
  if (listed.length > 0 || host === "") return listed;
  const named = sidFromName(host, false);
  // The logs may not name all members; node102 is no server 102.
  const isLikely = named !== undefined && named <= most && configs.every(({ servers }) => servers.size === 0);
  return named !== undefined && (isLikely || members.has(named)) ? [named] : [];
}

/** The servers on a host, by configurations or by what logs call them. */
export function serversListedOnHost(host: string, { configs, logs }: Facts): number[] {
  if (host === "") return [];
  const listed = configs.flatMap(({ servers }) => [...servers.values()].filter((one) => isAt(one, host)));
  if (listed.length > 0) return sortUnique(new Set(listed.map(({ id }) => id)));
  const called = logs.flatMap((log) => [
    ...[...log.hosts].filter(([, place]) => place.replace(/:\d+$/, "") === host),
    ...[...log.unreachable].filter(([, { address }]) => address.replace(/:\d+$/, "").split("/").includes(host)),
  ]);
  return sortUnique(new Set(called.map(([sid]) => sid)));
}

function isAt({ endpoints }: ConfigServer, host: string): boolean {
  return endpoints.some((one) => one.host === host);
}

/** The port for elections that logs have in the addresses of these, or of all; none where it is the usual one, or none is shown. */
function calledPorts(sids: readonly number[], { logs }: Facts): number[] {
  const called = logs.flatMap(({ unreachable }) =>
    [...unreachable].flatMap(([sid, { address }]) => (sids.length === 0 || sids.includes(sid) ? [address] : [])),
  );
  const ports = called.map((address) => Number(/:(\d+)$/.exec(address)?.[1] ?? 3888));
  return ports.includes(3888) ? [] : sortUnique(new Set(ports));
}

/** The ports that other servers call at these; that for elections alone where only logs show it. */
export function peerPorts(sids: readonly number[], about: Facts): number[] {
  const { configs } = about;
  const servers = configs.flatMap((config) => [...config.servers.values()]).filter(({ id }) => sids.includes(id));
  const ports = servers.flatMap(({ endpoints }) =>
    endpoints.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]),
  );
  const called = ports.length > 0 ? ports : calledPorts(sids, about);
  return called.length > 0 ? sortUnique(new Set(called)) : [2888, 3888];
}

export function electionPorts(sids: readonly number[], about: Facts): number[] {
  const { configs } = about;
  const servers = configs.flatMap((config) => [...config.servers.values()]).filter(({ id }) => sids.includes(id));
  const ports = servers.flatMap(({ endpoints }) => endpoints.map(({ electionPort }) => electionPort));
  const called = ports.length > 0 ? ports : calledPorts(sids, about);
  return called.length > 0 ? sortUnique(new Set(called)) : [3888];
}

export function clientPorts(sids: readonly number[], { configs }: Facts): number[] {
  const inLines = configs
    .flatMap(({ servers }) => [...servers.values()])
    .flatMap(({ id, clientPort }) => (sids.includes(id) && clientPort !== null ? [clientPort] : []));
  const set = configs.flatMap(({ settings }) => Number(settings.get("clientPort")?.value ?? Number.NaN));
  const ports = [...inLines, ...set].filter((port) => Number.isInteger(port));
  return ports.length > 0 ? sortUnique(new Set(ports)) : [2181];
}

/** Whether all members share a host, so that no firewall stands between them, and localhost is as good as any name. */
export function isOneHost({ configs }: Facts): boolean {
  const hosts = configs.map(
    ({ servers }) => new Set([...servers.values()].flatMap(({ endpoints }) => endpoints.map(({ host }) => host))),
  );
  return hosts.some(({ size }) => size > 0) && hosts.every(({ size }) => size <= 1);
}

/** Whether a server is shown to lead or to follow, by its answer or by logs. */
export function isHostServing(host: string, sids: readonly number[], about: Facts): boolean {
  const { leader, following, isSeen } = determineLeadership(about);
  const isOwn = (one: StatusResponse) =>
    (host !== "" && one.host === host) || (one.sid !== undefined && sids.includes(one.sid));
  return (
    (isSeen && sids.some((sid) => sid === leader || following.includes(sid))) ||
    about.answers.some((one) => isOwn(one) && /^(?:leader|follower|observer)$/.test(one.mode))
  );
}

/** Hosts of which no server is known. */
export function unidentifiedHosts(
  all: readonly { readonly host: string; readonly sids: readonly number[] }[],
): string[] {
  return [...new Set(all.flatMap(({ host, sids }) => (sids.length === 0 && host !== "" ? [host] : [])))];
}
