import type { ActorState, Address, Effect } from "../protocol-runner/protocol.ts";
import type { RaftEvent } from "./events.ts";
import type { Log } from "./log.ts";

interface Common {
  /** The sender's currentTerm. In a PreVote, it is the term that the sender would start. */
  readonly term: number;
  /** Set to or from a candidate that is stuck in repeated elections. A step does not wait for such messages. */
  readonly vain?: true;
}

/** RequestVote (figure 2 of the paper), or a PreVote, which is only a trial (Ongaro's thesis §9.6). */
export interface VoteRequest extends Common {
  readonly kind: "RequestVote" | "PreVote";
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

export interface VoteResult extends Common {
  readonly kind: "RequestVoteResult" | "PreVoteResult";
  /** The term of the request. */
  readonly asked: number;
  readonly voteGranted: boolean;
}

/** Figure 2 of the paper. Without entries, it is a heartbeat. */
export interface AppendEntries extends Common {
  readonly kind: "AppendEntries";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: Log;
  readonly leaderCommit: number;
}

export interface AppendEntriesResult extends Common {
  readonly kind: "AppendEntriesResult";
  readonly success: boolean;
  /** On success, how far the follower's log matches the leader's. On failure, the prevLogIndex of the request. */
  readonly index: number;
  /** Where the leader should resend from. To save round trips, it skips back over a whole term (end of §5.3). */
  readonly retry?: number;
}

export type RaftMessage = VoteRequest | VoteResult | AppendEntries | AppendEntriesResult;

export interface RaftOptions {
  /** In ms, inclusive. Each timeout is chosen at random from this range. */
  readonly electionTimeout: readonly [min: number, max: number];
  /** The interval in ms. */
  readonly heartbeat: number;
  readonly preVote: boolean;
  /** etcd-io/raft's CheckQuorum, together with its way of keeping time. */
  readonly checkQuorum: boolean;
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
interface HeldEntries {
  readonly index: number;
  readonly reach: readonly number[];
}

type Role = "down" | "follower" | "pre-candidate" | "candidate" | "leader";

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
  /** Whether the server heard from its leader within the minimum election timeout. See `keepsLease`. */
  readonly leaderAlive: boolean;
  /** Includes the server's own vote. */
  readonly votes: readonly number[];
  /** The voters that answered a candidate in this election, or a leader since it last checked its quorum. */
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
function isRetryingWithoutProgress({ electionCount, unanswered }: Server): boolean {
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

/** Only pre-vote and check quorum need to know whether the leader is alive. */
export function keepsLease({ preVote, checkQuorum }: RaftOptions): boolean {
  return preVote || checkQuorum;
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

type StateReason = Extract<RaftEvent, { type: "state" }>["reason"];

export class EffectCollector {
  server: Server;
  readonly effects: Effect<RaftMessage, RaftEvent>[] = [];
  /** Whether the input comes from a stuck candidate. A step does not wait for the replies, which may never stop. */
  #redundant: boolean;

  constructor(server: Server, redundant: boolean) {
    this.server = server;
    this.#redundant = redundant;
  }

  set(change: Partial<Server>): void {
    this.server = { ...this.server, ...change };
  }

  /** A pre-candidate and a candidate are both LOOKING, so a change between them emits no event. */
  become(role: Role, reason: StateReason, change: Partial<Server> = {}): void {
    const from = stateOf(this.server);
    this.set({ ...change, role });
    const to = stateOf(this.server);
    if (from === to) return;
    const { sid, currentTerm: term } = this.server;
    if (from === "LEADING" || to === "LEADING") this.#redundant = false;
    this.emitEvent({ type: "state", sid, from, to, reason, term });
  }

  emitEvent(event: RaftEvent): void {
    this.effects.push({ kind: "event", event, ...(this.redundant && { redundant: true }) });
  }

  send(to: Address, message: RaftMessage): void {
    if (this.redundant) this.effects.push({ kind: "send", to, message: { ...message, vain: true }, redundant: true });
    else this.effects.push({ kind: "send", to, message });
  }

  sendHeartbeat(to: Address, message: RaftMessage): void {
    this.effects.push({ kind: "send", to, message, heartbeat: true });
  }

  get redundant(): boolean {
    return this.#redundant || isRetryingWithoutProgress(this.server);
  }

  /** With a new random timeout (§5.2). */
  resetElectionTimer(): void {
    if (isVoter(this.server)) this.setTimer("election", this.server.config.options.electionTimeout);
  }

  setTimer(name: TimerName, ms: number | readonly [number, number]): void {
    // etcd counts ticks, and a paused process misses them.
    const stopsInPause = this.server.config.options.checkQuorum;
    this.effects.push(stopsInPause ? { kind: "timer", name, ms, stopsInPause } : { kind: "timer", name, ms });
  }

  cancel(name: TimerName): void {
    this.effects.push({ kind: "cancel", name });
  }
}

type TimerName = "election" | "heartbeat" | "lease" | "answers" | "quorum";

/** A server that sees a higher term adopts it and becomes a follower (§5.1). */
export function learnTerm(
  collector: EffectCollector,
  from: number,
  { term, kind }: { term: number; kind: string },
): void {
  const { sid, currentTerm: was } = collector.server;
  if (term <= was) return;
  collector.set({ currentTerm: term, votedFor: null });
  collector.emitEvent({ type: "term", sid, term, was, from, by: kind });
  stepDown(collector, "higher-term");
  // The paper restarts the timeout only for a vote that is granted. etcd does so for every new term (raft.reset).
  if (collector.server.config.options.checkQuorum) collector.resetElectionTimer();
}

export function stepDown(collector: EffectCollector, reason: "higher-term" | "leader" | "no-quorum"): void {
  const led = collector.server.role === "leader";
  collector.become("follower", reason, {
    leader: null,
    leaderAlive: false,
    votes: [],
    answered: [],
    progress: new Map(),
    heldEntries: null,
  });
  if (!led) return;
  collector.cancel("heartbeat");
  collector.resetElectionTimer();
}

export function withSid(sids: readonly number[], sid: number): readonly number[] {
  return sids.includes(sid) ? sids : [...sids, sid];
}
