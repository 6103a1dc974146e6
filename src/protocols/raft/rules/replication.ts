/** The leader's side of log replication (Raft paper §5.3, §5.4.2, and §8 for the no-op entry). */

import type { Turn } from "./effect-collector.ts";
import { append, endOf, entriesAfter, entriesUpTo, lengthOf, termAt } from "./log.ts";
import type { AppendEntries, AppendEntriesResult } from "./messages.ts";
import type { Progress } from "./server.ts";

/** Makes the server leader after it has won a majority of the votes. */
export function becomeLeader(turn: Turn): void {
  const { sid, currentTerm: term, log, votes } = turn.server;
  const next = lengthOf(log) + 1;
  turn.tell({ type: "won", sid, term, votes: [...votes].sort((a, b) => a - b) });
  const progress = new Map(others(turn).map((other): [number, Progress] => [other, { match: 0, next, probing: true }]));
  turn.become("leader", "elected", { leader: sid, progress, hold: null });
  turn.cancel("election");
  turn.setTimer("heartbeat", turn.server.config.options.heartbeat);
  // Append a no-op entry (Raft paper §8), because entries of earlier terms can be committed only together with one of
  // the current term (§5.4.2).
  appendOwn(turn, 1, true);
  for (const other of others(turn)) sendEntries(turn, other);
  advanceCommit(turn);
}

/**
 * Makes the leader append `count` client entries to its log and replicate them. If `reach` is given, only the servers
 * that it lists receive the entries until the next scenario step.
 */
export function appendClientEntries(turn: Turn, count: number, reach: readonly number[] | undefined): void {
  if (turn.server.role !== "leader") return;
  const index = lengthOf(turn.server.log);
  if (reach) turn.set({ hold: turn.server.hold ?? { index, reach } });
  appendOwn(turn, count, false);
  sendToAll(turn);
  advanceCommit(turn);
}

/**
 * Sends all servers the log entries that a scenario's `write` step had limited to some of them. Their replies are
 * counted only when a timer fires, so that a paused leader commits nothing.
 */
export function releaseHeldEntries(turn: Turn): void {
  if (turn.server.role !== "leader" || turn.server.hold === null) return;
  turn.set({ hold: null });
  sendToAll(turn);
  turn.setTimer("answers", 0);
}

/**
 * Advances the leader's commit index using the replies that arrived while a scenario's `write` step limited new entries
 * to some servers.
 */
export function countAnswers(turn: Turn): void {
  if (turn.server.role === "leader") advanceCommit(turn);
}

function appendOwn(turn: Turn, count: number, noop: boolean): void {
  const { sid, currentTerm: term, log } = turn.server;
  const entries = [{ term, count }];
  const last = lengthOf(log) + count;
  turn.set({ log: append(log, entries) });
  const first = last - count + 1;
  turn.tell({ type: "append", sid, leader: sid, term, first, last, entries, ...(noop && { noop }) });
}

function others({ server: { sid, config } }: Turn): number[] {
  return [...config.voters, ...config.learners].filter((other) => other !== sid);
}

function sendToAll(turn: Turn): void {
  for (const other of others(turn)) if (!progressOf(turn, other).probing) sendEntries(turn, other);
}

/** Sends all entries that server `to` lacks. Connections are reliable, so sent entries are assumed to arrive. */
function sendEntries(turn: Turn, to: number): void {
  const progress = progressOf(turn, to);
  const { log, hold } = turn.server;
  const last = hold && !hold.reach.includes(to) ? hold.index : lengthOf(log);
  if (progress.next > last) return;
  const entries = entriesUpTo(entriesAfter(log, progress.next - 1), last - progress.next + 1);
  turn.send(to, { ...heartbeatTo(turn, to), entries });
  if (!progress.probing) setProgress(turn, to, { ...progress, next: last + 1 });
}

/** Sends an empty AppendEntries to every other server. The replies show which servers lack entries. */
export function sendHeartbeats(turn: Turn): void {
  if (turn.server.role !== "leader") return;
  for (const other of others(turn)) turn.sendRoutine(other, heartbeatTo(turn, other));
  turn.setTimer("heartbeat", turn.server.config.options.heartbeat);
}

function heartbeatTo(turn: Turn, to: number): AppendEntries {
  const { currentTerm: term, log, commitIndex: leaderCommit } = turn.server;
  const prevLogIndex = progressOf(turn, to).next - 1;
  const prevLogTerm = termAt(log, prevLogIndex);
  return { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries: [], leaderCommit };
}

/** Handles a follower's reply: records its progress on success, or retries from an earlier index on a log mismatch. */
export function onAppendEntriesResult(turn: Turn, from: number, result: AppendEntriesResult): void {
  if (turn.server.role !== "leader" || result.term < turn.server.currentTerm) return;
  const { match, next, probing } = progressOf(turn, from);
  if (!result.success) {
    // Ignore a rejection that answers an outdated request. While the leader is still probing for where the logs match,
    // a rejection counts even below the match index, because the follower may have returned with an empty disk.
    const stale = probing ? result.index !== next - 1 : result.index <= match;
    if (stale || result.retry === undefined) return;
    const retry = Math.max(1, Math.min(result.retry, result.index));
    setProgress(turn, from, { match: Math.min(match, retry - 1), next: retry, probing: true });
    sendEntries(turn, from);
    return;
  }
  const reached = Math.max(match, result.index);
  if (reached > match || probing) {
    setProgress(turn, from, {
      match: reached,
      next: probing ? reached + 1 : Math.max(next, reached + 1),
      probing: false,
    });
  }
  sendEntries(turn, from);
  if (reached > match) advanceCommit(turn);
}

/** Restarts replication to a crashed server from its match index, because entries in transit were lost. */
export function onPeerDisconnected(turn: Turn, from: number): void {
  if (turn.server.role !== "leader") return;
  const { match } = progressOf(turn, from);
  setProgress(turn, from, { match, next: match + 1, probing: true });
}

/**
 * Commits up to the newest log entry that a majority has, provided that this entry is from the current term (Raft paper
 * §5.4.2).
 */
function advanceCommit(turn: Turn): void {
  const { sid, config, log, hold, commitIndex: was, currentTerm: term } = turn.server;
  const reached = config.voters.map((voter) => (voter === sid ? endOf(log).index : progressOf(turn, voter).match));
  const onMajority = reached.sort((a, b) => b - a)[config.majority - 1] ?? 0;
  const index = hold ? Math.min(onMajority, hold.index) : onMajority;
  if (index <= was || termAt(log, index) !== term) return;
  turn.set({ commitIndex: index });
  turn.tell({ type: "commit", sid, term, index, was });
}

function progressOf({ server }: Turn, sid: number): Progress {
  const progress = server.progress.get(sid);
  if (!progress) throw new Error(`leader ${server.sid} knows nothing of ${sid}`);
  return progress;
}

function setProgress(turn: Turn, sid: number, progress: Progress): void {
  turn.set({ progress: new Map(turn.server.progress).set(sid, progress) });
}
