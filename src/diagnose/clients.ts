/** What servers say of their clients. */

import { sidsOf } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { counterOf, epochOf } from "../zxid.ts";
import type { ClientLog } from "./evidence/clients/client-log.ts";
import { matchExpiredSession } from "./evidence/clients/expired-sessions.ts";
import { isFragment } from "./evidence/server-log/fragments.ts";
import { type Facts, findingFromFiles, findingFromLogs, graceMs } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import { isClientFault } from "./model/findings/clients.ts";
import { clientTlsFindings } from "./rules/clients/client-refused.ts";

/** Whether an address, as a client tells it, is that of its own machine, pod or container. */
export function isOwnHost(address: string): boolean {
  return /^(?:localhost|ip6-localhost|127\.|\[?::1\b|\[?0:0:0:0:0:0:0:1\b)/.test(address);
}

/** One finding for each limit, which is the same on all servers as a rule, however many addresses reach it. */
export function clientFindings(about: Facts): Finding[] {
  return [
    ...crowdFindings(about),
    ...refusedFindings(about),
    ...clientTlsFindings(about),
    ...aheadFindings(about),
    ...idleFindings(about),
    ...viewFindings(about),
  ];
}

/** What clients log themselves. */
function viewFindings({ clients, expired }: Facts): Finding[] {
  return groupBy(withoutProxied(clients), ({ trouble, hadSession }) => `${trouble} ${hadSession}`).map((group) => {
    const servers = [...new Set(group.flatMap((one) => one.servers))];
    const gone = group.map((one) => matchExpiredSession(one, expired)).find(Boolean);
    const evidence = [...group.map((one) => one.evidence), ...(gone ? [gone.evidence] : [])];
    const [{ trouble, speaks, hadSession }] = group;
    // Why a server does not answer its own log tells; what is wrong with the client is known.
    const isKnown = isClientFault(trouble);
    const severity = isKnown ? "error" : gone ? "warning" : "note";
    const lasting = {
      ...(gone && !isKnown && { expiredMs: gone.timeoutMs }),
      ...(trouble === "paused" && { pausedMs: Math.max(...group.map(({ pausedMs }) => pausedMs ?? 0)) }),
    };
    return findingFromFiles(severity, [], evidence, {
      kind: "client-log",
      trouble,
      servers,
      speaks,
      hadSession,
      ...lasting,
    });
  });
}

/**
 * Who calls its own host and hears nothing calls a proxy there, as in the pods of Strimzi: where another log shows what that
 * calls in vain, this is the trouble.
 */
function withoutProxied(clients: readonly ClientLog[]): readonly ClientLog[] {
  const isBehind = ({ trouble, servers }: ClientLog) =>
    /^(?:silent|closed)$/.test(trouble) && servers.length > 0 && servers.every(isOwnHost);
  const isProxy = ({ trouble, servers }: ClientLog) =>
    /^(?:refused|unreached|unresolved)$/.test(trouble) && servers.some((one) => !isOwnHost(one));
  return clients.some(isProxy) ? clients.filter((one) => !isBehind(one)) : clients;
}

/** A follower lags by a moment; clients that are turned away for longer have seen what is gone, or is elsewhere. */
const longMs = 60_000;

const zxids = /zxid (0x[0-9a-f]+) .* (0x[0-9a-f]+)/;

function isOtherEpoch(text: string): boolean {
  const [seen, own] = (zxids.exec(text) ?? []).slice(1).map((zxid) => epochOf(BigInt(zxid)));
  return seen !== own;
}

/** A server that has no data at all does not lag: they are gone, or it is another ensemble. */
function isEmpty(text: string): boolean {
  return /last zxid is 0x0\b/.test(text);
}

/** Every leader begins an epoch before it serves: servers that write without one run alone, and lag behind nobody. */
function areWithoutEpoch(text: string): boolean {
  const both = (zxids.exec(text) ?? []).slice(1);
  return !isEmpty(text) && both.length > 0 && both.every((zxid) => epochOf(BigInt(zxid)) === 0);
}

function aheadFindings({ tallies, logs }: Facts): Finding[] {
  const all = tallies.of("client-ahead");
  const told = all.filter(({ sid, first, last }) => {
    // In a piece of a log it counts where the epochs differ: no follower lags by an epoch.
    const isCut = logs.some((log) => log.sid === sid && isFragment(log)) && isOtherEpoch(first.text);
    return isCut || isEmpty(first.text) || areWithoutEpoch(first.text) || (last.ms ?? 0) - (first.ms ?? 0) >= longMs;
  });
  const [, seen, own] = zxids.exec(told[0]?.first.text ?? "") ?? [];
  if (seen === undefined || own === undefined) return [];
  const [seenEpoch, ownEpoch] = [seen, own].map((zxid) => epochOf(BigInt(zxid))) as [number, number];
  const isBegun = counterOf(BigInt(seen)) === 0 && seenEpoch > ownEpoch && !isEmpty(told[0]?.first.text ?? "");
  const isAlone = told.every(({ first }) => areWithoutEpoch(first.text));
  // A new server of an old ensemble begins with nothing, too, and has its epoch soon.
  const isFresh =
    ownEpoch <= 1 &&
    tallies
      .of("snapshot")
      .some(({ stream, args }) => args["zxid"] === "0x0" && told.some((one) => one.stream === stream));
  const why = {
    ...(isBegun && { begun: true as const }),
    ...(isFresh ? { fresh: true as const } : isAlone && { alone: true as const }),
  };
  return [findingFromLogs("error", sidsOf(told), told, { kind: "client-ahead", seen, own, ...why })];
}

/** Servers that turn away every client to the end, though their logs do not say why. */
function idleFindings({ tallies, logs }: Facts): Finding[] {
  const idle = tallies.of("not-running").filter(({ sid, first, last, count }) => {
    const log = logs.find((one) => one.sid === sid);
    // Somebody who gives these lines alone sees no others.
    if (log && isFragment(log) && log.records === count) return true;
    const isServing = log?.service.isDone === true && (log.state === "LEADING" || log.state === "FOLLOWING");
    const isNow = (log?.until ?? 0) - (last.ms ?? 0) < longMs;
    return !isServing && isNow && (last.ms ?? 0) - (first.ms ?? 0) >= graceMs;
  });
  return idle.length === 0
    ? []
    : [findingFromLogs("error", sidsOf(idle), idle, { kind: "not-serving", isUp: true, hosts: [] })];
}

/** Fewer may be somebody who tries a command. */
const manyRefused = 3;

function refusedFindings({ tallies }: Facts): Finding[] {
  const plain = tallies.of("netty-exception").filter(({ cause }) => /NotSslRecordException/.test(cause));
  return [tallies.of("client-refused"), plain].flatMap((refused) => {
    const isMany = refused.reduce((sum, { count }) => sum + count, 0) >= manyRefused;
    const detail = { kind: "client-refused", plain: refused === plain } as const;
    return isMany ? [findingFromLogs("warning", sidsOf(refused), refused, detail)] : [];
  });
}

function crowdFindings({ tallies }: Facts): Finding[] {
  return groupBy(tallies.of("too-many-connections"), ({ args }) => String(args["limit"])).map((group) => {
    const sids = group.map(({ sid }) => sid);
    const clients = [...new Set(group.map(({ args }) => String(args["client"])))];
    return findingFromLogs("warning", sids, group, {
      kind: "too-many-connections",
      clients,
      limit: Number(group[0].args["limit"]),
    });
  });
}
