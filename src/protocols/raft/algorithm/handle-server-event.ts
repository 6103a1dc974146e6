import type { Input, Step } from "../../../simulation/protocol-runner/protocol.ts";
import { learnTerm, onElectionTimeout, onVoteRequest, onVoteResult } from "./election.ts";
import type { RaftEvent } from "./events.ts";
import { onAppendEntries } from "./follower.ts";
import { startWithLeader } from "./initial-leader.ts";
import type { RaftMessage } from "./network-messages.ts";
import {
  appendClientEntries,
  commitReleasedEntries,
  onAppendEntriesResult,
  onPeerDisconnected,
  releaseHeldEntries,
  sendHeartbeats,
} from "./replication.ts";
import { EffectCollector } from "./server-output-builder.ts";
import type { Server } from "./server-state.ts";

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
  else if (name === "answers") commitReleasedEntries(collector);
  else collector.set({ leaderAlive: false });
}
