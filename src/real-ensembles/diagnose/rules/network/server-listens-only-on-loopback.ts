import { sidsOf, sortUnique } from "../../../../core/trace/lists.ts";
import { checkListeningPorts } from "../../analysis/closed-ports.ts";
import type { Rule } from "../../engine/rule.ts";
import type { LocalHostName } from "../../evidence/hosts/addresses.ts";
import type { FailedConnections } from "../../evidence/server-log/peer-tracker.ts";
import { longerPeriod, lookingDurationMs } from "../../evidence/server-log/periods.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { type ConfigServer, findConfigOwner } from "../../evidence/zoo-cfg.ts";
import {
  type Facts,
  findingFromFiles,
  findingFromLogs,
  findingsOf,
  graceMs,
  hasNoServerEvidence,
} from "../../facts/facts.ts";
import { isAt, isHostServing, serversOnHost } from "../../facts/hosts.ts";
import { findServingServers } from "../../facts/leadership.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import type { FindingOf } from "../../model/finding.ts";
import { isKnownSid } from "../../model/member.ts";
import { loopbackPattern } from "../../parse/addresses.ts";
import { mayBeRefused } from "../../parse/java-errors.ts";

export const loopbackRule: Rule<"loopback"> = {
  kind: "loopback",
  summary: "A server listens for elections on 127.0.0.1 or 127.0.1.1, and the others are on other hosts.",
  severities: ["error", "warning"],
  needs: ["server logs", "zoo.cfg", "host output"],
  basis: ({ unlisted }) => (unlisted ? "inferred" : "observed"),
  rank: "link",
  tags: ["link-broken", "server-trait"],
  check: (facts) => [
    ...findInLogs(facts),
    ...findInEtcHosts(facts),
    ...findInServerLines(facts),
    ...findingsOf("loopback", checkListeningPorts, facts),
  ],
};

function findInLogs({ tallies, logs }: Facts): FindingOf<"loopback">[] {
  const local = tallies.of("listens").filter(({ args }) => loopbackPattern.test(args["address"] ?? ""));
  const isRemoteAddress = ({ address, cause }: FailedConnections) =>
    cause !== "unresolved" && !loopbackPattern.test(address);
  const remote = listFailedConnections(logs).filter(isRemoteAddress);
  const reported = local.filter(({ sid }) => {
    if (remote.some(({ log, peer }) => log.sid === sid || peer === sid)) return true;
    return logs.every((log) => log.sid === sid) && logs.some(receivesNoVotes);
  });
  if (reported.length === 0) return [];
  const addresses = [...new Set(reported.map(({ args }) => String(args["address"])))];
  return [findingFromLogs("error", sidsOf(reported), reported, { kind: "loopback", addresses })];
}

/** A server that listens on a name which /etc/hosts maps to loopback is unreachable from other hosts. */
function findInEtcHosts(facts: Facts): FindingOf<"loopback">[] {
  const { ownNames, configs, answers } = facts;
  if (hasNoServerEvidence(facts) && ownNames.length > 0) {
    const evidence = ownNames.map((one) => one.evidence);
    const addresses = ownNames.map(({ name, address }) => `${name}/${address}`);
    return [findingFromFiles("warning", [], evidence, { kind: "loopback", addresses, unlisted: true })];
  }
  const isListed = configs.some(({ servers }) => servers.size > 0);
  const reported = ownNames.flatMap((own): (LocalHostName & { readonly sid?: number })[] => {
    if (!isListed) return own.hasSimilarHosts && seemsUnreachable(own.name, facts) ? [own] : [];
    const config = configs.find(({ servers }) => [...servers.values()].some((line) => isAt(line, own.name)));
    const servers = [...(config?.servers.values() ?? [])];
    const server = servers.find((line) => isAt(line, own.name));
    const isAlone = servers.every((line) => isAt(line, own.name));
    const isOpen = config?.settings.get("quorumListenOnAllIPs")?.value === "true";
    const serves = answers.some(({ sid, mode }) => sid === server?.id && (mode === "leader" || mode === "follower"));
    return !server || isAlone || isOpen || serves ? [] : [{ ...own, sid: server.id }];
  });
  if (reported.length === 0) return [];
  const evidence = reported.map((one) => one.evidence);
  const addresses = reported.map(({ name, address }) => `${name}/${address}`);
  const sids = sortUnique(reported.flatMap(({ sid }) => sid ?? [])).filter(isKnownSid);
  return [findingFromFiles("error", sids, evidence, { kind: "loopback", addresses })];
}

function seemsUnreachable(host: string, facts: Facts): boolean {
  const { logs, answers } = facts;
  const hasRefusedConnection = listFailedConnections(logs).some(
    ({ cause, address }) => mayBeRefused(cause) && !loopbackPattern.test(address),
  );
  return (
    (hasRefusedConnection || answers.some(({ mode }) => mode === "not-serving")) &&
    !isHostServing(host, serversOnHost(host, facts), facts)
  );
}

function findInServerLines(facts: Facts): FindingOf<"loopback">[] {
  const { configs, myids } = facts;
  const reported = configs.flatMap((config) => {
    const owner = findConfigOwner(config, myids, configs);
    const own = owner === undefined ? undefined : config.servers.get(owner);
    const others = [...config.servers.values()].filter(({ id }) => id !== owner);
    const isLoopback = (one: ConfigServer) => one.endpoints.every(({ host }) => loopbackPattern.test(`${host}:`));
    const isOpen = config.settings.get("quorumListenOnAllIPs")?.value === "true" || config.neighbours !== undefined;
    if (!own || isOpen || others.length === 0 || !isLoopback(own) || others.some(isLoopback)) return [];
    // The server with the highest id can join anyway, because it opens all of its election connections itself.
    if (findServingServers(facts).includes(own.id)) return [];
    return [own];
  });
  if (reported.length === 0) return [];
  const evidence = reported.map((one) => one.evidence);
  const places = reported.flatMap(({ endpoints }) =>
    endpoints.map(({ host, electionPort }) => `${host}:${electionPort}`),
  );
  const sids = sortUnique(reported.map(({ id }) => id));
  return [findingFromFiles("error", sids, evidence, { kind: "loopback", addresses: [...new Set(places)] })];
}

function receivesNoVotes({ sid, looking, longestLooking, peers: { unreachable } }: ServerLog): boolean {
  const long = longerPeriod(longestLooking, looking);
  const isAlone = long !== undefined && [...long.firstVoteMs.keys()].every((peer) => peer === sid);
  return isAlone && lookingDurationMs(long) >= graceMs && unreachable.size === 0;
}
