/** Servers that cannot reach, or cannot hear, each other. */

import { defaultTiming } from "../scenario/model/defaults.ts";
import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { findCertificateRefusals } from "./certificates.ts";
import { findConfigOwner, isWildcard } from "./evidence/config/zoo-cfg.ts";
import type { FailureCount } from "./evidence/server-log/failure-counts.ts";
import { isFragment } from "./evidence/server-log/fragments.ts";
import {
  type LookingPeriod,
  longerPeriod,
  longestSendGapMs,
  longestSilence,
  lookingDurationMs,
} from "./evidence/server-log/looking-period.ts";
import type { ServerLog, Unreachable } from "./evidence/server-log/server-log.ts";
import type { TimeSpan } from "./evidence/server-log/uptime-tracker.ts";
import { type Facts, findingFromLogs, graceMs, singleOccurrence } from "./facts/facts.ts";
import { serversListedOnHost } from "./facts/hosts.ts";
import { currentResponses, determineLeadership, isServerGone, lastLogs } from "./facts/leadership.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import type { ConnectCause } from "./model/findings/connections.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { findChangedAddress, findListenLine, findMismatchedPort } from "./moved.ts";
import { detectProtocol } from "./parse/foreign-protocol.ts";
import { classifyTlsError, isKeyStoreError } from "./parse/tls-errors.ts";
import { describeKeyStoreError, withTls } from "./tls-findings.ts";

/** For how long a peer may stay away while the others serve before it is worth a word, in ms. */
const awayMs = 60_000;

/** Who looks for a leader calls all others at least so often, in ms; who has one calls nobody. */
const callsMs = defaultTiming.maxNotificationInterval;

/** So long a server waits for a connection to be opened, in ms (QuorumCnxManager.cnxTO). */
const connectMs = 5000;

/** A server drops so many connections to a larger sid without an answer only where that one cannot call it back. */
const manyDropped = 3;

/** QuorumCnxManager.PROTOCOL_VERSION_V1 and V2. */
const versions: ReadonlySet<string> = new Set(["-65536", "-65535"]);

/** Two are as good, where they are longer apart than it takes to call back. */
function isOften(dropped: Occurrence | undefined): dropped is Occurrence {
  if (!dropped) return false;
  const apartMs = (dropped.last.ms ?? 0) - (dropped.first.ms ?? 0);
  return dropped.count >= manyDropped || (dropped.count > 1 && apartMs >= graceMs);
}

interface Failed extends Unreachable {
  readonly log: ServerLog;
  readonly peer: number;
}

/** Connections that could not be opened to the end, peer by peer. Who is missing from an election is told there. */
export function connectionFindings(about: Facts, missing: ReadonlySet<number>): Finding[] {
  const failed = about.logs.flatMap((log) =>
    [...log.unreachable].map(([peer, unreachable]): Failed => ({ log, peer, ...unreachable })),
  );
  const told = failed.filter((one) => !isRefused(one) && matters(one, about, missing));
  const unreachable = together(told, about).map((group) => unreachableFinding(group, about));
  return [...withTls(unreachable, about), ...unresolvedFindings(about, told), ...greetings(about)];
}

/** Whether one of the two does not accept the certificate of the other, which is told of that. */
function isRefused({ log, peer, cause }: Failed): boolean {
  return cause === "tls" && findCertificateRefusals(log).some(({ to }) => to === peer);
}

/**
 * One group for each cause: those that the same servers cannot reach belong together, and so do those that cannot reach
 * each other.
 */
function together(failed: readonly Failed[], about: Facts): [Failed, ...Failed[]][] {
  // TLS fails with a server that runs, whether or not its log is here.
  const how = ({ log, peer, cause, address, seen }: Failed) =>
    `${isKeyStoreError(seen.first.text) ? "store" : cause} ${cause !== "tls" && peerRuns(log, peer, about)} ${findChangedAddress(peer, address, about)}`;
  const whoTries = (peer: number) => sidsOf(failed.filter((one) => one.peer === peer).map(({ log }) => log));
  const byTrying = groupBy(failed, (one) => `${how(one)} ${whoTries(one.peer)}`);
  const byAll = groupBy(failed, (one) => `${how(one)} ${sortUnique([one.peer, ...whoTries(one.peer)])}`);
  return byAll.length < byTrying.length ? byAll : byTrying;
}

/** It is the network or a name, whether or not a server runs there. */
const blocked: ReadonlySet<string> = new Set(["no-route", "timeout", "unresolved"]);

