import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceCluster, TraceServer, ZxidRange } from "../../trace/format/events.ts";
import { compareZxids, firstOfEpoch } from "../../zxid.ts";
import { ZxidSet } from "./zxid-set.ts";

/**
 * Returns the zxids on each server's disk when the trace begins. If a server has a `log` field, its disk holds those
 * entries and the snapshot before them. Otherwise the disk holds everything up to the server's zxid.
 */
export function buildInitialDisks({ servers }: TraceCluster): Map<number, ZxidSet> {
  return new Map(servers.map((server) => [server.sid, diskBefore(server)]));
}

function diskBefore({ zxid, log, snapshot }: TraceServer): ZxidSet {
  const [first] = log ?? [];
  if (log === undefined || first === undefined) return new ZxidSet([[0n, zxid]]);
  const shared = snapshot ?? first - 1n;
  const disk = new ZxidSet(shared < 0n ? [] : [[0n, shared]]);
  for (const [start, end] of runs(log)) disk.add([start, end]);
  return disk;
}

/** Merges consecutive zxids into ranges. */
function runs(zxids: readonly bigint[]): ZxidRange[] {
  const found: [bigint, bigint][] = [];
  for (const zxid of zxids) {
    const run = found.at(-1);
    if (run && zxid === run[1] + 1n) run[1] = zxid;
    else found.push([zxid, zxid]);
  }
  return found;
}

/** Returns the zxid ranges that some servers have when the trace begins, but that are not known to be committed. */
export function findInitialUncommitted(cluster: TraceCluster, disks: ReadonlyMap<number, ZxidSet>): ZxidRange[] {
  const parts = splitIntoSharedRanges(disks);
  const known = findInitialCommitPoint(cluster, disks, parts);
  return parts.filter((part) => part[1] > known && findServersWithRange(disks, part).length > 0);
}

/**
 * Splits the transactions on all servers' disks into zxid ranges, so that each server has either all or none of a
 * range.
 */
function splitIntoSharedRanges(disks: ReadonlyMap<number, ZxidSet>): ZxidRange[] {
  const ranges = [...disks.values()].flatMap((disk) => disk.ranges);
  const ends = [...new Set(ranges.flatMap(([first, last]) => [first - 1n, last]))].sort(compareZxids);
  return ends.slice(1).flatMap((last, at): ZxidRange[] => {
    // Keep the range within one epoch, starting at counter 1 or later. Counter 0 is not a transaction, and the number
    // of transactions in the previous epoch is unknown.
    const least = firstOfEpoch(last);
    const before = (ends[at] ?? 0n) + 1n;
    return before > last || least > last ? [] : [[before < least ? least : before, last]];
  });
}

/**
 * Returns the last zxid that is committed when the trace begins. The scenario can state this zxid. Otherwise it is the
 * last zxid that a quorum has or, if there is no initial leader, that all voters have.
 */
export function findInitialCommitPoint(
  cluster: TraceCluster,
  disks: ReadonlyMap<number, ZxidSet>,
  parts: readonly ZxidRange[] = splitIntoSharedRanges(disks),
): bigint {
  if (cluster.committed !== undefined) return cluster.committed;
  const voters = cluster.servers.filter(({ role }) => role === "participant");
  const isCommitted = (part: ZxidRange) => {
    const sids = findServersWithRange(disks, part);
    return cluster.leader == null ? voters.every(({ sid }) => sids.includes(sid)) : isQuorum(supportOf(cluster, sids));
  };
  return parts.findLast(isCommitted)?.[1] ?? 0n;
}

/**
 * The reason why a write from before the trace may have been confirmed to a client, although no commit is known.
 * - `quorum`: a quorum had the write
 * - `observer`: an observer had the write, and observers receive only committed writes
 * - `members`: the write had a quorum if empty servers are not counted; they may have been added later
 */
export type PossibleConfirmation = "quorum" | "observer" | "members";

/**
 * Returns the reason why a write from before the trace may have been confirmed to a client, or undefined if that is
 * impossible.
 *
 * @param had the servers that have the write when the trace begins
 */
export function findPossibleConfirmation(
  cluster: TraceCluster,
  had: readonly number[],
): PossibleConfirmation | undefined {
  if (cluster.committed !== undefined) return undefined;
  const { servers } = cluster;
  if (servers.some(({ sid, role }) => role === "observer" && had.includes(sid))) return "observer";
  if (isQuorum(supportOf(cluster, had))) return "quorum";
  const withData = { ...cluster, servers: servers.filter(({ zxid }) => zxid > 0n) };
  return cluster.leader == null && isQuorum(supportOf(withData, had)) ? "members" : undefined;
}

export function findServersWithRange(disks: ReadonlyMap<number, ZxidSet>, part: ZxidRange): number[] {
  return [...disks].flatMap(([sid, disk]) => (disk.has(part) ? [sid] : []));
}
