import type { ClusterView, Ensemble, Input, Outcome, Protocol, Step } from "../protocol-runner/protocol.ts";
import { onElectionTimeout, onVoteRequest, onVoteResult } from "./election.ts";
import type { RaftEvent } from "./events.ts";
import { createInitialServers, startWithLeader } from "./initial-state.ts";
import { emptyLog, endOf, isUpToDate, lengthOf } from "./log.ts";
import {
  crash,
  createDownServer,
  EffectCollector,
  isVoter,
  learnTerm,
  type RaftMessage,
  type RaftOptions,
  type Server,
  stateOf,
} from "./model.ts";
import {
  appendClientEntries,
  checkQuorum,
  commitReleasedEntries,
  onAppendEntries,
  onAppendEntriesResult,
  onPeerDisconnected,
  releaseHeldEntries,
  sendHeartbeats,
} from "./replication.ts";

/**
 * The Raft protocol. It follows the "Raft paper": "In Search of an Understandable Consensus Algorithm" (Ongaro and
 * Ousterhout, extended version, 2014).
 *
 * It covers §5.1 to §5.4, and the empty log entry that a new leader appends (§8). Pre-vote (Ongaro's thesis §9.6) and
 * check quorum (etcd-io/raft) are optional.
 */
export const protocol: Protocol<Server, RaftMessage, RaftEvent, RaftOptions> = {
  name: "raft",
  begin: createInitialServers,
  step,
  crash,
  wipe: ({ sid, config }) => createDownServer(sid, config, { term: 0, log: emptyLog }),
  status,
  // A leader needs up to two timeouts to notice that it has lost its quorum.
  quietMs: ({ options }) => (options.checkQuorum ? 3 : 2) * options.electionTimeout[1],
  outcome,
  atRest: isAtRest,
};

/** Figure 2 of the paper. */
export function step(server: Server, input: Input<RaftMessage>): Step<Server, RaftMessage, RaftEvent> {
  const collector = new EffectCollector(server, input.kind === "message" && input.message.vain === true);
  handle(collector, input);
  return { state: collector.server, effects: collector.effects };
}

function handle(collector: EffectCollector, input: Input<RaftMessage>): void {
  switch (input.kind) {
    case "initial-leader":
      startWithLeader(collector, input.leader, input.up);
      break;
    case "start":
      collector.become("follower", input.reason);
      collector.resetElectionTimer();
      break;
    case "message":
      if (typeof input.from === "number") receive(collector, input.from, input.message);
      break;
    case "timer":
      expire(collector, input.name);
      break;
    case "disconnected":
      onPeerDisconnected(collector, input.from);
      break;
    case "write":
      appendClientEntries(collector, input.count, input.reach);
      break;
    case "release":
      collector.set({ electionCount: 0, unanswered: 0 });
      releaseHeldEntries(collector);
      break;
    case "command":
      break;
  }
}

function receive(collector: EffectCollector, from: number, message: RaftMessage): void {
  switch (message.kind) {
    case "RequestVote":
    case "PreVote":
      onVoteRequest(collector, from, message);
      break;
    case "RequestVoteResult":
    case "PreVoteResult":
      onVoteResult(collector, from, message);
      break;
    case "AppendEntries":
      onAppendEntries(collector, from, message);
      break;
    case "AppendEntriesResult":
      learnTerm(collector, from, message);
      onAppendEntriesResult(collector, from, message);
      break;
  }
}

function expire(collector: EffectCollector, name: string): void {
  if (name === "election") onElectionTimeout(collector);
  else if (name === "heartbeat") sendHeartbeats(collector);
  else if (name === "quorum") checkQuorum(collector);
  else if (name === "answers") commitReleasedEntries(collector);
  else collector.set({ leaderAlive: false });
}

export function status(server: Server) {
  const { term: lastTerm, index: lastIndex } = endOf(server.log);
  const { leader, currentTerm: term, commitIndex: committed } = server;
  return { state: stateOf(server), leader, term, lastTerm, lastIndex, committed };
}

/**
 * `leader` is followed by a majority that it can reach. Of several, it has the highest term. `eligible` lists the
 * servers that could win an election now.
 */
export function outcome(view: ClusterView<Server>, _: Ensemble<RaftOptions>): Outcome {
  const all = [...view.states.values()];
  const voters = all.filter(isVoter).filter(({ sid }) => view.running(sid));
  const reachedBy = ({ sid }: Server) => voters.filter((other) => view.reachable(sid, other.sid));
  const isMajority = (sids: readonly Server[]) => sids.length >= (all[0]?.config.majority ?? 1);
  const leaders = voters.filter((one) => {
    const follows = (other: Server) => other.leader === one.sid && other.currentTerm === one.currentTerm;
    return one.role === "leader" && isMajority(reachedBy(one).filter(follows));
  });
  const eligible = voters.filter((one) => {
    return isMajority(reachedBy(one).filter(({ log }) => isUpToDate(endOf(one.log), endOf(log))));
  });
  const [leader] = leaders.sort((a, b) => b.currentTerm - a.currentTerm);
  const term = Math.max(...all.map(({ currentTerm }) => currentTerm));
  const committed = Math.max(...all.map(({ commitIndex, log }) => Math.min(commitIndex, lengthOf(log))));
  return {
    leader: leader?.sid ?? null,
    eligible: eligible.map(({ sid }) => sid),
    term: leader?.currentTerm ?? term,
    committed,
  };
}

/** Whether every running server follows one leader, has committed its whole log, and gets its heartbeats in time. */
export function isAtRest(view: ClusterView<Server>, { options }: Ensemble<RaftOptions>, latencyMs: number): boolean {
  if (options.heartbeat + latencyMs >= options.electionTimeout[0]) return false;
  const up = [...view.states.values()].filter(({ sid }) => view.running(sid));
  const leader = up.find(({ role }) => role === "leader");
  if (!leader) return false;
  // Only the answers since the last check are certain to count at the next one.
  const hasQuorum =
    up.filter((one) => isVoter(one) && leader.answered.includes(one.sid)).length >= leader.config.majority;
  const answersInTime = options.heartbeat + 2 * latencyMs < options.electionTimeout[0];
  if (options.checkQuorum && !(hasQuorum && answersInTime)) return false;
  const last = endOf(leader.log);
  return up.every((one) => {
    const end = endOf(one.log);
    const inStep = end.term === last.term && end.index === last.index && one.commitIndex === last.index;
    const follows = one === leader || (one.role === "follower" && one.leader === leader.sid);
    return follows && one.currentTerm === leader.currentTerm && inStep && view.reachable(one.sid, leader.sid);
  });
}
