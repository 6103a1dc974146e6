import { sidsOf } from "../../../../core/lists.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { findingFromLogs, partitionWindowMs } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const slowDiskRule: Rule<"slow-disk"> = {
  kind: "slow-disk",
  summary:
    "A server's disk is slow. One write to the transaction log took 2 s or more, or at least three writes took more " +
    "than 1 s each.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["blocks-leading"],
  check: ({ logs }) => findSlowDisks(logs),
};

const longFsyncMs = 2000;

const minSlowFsyncs = 3;

function findSlowDisks(logs: readonly ServerLog[]): FindingOf<"slow-disk">[] {
  const slow = logs.flatMap(({ sid, stalls: { slowDisk } }) => (slowDisk ? [{ sid, ...slowDisk }] : []));
  const reported = slow.filter(({ longestMs, count }) => longestMs >= longFsyncMs || count >= minSlowFsyncs);
  if (reported.length === 0) return [];
  const isDuringSlowWrites = (ms: number) =>
    reported.some(({ first, last }) => ms >= (first.ms ?? 0) && ms - (last.ms ?? 0) < partitionWindowMs);
  const [lost] = logs.flatMap(({ sid, roles }) => {
    const line = roles.asLeader.quorumLost?.last;
    return isKnownSid(sid) && line && isDuringSlowWrites(line.ms ?? 0) ? [{ leader: sid, at: line.at ?? "" }] : [];
  });
  const longestMs = Math.max(...reported.map((one) => one.longestMs));
  const detail = { kind: "slow-disk", longestMs, lost: lost ?? null } as const;
  return [findingFromLogs("warning", sidsOf(reported), reported, detail)];
}
