/** Finds the voters that have lost data, or may have. `start-order.ts` decides what follows from that. */

import { sidsOf } from "../../../core/lists.ts";
import { cached, type Facts, graceMs } from "../facts/facts.ts";
import { findNextRebuildMs, isPartOfRebuild } from "../facts/repairs.ts";
import { type Finding, ofKind } from "../model/finding.ts";
import type { UnsafeVoter } from "../model/start-order.ts";
import { listEmptiedStarts, mayHaveHadWrites } from "./empty-starts.ts";

/** @param problems the errors and warnings, including the symptoms */
export function findUnsafeVoters(problems: readonly Finding[], facts: Facts): UnsafeVoter[] {
  return facts.members.participants.flatMap((sid) => {
    const own = problems.filter(({ sids }) => sids.includes(sid));
    const why = findLoss(sid, own, facts);
    return why ? { sid, why } : [];
  });
}

function findLoss(sid: number, problems: readonly Finding[], facts: Facts): UnsafeVoter["why"] | undefined {
  const restart = facts.data.get(sid)?.restarts.list.at(-1);
  const loss = facts.data.get(sid)?.losses.at(-1);
  if (loss && ofKind("data-lost", problems).some(({ abandoned }) => !abandoned)) {
    const zxid = loss.isPermanent ? loss.afterRestart.zxid : restart?.zxid;
    if (zxid !== undefined && zxid < loss.beforeRestart.zxid) return zxid === 0n ? "emptied" : "older";
  }
  if (cached(listEmptiedStarts, facts).some((start) => start.sid === sid && start.electedMs === undefined))
    return "emptied";
  if (!mayHaveHadWrites(sid, facts)) return undefined;

  const errors = problems.filter(({ severity }) => severity === "error");
  const diskProblems = ofKind("disk-failed", errors).map(({ problem }) => problem);
  if (ofKind("myid-missing", errors).length > 0 || diskProblems.includes("gone")) return "no-folder";
  return ofKind("disk-full", errors).length > 0 || diskProblems.includes("full") ? "full-disk" : undefined;
}

/** The unsafe voters that may have helped to elect a leader which lacks writes. */
export function findUnsafeElectors(
  unsafe: readonly UnsafeVoter[],
  problems: readonly Finding[],
  facts: Facts,
): UnsafeVoter[] {
  const { members, states, data } = facts;
  const errors = problems.filter(({ severity }) => severity === "error");
  const withLess = unsafe.filter(({ why }) => why === "emptied" || why === "older");
  // If such servers are a running quorum, they elect a leader a moment after the logs end.
  const running = sidsOf(withLess).filter((sid) => states.runsAtEnd(sid, graceMs));
  const haveAllVoted = members.hasQuorum(running) || ofKind("overwritten", errors).length > 0;
  const lost = ofKind("data-lost", errors).flatMap(({ sids }) => sids);
  const hasServedWithout = (sid: number) =>
    lost.includes(sid) && data.get(sid)?.losses.some(({ isPermanent }) => isPermanent);
  return [...withLess.filter(({ sid }) => haveAllVoted || hasServedWithout(sid)), ...findEarlierElectors(facts)];
}

/** A vote of an unsafe voter for a server that then led. It joined that leader at `ms`. */
type UnsafeVote = UnsafeVoter & { readonly ms: number };

/** The unsafe voters that have elected a leader, if a voter that is still absent may have writes which that leader lacked. */
function findEarlierElectors(facts: Facts): UnsafeVoter[] {
  const risky = listUnsafeVotes(facts).filter(
    (vote, _, votes) =>
      findNextRebuildMs(vote.ms, facts) === Number.POSITIVE_INFINITY && mayHaveMissedWrites(vote, votes, facts),
  );
  return risky.map(({ sid, why }) => ({ sid, why }));
}

function listUnsafeVotes(facts: Facts): UnsafeVote[] {
  const votes: UnsafeVote[] = [];
  for (const { sid, electedMs } of cached(listEmptiedStarts, facts)) {
    if (electedMs !== undefined) votes.push({ sid, why: "emptied", ms: electedMs });
  }
  for (const [sid, { restarts }] of facts.data) {
    for (const restart of restarts.list) {
      const { zxid, before, hasFoundLeader, startMs, joinedMs = startMs } = restart;
      if (hasFoundLeader !== false || !before || zxid >= before.zxid || isPartOfRebuild(restart, facts)) continue;
      votes.push({ sid, why: zxid === 0n ? "emptied" : "older", ms: joinedMs });
    }
  }
  return votes.filter(({ sid }) => facts.members.participants.includes(sid));
}

function mayHaveMissedWrites({ ms }: UnsafeVote, votes: readonly UnsafeVote[], facts: Facts): boolean {
  const { members } = facts;
  const intact = members.participants.filter(
    (sid) => !votes.some((vote) => vote.sid === sid && Math.abs(vote.ms - ms) < graceMs),
  );
  const present = intact.filter((sid) => hasReturnedSince(sid, ms - electionMs, facts));
  if (members.hasQuorum(present)) return false;
  return intact.some((sid) => !present.includes(sid) && !present.some((other) => hasOutlasted(other, sid, ms, facts)));
}

/** From the last vote to the leader's quorum. */
const electionMs = 1000;

/** A stopped server can seem to serve its old leader until its next start, so only a new role counts. */
function hasReturnedSince(sid: number, ms: number, { states }: Facts): boolean {
  if (!states.sids.includes(sid)) return (states.lastSeenMs(sid) ?? ms) > ms;
  return states.changesOf(sid).some((change) => change.state === "serving" && change.ms > ms);
}

/** Whether `sid` still served after `absent` had stopped, and before `untilMs`. It then has all writes of `absent`. */
function hasOutlasted(sid: number, absent: number, untilMs: number, { states }: Facts): boolean {
  const stop = states.absenceStart(absent);
  if (!stop || stop.bound === "earliest") return false;
  const laterMs = stop.ms + graceMs;
  const change = states.changeAt(sid, laterMs);
  return laterMs < untilMs - electionMs && change?.state === "serving" && states.provenUntilMs(change) > laterMs;
}