/** Whether it lasted longer than servers take to start, and went on to the end. */
function matters({ log, peer, seen, cause }: Failed, about: Facts, missing: ReadonlySet<number>): boolean {
  // Nobody needs who was removed.
  if (about.lists.lacks(peer) && !about.members.has(peer)) return false;
  // It had not started yet.
  if (cause === "refused" && currentResponses(about).some(({ sid }) => sid === peer)) return false;
  const lasted = (seen.last.ms ?? 0) - calledAt({ seen, cause });
  // It may have been the one that was heard since.
  const isUnsure = log.heardUnknownMs > (seen.last.ms ?? 0);
  const away = isUnsure ? 0 : (log.last.ms ?? 0) - (seen.first.ms ?? 0);
  if (cause === "tls") return true;
  const isBlocked = (one: ServerLog) => isFragment(one) && blocked.has(one.unreachable.get(log.sid)?.cause ?? "");
  // Of two that cannot get through to each other pieces say nothing more; a connection is refused while one starts.
  const isCut =
    isFragment(log) && !about.logs.some((one) => one.sid === peer && !(blocked.has(cause) && isBlocked(one)));
  // Who is missing from an election is told with the name that does not resolve.
  if (cause === "unresolved") return isCut || seen.count >= 3 || missing.has(peer);
  const runs = peerRuns(log, peer, about);
  // That nobody listens where nobody runs is told of the election, once for all.
  if (missing.has(peer) && !runs) return false;
  if (runs && lasted < graceMs) return false;
  // That it hears a peer again may be missing, or cut off; the own log of that one shows that it is back.
  if (!runs && !isCut && isBack(peer, seen.last.ms ?? 0, about)) return false;
  if (!log.isFull && log.until - (seen.last.ms ?? 0) > callsMs) return false;
  // Whoever copies a log up to there means that line; while servers start, connections are refused.
  const isLastWord = cause === "no-route" && log.last.line === seen.last.line && log.length !== undefined;
  return isCut || isLastWord || lasted >= graceMs || away >= awayMs;
}

/** Whether a server wrote anything after a moment, in ms since 1970, or was heard by others. */
function isBack(sid: number, ms: number, { logs }: Facts): boolean {
  return logs.some((log) => (log.sid === sid ? !log.exit && log.until > ms : (log.heard.get(sid)?.last ?? ms) > ms));
}

/** When a server first called a peer in vain, in ms since 1970: its line comes when the time for an answer is over. */
function calledAt({ seen, cause }: Pick<Unreachable, "seen" | "cause">): number {
  return (seen.first.ms ?? 0) - (cause === "timeout" ? connectMs : 0);
}

/** Whether the peer's own log shows that it ran while it could not be reached. */
function peerRuns({ unreachable }: ServerLog, peer: number, about: Facts): boolean {
  const { logs } = about;
  const calls = unreachable.get(peer);
  const [from, to] = calls ? [calledAt(calls), calls.seen.last.ms ?? 0] : [0, 0];
  if (isServing(peer, about) && ledSince(about) <= to) return true;
  return logs.some((log) => {
    const began = Math.max((log.start ?? log.first).ms ?? 0, from);
    return log.sid === peer && !log.exit && Math.min(log.until, to) - began >= graceMs;
  });
}

/** EAI_AGAIN, in the words of glibc; a name that does not exist is "not known". */
const noAnswer = /Temporary failure in name resolution/;

