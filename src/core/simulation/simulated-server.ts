import { type ElectionState, newServer, type ServerConfig } from "../election/election-state.ts";
import type { QuorumVerifier } from "../election/quorum.ts";
import type { Notification } from "../election/vote.ts";
import { noVote, type Vote } from "../election/vote.ts";
import type { Server, Timing } from "../scenario/model/cluster.ts";
import type { LeaderState } from "../zab/leader.ts";
import type { LearnerState } from "../zab/learner.ts";
import type { SyncMilestone } from "../zab/packets.ts";
import type { History } from "../zab/transaction-history.ts";

/** The virtual time in ms, shared by all parts of one simulation. It never goes back. */
export interface Clock {
  now: number;
}

/** One simulated server: its process, its data on disk and its pending notifications. It runs while `electionState` is set. */
export interface Node {
  /** This server's index among all configured servers, in sid order. */
  readonly index: number;
  readonly sid: number;
  self: ServerConfig;
  /** The sids in this server's zoo.cfg. Undefined if all servers have the same list. */
  members: readonly number[] | undefined;
  /** The FastLeaderElection state, or null while the process is down. */
  electionState: ElectionState | null;
  /** The server's data, both on disk (which survives a crash) and in memory. */
  history: History;
  /** The server's Zab state while it is the leader, or else null. It may stay null if Zab is not simulated. */
  leader: LeaderState | null;
  learner: LearnerState | null;
  /**
   * The election epoch (logicalclock) that this server starts with. The scenario sets it, and a crash resets it to 0.
   */
  startClock: number;
  paused: boolean;
  /** Notifications that arrived while the server was paused. */
  inbox: Notification[];
  /** The synchronization step at which the scenario crashes this server, or null if there is none. */
  failsAt: SyncMilestone | null;
  /**
   * The last zxid on the server's disk, set just before a crash in the middle of synchronization. The crash writes it
   * to the trace and resets it to null.
   */
  zxidAfterCrash: bigint | null;
  /**
   * The virtual time in ms at which the server stops waiting for an election notification, or Infinity if it is not
   * waiting.
   */
  pollUntil: number;
  /**
   * The server's final vote in its last election, and the electionEpoch of that election. Both keep their values when
   * the leader later starts a new epoch.
   */
  decided: { readonly vote: Vote; readonly electionEpoch: number } | null;
}

export function newNode(
  index: number,
  server: Server,
  history: History,
  verifier: QuorumVerifier,
  timing: Timing,
): Node {
  const self: ServerConfig = {
    sid: server.sid,
    verifier,
    canVote: server.role === "participant",
    minNotificationInterval: timing.minNotificationInterval,
    maxNotificationInterval: timing.maxNotificationInterval,
    finalizeWait: timing.finalizeWait,
  };
  return {
    index,
    sid: server.sid,
    self,
    members: undefined,
    electionState: null,
    history,
    leader: null,
    learner: null,
    startClock: server.electionEpoch,
    paused: false,
    inbox: [],
    failsAt: null,
    zxidAfterCrash: null,
    pollUntil: Number.POSITIVE_INFINITY,
    decided: null,
  };
}

export function electionOf(node: Node): ElectionState {
  if (!node.electionState) throw new Error(`server ${node.sid} is down`);
  return node.electionState;
}

/** Whether `node` sends its votes to `other`, and counts the votes of `other`. */
export function listsAsVoter(node: Node, other: Node): boolean {
  return node.self.verifier.indexOf(other.sid) !== undefined;
}

export function startProcess(node: Node): ElectionState {
  node.electionState = newServer(node.self, node.startClock);
  return node.electionState;
}

export function killProcess(node: Node): void {
  node.electionState = null;
  node.startClock = 0;
  node.paused = false;
  node.inbox = [];
  node.zxidAfterCrash = null;
  node.pollUntil = Number.POSITIVE_INFINITY;
}

/** Returns a server's current vote while it is LOOKING, or else the final vote of its last election. */
export function reportedVote(node: Node): { vote: Vote; electionEpoch: number } {
  if (node.electionState?.peerState === "LOOKING")
    return { vote: node.electionState.proposal, electionEpoch: node.electionState.logicalClock };
  if (node.decided) return node.decided;
  const vote = node.self.canVote
    ? { leader: null, zxid: node.history.zxid, peerEpoch: node.history.currentEpoch }
    : noVote;
  return { vote, electionEpoch: node.startClock };
}
