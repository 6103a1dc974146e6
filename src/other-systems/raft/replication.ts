/** Log replication (Raft paper §5.3, §5.4.2 and §8): first the leader's side, then the follower's. */

import {
  append,
  commonPrefixLength,
  endOf,
  entriesAfter,
  entriesUpTo,
  firstOfTerm,
  type Log,
  lengthOf,
  termAt,
} from "./log.ts";
import {
  type AppendEntries,
  type AppendEntriesResult,
  type EffectCollector,
  keepsLease,
  learnTerm,
  type Progress,
  stepDown,
  withSid,
} from "./model.ts";

export function becomeLeader(collector: EffectCollector): void {
  const { sid, currentTerm: term, log, votes } = collector.server;
  const next = lengthOf(log) + 1;
  collector.emitEvent({ type: "won", sid, term, votes: [...votes].sort((a, b) => a - b) });
  const progress = new Map(
    others(collector).map((other): [number, Progress] => [other, { match: 0, next, probing: true }]),
  );
  collector.become("leader", "elected", { leader: sid, progress, heldEntries: null });
  collector.cancel("election");
  collector.setTimer("heartbeat", collector.server.config.options.heartbeat);
  if (collector.server.config.options.checkQuorum) awaitQuorum(collector);
  // A new leader can commit older entries only together with one of its own term (§5.4.2), so it adds an empty one
  // (§8).
  appendOwn(collector, 1, true);
  for (const other of others(collector)) sendEntries(collector, other);
  advanceCommit(collector);
}

function awaitQuorum(collector: EffectCollector): void {
  const { sid, config } = collector.server;
  collector.set({ answered: [sid] });
  collector.setTimer("quorum", config.options.electionTimeout[0]);
}

/** The check runs once per minimum election timeout, so an isolated leader can last for two (MsgCheckQuorum). */
export function checkQuorum(collector: EffectCollector): void {
  const { role, answered, config } = collector.server;
  if (role !== "leader") return;
  if (config.voters.filter((sid) => answered.includes(sid)).length >= config.majority) awaitQuorum(collector);
  else stepDown(collector, "no-quorum");
}

/** If `reach` is set, only those servers get the entries now, and the others in the next scenario step. */
export function appendClientEntries(
  collector: EffectCollector,
  count: number,
  reach: readonly number[] | undefined,
): void {
  if (collector.server.role !== "leader") return;
  const index = lengthOf(collector.server.log);
  if (reach) collector.set({ heldEntries: collector.server.heldEntries ?? { index, reach } });
  appendOwn(collector, count, false);
  sendToAll(collector);
  advanceCommit(collector);
}

/**
 * The commit runs on a 0 ms timer, because the scenario may be about to pause the leader, which then must not commit.
 */
export function releaseHeldEntries(collector: EffectCollector): void {
  if (collector.server.role !== "leader" || collector.server.heldEntries === null) return;
  collector.set({ heldEntries: null });
  sendToAll(collector);
  collector.setTimer("answers", 0);
}

export function commitReleasedEntries(collector: EffectCollector): void {
  if (collector.server.role === "leader") advanceCommit(collector);
}

function appendOwn(collector: EffectCollector, count: number, noop: boolean): void {
  const { sid, currentTerm: term, log } = collector.server;
  const entries = [{ term, count }];
  const last = lengthOf(log) + count;
  collector.set({ log: append(log, entries) });
  const first = last - count + 1;
  collector.emitEvent({ type: "append", sid, leader: sid, term, first, last, entries, ...(noop && { noop }) });
}

function others({ server: { sid, config } }: EffectCollector): number[] {
  return [...config.voters, ...config.learners].filter((other) => other !== sid);
}

function sendToAll(collector: EffectCollector): void {
  for (const other of others(collector)) if (!progressOf(collector, other).probing) sendEntries(collector, other);
}