function unreachableFinding(group: readonly [Failed, ...Failed[]], about: Facts): Finding {
  const [{ peer, cause, address, log }] = group;
  const sids = group.map((one) => one.log.sid);
  const seen = group.map((one) => one.seen);
  const peers = sortUnique(group.map((one) => one.peer));
  const standing = about.members.standing(peers);
  if (cause === "unresolved") {
    const hosts = [...new Set(group.map((one) => hostOf(one.address)))];
    // Docker and Kubernetes say the same of a container that does not run.
    const unanswered =
      hosts.every((host) => /\./.test(host) && !/\.svc\b/.test(host)) &&
      seen.every(({ last }) => noAnswer.test(last.text));
    const detail = { peer, host: hostOf(address), peers, hosts, unanswered, standing };
    return findingFromLogs("error", sids, seen, { kind: "unresolved", ...detail });
  }
  if (cause === "tls") {
    const said = seen.map(({ first }) => first.text).join(" ");
    const reason = describeKeyStoreError(said, log.stream, about);
    if (reason !== null) return findingFromLogs("error", sids, seen, { kind: "key-store", reason });
    const problem = classifyTlsError(said);
    return findingFromLogs("error", sids, seen, {
      kind: "tls",
      peer,
      peers,
      address,
      problem,
      certificate: null,
      standing,
    });
  }
  const runs = peerRuns(log, peer, about);
  const { have, need, guessed } = standing.support;
  const severity = (have < need && !guessed) || runs ? "error" : "warning";
  const moved = findChangedAddress(peer, address, about);
  const detail = {
    kind: "unreachable",
    peer,
    peers,
    address,
    cause,
    peerRuns: runs,
    movedTo: moved,
    standing,
  } as const;
  const own = cause === "refused" && runs ? findListenLine(peer, address, about) : undefined;
  if (own) {
    const finding = findingFromLogs(severity, sids, seen, { ...detail, fronted: true });
    return { ...finding, evidence: [...finding.evidence.slice(0, 3), own.last] };
  }
  const other = cause === "refused" && peers.length === 1 ? findMismatchedPort(peer, address, about) : undefined;
  if (!other) return findingFromLogs(severity, sids, seen, detail);
  const finding = findingFromLogs(severity, sids, seen, { ...detail, port: other.port });
  return { ...finding, evidence: [...finding.evidence.slice(0, 3), other.seen.last] };
}

/** "no-such-host.invalid" of "no-such-host.invalid/<unresolved>:23803". */
function hostOf(address: string): string {
  return address.replace(/\/.*$/, "").replace(/:\d+$/, "");
}

/** 3.4 to 3.6 say it in a line of its own, too; once is enough. Who gives a few lines, or a log that ends so, means these. */
function unresolvedFindings(about: Facts, told: readonly Failed[]): Finding[] {
  const { tallies, members, logs } = about;
  const known = new Set(told.filter(({ cause }) => cause === "unresolved").map(({ address }) => hostOf(address)));
  const isMeant = ({ stream, last }: FailureCount) =>
    logs.some((log) => {
      const isLastWord = log.state === "LOOKING" && log.until - (last.ms ?? 0) < graceMs;
      return log.stream === stream && (isFragment(log) || isLastWord);
    });
  const own = tallies
    .of("unresolved")
    .filter((one) => !known.has(String(one.args["host"])) && (one.count >= 3 || isMeant(one)));
  const byHost = groupBy(own, ({ args }) => String(args["host"]));
  // Names that the same servers cannot resolve have one cause.
  return groupBy(byHost, (group) => String(sidsOf(group))).map((groups) => {
    const hosts = groups.map(([{ args }]) => String(args["host"]));
    const listed = hosts.map((host) => serversListedOnHost(host, about));
    const peers = listed.every(({ length }) => length === 1) ? sortUnique(new Set(listed.flat())) : [];
    return findingFromLogs("error", sidsOf(groups[0]), groups.flat(), {
      kind: "unresolved",
      peer: peers[0] ?? null,
      host: hosts[0] ?? "",
      peers,
      hosts,
      unanswered: false,
      standing: members.standing(peers),
    });
  });
}

function greetings({ tallies, logs }: Facts): Finding[] {
  const sasl = new Set(tallies.of("sasl-refused").map(({ stream }) => stream));
  const turned = tallies.of("turned-away").filter(({ stream }) => !sasl.has(stream));
  const isMany = turned.reduce((sum, { count }) => sum + count, 0) >= manyDropped;
  // QuorumCnxManager.receiveConnection up to 3.4.5 takes the version of a greeting for the id of a server.
  const old = tallies.of("unknown-sid").filter(({ args }) => versions.has(args["to"] ?? ""));
  const all = [...tallies.of("bad-greeting"), ...old, ...(isMany ? turned : [])];
  const [first] = all;
  if (!first) return [];
  const version = first.args["version"] ?? /protocol version (\S+)/.exec(first.cause)?.[1] ?? null;
  const isAlone = logs.some((log) => log.looking !== undefined);
  // QuorumCnxManager.PROTOCOL_VERSION_V2.
  const newer = version === "-65535" ? "newer" : detectProtocol(version ?? "", 8);
  // Up to 3.5.6 an address of IPv6 is taken apart at its colons (QuorumCnxManager.InitialMessage.parse).
  const isOfIpv6 = all.some(({ args }) => /:.*:/.test(args["address"] ?? ""));
  const speaks = isOfIpv6 ? "ipv6" : old.length > 0 ? "much-newer" : (newer ?? null);
  return [findingFromLogs(isAlone ? "error" : "warning", sidsOf(all), all, { kind: "bad-greeting", version, speaks })];
}

