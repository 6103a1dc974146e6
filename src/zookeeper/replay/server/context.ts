import type { LogRecord } from "../../../logs/model/record.ts";
import type { PeerState, ServerState, TraceEvent, Vote } from "../../../trace/format/events.ts";
import type { QuorumVerifier } from "../../election/quorum.ts";
import type { ServerConfig } from "../../election/server-state.ts";
import { sameVote } from "../../election/vote.ts";
import type { Divergence } from "./divergence.ts";

/** What the processes that are replayed have in common. */
export interface ReplayContext {
  /** Of those who are members now. */
  verifier: QuorumVerifier;
  /** Whose votes a server counts, and whether it has one: who is no member yet, or no more, takes itself for one. */
  electorateOf(sid: number): Pick<ServerConfig, "verifier" | "votes">;
  readonly timing: ElectionTimeouts;
  /** State of every server, as the trace has it so far. */
  readonly states: Map<number, ServerState>;
  readonly casts: CastVoteRegistry;
  /** By leader: the epoch that it has established. */
  readonly established: Map<number, number>;
  /** A server has decided. */
  decided(ballot: Ballot, t: number, record: LogRecord): void;
  /**
   * Who leads, other than that server; undefined where nobody does.
   *
   * @param ms when it is asked: who says a moment later that it leads was elected then, too
   */
  leaderBesides(sid: number, ms: number): number | undefined;
  /** A server leads to whom the leadership was handed without an election. */
  handedOver(sid: number, t: number, record: LogRecord): void;
  emit(event: TraceEvent, record: LogRecord): void;
  diverge(divergence: Divergence): void;
}

/** Waits in ms, as FastLeaderElection names them. */
export interface ElectionTimeouts {
  readonly minNotificationInterval: number;
  readonly maxNotificationInterval: number;
  readonly finalizeWait: number;
}

/** A ballot: what a notification carries beside its sender's state. */
export interface Ballot {
  readonly vote: Vote;
  readonly electionEpoch: number;
}

const maxKept = 64;

/** In which round of its election a vote was cast, and when first, in ms since 1970. */
interface Cast extends Ballot {
  readonly round: number;
  readonly t: number;
}

/** The last ballots of each server. */
class Ballots {
  /** By sid, the newest last. */
  readonly bySid = new Map<number, Cast[]>();
  /** Whether two are the same where they are for the same leader: a decided vote has its peerEpoch raised. */
  readonly #isByLeader: boolean;

  constructor(isByLeader: boolean) {
    this.#isByLeader = isByLeader;
  }

  put(sid: number, ballot: Ballot, round: number, t: number): void {
    const casts = this.bySid.get(sid) ?? [];
    this.bySid.set(sid, casts);
    if (casts.length >= maxKept) casts.splice(0, maxKept / 2);
    const at = this.#placeIn(casts, ballot);
    const known = at < 0 ? undefined : casts.splice(at, 1)[0];
    // One that is sent again could have been heard the first time.
    casts.push(known?.round === round ? known : { vote: ballot.vote, electionEpoch: ballot.electionEpoch, round, t });
  }

  get(sid: number, ballot: Ballot): Cast | undefined {
    const casts = this.bySid.get(sid);
    const at = casts ? this.#placeIn(casts, ballot) : -1;
    return at < 0 ? undefined : casts?.[at];
  }

  #placeIn(casts: readonly Cast[], { vote, electionEpoch }: Ballot): number {
    for (let at = casts.length - 1; at >= 0; at--) {
      const cast = casts[at] as Cast;
      if (cast.electionEpoch !== electionEpoch || cast.vote.leader !== vote.leader) continue;
      if (this.#isByLeader || sameVote(cast.vote, vote)) return at;
    }
    return -1;
  }
}

/** Which votes were cast by whom, when, and in which round of their election: the wire does not carry it. */
export class CastVoteRegistry {
  readonly #cast = new Ballots(false);
  readonly #decided = new Ballots(true);

  cast(sid: number, ballot: Ballot, round: number, t: number): void {
    this.#cast.put(sid, ballot, round, t);
  }

  decide(sid: number, ballot: Ballot, round: number, t: number): void {
    this.#decided.put(sid, ballot, round, t);
  }

  /** Before when nobody can have heard that ballot from `from`; undefined where its log does not show it. */
  timeOf(from: number, ballot: Ballot, state: PeerState): number | undefined {
    return (state === "LOOKING" ? this.#cast : this.#decided).get(from, ballot)?.t;
  }

  hasCast(sid: number, ballot: Ballot): boolean {
    return this.#cast.get(sid, ballot) !== undefined;
  }

  /** Whether it decided on that leader in that election. */
  hasDecided(sid: number, ballot: Ballot): boolean {
    return this.#decided.get(sid, ballot) !== undefined;
  }

  /** Whether it decided on that leader in any election. */
  hasDecidedOn(sid: number, leader: number | null): boolean {
    return this.#decided.bySid.get(sid)?.some(({ vote }) => vote.leader === leader) === true;
  }

  /** Causal depth of a vote that `from` has cast; where its log does not show it, the least that it can be. */
  roundOf(from: number, ballot: Ballot): number {
    return this.#cast.get(from, ballot)?.round ?? this.#leastRound(from, ballot);
  }

  /** The same of a vote that it has decided on, whose peerEpoch has been raised since. */
  roundOfDecision(from: number, ballot: Ballot): number {
    return this.#decided.get(from, ballot)?.round ?? this.#leastRound(from, ballot);
  }

  #leastRound(from: number, ballot: Ballot): number {
    if (ballot.vote.leader === from) return 1;
    const known = [...this.#cast.bySid.keys()].flatMap((sid) => this.#cast.get(sid, ballot)?.round ?? []);
    return known.length === 0 ? 2 : Math.min(...known) + 1;
  }
}
