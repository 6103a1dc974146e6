import { countLeading } from "../../binary-search.ts";
import type { ElectionSummary, LogPoint } from "../../logs/election-summary.ts";
import { outOfOrderMs } from "../../logs/timeline/timed-record.ts";
import type { StateReason } from "../../trace/format/events.ts";
import type { LeaderChange } from "../model/diagnosis.ts";
import type { Incident } from "../model/incident.ts";

export function isLoss(reason: StateReason): boolean {
  return reason !== "start" && reason !== "restart" && reason !== "heard";
}

/** Whether the leader was lost. The same server may have been elected again. */
export function isReelection({ looking, outcome }: ElectionSummary): boolean {
  return outcome.kind !== "joined" && looking.some(({ reason }) => isLoss(reason));
}

/** Several elections within one outage count as one change. */
export function findLeaderChanges(
  elections: readonly ElectionSummary[],
  sidsWithLog: ReadonlySet<number>,
  incidents: readonly Incident[],
): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  let outageStart: LogPoint | undefined;
  let wasLost = false;
  let wasSilent = false;
  const outages = incidents.filter(({ kind, to }) => kind === "outage" && to !== null);
  // Without the log of a voter, the outage is measured until the new leader has a quorum.
  let isVoterLogMissing = false;
  for (const election of elections) {
    const { number, start, outcome, established, withoutServiceMs } = election;
    // A server that only joins the leader is no change, but the join can end an outage.
    if (outcome.kind === "none" || outcome.kind === "unknown" || (outcome.kind === "joined" && !outageStart)) continue;
    outageStart ??= start;
    wasLost ||= isReelection(election);
    wasSilent ||= election.looking.some(({ reason }) => reason === "leader-silent");
    isVoterLogMissing ||=
      sidsWithLog.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !sidsWithLog.has(sid));
    const { leader } = outcome;
    const hasLeaderLog = sidsWithLog.size === 0 || sidsWithLog.has(leader);
    if (!established && hasLeaderLog) continue;
    // Without the new leader's log, a change counts only if the old leader is known to be another server.
    if (wasLost && (hasLeaderLog || (before !== null && before !== leader))) {
      const outageMs = isVoterLogMissing ? undefined : withoutServiceMs;
      const outage = established && findOutage(outages, established.ms);
      const recoveryMs = established ? (outage?.ms ?? outageMs ?? established.ms - outageStart.ms) : null;
      // Elections alone do not show how long the followers had waited for their leader.
      const isLowerBound = outage ? outage.isLowerBound : wasSilent && recoveryMs !== null;
      const change = { election: number, at: outageStart.at, leader, before, recoveryMs };
      changes.push(isLowerBound ? { ...change, isLowerBound } : change);
    }
    before = leader;
    outageStart = undefined;
    wasLost = false;
    wasSilent = false;
    isVoterLogMissing = false;
  }
  return changes;
}

/** The outage that ended when a leader got its quorum. Its followers serve a little later. */
function findOutage(outages: readonly Incident[], establishedMs: number): Incident | undefined {
  const outage = outages[countLeading(outages, ({ fromMs }) => fromMs < establishedMs) - 1];
  return outage && establishedMs <= outage.fromMs + outage.ms + outOfOrderMs ? outage : undefined;
}
