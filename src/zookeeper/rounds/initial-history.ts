import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceCluster, TraceServer, ZxidRange } from "../../trace/format/events.ts";
import { compareZxids, firstOfEpoch } from "../../zxid.ts";
import { ZxidSet } from "./zxid-set.ts";

/**
 * Returns the zxids on each server's disk when the trace begins. A server without a `log` has everything up to its
 * zxid. A server with one has those entries and the snapshot before them.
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
    // Start the range no earlier than counter 1 of its epoch: counter 0 is not a transaction, and the previous epoch's
    // length is unknown.
    const least = firstOfEpoch(last);
    const before = (ends[at] ?? 0n) + 1n;
    return before > last || least > last ? [] : [[before < least ? least : before, last]];
  });
}

/**
 * Returns the last zxid that is committed when the trace begins. Unless the scenario states it, this is the last zxid
 * on a quorum if there is an initial leader, or else the last one on all voters.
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
 * The reason why a write that predates the trace may have been confirmed to a client, although it is not known to be
 * committed.
 * - `quorum`: a quorum had it
 * - `observer`: an observer had it, and observers receive only committed writes
 * - `members`: a quorum of the servers with any data had it; the empty servers may have been added later
 */
export type PossibleConfirmation = "quorum" | "observer" | "members";

/**
 * For a write that only the servers in `had` have at the start of the trace, returns why a client may have been told
 * that it succeeded. Returns undefined if that is impossible.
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
