import type { Input, Step } from "../../../simulation/actors/protocol.ts";
import { Turn } from "./effect-collector.ts";
import { learnTerm, onElectionTimeout, onVoteRequest, onVoteResult } from "./election.ts";
import type { RaftEvent } from "./events.ts";
import { onAppendEntries } from "./follower.ts";
import { startWithLeader } from "./initial-leader.ts";
import type { RaftMessage } from "./messages.ts";
import {
  appendClientEntries,
  countAnswers,
  onAppendEntriesResult,
  onPeerDisconnected,
  releaseHeldEntries,
  sendHeartbeats,
} from "./replication.ts";
import type { Server } from "./server.ts";

/** Handles one input of a Raft server and returns its new state and effects (figure 2 of the paper). */
export function step(server: Server, input: Input<RaftMessage>): Step<Server, RaftMessage, RaftEvent> {
  const turn = new Turn(server, input.kind === "message" && input.message.vain === true);
  handle(turn, input);
  return { state: turn.server, effects: turn.effects };
}

function handle(turn: Turn, input: Input<RaftMessage>): void {
  switch (input.kind) {
    case "initial-leader":
      startWithLeader(turn, input.leader, input.up);
      break;
    case "start":
      turn.become("follower", input.reason);
      turn.resetElection();
      break;
    case "message":
      if (typeof input.from === "number") receive(turn, input.from, input.message);
      break;
    case "timer":
      expire(turn, input.name);
      break;
    case "disconnected":
      onPeerDisconnected(turn, input.from);
      break;
    case "write":
      appendClientEntries(turn, input.count, input.reach);
      break;
    case "release":
      turn.set({ tries: 0, unanswered: 0 });
      releaseHeldEntries(turn);
      break;
    case "command":
      break;
  }
}

function receive(turn: Turn, from: number, message: RaftMessage): void {
  switch (message.kind) {
    case "RequestVote":
    case "PreVote":
      onVoteRequest(turn, from, message);
      break;
    case "RequestVoteResult":
    case "PreVoteResult":
      onVoteResult(turn, from, message);
      break;
    case "AppendEntries":
      onAppendEntries(turn, from, message);
      break;
    case "AppendEntriesResult":
      learnTerm(turn, from, message);
      onAppendEntriesResult(turn, from, message);
      break;
  }
}

function expire(turn: Turn, name: string): void {
  if (name === "election") onElectionTimeout(turn);
  else if (name === "heartbeat") sendHeartbeats(turn);
  else if (name === "answers") countAnswers(turn);
  else turn.set({ leaderAlive: false });
}