/** Peers that were up, and not heard in the longest time for which a server looked for a leader. */
export function silentPeerFindings(about: Facts): Finding[] {
  const pairs = silentPairs(about);
  const each = groupBy(pairs, (one) => `${one.kind} ${one.sids[0]} ${"mutual" in one && one.mutual}`).map(merged);
  return [...sidesOf(pairs, about), ...each];
}

/** Two sides of a network, where none of one hears any of the other, and those of each hear each other. */
function sidesOf(pairs: readonly Silent[], about: Facts): Finding[] {
  const mutual = pairs.filter((one) => one.kind === "one-way" && one.mutual);
  const isSilent = (a: number, b: number) => mutual.some(({ sids }) => sids.includes(a) && sids.includes(b));
  const sides: number[][] = [];
  for (const sid of sortUnique(mutual.flatMap(({ sids }) => sids))) {
    const own = sides.filter((side) => side.some((other) => !isSilent(sid, other)));
    for (const side of own) sides.splice(sides.indexOf(side), 1);
    sides.push([...own.flat(), sid]);
  }
  if (sides.length !== 2 || sides.some((side) => side.length < 2)) return [];
  const halved = sides.map((side) => about.members.supportOf(side)).every((one) => one.have < one.need && !one.guessed);
  const seen = mutual.flatMap(({ evidence }) => evidence.slice(0, 1).map(singleOccurrence));
  return [findingFromLogs("error", sides.flat(), seen, { kind: "partition", leader: null, groups: sides, halved })];
}

/** What one server has with several others, as one finding. */
function merged(group: readonly [Silent, ...Silent[]]): Silent {
  const [first] = group;
  if (group.length === 1) return first;
  const peers = sortUnique(group.flatMap((one) => one.peers));
  const sids = [...new Set(group.flatMap((one) => one.sids))];
  const evidence = group.flatMap((one) => one.evidence.slice(0, 1));
  const count = group.reduce((sum, one) => sum + one.count, 0);
  const rest = first.evidence.slice(1);
  return { ...first, sids, peers, count, evidence: [...new Set([...evidence, ...rest])].slice(0, 4) };
}

type Silent = Extract<Finding, { kind: "one-way" | "wildcard-address" }>;

function silentPairs(about: Facts): Silent[] {
  const pairs = about.logs.flatMap((log) => {
    const looking = longerPeriod(log.longest, log.looking);
    if (!looking || looking.hearsUnknown || lookingDurationMs(looking) < graceMs) return [];
    // What an observer sends is no vote, and nobody writes of it.
    return about.members.participants.flatMap((peer) => {
      const silence = silenceOf(peer, log, looking, about);
      return silence ? [{ log, looking, peer, silence }] : [];
    });
  });
  const told = new Set<string>();
  return pairs.flatMap(({ log, looking, peer, silence }): Silent[] => {
    const mutual = pairs.some((other) => other.log.sid === peer && other.peer === log.sid);
    // Of two that do not hear each other once is enough.
    if (mutual && told.has(`${peer} ${log.sid}`)) return [];
    told.add(`${log.sid} ${peer}`);
    const seen = looking.timeouts ?? singleOccurrence(looking.since);
    const dropped = looking.dropped.get(peer);
    if (isOften(dropped) && !isKnownBlocked(peer, log.sid, about)) {
      const own = hasWildcard(log.sid, about);
      const detail = { kind: "wildcard-address", peer, peers: [peer], proven: own.length > 0 } as const;
      return [
        {
          ...findingFromLogs("error", [log.sid], [dropped, ...own.map(singleOccurrence)], detail),
          count: dropped.count,
        },
      ];
    }
    if (isKnownBlocked(peer, log.sid, about)) return [];
    const sids = mutual ? [log.sid, peer] : [log.sid];
    const detail = {
      kind: "one-way",
      peer,
      peers: [peer],
      mutual,
      silentMs: looking.heard.has(peer) ? silence.to - silence.from : null,
      isHeard: isHeardBy(peer, log.sid, silence, about),
      longestWaitMs: looking.longestWaitMs,
    } as const;
    // The last wait is the longest.
    return [{ ...findingFromLogs("error", sids, [seen], detail), evidence: [seen.last] }];
  });
}

