import { sameVote } from "../../core/election/vote.ts";
import type { PeerState, Vote } from "../../core/trace/format/events.ts";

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
    const known = at === undefined ? undefined : casts.splice(at, 1)[0];
    // A resent vote keeps the time of the first send, from which on others may have received it.
    casts.push(known?.round === round ? known : { vote: ballot.vote, electionEpoch: ballot.electionEpoch, round, t });
  }

  get(sid: number, ballot: Ballot): Cast | undefined {
    const casts = this.bySid.get(sid);
    const at = casts && this.#indexIn(casts, ballot);
    return at === undefined ? undefined : casts?.[at];
  }

  #indexIn(casts: readonly Cast[], { vote, electionEpoch }: Ballot): number | undefined {
    for (let at = casts.length - 1; at >= 0; at--) {
      const cast = casts[at] as Cast;
      if (cast.electionEpoch !== electionEpoch || cast.vote.leader !== vote.leader) continue;
      if (this.#isByLeader || sameVote(cast.vote, vote)) return at;
    }
    return undefined;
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
