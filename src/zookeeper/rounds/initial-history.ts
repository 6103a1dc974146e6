import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceCluster, TraceServer, ZxidRange } from "../../trace/format/events.ts";
import { compareZxids, firstOfEpoch } from "../../zxid.ts";
import { ZxidSet } from "./zxid-set.ts";

/**
 * What every server has on its disk before the first event. Without a log, that is what all share, up to its zxid; with
 * one, its entries, and before them what a snapshot holds.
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

/** Consecutive zxids as ranges. */
function runs(zxids: readonly bigint[]): ZxidRange[] {
  const found: [bigint, bigint][] = [];
  for (const zxid of zxids) {
    const run = found.at(-1);
    if (run && zxid === run[1] + 1n) run[1] = zxid;
    else found.push([zxid, zxid]);
  }
  return found;
}

/**
 * What some servers have before the first event, and what is not known to be committed: the later part of their
 * histories, in ranges that the same servers have.
 */
export function findInitialUncommitted(cluster: TraceCluster, disks: ReadonlyMap<number, ZxidSet>): ZxidRange[] {
  const parts = partsOf(disks);
  const known = findInitialCommitPoint(cluster, disks, parts);
  return parts.filter((part) => part[1] > known && findServersWithRange(disks, part).length > 0);
}

/** The transactions that there are, in ranges that the same servers have. */
function partsOf(disks: ReadonlyMap<number, ZxidSet>): ZxidRange[] {
  const ranges = [...disks.values()].flatMap((disk) => disk.ranges);
  const ends = [...new Set(ranges.flatMap(([first, last]) => [first - 1n, last]))].sort(compareZxids);
  return ends.slice(1).flatMap((last, at): ZxidRange[] => {
    // The first of an epoch is no transaction, and nobody knows how many the epoch before had.
    const least = firstOfEpoch(last);
    const before = (ends[at] ?? 0n) + 1n;
    return before > last || least > last ? [] : [[before < least ? least : before, last]];
  });
}

/** Up to which zxid all is committed: with a leader at the start, what a quorum has; else what all have. */
export function findInitialCommitPoint(
  cluster: TraceCluster,
  disks: ReadonlyMap<number, ZxidSet>,
  parts: readonly ZxidRange[] = partsOf(disks),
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
 * Why a write that was there before the first event may have been confirmed to a client, though the trace does not know it
 * as committed: a quorum had it; an observer had it, which gets only what is committed; or a quorum of the members that
 * had any data, to which the others may have been added.
 */
export type PossibleConfirmation = "quorum" | "observer" | "members";

/** @returns undefined where no client can have been told that it succeeded */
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