/** For how long a peer was up and not heard, though nothing refused a connection to it; undefined when that is normal. */
function silenceOf(peer: number, log: ServerLog, looking: LookingPeriod, about: Facts): TimeSpan | undefined {
  const silence = longestSilence(looking, peer);
  const { from, to } = silence;
  // To drop a connection it must have been opened: somebody is there.
  const isDropped = isOften(looking.dropped.get(peer)) && !log.unreachable.has(peer);
  if (peer === log.sid || to - from < graceMs) return undefined;
  if (!isDropped && !isUpIn(silence, peer, log, about)) return undefined;
  // Whoever looks, too, and has been heard before says nothing new until its own wait is over.
  const isFirst = (looking.heard.get(peer) ?? to) >= to;
  // Nor does one that has a leader, until it is asked.
  const waitMs = Math.max(waitOf(peer, about), looking.answered.has(peer) ? looking.longestWaitMs : 0);
  return isFirst || to - from > waitMs + graceMs / 10 ? silence : undefined;
}

/** How long a server may wait between two tries, and longer where it calls others in vain meanwhile, by its log; ZooKeeper's longest where there is none. */
function waitOf(sid: number, { logs }: Facts): number {
  const own = logs.filter((log) => log.sid === sid);
  // The next wait is twice as long as the last that is over; where no line tells of any, it is longer than all before it together.
  const waits = own.flatMap(({ longest, looking }) =>
    [longest, looking].map((one) =>
      one ? Math.max(longestSendGapMs(one), one.timeouts ? 2 * one.longestWaitMs : lookingDurationMs(one)) : 0,
    ),
  );
  return own.length === 0 ? defaultTiming.maxNotificationInterval : Math.max(...waits);
}

function isUpIn({ from, to }: TimeSpan, peer: number, log: ServerLog, about: Facts): boolean {
  const { logs } = about;
  const own = lastLogs(logs).find(({ sid }) => sid === peer);
  const presences = logs.filter(({ sid }) => sid === peer).map(({ presence }) => presence);
  const isUp = (first: number, last: number) =>
    presences
      .reduce(
        (left, presence) => left.flatMap((one) => presence.within(one)),
        [{ from: Math.max(first, from), to: Math.min(last, to) }],
      )
      .some((one) => one.to - one.from >= graceMs);
  const serves = isServing(peer, about);
  return logs.some((other) => {
    if (other.sid === peer) {
      return isUp(other.first.ms ?? 0, serves && other === own ? Math.max(other.until, to) : other.until);
    }
    const heard = other.sid === log.sid ? undefined : other.heard.get(peer);
    return heard !== undefined && isUp(heard.first, heard.last);
  });
}

/** Who serves with a quorum to the end may have nothing to log. */
function isServing(sid: number, about: Facts): boolean {
  const { leader, following, isSeen } = determineLeadership(about);
  return isSeen && (sid === leader || following.includes(sid)) && !isServerGone(sid, about);
}

/** When the leader of the end had its quorum, by its own log: before that, those that follow it may have been off. */
function ledSince(about: Facts): number {
  const { leader } = determineLeadership(about);
  const term = lastLogs(about.logs)
    .find(({ sid }) => sid === leader)
    ?.service.terms.at(-1);
  return term?.from.ms ?? Number.NEGATIVE_INFINITY;
}

/** Whether the one that is not heard hears the other meanwhile. */
function isHeardBy(peer: number, sid: number, { from, to }: TimeSpan, { logs }: Facts): boolean {
  return logs.some((log) => {
    const heard = log.sid === peer ? log.heard.get(sid) : undefined;
    return heard !== undefined && heard.first < to && heard.last > from;
  });
}

/** Whether the one that is not heard says itself that it cannot open a connection. */
function isKnownBlocked(peer: number, sid: number, { logs }: Facts): boolean {
  return logs.some((log) => log.sid === peer && log.unreachable.has(sid));
}

/** Lines of configurations that give a server 0.0.0.0 as its own address. */
function hasWildcard(sid: number, { configs, myids }: Facts): Evidence[] {
  return configs.flatMap((config) => {
    const own = config.servers.get(sid);
    if (!own || findConfigOwner(config, myids, configs) !== sid) return [];
    return own.endpoints.every(({ host }) => isWildcard(host)) ? [own.evidence] : [];
  });
}

/** Why a server cannot be reached, as far as those say who tried. */
export function findUnreachableCause(
  peer: number,
  looking: readonly ServerLog[],
): ConnectCause | "unresolved" | "tls" | undefined {
  return looking.flatMap(({ unreachable }) => unreachable.get(peer)?.cause ?? [])[0];
}
