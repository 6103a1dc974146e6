/** Where servers listen, and whom they let in. */

import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { type ConfigServer, findConfigOwner } from "./evidence/config/zoo-cfg.ts";
import { isFragment } from "./evidence/server-log/fragments.ts";
import { longerPeriod, lookingDurationMs } from "./evidence/server-log/looking-period.ts";
import type { ServerLog, Unreachable } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromFiles, findingFromLogs, graceMs, hasNoServerEvidence } from "./facts/facts.ts";
import { isHostServing, serversOnHost } from "./facts/hosts.ts";
import { determineLeadership } from "./facts/leadership.ts";
import type { Finding } from "./model/finding.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { isKnownSid, unknownSid } from "./model/server-id.ts";
import { detectProtocol } from "./parse/foreign-protocol.ts";
import { exceptionMessageOf } from "./parse/java-errors.ts";

/** So many connections that end before a vote comes are no accident. */
const manyLost = 3;

export function listenerAndAuthFindings(about: Facts): Finding[] {
  return [
    ...loopbackFindings(about),
    ...ownNameFindings(about),
    ...ownLineFindings(about),
    ...saslFindings(about),
    ...loginFindings(about),
    ...proxyFindings(about),
    ...lengthFindings(about),
  ];
}

export const loopbackPattern = /(?:^|\/)(?:127\.|localhost\b|\[?(?:0:0:0:0:0:0:0:1|::1)\]?:)/;

/** Servers that only their own host can reach, though others are elsewhere, or cannot reach them. */
function loopbackFindings({ tallies, logs }: Facts): Finding[] {
  const local = tallies.of("listens").filter(({ args }) => loopbackPattern.test(args["address"] ?? ""));
  const isAway = ({ address, cause }: Unreachable) => cause !== "unresolved" && !loopbackPattern.test(address);
  const isElsewhere = (peer: number) =>
    logs.some(({ unreachable }) => [...unreachable].some(([to, one]) => to === peer && isAway(one)));
  const told = local.filter(({ sid }) => {
    const own = logs.filter((log) => log.sid === sid);
    const others = own.flatMap(({ unreachable }) => [...unreachable.values()]);
    return isElsewhere(sid) || others.some(isAway) || (own.length === logs.length && own.some(hearsNobody));
  });
  if (told.length === 0) return [];
  const addresses = [...new Set(told.map(({ args }) => String(args["address"])))];
  return [findingFromLogs("error", sidsOf(told), told, { kind: "loopback", addresses })];
}

/** Where a server line has that name, the server listens there, and the others are elsewhere. */
function ownNameFindings(about: Facts): Finding[] {
  const { ownNames, configs, answers } = about;
  if (hasNoServerEvidence(about) && ownNames.length > 0) {
    const evidence = ownNames.map((one) => one.evidence);
    const addresses = ownNames.map(({ name, address }) => `${name}/${address}`);
    return [findingFromFiles("warning", [], evidence, { kind: "loopback", addresses, unlisted: true })];
  }
  const isListed = configs.some(({ servers }) => servers.size > 0);
  const told = ownNames.flatMap((own) => {
    if (!isListed) return own.hasOthers && isRefused(own.name, about) ? [{ ...own, sid: unknownSid }] : [];
    const config = configs.find(({ servers }) =>
      [...servers.values()].some(({ endpoints }) => isAt(endpoints, own.name)),
    );
    const servers = [...(config?.servers.values() ?? [])];
    const server = servers.find(({ endpoints }) => isAt(endpoints, own.name));
    const isAlone = servers.every(({ endpoints }) => isAt(endpoints, own.name));
    const isOpen = config?.settings.get("quorumListenOnAllIPs")?.value === "true";
    const serves = answers.some(({ sid, mode }) => sid === server?.id && (mode === "leader" || mode === "follower"));
    return !server || isAlone || isOpen || serves ? [] : [{ ...own, sid: server.id }];
  });
  if (told.length === 0) return [];
  const evidence = told.map((one) => one.evidence);
  const addresses = told.map(({ name, address }) => `${name}/${address}`);
  return [findingFromFiles("error", sidsOf(told).filter(isKnownSid), evidence, { kind: "loopback", addresses })];
}

