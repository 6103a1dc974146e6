/** Servers that call others which no configuration names any more: they go by an older list of members. */
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import { findConfigOwner } from "../../evidence/config/zoo-cfg.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, graceMs } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";

/** Settings that came with 3.5, in which servers hand their list on to each other. */
const recent = /^(?:reconfigEnabled|standaloneEnabled|dynamicConfigFile|4lw\.commands\.whitelist|admin\.\w+)$/;

/** Who was there so shortly before, in ms, is missing in a file, and not gone for good. */
const lateMs = 600_000;

interface Calling {
  readonly log: ServerLog;
  /** Whom it calls in vain, and no configuration names. */
  readonly strangers: readonly number[];
}

function callingIn({ answers, configs, logs }: Facts): Calling[] {
  const listed = new Set(configs.flatMap(({ servers }) => (servers.size > 1 ? [...servers.keys()] : [])));
  const isThere = (peer: number, ms: number) =>
    answers.some(({ sid }) => sid === peer) ||
    logs.some(({ sid, until, heard }) => (sid === peer ? until : (heard.get(peer)?.last ?? 0)) > ms - lateMs);
  return logs.flatMap((log) => {
    const called = [...log.unreachable].filter(
      ([peer, { seen }]) => !listed.has(peer) && !isThere(peer, seen.last.ms ?? 0),
    );
    return listed.has(log.sid) && called.length > 0 ? [{ log, strangers: called.map(([peer]) => peer) }] : [];
  });
}

/** Whether a server of 3.5 or later has read a configuration that is here, since when the others may hand on theirs. */
function isTold({ sid, isRecent }: ServerLog, { configs, myids }: Facts): boolean {
  const lists = configs.filter(({ servers }) => servers.size > 1);
  const isOwn = lists.some(
    (config) => findConfigOwner(config, myids, configs) === sid || config.servers.size === lists.length,
  );
  return isOwn && (isRecent || configs.some(({ settings }) => [...settings.keys()].some((key) => recent.test(key))));
}

export function oldListFindings(about: Facts): Finding[] {
  const calling = callingIn(about);
  const isDynamic = about.configs.some(({ settings }) => settings.get("reconfigEnabled")?.value === "true");
  const isLed =
    determineLeadership(about).isSeen ||
    about.logs.some(({ state, service }) => state === "FOLLOWING" && service.isDone);
  const told = calling.filter(({ log }) => log.start !== undefined && isTold(log, about));
  return [
    { how: "unread", group: calling.filter(({ log }) => log.start === undefined) } as const,
    { how: isDynamic ? "dynamic" : "handed-on", group: told } as const,
  ].flatMap(({ how, group }): Finding[] => {
    const strangers = sortUnique(new Set(group.flatMap((one) => one.strangers)));
    const seen = group.flatMap(({ log }) => strangers.flatMap((sid) => log.unreachable.get(sid)?.seen ?? []));
    const times = seen.flatMap(({ first, last }) => [first.ms ?? 0, last.ms ?? 0]);
    // Whoever starts may see what is over in a moment.
    if (seen.length === 0 || Math.max(...times) - Math.min(...times) < graceMs) return [];
    const sids = sidsOf(group.map(({ log }) => log));
    return [findingFromLogs(isLed ? "warning" : "error", sids, seen, { kind: "old-list", how, strangers, isLed })];
  });
}

/** What comes of it, where servers count on others that are gone for good. */
const consequences: ReadonlySet<Finding["kind"]> = new Set([
  ...(["one-way", "quorum-lost", "no-quorum", "left-out", "cannot-follow", "never-synchronised"] as const),
  ...(["repeated-elections", "leader-lost", "not-serving"] as const),
]);

/** Whether a finding follows from an older list of members. */
export function isCausedByOldList(one: Finding, other: Finding): boolean {
  if (other.kind !== "old-list") return false;
  if (one.kind === "unreachable" || one.kind === "unresolved")
    return one.peers.length > 0 && one.peers.every((peer) => other.strangers.includes(peer));
  return !other.isLed && consequences.has(one.kind);
}
