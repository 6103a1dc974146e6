/** Terms and voting (Raft paper §5.1, §5.2, §5.4.1), and pre-vote (Ongaro's thesis §9.6; PreVote in etcd-io/raft). */

import type { BallotReason, RaftEvent } from "./events.ts";
import { endOf, isUpToDate } from "./log.ts";
import { type EffectCollector, learnTerm, type VoteRequest, type VoteResult, withSid } from "./model.ts";
import { becomeLeader } from "./replication.ts";

export function onElectionTimeout(collector: EffectCollector): void {
  const { electionCount, unanswered, config } = collector.server;
  collector.set({ electionCount: electionCount + 1, unanswered: unanswered + 1 });
  if (config.options.preVote) startPreVote(collector);
  else campaign(collector, "timeout");
}

/** The server starts a new term only if a majority would vote for it. */
function startPreVote(collector: EffectCollector): void {
  const { sid, currentTerm } = collector.server;
  collector.become("pre-candidate", "timeout", { leader: null, leaderAlive: false, votes: [sid], answered: [sid] });
  requestVotes(collector, "PreVote", currentTerm + 1, "timeout");
  if (collector.server.config.majority === 1) campaign(collector, "pre-vote");
}

function campaign(collector: EffectCollector, cause: "timeout" | "pre-vote"): void {
  const { sid, currentTerm, config } = collector.server;
  const term = currentTerm + 1;
  const own = { votedFor: sid, leader: null, leaderAlive: false, votes: [sid], answered: [sid] };
  collector.become("candidate", "timeout", { currentTerm: term, ...own });
  requestVotes(collector, "RequestVote", term, cause);
  if (config.majority === 1) becomeLeader(collector);
}

function requestVotes(
  collector: EffectCollector,
  kind: VoteRequest["kind"],
  term: number,
  cause: "timeout" | "pre-vote",
): void {
  const { sid, log, config } = collector.server;
  const { term: lastLogTerm, index: lastLogIndex } = endOf(log);
  collector.emitEvent({ type: "candidate", sid, term, pre: kind === "PreVote", cause, lastLogTerm, lastLogIndex });
  collector.resetElectionTimer();
  for (const voter of config.voters)
    if (voter !== sid) collector.send(voter, { kind, term, lastLogTerm, lastLogIndex });
}

/** A server grants one vote per term, to the first candidate whose log is up to date. */
export function onVoteRequest(collector: EffectCollector, from: number, request: VoteRequest): void {
  const pre = request.kind === "PreVote";
  if (isIgnored(collector, request)) {
    emitBallot(collector, from, request, "leader-alive", true);
    return;
  }
  if (!pre) learnTerm(collector, from, request);
  const why = decideVote(collector, from, request);
  const voteGranted = why === "granted";
  emitBallot(collector, from, request, why);
  if (voteGranted && !pre) {
    collector.set({ votedFor: from });
    collector.resetElectionTimer();
  }
  const kind = pre ? "PreVoteResult" : "RequestVoteResult";
  collector.send(from, { kind, term: collector.server.currentTerm, asked: request.term, voteGranted });
}

/** The server neither answers nor adopts the candidate's term (Raft paper §6; `inLease` in etcd-io/raft). */
function isIgnored({ server }: EffectCollector, { term }: VoteRequest): boolean {
  const { config, currentTerm, role, leaderAlive } = server;
  return config.options.checkQuorum && term > currentTerm && (role === "leader" || leaderAlive);
}

function decideVote({ server }: EffectCollector, from: number, request: VoteRequest): BallotReason {
  const { currentTerm, votedFor, log, role, leaderAlive } = server;
  if (request.term < currentTerm) return "older-term";
  if (request.kind === "PreVote" && (role === "leader" || leaderAlive)) return "leader-alive";
  if (request.term === currentTerm && votedFor !== null && votedFor !== from) return "already-voted";
  const candidate = { term: request.lastLogTerm, index: request.lastLogIndex };
  return isUpToDate(candidate, endOf(log)) ? "granted" : "log-behind";
}

function emitBallot(
  collector: EffectCollector,
  candidate: number,
  request: VoteRequest,
  why: BallotReason,
  ignored = false,
): void {
  const { sid, currentTerm, log, votedFor, leader } = collector.server;
  const { term: lastLogTerm, index: lastLogIndex } = endOf(log);
  const ballot: Extract<RaftEvent, { type: "ballot" }> = {
    type: "ballot",
    sid,
    candidate,
    term: request.term,
    pre: request.kind === "PreVote",
    granted: why === "granted",
    why,
    voterTerm: currentTerm,
    lastLogTerm,
    lastLogIndex,
    candidateLogTerm: request.lastLogTerm,
    candidateLogIndex: request.lastLogIndex,
    ...(why === "already-voted" && votedFor !== null && { votedFor }),
    ...(why === "leader-alive" && leader !== null && { leader }),
    ...(ignored && { ignored }),
  };
  collector.emitEvent(ballot);
}

export function onVoteResult(collector: EffectCollector, from: number, result: VoteResult): void {
  const pre = result.kind === "PreVoteResult";
  // A higher term makes a candidate step down, except in the "yes" of a pre-vote.
  if (!(pre && result.voteGranted)) learnTerm(collector, from, result);
  const { server } = collector;
  const { role, currentTerm, config } = server;
  if (role !== (pre ? "pre-candidate" : "candidate") || result.asked !== currentTerm + (pre ? 1 : 0)) return;
  const answered = withSid(server.answered, from);
  const votes = result.voteGranted ? withSid(server.votes, from) : server.votes;
  collector.set({ answered, votes, ...(answered.length >= config.majority && { unanswered: 0 }) });
  if (votes.length < config.majority) return;
  if (pre) campaign(collector, "pre-vote");
  else becomeLeader(collector);
}