/** Whether servers are refused by each other, or say themselves that they do not serve, and that host is not known to. */
function isRefused(host: string, about: Facts): boolean {
  const { logs, answers } = about;
  const isShut = logs.some(({ unreachable }) =>
    [...unreachable.values()].some(({ cause, address }) => cause === "refused" && !loopbackPattern.test(address)),
  );
  return (
    (isShut || answers.some(({ mode }) => mode === "not-serving")) &&
    !isHostServing(host, serversOnHost(host, about), about)
  );
}

/** Servers that have localhost in their own line, and others on other machines. */
function ownLineFindings(about: Facts): Finding[] {
  const { configs, myids } = about;
  const { isSeen, leader, following } = determineLeadership(about);
  const told = configs.flatMap((config) => {
    const owner = findConfigOwner(config, myids, configs);
    const own = owner === undefined ? undefined : config.servers.get(owner);
    const others = [...config.servers.values()].filter(({ id }) => id !== owner);
    const isHere = (one: ConfigServer) => one.endpoints.every(({ host }) => loopbackPattern.test(`${host}:`));
    const isOpen = config.settings.get("quorumListenOnAllIPs")?.value === "true" || config.neighbours !== undefined;
    if (!own || isOpen || others.length === 0 || !isHere(own) || others.some(isHere)) return [];
    // Whoever has the larger id calls the others, and follows all the same.
    if (isSeen && (own.id === leader || following.includes(own.id))) return [];
    return [own];
  });
  if (told.length === 0) return [];
  const evidence = told.map((one) => one.evidence);
  const places = told.flatMap(({ endpoints }) => endpoints.map(({ host, electionPort }) => `${host}:${electionPort}`));
  const sids = sortUnique(new Set(told.map(({ id }) => id)));
  return [findingFromFiles("error", sids, evidence, { kind: "loopback", addresses: [...new Set(places)] })];
}

function isAt(endpoints: readonly { readonly host: string }[], name: string): boolean {
  return endpoints.some(({ host }) => host === name);
}

/** Whether it looks for a leader in vain, and neither hears another nor finds one missing on its own host. */
function hearsNobody({ sid, looking, longest, unreachable }: ServerLog): boolean {
  const long = longerPeriod(longest, looking);
  const isAlone = long !== undefined && [...long.heard.keys()].every((peer) => peer === sid);
  return isAlone && lookingDurationMs(long) >= graceMs && unreachable.size === 0;
}

