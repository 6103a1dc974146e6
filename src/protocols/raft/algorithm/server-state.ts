import type { ActorState } from "../../../simulation/protocol-runner/protocol.ts";
import type { Log } from "./log.ts";

export interface RaftOptions {
  /** In ms, inclusive. Each timeout is chosen at random from this range. */
  readonly electionTimeout: readonly [min: number, max: number];
  /** The interval in ms. */
  readonly heartbeat: number;
  readonly preVote: boolean;
}

/** Before the first scenario step. */
export interface Disk {
  readonly term: number;
  readonly log: Log;
}

export interface Config {
  readonly options: RaftOptions;
  readonly voters: readonly number[];
  /** They receive entries, but never vote or lead. etcd calls them learners, and a scenario calls them observers. */
  readonly learners: readonly number[];
  readonly majority: number;
  readonly disks: ReadonlyMap<number, Disk>;
}

/** matchIndex and nextIndex in figure 2 of the paper. */
export interface Progress {
  readonly match: number;
  readonly next: number;
  /** True while the leader searches for the last entry that this follower shares with it, one request at a time. */
  readonly probing: boolean;
}

/** The leader's entries after `index` go only to the servers in `reach`, until the next scenario step. */
export interface HeldEntries {
  readonly index: number;
  readonly reach: readonly number[];
}

export type Role = "down" | "follower" | "pre-candidate" | "candidate" | "leader";

/** Term, vote and log are stored on disk (persistent state in figure 2 of the paper). */
export interface Server {
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly log: Log;

  readonly sid: number;
  readonly config: Config;
  readonly role: Role;
  /** The leader of the current term, if this server knows it. */
  readonly leader: number | null;
  readonly commitIndex: number;
  /** Whether the server heard from its leader within the minimum election timeout. Used for pre-vote. */
  readonly leaderAlive: boolean;
  /** Includes the server's own vote. */
  readonly votes: readonly number[];
  readonly answered: readonly number[];
  /** The elections that this server has started in the current scenario step. */
  readonly electionCount: number;
  /** The elections in a row in which no majority replied. */
  readonly unanswered: number;
  readonly progress: ReadonlyMap<number, Progress>;
  readonly heldEntries: HeldEntries | null;
}

const maxElectionsPerStep = 10;
const maxUnanswered = 2;

/** A step does not wait for a server that is stuck in repeated elections, because it might then never end. */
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

/** Term, vote and log survive, but the commit index does not (figure 2 of the paper). */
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
