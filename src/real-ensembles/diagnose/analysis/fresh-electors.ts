/**
 * A voter that has just started may have been restored, and no log shows that. Its vote can then elect a leader that
 * lacks writes. An absent voter may have the only copy of them, and drops it when it joins that leader.
 */

import { maxOf } from "../../../core/trace/lists.ts";
import { outOfOrderMs } from "../../logs/server-states/timed-record.ts";
import type { Restart } from "../evidence/server-log/restart-tracker.ts";
import { cached, type Facts } from "../facts/facts.ts";
import { findServingServers } from "../facts/leadership.ts";
import { lastLogs } from "../facts/logs.ts";

/** Whether a voter has started, and helped to elect a leader, since `absent` last joined a leader or became one. */
export function missedFreshElection(absent: number, facts: Facts): boolean {
  const joinedMs = findLastJoinMs(absent, facts);
  return cached(listFreshElectors, facts).some(({ sid, startMs }) => sid !== absent && startMs > joinedMs);
}

interface FreshElector {
  readonly sid: number;
  readonly startMs: number;
}

function listFreshElectors(facts: Facts): FreshElector[] {
  return facts.members.participants.flatMap((sid) => {
    const restarts = facts.data.get(sid)?.restarts.list ?? [];
    const logged = restarts.filter((restart) => hasElected(sid, restart, facts)).map(({ startMs }) => startMs);
    return [...logged, ...guessUnloggedStarts(sid, facts)].map((startMs) => ({ sid, startMs }));
  });
}

/** A server that has found a working leader has elected nobody, and has got that leader's data. */
function hasElected(sid: number, { startMs, joinedMs, hasFoundLeader }: Restart, { data }: Facts): boolean {
  if (joinedMs === undefined) return false;
  if (!hasFoundLeader) return true;
  // The winner can say that it leads while its voter still waits for a better vote.
  return [...data.values()].some(({ wonElections }) =>
    wonElections.some(({ ms, voters }) => ms > startMs && ms < joinedMs + outOfOrderMs && voters.includes(sid)),
  );
}

/** Without the voter's own log, a new contact before the present leader's election may be a start. */
function guessUnloggedStarts(sid: number, facts: Facts): number[] {
  const serving = findServingServers(facts);
  const witnesses = lastLogs(facts.logs).filter((log) => serving.includes(log.sid));
  const electedMs = Math.min(...witnesses.map(({ leaderFoundMs }) => leaderFoundMs));
  const isLogged = (ms: number) =>
    facts.logs.some(({ sid: own, first, until }) => own === sid && (first.ms ?? ms) <= ms && ms <= until);
  return witnesses.flatMap((witness) => {
    const ms = witness.peers.heard.get(sid)?.first;
    if (ms === undefined || ms > electedMs || isLogged(ms)) return [];
    const hasFoundLeader = facts.states.stateAt(witness.sid, ms) === "serving";
    return hasFoundLeader ? [] : [ms];
  });
}

/** The server's own log comes first, because a leader also logs a follower that then fails to copy its data. */
function findLastJoinMs(sid: number, { states, data }: Facts): number {
  const never = Number.NEGATIVE_INFINITY;
  if (states.sids.includes(sid) && !states.isHeardAfterLog(sid))
    return states.changesOf(sid).findLast(({ state }) => state === "serving")?.ms ?? never;
  return maxOf([never, ...[...data.values()].flatMap(({ lastJoinMs }) => lastJoinMs.get(sid) ?? [])]);
}
