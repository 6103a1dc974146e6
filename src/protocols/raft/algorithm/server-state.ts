import type { ActorState } from "../../../simulation/protocol-runner/protocol.ts";
import type { Log } from "./log.ts";

/** Raft's scenario options, with the defaults filled in. */
export interface RaftOptions {
  /** The inclusive range, in ms, from which each election timeout is chosen at random. */
  readonly electionTimeout: readonly [min: number, max: number];
  /** The interval between a leader's heartbeats, in ms. */
  readonly heartbeat: number;
  readonly preVote: boolean;
}

/** The contents of a Raft server's disk before the first scenario step. */
export interface Disk {
  readonly term: number;
  readonly log: Log;
}

/** The cluster configuration, shared by all servers. */
export interface Config {
  readonly options: RaftOptions;
  readonly voters: readonly number[];
  /**
   * The ids of the non-voting servers, which receive log entries but never lead. etcd calls them learners, and a
   * scenario calls them observers.
   */
  readonly learners: readonly number[];
  /** Number of votes needed to win an election. */
  readonly majority: number;
  readonly disks: ReadonlyMap<number, Disk>;
}

/** A leader's knowledge of another server's log (nextIndex and matchIndex in figure 2 of the Raft paper). */
export interface Progress {
  readonly match: number;
  readonly next: number;
  /** True while the leader searches for the last entry that this follower shares with it, one request at a time. */
  readonly probing: boolean;
}

/**
 * Describes a simulated replication delay in Raft. The leader sends its newest log entries to some followers only. The
 * other followers get them in the next scenario step.
 */
export interface HeldEntries {
  /**
   * Index of the last Raft log entry before a simulated replication delay began. The leader withholds later entries
   * from some followers.
   */
  readonly index: number;
  readonly reach: readonly number[];
}

export type Role = "down" | "follower" | "pre-candidate" | "candidate" | "leader";

/**
 * The state of a Raft server. Its term, vote and log are stored on disk (persistent state in figure 2 of the Raft
 * paper).
 */
export interface Server {
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly log: Log;

  readonly sid: number;
  readonly config: Config;
  readonly role: Role;
  /** The leader of the current term, or null if this server knows none. */
  readonly leader: number | null;
  readonly commitIndex: number;
  /** Whether the server heard from its leader within the minimum election timeout. Used for pre-vote. */
  readonly leaderAlive: boolean;
  /** The servers that voted for this Raft candidate, including itself. */
  readonly votes: readonly number[];
  readonly answered: readonly number[];
  /** Number of elections that this Raft server has started in the current scenario step. */
  readonly electionCount: number;
  /** Number of elections in a row in which too few voters replied to this Raft server. */
  readonly unanswered: number;
  readonly progress: ReadonlyMap<number, Progress>;
  readonly heldEntries: HeldEntries | null;
}

/** A Raft server counts as stuck if it starts more elections than this in one scenario step. */
const maxElectionsPerStep = 10;
/**
 * Limit on consecutive Raft elections in which a candidate hears from no majority. Above this limit, the candidate
 * counts as stuck.
 */
const maxUnanswered = 2;

/**
 * Whether the server is stuck, starting one election after another. The simulation does not wait for a stuck server,
 * because the scenario step might then never end.
 */
export function isRetryingWithoutProgress({ electionCount, unanswered }: Server): boolean {
  return electionCount > maxElectionsPerStep || unanswered > maxUnanswered;
}

export function createDownServer(sid: number, config: Config, { term, log }: Disk): Server {
  return {
    currentTerm: term,
    votedFor: null,
    log,
    sid,
    config,
    role: "down",
    leader: null,
    commitIndex: 0,
    leaderAlive: false,
    votes: [],
    answered: [],
    electionCount: 0,
    unanswered: 0,
    progress: new Map(),
    heldEntries: null,
  };
}

/**
 * Returns a server's state after a crash. Its term, vote and log survive, but its commit index does not (figure 2 of
 * the Raft paper).
 */
export function crash(server: Server): Server {
  const { sid, config, currentTerm, votedFor, log } = server;
  return { ...createDownServer(sid, config, { term: currentTerm, log }), votedFor };
}

export function isVoter({ sid, config }: Server): boolean {
  return config.voters.includes(sid);
}

export function stateOf(server: Server): ActorState {
  switch (server.role) {
    case "down":
      return "DOWN";
    case "follower":
      return isVoter(server) ? "FOLLOWING" : "OBSERVING";
    case "pre-candidate":
    case "candidate":
      return "LOOKING";
    case "leader":
      return "LEADING";
  }
}
