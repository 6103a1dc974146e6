import { countLeading } from "../../binary-search.ts";
import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { ServerStates } from "../../logs/timeline/server-states.ts";
import { outOfOrderMs } from "../../logs/timeline/timed-record.ts";
import type { StateReason } from "../../trace/format/events.ts";
import type { LeaderChange } from "../model/diagnosis.ts";
import type { Incident } from "../model/incident.ts";
import type { Facts } from "./facts.ts";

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
  { states, isExcerpt }: Facts,
): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  /** The elections since a leader last had a quorum. */
  let attempts: ElectionSummary[] = [];
  const outages = incidents.filter(({ kind, to }) => kind === "outage" && to !== null);
  for (const election of elections) {
    const { number, outcome, established } = election;
    if (outcome.kind === "none" || outcome.kind === "unknown") continue;
    // A server that only joins the leader is no change, but the join can end an outage.
    if (outcome.kind === "joined" && attempts.length === 0) {
      before = outcome.leader;
      continue;
    }
    attempts.push(election);
    const { leader } = outcome;
    const hasLeaderLog = sidsWithLog.size === 0 || (sidsWithLog.has(leader) && !beginsLater(leader, election, states));
    if (!established && hasLeaderLog) continue;
    // Without the new leader's log, a change counts only if the old leader is known to be another server.
    if (attempts.some(isReelection) && (hasLeaderLog || (before !== null && before !== leader))) {
      const { start } = attempts[0] ?? election;
      const at = states.formatTime(start.ms, start);
      const recovery = measureRecovery(attempts, sidsWithLog, outages);
      // An excerpt may lack the timeout that shows an earlier silence.
      const bound = isExcerpt && recovery.recoveryMs !== null ? { isLowerBound: true as const } : {};
      changes.push({ election: number, at, leader, before, ...recovery, ...bound });
    }
    before = established || !wasLeftAtOnce(election, states) ? leader : null;
    attempts = [];
  }
  return changes;
}

/** As after a rotation, or with the log of a restarted container. */
function beginsLater(sid: number, { start, end }: ElectionSummary, states: ServerStates): boolean {
  const [first] = states.changesOf(sid);
  return first !== undefined && first.evidence.ms > (end ?? start).ms + outOfOrderMs;
}

/** Whether no server with a log got in sync with the winner, which then may never have led. */
function wasLeftAtOnce({ start, end }: ElectionSummary, states: ServerStates): boolean {
  const joining = states.changesAt((end ?? start).ms + 1).filter(({ state }) => state === "synchronizing");
  return joining.length > 0 && joining.every((change) => states.changeAfter(change)?.state !== "serving");
}

function measureRecovery(
  attempts: readonly ElectionSummary[],
  sidsWithLog: ReadonlySet<number>,
  outages: readonly Incident[],
): Pick<LeaderChange, "recoveryMs" | "isLowerBound"> {
  const [first] = attempts;
  const { established, withoutServiceMs } = attempts.at(-1) ?? {};
  if (!first || !established) return { recoveryMs: null };
  const outage = findOutage(outages, established.ms);
  if (outage) return { recoveryMs: outage.ms, ...(outage.isLowerBound && { isLowerBound: true }) };
  // Without the log of a voter, the outage is measured until the new leader has a quorum.
  const lacksVoterLog = ({ outcome }: ElectionSummary) =>
    sidsWithLog.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !sidsWithLog.has(sid));
  const recoveryMs = (attempts.some(lacksVoterLog) ? undefined : withoutServiceMs) ?? established.ms - first.start.ms;
  // Elections alone do not show how long the followers had waited for their leader.
  const wasSilent = attempts.some(({ looking }) => looking.some(({ reason }) => reason === "leader-silent"));
  return wasSilent ? { recoveryMs, isLowerBound: true } : { recoveryMs };
}

/** The outage that ended when a leader got its quorum. Its followers serve a little later. */
function findOutage(outages: readonly Incident[], establishedMs: number): Incident | undefined {
  const outage = outages[countLeading(outages, ({ fromMs }) => fromMs < establishedMs) - 1];
  return outage && establishedMs <= outage.fromMs + outage.ms + outOfOrderMs ? outage : undefined;
}
