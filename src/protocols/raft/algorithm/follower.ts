/** The follower's side: AppendEntries as in figure 2 of the Raft paper (§5.3). */

import { learnTerm, stepDown } from "./election.ts";
import {
  append,
  commonPrefixLength,
  entriesAfter,
  entriesUpTo,
  firstOfTerm,
  type Log,
  lengthOf,
  termAt,
} from "./log.ts";
import type { AppendEntries } from "./network-messages.ts";
import type { EffectCollector } from "./server-output-builder.ts";

export function onAppendEntries(collector: EffectCollector, from: number, message: AppendEntries): void {
  learnTerm(collector, from, message);
  const { currentTerm, role } = collector.server;
  const isHeartbeat = message.entries.length === 0;
  if (message.term < currentTerm || role === "leader") {
    answer(collector, from, { success: false, index: message.prevLogIndex });
    return;
  }
  acceptLeader(collector, from);
  const { log } = collector.server;
  const { prevLogIndex, prevLogTerm } = message;
  if (termAt(log, prevLogIndex) !== prevLogTerm) {
    const end = lengthOf(log) + 1;
    const retry = prevLogIndex >= end ? end : firstOfTerm(log, prevLogIndex);
    answer(collector, from, { success: false, index: prevLogIndex, retry });
    return;
  }
  if (!isHeartbeat) mergeEntries(collector, from, prevLogIndex, message.entries);
  const index = prevLogIndex + lengthOf(message.entries);
  advanceCommitIndex(collector, Math.min(message.leaderCommit, index));
  if (isHeartbeat) {
    const term = collector.server.currentTerm;
    collector.sendHeartbeat(from, { kind: "AppendEntriesResult", term, success: true, index });
  } else answer(collector, from, { success: true, index });
}

function answer(
  collector: EffectCollector,
  to: number,
  result: { success: boolean; index: number; retry?: number },
): void {
  collector.send(to, { kind: "AppendEntriesResult", term: collector.server.currentTerm, ...result });
}

/** A candidate steps down (§5.2), and the election timeout restarts. */
function acceptLeader(collector: EffectCollector, leader: number): void {
  if (collector.server.role !== "follower") stepDown(collector, "leader");
  const { options } = collector.server.config;
  if (collector.server.leader !== leader || (options.preVote && !collector.server.leaderAlive)) {
    collector.set({ leader, leaderAlive: true, unanswered: 0 });
  }
  collector.resetElectionTimer();
  if (options.preVote) collector.setTimer("lease", options.electionTimeout[0]);
}

/** If the logs conflict, the follower first discards its own entries from the conflict onwards. */
function mergeEntries(collector: EffectCollector, leader: number, prevLogIndex: number, entries: Log): void {
  const { sid, log, currentTerm: term } = collector.server;
  const own = entriesAfter(log, prevLogIndex);
  const shared = prevLogIndex + commonPrefixLength(own, entries);
  const last = prevLogIndex + lengthOf(entries);
  const length = lengthOf(log);
  if (shared === last) return;
  if (shared < length) {
    const discarded = entriesAfter(log, shared);
    collector.emitEvent({ type: "discard", sid, leader, term, first: shared + 1, last: length, entries: discarded });
  }
  const added = entriesAfter(entries, shared - prevLogIndex);
  collector.set({ log: append(entriesUpTo(log, shared), added) });
  collector.emitEvent({ type: "append", sid, leader, term, first: shared + 1, last, entries: added });
}

function advanceCommitIndex(collector: EffectCollector, index: number): void {
  const { sid, commitIndex: was, currentTerm: term } = collector.server;
  if (index <= was) return;
  collector.set({ commitIndex: index });
  collector.emitEvent({ type: "commit", sid, term, index, was });
}
