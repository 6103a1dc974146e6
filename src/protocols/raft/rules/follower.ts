/** The follower's side of log replication: AppendEntries as in figure 2 of the Raft paper (§5.3). */

import type { Turn } from "./effect-collector.ts";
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
import type { AppendEntries } from "./messages.ts";

/** Handles entries or a heartbeat from a leader. */
export function onAppendEntries(turn: Turn, from: number, message: AppendEntries): void {
  learnTerm(turn, from, message);
  const { currentTerm, role } = turn.server;
  const isHeartbeat = message.entries.length === 0;
  if (message.term < currentTerm || role === "leader") {
    answer(turn, from, { success: false, index: message.prevLogIndex });
    return;
  }
  acceptLeader(turn, from);
  const { log } = turn.server;
  const { prevLogIndex, prevLogTerm } = message;
  if (termAt(log, prevLogIndex) !== prevLogTerm) {
    const end = lengthOf(log) + 1;
    const retry = prevLogIndex >= end ? end : firstOfTerm(log, prevLogIndex);
    answer(turn, from, { success: false, index: prevLogIndex, retry });
    return;
  }
  if (!isHeartbeat) mergeEntries(turn, from, prevLogIndex, message.entries);
  const index = prevLogIndex + lengthOf(message.entries);
  advanceCommitIndex(turn, Math.min(message.leaderCommit, index));
  if (isHeartbeat) {
    const term = turn.server.currentTerm;
    turn.sendRoutine(from, { kind: "AppendEntriesResult", term, success: true, index });
  } else answer(turn, from, { success: true, index });
}

function answer(turn: Turn, to: number, result: { success: boolean; index: number; retry?: number }): void {
  turn.send(to, { kind: "AppendEntriesResult", term: turn.server.currentTerm, ...result });
}

/**
 * Accepts a server as the leader of the current term. A candidate steps down (Raft paper §5.2), and the election
 * timeout restarts.
 */
function acceptLeader(turn: Turn, leader: number): void {
  if (turn.server.role !== "follower") stepDown(turn, "leader");
  const { options } = turn.server.config;
  if (turn.server.leader !== leader || (options.preVote && !turn.server.leaderAlive)) {
    turn.set({ leader, leaderAlive: true, unanswered: 0 });
  }
  turn.resetElection();
  if (options.preVote) turn.setTimer("lease", options.electionTimeout[0]);
}

/**
 * Merges the leader's entries into the log: keeps matching entries, discards from the first conflict, and appends the
 * rest.
 */
function mergeEntries(turn: Turn, leader: number, prevLogIndex: number, entries: Log): void {
  const { sid, log, currentTerm: term } = turn.server;
  const own = entriesAfter(log, prevLogIndex);
  const shared = prevLogIndex + commonPrefixLength(own, entries);
  const last = prevLogIndex + lengthOf(entries);
  const length = lengthOf(log);
  if (shared === last) return;
  if (shared < length) {
    const discarded = entriesAfter(log, shared);
    turn.tell({ type: "discard", sid, leader, term, first: shared + 1, last: length, entries: discarded });
  }
  const added = entriesAfter(entries, shared - prevLogIndex);
  turn.set({ log: append(entriesUpTo(log, shared), added) });
  turn.tell({ type: "append", sid, leader, term, first: shared + 1, last, entries: added });
}

function advanceCommitIndex(turn: Turn, index: number): void {
  const { sid, commitIndex: was, currentTerm: term } = turn.server;
  if (index <= was) return;
  turn.set({ commitIndex: index });
  turn.tell({ type: "commit", sid, term, index, was });
}
