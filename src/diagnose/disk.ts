/** Disks that do not take what a server writes. */

import { sidsOf } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, partitionWindowMs } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import type { DiskProblem } from "./model/findings/replication.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { isKnownSid } from "./model/server-id.ts";
import { exceptionMessageOf } from "./parse/java-errors.ts";

/** @param runs whether the server goes on, and tries again */
export function diskFinding(
  sids: readonly number[],
  seen: readonly Occurrence[],
  cause: string,
  problem: DiskProblem,
  runs: boolean,
): Finding {
  const detail = { full: problem === "full", problem, reason: exceptionMessageOf(cause), runs };
  return findingFromLogs("error", sids, seen, { kind: "disk-failed", ...detail });
}

/** A write that takes this long is worth a word though it came once, in ms; shorter ones when they come again and again. */
const longFsyncMs = 2000;

const manyFsyncs = 3;

/** One finding for all slow disks, with what came of it where a leader lost its quorum at that time. */
export function slowDiskFindings(logs: readonly ServerLog[]): Finding[] {
  const slow = logs.flatMap(({ sid, service: { slowDisk } }) => (slowDisk ? [{ sid, ...slowDisk }] : []));
  const told = slow.filter(({ longestMs, count }) => longestMs >= longFsyncMs || count >= manyFsyncs);
  if (told.length === 0) return [];
  const isMeanwhile = (ms: number) =>
    told.some(({ first, last }) => ms >= (first.ms ?? 0) && ms - (last.ms ?? 0) < partitionWindowMs);
  const lost = logs.flatMap(({ sid, service: { quorumLost } }) =>
    isKnownSid(sid) && quorumLost && isMeanwhile(quorumLost.last.ms ?? 0)
      ? [{ leader: sid, at: quorumLost.last.at ?? "" }]
      : [],
  )[0];
  const longestMs = Math.max(...told.map((one) => one.longestMs));
  const detail = { kind: "slow-disk", longestMs, lost: lost ?? null } as const;
  return [findingFromLogs("warning", sidsOf(told), told, detail)];
}

/** Whatever keeps it from leading and following, it is one disk, or one mistake of whoever set them up. */
export function unwrittenEpochFindings({ logs }: Facts): Finding[] {
  const failed = logs.flatMap(({ sid, service }) =>
    [...service.unwritten].map(([disk, one]) => ({ sid, disk, ...one })),
  );
  return groupBy(failed, ({ disk }) => disk).map((group) => {
    const [{ disk, reason }] = group;
    return diskFinding(sidsOf(group), group, reason, disk, true);
  });
}
