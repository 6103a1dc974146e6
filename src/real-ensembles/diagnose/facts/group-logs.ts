import { groupBy, sortUnique } from "../../../core/lists.ts";
import { isKnownSid } from "../../logs/membership/member.ts";
import type { LogRecord } from "../../logs/records.ts";
import { areCopies } from "../../logs/servers/copies.ts";
import { type LogFile, rolledLogStem } from "../../logs/servers/log-file.ts";
import { ServerLog } from "../evidence/server-log/summary.ts";
import { splitFileName } from "../parse/ensemble-names.ts";
import { findDuplicateServerLogs } from "./logs.ts";

type GroupKey = (file: string) => string;

/**
 * Splits log files by ensemble, or returns undefined if there is only one. The signs of several:
 * - Two ids are each used by two servers at the same time.
 * - The logs disagree about the addresses of the servers.
 * - Two groups of servers never mention each other.
 */
export function groupLogsByEnsemble(logs: readonly ServerLog[]): string[][] | undefined {
  if (new Set(logs.map(({ sid }) => sid)).size === logs.length) return findUnconnectedGroups(logs);
  const pairs = findDuplicateServerLogs(logs);
  const splits = candidateGroupKeys(logs.map(({ first }) => first.file)).flatMap((groupKey) => {
    const nameOf = ({ first }: ServerLog) => groupKey(first.file);
    // A single duplicate id is not enough, because it may be a wrong myid.
    const clashes = groupBy(pairs, (pair) => JSON.stringify(pair.map(nameOf).sort())).filter(
      (group) => new Set(group.map(([{ sid }]) => sid)).size > 1,
    );
    if (clashes.some(([[one, other]]) => nameOf(one) === nameOf(other))) return [];
    const sets = groupBy(logs, nameOf);
    return clashes.length > 0 || includesDifferentEnsembles(sets) ? [sets] : [];
  });
  const [fewest] = splits.sort((a, b) => a.length - b.length);
  return fewest?.map((set) => [...new Set(set.map(({ first }) => first.file))]);
}

/** The sides of a partition do not mention each other either, but only one can have a leader. Here each needs one. */
function findUnconnectedGroups(logs: readonly ServerLog[]): string[][] | undefined {
  if (!logs.every(({ hasElectionStart }) => hasElectionStart)) return undefined;
  const sets: ServerLog[][] = [];
  for (const log of logs) {
    const isKnown = (other: ServerLog) =>
      log.peers.known.has(other.sid) ||
      other.peers.known.has(log.sid) ||
      [...log.peers.known].some((sid) => other.peers.known.has(sid));
    const joined = sets.filter((set) => set.some(isKnown));
    for (const set of joined) sets.splice(sets.indexOf(set), 1);
    sets.push([...joined.flat(), log]);
  }
  const isLed = (set: readonly ServerLog[]) => set.some(({ state }) => state === "LEADING" || state === "FOLLOWING");
  if (sets.length < 2 || !sets.every((set) => set.length > 1 && isLed(set))) return undefined;
  const files = sets.map((set) => [...new Set(set.map(({ first }) => first.file))]);
  return new Set(files.flat()).size === files.flat().length ? files : undefined;
}

/** Uses only the first records of each log. */
export function groupFilesByEnsemble(files: readonly LogFile[]): string[][] | undefined {
  const isUsable = ({ sid, tickMs }: LogRecord) => isKnownSid(sid) && tickMs !== Number.POSITIVE_INFINITY;
  // A few records may name only some of the members, which would look like another ensemble.
  const inMemory = files.filter(({ isSetAside }) => !isSetAside);
  const streams = inMemory.flatMap(({ records }) => groupBy(records.filter(isUsable), ({ stream }) => String(stream)));
  const logs = new Map<ServerLog, LogRecord[]>();
  for (const records of streams) {
    const log = new ServerLog(records[0]);
    for (const record of records) log.add(record);
    logs.set(log, records);
  }
  for (const [one, other] of findDuplicateServerLogs([...logs.keys()])) {
    if (areCopies(logs.get(one) ?? [], logs.get(other) ?? []))
      logs.delete(one.recordCount < other.recordCount ? one : other);
  }
  return groupLogsByEnsemble([...logs.keys()]);
}

/** What the log names of one ensemble share: `kafka-zk2.log.1.gz` gives `kafka-zk.log`. */
export function ensembleKeyOf(file: string): string {
  return rolledLogStem(file.replace(/ \(\d+\)/, ""))
    .replace(/\d+/g, "")
    .replace(/[-_.]+$/, "");
}

/** The ways to guess an ensemble from a path. For `prod/zk1.log`, the keys are "prod", "zk1" and "prod/zk.log". */
function candidateGroupKeys(files: readonly string[]): GroupKey[] {
  const maxParts = Math.max(...files.map((file) => splitFileName(file).length));
  const byPart = Array.from(
    { length: maxParts },
    (_, at): GroupKey =>
      (file) =>
        splitFileName(file)[at] ?? "",
  );
  return [...byPart, ensembleKeyOf];
}

interface Summary {
  readonly sids: readonly number[];
  readonly hosts: ReadonlyMap<number, string>;
  /** The sorted ids of all members as a string, or undefined if the logs may not name them all. */
  readonly members: string | undefined;
  readonly beginMs: number;
  readonly endMs: number;
}

function summarize(logs: readonly ServerLog[]): Summary {
  const sids = sortUnique([...new Set(logs.map(({ sid }) => sid))]);
  // A server contacts every voter when it starts an election.
  const isKnown = sids.length > 1 && logs.some(({ hasElectionStart }) => hasElectionStart);
  return {
    sids,
    hosts: new Map(logs.flatMap(({ peers: { hosts } }) => [...hosts])),
    members: isKnown ? String(sortUnique(logs.flatMap(({ sid, peers }) => [sid, ...peers.known]))) : undefined,
    beginMs: Math.min(...logs.map(({ first }) => first.ms ?? 0)),
    endMs: Math.max(...logs.map(({ until }) => until)),
  };
}

function includesDifferentEnsembles(sets: readonly (readonly ServerLog[])[]): boolean {
  if (sets.length < 2) return false;
  // All pairs are compared, so first merge the groups that have the same servers and addresses.
  const alike = groupBy(sets.map(summarize), ({ sids, hosts, members }) => JSON.stringify([sids, [...hosts], members]));
  const kinds = alike.map((group) => ({
    ...group[0],
    beginMs: Math.max(...group.map(({ beginMs }) => beginMs)),
    endMs: Math.min(...group.map(({ endMs }) => endMs)),
  }));
  return kinds.some((one, at) => kinds.slice(at + 1).some((other) => areDifferentEnsembles(one, other)));
}

function areDifferentEnsembles(one: Summary, other: Summary): boolean {
  if (!one.sids.some((sid) => other.sids.includes(sid))) return false;
  if (areFromSeparatePeriods(one, other)) return true;
  const known = [...one.hosts].filter(([sid]) => other.hosts.has(sid));
  return known.length > 1 && known.every(([sid, host]) => other.hosts.get(sid) !== host);
}

/** The gap between separate periods. It is large, because a running server may log nothing for minutes. */
const quietMs = 600_000;

function areFromSeparatePeriods(one: Summary, other: Summary): boolean {
  if (one.members === undefined || other.members === undefined || one.members === other.members) return false;
  return one.endMs + quietMs < other.beginMs || other.endMs + quietMs < one.beginMs;
}
