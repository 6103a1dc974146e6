/** Adds the states that only the other servers' logs show. */

import type { LogPoint } from "../election-summary.ts";
import { markFinalStates, maxQuietMs } from "./final-states.ts";
import {
  findLatestLeader,
  isServingLeader,
  isServingState,
  isSilenceState,
  ServerStates,
  sameTimeoutMs,
} from "./server-states.ts";
import { findSplitBrains } from "./split-brain.ts";
import type { StateContext } from "./state-context.ts";
import type { LoggedChange, StateRecorder, Timeout } from "./state-recorder.ts";
import { outOfOrderMs } from "./timed-record.ts";

/** A follower may seem to be in sync this long before its leader was elected, if their clocks differ. */
const clockSlackMs = 5000;

export function inferStates(recorder: StateRecorder, context: StateContext): ServerStates {
  const states = new ServerStates(recorder, context);
  states.splitBrains = findSplitBrains(states);
  const onLeader = states.timeouts.filter(({ follower }) => follower === undefined);
  // The order matters: only a server that still serves can become silent or unknown.
  for (const { by, evidence } of onLeader) markSilence(states, by, "cut-off", evidence);
  for (const timeout of onLeader) markSilentLeader(states, timeout);
  for (const timeout of states.timeouts) markSilentFollower(states, timeout);
  endEarlierTerms(states);
  for (const sid of states.sids) markUnseenEnds(states, recorder.changesOf(sid));
  markFinalStates(states, recorder);
  return states;
}

/** A leader is the silent one if the timeouts leave it without a quorum, or if it never noticed its successor. */
function markSilentLeader(states: ServerStates, { evidence }: Timeout): void {
  const before = states.changesAt(evidence.ms - sameTimeoutMs);
  const leader = findLatestLeader(before);
  if (!leader || states.splitBrains.some(({ older, newer }) => older === leader && evidence.ms < newer.ms)) return;
  const near = states.timeouts.filter((one) => Math.abs(one.evidence.ms - evidence.ms) <= sameTimeoutMs);
  const kept = states
    .findPossiblyServing(evidence.ms, before)
    .filter((sid) => !near.some((one) => (one.follower ?? one.by) === sid));
  const isReplaced = states.sids.some((sid) => {
    const term = states.changesWithin(sid, { from: evidence.ms, to: evidence.ms + maxQuietMs }).find(isServingLeader);
    if (!term || states.changeAt(leader.sid, term.ms) !== leader) return false;
    // A server that restarted with another member list can lead at the same time as the old leader.
    const hasRestarted = (states.nextStartMs(sid, evidence.ms) ?? term.ms) < term.ms;
    const leadsOn = states.finalChange(leader.sid) === leader && states.wasSeenAfter(leader.sid, term.ms);
    return !(hasRestarted && leadsOn);
  });
  if (isReplaced || states.context.isQuorum?.(kept, evidence.ms) === false)
    markSilence(states, leader.sid, "silent", evidence);
}

/** A leader that resumes after a pause also times out on its former followers. */
function markSilentFollower(states: ServerStates, { by, follower, evidence }: Timeout): void {
  if (follower === undefined || states.stateAt(by, evidence.ms - sameTimeoutMs) !== "serving") return;
  markSilence(states, follower, "silent", evidence);
}

/** The silence began syncLimit before its timeout. */
function markSilence(states: ServerStates, sid: number, state: "silent" | "cut-off", evidence: LogPoint): void {
  const { syncLimitMs } = states.context;
  const before = states.changeAt(sid, evidence.ms - Math.min(sameTimeoutMs, (syncLimitMs ?? sameTimeoutMs) / 2));
  if (before?.state !== "serving") return;
  // Several servers can report the same silence.
  if (isSilenceState(states.changeAfter(before)?.state ?? "unknown")) return;
  const ms = Math.max(before.ms, evidence.ms - (syncLimitMs ?? 0));
  const bound = syncLimitMs === undefined ? "latest" : undefined;
  states.insertAfter(before, { ...before, state, ms, evidence, bound });
}

/** A running server would have logged the change of leader, so its log has a gap or has ended. */
function endEarlierTerms(states: ServerStates): void {
  for (const sid of states.sids) {
    for (const term of states.changesOf(sid).filter(isServingLeader)) {
      // The log begins after the election.
      if (term.bound === "latest") continue;
      const electedMs = states.changeAt(sid, term.ms - 1)?.ms ?? term.ms;
      const rivals = states.splitBrains.find(({ newer }) => newer === term)?.olderSide ?? [];
      for (const other of states.sids.filter((one) => !rivals.includes(one))) {
        const stale = states.changeAt(other, term.ms);
        if (stale?.state !== "serving" || stale.ms >= electedMs - clockSlackMs || other === sid) continue;
        states.insertAfter(stale, { sid: other, state: "unknown", ms: term.ms, evidence: term.evidence });
      }
    }
  }
}

/** If no peer saw a process end, it ended at some time between its last line and the next start. */
function markUnseenEnds(states: ServerStates, logged: readonly LoggedChange[]): void {
  for (const [index, { sid, state, last }] of logged.entries()) {
    const next = logged[index + 1];
    const current = next && states.changeAt(sid, next.ms - 1);
    const isUnseen = next?.state === "starting" || (next?.state === "down" && next.bound === "latest");
    if (state === "down" || current?.state !== state || !isUnseen) continue;
    // A server that serves may log nothing for hours. In the other states, it would log something within a minute.
    if (isServingState(state) === false) {
      states.insertAfter(current, { sid, state: "down", ms: last.ms, evidence: last, bound: "earliest" });
      continue;
    }
    if (next.state === "starting")
      states.insertAfter(current, { sid, state: "down", ms: next.ms, evidence: next.evidence, bound: "latest" });
    states.insertAfter(current, { sid, state: "unknown", ms: last.ms + outOfOrderMs, evidence: last });
  }
}
