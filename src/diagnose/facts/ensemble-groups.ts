/** Logs of several ensembles, given together: what one of them shows is no proof against another. */
import type { LogRecord } from "../../logs/model/record.ts";
import { sortUnique } from "../../trace/cluster/sids.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import { ServerLog } from "../evidence/server-log/server-log.ts";
import { splitFileName } from "../parse/ensemble-names.ts";
import { findDuplicateLogs, findDuplicateServerLogs } from "./duplicate-logs.ts";
import { rolledLogStem } from "./rolled-logs.ts";

/** What a log is counted with: those of one ensemble have the same. */
type Way = (file: string) => string;

/**
 * The files of each ensemble, where there are several: sids come twice, in files of other names or folders, at the same time or
 * with other addresses; or none of one names any of the other. One sid that comes twice at the same addresses is a wrong myid.
 */
export function groupLogsByEnsemble(logs: readonly ServerLog[]): string[][] | undefined {
  if (new Set(logs.map(({ sid }) => sid)).size === logs.length) return strangersIn(logs);
  const pairs = findDuplicateServerLogs(logs);
  const parted = waysToPart(logs.map(({ first }) => first.file)).flatMap((way) => {
    const nameOf = ({ first }: ServerLog) => way(first.file);
    // The pairs within each set and between each two sets, where they are of more than one sid.
    const clashes = groupBy(pairs, (pair) => JSON.stringify(pair.map(nameOf).sort())).filter(
      (group) => new Set(group.map(([{ sid }]) => sid)).size > 1,
    );
    if (clashes.some(([[one, other]]) => nameOf(one) === nameOf(other))) return [];
    const sets = groupBy(logs, nameOf);
    return clashes.length > 0 || haveOtherMembers(sets) ? [sets] : [];
  });
  // A name such as prod1 tells servers apart, too: what belongs together is in the fewest sets.
  const [fewest] = parted.sort((a, b) => a.length - b.length);
  return fewest?.map((set) => [...new Set(set.map(({ first }) => first.file))]);
}

/**
 * Sets of servers that know nothing of each other, though each has called all whom it knows. Each set has a leader: of an ensemble
 * that a network has parted one side at most has one.
 */
function strangersIn(logs: readonly ServerLog[]): string[][] | undefined {
  if (!logs.every(({ callsAll }) => callsAll)) return undefined;
  const sets: ServerLog[][] = [];
  for (const log of logs) {
    const isKnown = (other: ServerLog) =>
      log.named.has(other.sid) || other.named.has(log.sid) || [...log.named].some((sid) => other.named.has(sid));
    const joined = sets.filter((set) => set.some(isKnown));
    for (const set of joined) sets.splice(sets.indexOf(set), 1);
    sets.push([...joined.flat(), log]);
  }
  const isLed = (set: readonly ServerLog[]) => set.some(({ state }) => state === "LEADING" || state === "FOLLOWING");
  if (sets.length < 2 || !sets.every((set) => set.length > 1 && isLed(set))) return undefined;
  const files = sets.map((set) => [...new Set(set.map(({ first }) => first.file))]);
  // One file with the lines of all is read as one.
  return new Set(files.flat()).size === files.flat().length ? files : undefined;
}

/** The same by the first records of all logs. */
export function groupRecordsByEnsemble(records: readonly LogRecord[]): string[][] | undefined {
  const logs = new Map<string, ServerLog>();
  for (const record of records) {
    if (record.sid < 0 || record.tickMs === Number.POSITIVE_INFINITY) continue;
    const key = `${record.stream} ${record.sid}`;
    const log = logs.get(key) ?? new ServerLog(record);
    logs.set(key, log);
    log.add(record);
  }
  const copied = new Set(findDuplicateLogs([...logs.values()]).map(({ copy }) => copy));
  return groupLogsByEnsemble([...logs.values()].filter((log) => !copied.has(log)));
}

/** What the names of logs of one ensemble have in common: all but their numbers, and what rolling and packing add. */
export function ensembleKeyOf(file: string): string {
  return rolledLogStem(file)
    .replace(/\d+/g, "")
    .replace(/[-_.]+$/, "");
}

/** By each part of the names in which some differ, from the first folder on; and by all but the numbers. */
function waysToPart(files: readonly string[]): Way[] {
  const most = Math.max(...files.map((file) => splitFileName(file).length));
  const byPart = Array.from(
    { length: most },
    (_, at): Way =>
      (file) =>
        splitFileName(file)[at] ?? "",
  );
  return [...byPart, ensembleKeyOf];
}

/** What a set of logs shows of its ensemble. */
interface Summary {
  readonly sids: readonly number[];
  readonly hosts: ReadonlyMap<number, string>;
  /** The sids of all members; undefined if the logs may not name them all. */
  readonly members: string | undefined;
  readonly beginMs: number;
  readonly endMs: number;
}

function summarize(logs: readonly ServerLog[]): Summary {
  const sids = sortUnique([...new Set(logs.map(({ sid }) => sid))]);
  // A server that has begun an election has named all members.
  const isKnown = sids.length > 1 && logs.some(({ callsAll }) => callsAll);
  return {
    sids,
    hosts: new Map(logs.flatMap(({ hosts }) => [...hosts])),
    members: isKnown ? String(sortUnique(logs.flatMap(({ sid, named }) => [sid, ...named]))) : undefined,
    beginMs: Math.min(...logs.map(({ first }) => first.ms ?? 0)),
    endMs: Math.max(...logs.map(({ until }) => until)),
  };
}

/** Returns whether two of the sets share a sid but have other members or other addresses. */
function haveOtherMembers(sets: readonly (readonly ServerLog[])[]): boolean {
  if (sets.length < 2) return false;
  // Rolled logs may give one set per day. Sets that differ only in time are compared once, by their earliest end and latest beginning.
  const alike = groupBy(sets.map(summarize), ({ sids, hosts, members }) => JSON.stringify([sids, [...hosts], members]));
  const kinds = alike.map((group) => ({
    ...group[0],
    beginMs: Math.max(...group.map(({ beginMs }) => beginMs)),
    endMs: Math.min(...group.map(({ endMs }) => endMs)),
  }));
  return kinds.some((one, at) => kinds.slice(at + 1).some((other) => areTwo(one, other)));
}

function areTwo(one: Summary, other: Summary): boolean {
  if (!one.sids.some((sid) => other.sids.includes(sid))) return false;
  if (areApart(one, other)) return true;
  const known = [...one.hosts].filter(([sid]) => other.hosts.has(sid));
  return known.length > 1 && known.every(([sid, host]) => other.hosts.get(sid) !== host);
}

/** A server may have nothing to log for so long, in ms. */
const quietMs = 600_000;

/** Returns whether two sets of logs have no time in common and different members. Each is, or was, an ensemble then. */
function areApart(one: Summary, other: Summary): boolean {
  if (one.members === undefined || other.members === undefined || one.members === other.members) return false;
  return one.endMs + quietMs < other.beginMs || other.endMs + quietMs < one.beginMs;
}