/** Whoever does not authenticate is turned away; who it is, the log tells only by an address. */
function saslFindings(about: Facts): Finding[] {
  const { tallies, logs, members } = about;
  const refused = tallies.of("sasl-refused");
  if (refused.length === 0) return [];
  const addresses = tallies.of("sasl-refused", "turned-away").flatMap(({ args }) => args["address"] ?? []);
  const hosts = [...new Set(addresses.map((address) => address.replace(/^.*\//, "").replace(/:\d+$/, "")))];
  const refusing = sidsOf(refused);
  const odd = oddIn(about);
  // It cannot authenticate to any of the others either, which is told as that.
  const failed = tallies.of("sasl-failed").filter((one) => isOfSasl(one) && one.sid === odd);
  if (failed.length > 1 && refusing.every((sid) => sid === odd)) return [];
  // The one that looks for a leader, while those that refuse it have one.
  const outside = logs.filter(({ sid, looking }) => looking !== undefined && !refusing.includes(sid));
  const only = new Set(sidsOf(outside)).size === 1 ? (outside[0]?.sid ?? null) : null;
  const peer = refusing.some((sid) => sid !== odd) ? (odd ?? only) : only;
  const observes = peer !== null && members.has(peer) && !members.participants.includes(peer);
  const strangers = tallies.of("sasl-stranger");
  const principal = strangers[0]?.args["principal"] ?? null;
  const tried = refused.map(({ cause }) => cause).find((cause) => /GSS|DIGEST-MD5/.test(cause));
  const reason = tried === undefined ? null : (mechanismIn(tried) ?? exceptionMessageOf(tried));
  const detail = { kind: "sasl-refused", peer, addresses: hosts, observes, principal, reason } as const;
  // It turns away the others, too, with what it has.
  const theirs = refused.filter(({ sid }) => sid !== peer);
  return [findingFromLogs("error", sidsOf(theirs), [...strangers, ...theirs], detail)];
}

/** Of servers that cannot authenticate to each other the one that is part of it each time, or that alone looks for a leader. */
function oddIn({ tallies, logs }: Facts): number | undefined {
  const pairs = tallies
    .of("sasl-failed")
    .filter(isOfSasl)
    .map(({ sid, args }) => [sid, Number(args["to"])]);
  const inAll = [...new Set(pairs.flat())].filter(
    (sid) => isKnownSid(sid) && pairs.every((pair) => pair.includes(sid)),
  );
  const looking = sidsOf(logs.filter((log) => log.looking !== undefined));
  const isLed = logs.some(({ sid, state }) => state !== undefined && state !== "LOOKING" && !looking.includes(sid));
  const [first, ...others] = inAll.length > 1 || pairs.length === 0 ? (isLed ? looking : []) : inAll;
  return others.length === 0 ? first : undefined;
}

/** Any other failure to connect is logged with the same words. */
function isOfSasl({ cause }: { readonly cause: string }): boolean {
  return /Sasl|GSS|authenticat|LoginException/i.test(cause);
}

/** What Kerberos says of a failure. */
function mechanismIn(cause: string): string | null {
  return /Mechanism level: ([^()]+\b)/.exec(cause)?.[1] ?? null;
}

/** What the one that is turned away says itself. */
function loginFindings({ tallies }: Facts): Finding[] {
  const barred = tallies.of("fips-digest");
  if (barred.length > 0) return [findingFromLogs("error", sidsOf(barred), barred, { kind: "fips-digest" })];
  const failed = tallies.of("sasl-failed").filter(isOfSasl);
  return groupBy(failed, ({ sid }) => String(sid)).map((group) => {
    const peers = sortUnique(group.map(({ args }) => Number(args["to"])));
    const reason = mechanismIn(group[0].cause);
    return findingFromLogs("error", [group[0].sid], group, { kind: "sasl-failed", peers, reason });
  });
}

/** Connections that open and end at once, over and over: what takes them is no server. */
function proxyFindings({ logs }: Facts): Finding[] {
  const lost = logs.flatMap((log) => [...lostAtOnce(log)].map(([peer, seen]) => ({ log, peer, seen })));
  return groupBy(lost, ({ log }) => String(log.sid)).map((group) =>
    findingFromLogs(
      "error",
      [group[0].log.sid],
      group.map(({ seen }) => seen),
      { kind: "ends-at-once", peers: sortUnique(group.map(({ peer }) => peer)) },
    ),
  );
}

function lostAtOnce(log: ServerLog): [number, Occurrence][] {
  const { looking } = log;
  if (!looking) return [];
  // Of lines that somebody chose, one is enough where it has long looked in vain.
  const few = isFragment(log) && lookingDurationMs(looking) >= graceMs ? 1 : manyLost;
  return [...looking.lost].filter(([peer, { count }]) => count >= few && !looking.heard.has(peer));
}

/** A length whose four bytes are letters is no length: somebody speaks HTTP to the port, or TLS. */
function lengthFindings({ tallies }: Facts): Finding[] {
  const all = tallies.of("too-long", "len-error").map((tally) => {
    const length = tally.args["length"] ?? "";
    return { tally, length: Number(length), speaks: detectProtocol(length, 4) };
  });
  const real = all.filter(({ length, speaks }) => length > 0 && speaks === undefined);
  const seen = real.map(({ tally }) => tally);
  const length = Math.max(...real.map((one) => one.length));
  const foreign = all.filter(({ speaks }) => speaks !== undefined);
  return [
    ...(real.length === 0 ? [] : [findingFromLogs("error", sidsOf(seen), seen, { kind: "too-long", length } as const)]),
    ...groupBy(foreign, ({ speaks, tally }) => `${speaks} ${tally.signature}`).map((group) => {
      const tallies = group.map(({ tally }) => tally);
      const clients = [...new Set(tallies.flatMap(({ args }) => args["client"] ?? []))];
      // The rest of a packet may come when a leader that is lost has its clients' connections closed.
      const isStray = group[0].speaks === "text" && tallies.every(({ count }) => count === 1) && tallies.length === 1;
      return findingFromLogs(isStray ? "note" : "warning", sidsOf(tallies), tallies, {
        kind: "other-protocol",
        speaks: group[0].speaks ?? "text",
        port: group[0].tally.signature === "len-error" ? "client" : "quorum",
        clients,
      } as const);
    }),
  ];
}
