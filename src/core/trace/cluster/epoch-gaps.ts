/**
 * A server that has joined an epoch, but has none of its writes yet, shows where that epoch began.
 *
 *          epoch   zxid
 *     S1   1       1:9
 *     S2   2       1:8    epoch 2 began after 1:8
 *     S3   2       2:1    so S3 never had 1:9, and S1 must delete it
 */

import { epochOf, makeZxid } from "../../zxid.ts";
import type { TraceServer, ZxidRange } from "../format/events.ts";

type EpochServer = Pick<TraceServer, "zxid" | "epoch" | "log" | "assumed">;

export interface EpochServers {
  readonly servers: readonly EpochServer[];
  readonly committed?: bigint | undefined;
}

/** The zxids that an epoch began without, although a server of an older epoch has some of them. */
export function findEpochGaps({ servers, committed }: EpochServers): ZxidRange[] {
  const waiting = servers.filter(({ zxid, epoch }) => epochOf(zxid) < epoch);
  // A trace without `assumed` does not say which epochs were stated, and its run had no gaps.
  const stated = waiting.filter(({ assumed }) => assumed?.length === 0);
  const witnesses = new Map(stated.map(({ epoch, zxid }) => [epoch, zxid]));
  const gaps: ZxidRange[] = [];
  for (const [epoch, began] of witnesses) {
    const epochStart = makeZxid(epoch, 0);
    const isInGap = (zxid: bigint) => began < zxid && zxid < epochStart;
    // Articles give all servers one epoch, and different zxids. Such values do not show a beginning.
    if (waiting.some((server) => server.epoch === epoch && server.zxid !== began)) continue;
    if (committed !== undefined && isInGap(committed)) continue;
    const owners = servers.filter(({ zxid, log = [] }) => isInGap(zxid) || log.some(isInGap));
    if (owners.length > 0 && owners.every((server) => server.epoch < epoch)) gaps.push([began + 1n, epochStart - 1n]);
  }
  return gaps;
}

/** A server whose last zxid is after a gap never had the zxids in it. */
export function gapsBefore(zxid: bigint, gaps: readonly ZxidRange[]): ZxidRange[] {
  return gaps.filter(([, last]) => last < zxid);
}