/** Except those that the scenario holds back. Connections are reliable, so sent entries are assumed to arrive. */
function sendEntries(collector: EffectCollector, to: number): void {
  const progress = progressOf(collector, to);
  const { log, heldEntries } = collector.server;
  const last = heldEntries && !heldEntries.reach.includes(to) ? heldEntries.index : lengthOf(log);
  if (progress.next > last) return;
  const entries = entriesUpTo(entriesAfter(log, progress.next - 1), last - progress.next + 1);
  collector.send(to, { ...heartbeatTo(collector, to), entries });
  if (!progress.probing) setProgress(collector, to, { ...progress, next: last + 1 });
}

export function sendHeartbeats(collector: EffectCollector): void {
  if (collector.server.role !== "leader") return;
  for (const other of others(collector)) collector.sendHeartbeat(other, heartbeatTo(collector, other));
  collector.setTimer("heartbeat", collector.server.config.options.heartbeat);
}

function heartbeatTo(collector: EffectCollector, to: number): AppendEntries {
  const { currentTerm: term, log, commitIndex: leaderCommit } = collector.server;
  const prevLogIndex = progressOf(collector, to).next - 1;
  const prevLogTerm = termAt(log, prevLogIndex);
  return { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries: [], leaderCommit };
}

export function onAppendEntriesResult(collector: EffectCollector, from: number, result: AppendEntriesResult): void {
  if (collector.server.role !== "leader" || result.term < collector.server.currentTerm) return;
  const { answered, config } = collector.server;
  if (config.options.checkQuorum) collector.set({ answered: withSid(answered, from) });
  const { match, next, probing } = progressOf(collector, from);
  if (!result.success) {
    // Ignore the rejection of an old request. While probing, only the latest request counts: `match` is no guide then,
    // because a restarted follower may have lost entries.
    const stale = probing ? result.index !== next - 1 : result.index <= match;
    if (stale || result.retry === undefined) return;
    const retry = Math.max(1, Math.min(result.retry, result.index));
    setProgress(collector, from, { match: Math.min(match, retry - 1), next: retry, probing: true });
    sendEntries(collector, from);
    return;
  }
  const reached = Math.max(match, result.index);
  if (reached > match || probing) {
    setProgress(collector, from, {
      match: reached,
      next: probing ? reached + 1 : Math.max(next, reached + 1),
      probing: false,
    });
  }
  sendEntries(collector, from);
  if (reached > match) advanceCommit(collector);
}

/** Entries in transit are lost, so the leader will resend all unconfirmed entries. */
export function onPeerDisconnected(collector: EffectCollector, from: number): void {
  if (collector.server.role !== "leader") return;
  const { match } = progressOf(collector, from);
  setProgress(collector, from, { match, next: match + 1, probing: true });
}

/** Entries from earlier terms are committed only together with an entry from the current term (§5.4.2). */
function advanceCommit(collector: EffectCollector): void {
  const { sid, config, log, heldEntries, commitIndex: was, currentTerm: term } = collector.server;
  const reached = config.voters.map((voter) => (voter === sid ? endOf(log).index : progressOf(collector, voter).match));
  const onMajority = reached.sort((a, b) => b - a)[config.majority - 1] ?? 0;
  const index = heldEntries ? Math.min(onMajority, heldEntries.index) : onMajority;
  if (index <= was || termAt(log, index) !== term) return;
  collector.set({ commitIndex: index });
  collector.emitEvent({ type: "commit", sid, term, index, was });
}

function progressOf({ server }: EffectCollector, sid: number): Progress {
  const progress = server.progress.get(sid);
  if (!progress) throw new Error(`leader ${server.sid} knows nothing of ${sid}`);
  return progress;
}

function setProgress(collector: EffectCollector, sid: number, progress: Progress): void {
  collector.set({ progress: new Map(collector.server.progress).set(sid, progress) });
}

/** The follower's side, as in figure 2 of the paper. */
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
  if (collector.server.leader !== leader || (keepsLease(options) && !collector.server.leaderAlive)) {
    collector.set({ leader, leaderAlive: true, unanswered: 0 });
  }
  collector.resetElectionTimer();
  if (keepsLease(options)) collector.setTimer("lease", options.electionTimeout[0]);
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
