import type { LogRecord } from "../../logs/records.ts";
import type { PeerState, ServerState, TraceEvent, Vote } from "../../trace/format/events.ts";
import type { QuorumVerifier } from "../election/quorum.ts";
import type { ServerConfig } from "../election/server-state.ts";
import { sameVote } from "../election/vote.ts";

/** Shared by the replicas of all servers. */
export interface ReplayContext {
  verifier: QuorumVerifier;
  /**
   * Follows the server's own configuration, if that is known. Otherwise a server that is missing from the member list is
   * assumed to be a voter in its own.
   */
  electorateOf(sid: number): Pick<ServerConfig, "verifier" | "canVote">;
  readonly timing: ElectionTimeouts;
  /** The state of every server according to the trace so far. */
  readonly states: Map<number, ServerState>;
  readonly casts: CastVoteRegistry;
  /** The epoch that each leader has established, by the leader's sid. */
  readonly established: Map<number, number>;
  decided(ballot: Ballot, t: number, record: LogRecord): void;
  /** Called when a server follows `leader` although its `supporters` are no quorum. */
  followedEarly(leader: number, supporters: readonly number[], t: number, record: LogRecord): void;
  /** The leader at time `ms` or shortly afterwards, ignoring server `sid`. */
  leaderBesides(sid: number, ms: number): number | undefined;
  /** Called when a server becomes the leader through a reconfiguration, without an election. */
  handedOver(sid: number, t: number, record: LogRecord): void;
  emit(event: TraceEvent, record: LogRecord): void;
  diverge(divergence: Divergence): void;
}

/** Timeouts in ms, named as in FastLeaderElection. */
export interface ElectionTimeouts {
  readonly minNotificationInterval: number;
  readonly maxNotificationInterval: number;
  readonly finalizeWait: number;
}

export interface Ballot {
  readonly vote: Vote;
  readonly electionEpoch: number;
}

const maxKept = 64;

/** `t` is when the vote was first cast, in ms since 1970. */
interface Cast extends Ballot {
  readonly round: number;
  readonly t: number;
}

/** The most recent votes of each server. */
class Ballots {
  readonly bySid = new Map<number, Cast[]>();
  /** If true, votes for the same leader in one election are equal. The peerEpoch may change after the election. */
  readonly #isByLeader: boolean;

  constructor(isByLeader: boolean) {
    this.#isByLeader = isByLeader;
  }

  put(sid: number, ballot: Ballot, round: number, t: number): void {
    const casts = this.bySid.get(sid) ?? [];
    this.bySid.set(sid, casts);
    if (casts.length >= maxKept) casts.splice(0, maxKept / 2);
    const at = this.#indexIn(casts, ballot);
    const known = at < 0 ? undefined : casts.splice(at, 1)[0];
    // A resent vote keeps the time of the first send, from which on others may have received it.
    casts.push(known?.round === round ? known : { vote: ballot.vote, electionEpoch: ballot.electionEpoch, round, t });
  }

  get(sid: number, ballot: Ballot): Cast | undefined {
    const casts = this.bySid.get(sid);
    const at = casts ? this.#indexIn(casts, ballot) : -1;
    return at < 0 ? undefined : casts?.[at];
  }

  #indexIn(casts: readonly Cast[], { vote, electionEpoch }: Ballot): number {
    for (let at = casts.length - 1; at >= 0; at--) {
      const cast = casts[at] as Cast;
      if (cast.electionEpoch !== electionEpoch || cast.vote.leader !== vote.leader) continue;
      if (this.#isByLeader || sameVote(cast.vote, vote)) return at;
    }
    return -1;
  }
}

/**
 * Records when each server cast each vote, and in which round of voting. These rounds are zk-elect's own numbering
 * within one election. They are unrelated to `n.round` in ZooKeeper's logs, which is the electionEpoch.
 */
export class CastVoteRegistry {
  readonly #cast = new Ballots(false);
  readonly #decided = new Ballots(true);

  cast(sid: number, ballot: Ballot, round: number, t: number): void {
    this.#cast.put(sid, ballot, round, t);
  }

  decide(sid: number, ballot: Ballot, round: number, t: number): void {
    this.#decided.put(sid, ballot, round, t);
  }

  /** Returns when server `from` first cast this vote, or undefined if its log does not show the vote. */
  timeOf(from: number, ballot: Ballot, state: PeerState): number | undefined {
    return (state === "LOOKING" ? this.#cast : this.#decided).get(from, ballot)?.t;
  }

  hasCast(sid: number, ballot: Ballot): boolean {
    return this.#cast.get(sid, ballot) !== undefined;
  }

  hasDecided(sid: number, ballot: Ballot): boolean {
    return this.#decided.get(sid, ballot) !== undefined;
  }

  hasDecidedOn(sid: number, leader: number | null): boolean {
    return this.#decided.bySid.get(sid)?.some(({ vote }) => vote.leader === leader) === true;
  }

  /** If the logs do not show the vote, returns the earliest possible round. */
  roundOf(from: number, ballot: Ballot): number {
    return this.#cast.get(from, ballot)?.round ?? this.#earliestPossibleRound(from, ballot);
  }

  roundOfDecision(from: number, ballot: Ballot): number {
    return this.#decided.get(from, ballot)?.round ?? this.#earliestPossibleRound(from, ballot);
  }

  #earliestPossibleRound(from: number, ballot: Ballot): number {
    if (ballot.vote.leader === from) return 1;
    const known = [...this.#cast.bySid.keys()].flatMap((sid) => this.#cast.get(sid, ballot)?.round ?? []);
    return known.length === 0 ? 2 : Math.min(...known) + 1;
  }
}

/** A server's vote or decision, either as its log shows it or as the election algorithm predicts it. */
export type Act =
  | { readonly kind: "vote"; readonly vote: Vote; readonly electionEpoch: number }
  | { readonly kind: "decide"; readonly state: PeerState; readonly leader: number | null }
  | { readonly kind: "none" };

/** A point where a server's log disagrees with the election algorithm. */
export interface Divergence {
  readonly sid: number;
  readonly record: LogRecord;
  readonly expected: Act;
  readonly found: Act;
  /**
   * True if this proves no error: the log lacks the election's votes, or a reconfiguration made the members uncertain.
   */
  readonly unknown: boolean;
}
