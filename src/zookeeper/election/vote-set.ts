import type { Notification } from "./notification.ts";
import { type QuorumVerifier, type Support, sumSupport } from "./quorum.ts";
import { sameVote, type Vote } from "./vote.ts";

/**
 * The fields that must match for the votes of two decided servers to count as the same (Vote.equals).
 * `all`: leader, zxid, peerEpoch and electionEpoch. `peerEpoch`: leader and peerEpoch. `leader`: only the leader.
 * Votes of LOOKING servers must always match in all four fields.
 */
export type VoteEquality = "all" | "peerEpoch" | "leader";

/**
 * The total weight of the voters that cast one vote in one election. Voters that are still LOOKING and voters that have
 * decided are summed separately, because ZooKeeper compares fewer fields of a decided vote.
 */
interface Count {
  readonly vote: Vote;
  readonly electionEpoch: number;
  readonly looking: Support;
  readonly decided: Support;
  /**
   * The next tally in a linked list. All tallies in the list are for the same leader, but differ in zxid or in an
   * epoch.
   */
  readonly next: Count | undefined;
}

/**
 * A block of storage for up to 32 voters. Each voter has two slots: the last notification from that voter, and the
 * tallies of the votes for that voter.
 */
type Chunk = readonly (Notification | Count | undefined)[];

const chunkBits = 5;
const votersPerChunk = 1 << chunkBits;

/**
 * The last notification from each voter (recvset and outofelection in lookForLeader). The support for each vote is
 * updated incrementally, so a tally never iterates over the votes.
 *
 * Immutable. An update copies only the affected chunks of voters, so it stays cheap even with a thousand voters.
 */
export class VoteSet {
  readonly #verifier: QuorumVerifier;
  readonly #chunks: readonly Chunk[];

  private constructor(verifier: QuorumVerifier, chunks: readonly Chunk[]) {
    this.#verifier = verifier;
    this.#chunks = chunks;
  }

  static empty(verifier: QuorumVerifier): VoteSet {
    let empty = empties.get(verifier);
    if (!empty) {
      const voters = verifier.voters.length;
      const chunk: Chunk = new Array(2 * Math.min(voters, votersPerChunk)).fill(undefined);
      empty = new VoteSet(verifier, new Array(Math.ceil(voters / votersPerChunk)).fill(chunk));
      empties.set(verifier, empty);
    }
    return empty;
  }

  /** Returns the last notification from the voter with this index. */
  get(voter: number): Notification | undefined {
    return this.#chunks[voter >> chunkBits]?.[cell(voter)] as Notification | undefined;
  }

  #countsOf(leader: number): Count | undefined {
    return this.#chunks[leader >> chunkBits]?.[cell(leader) + 1] as Count | undefined;
  }

  /**
   * Returns a set in which this notification replaces the voter's previous one, or this set if nothing changes.
   *
   * @param voter the sender's voter index
   * @param leader the voter index of the proposed leader
   */
  put(voter: number, leader: number, notification: Notification): VoteSet {
    const old = this.get(voter);
    if (old && sameBallot(old, notification)) return this;
    const chunks = this.#chunks.slice();
    const next = new VoteSet(this.#verifier, chunks);
    this.#writableChunk(chunks, voter)[cell(voter)] = notification;
    if (old) {
      const before = this.#verifier.indexOf(old.vote.leader ?? -1) ?? 0;
      this.#writableChunk(chunks, before)[cell(before) + 1] = this.#updateCount(next.#countsOf(before), voter, old, -1);
    }
    this.#writableChunk(chunks, leader)[cell(leader) + 1] = this.#updateCount(
      next.#countsOf(leader),
      voter,
      notification,
      1,
    );
    return next;
  }

  /**
   * Returns a writable version of the chunk that holds this voter. A chunk still shared with this set is copied first.
   */
  #writableChunk(chunks: Chunk[], voter: number): (Notification | Count | undefined)[] {
    const at = voter >> chunkBits;
    const chunk = chunks[at] ?? [];
    if (chunk !== this.#chunks[at]) return chunk as (Notification | Count | undefined)[];
    const copy = chunk.slice();
    chunks[at] = copy;
    return copy;
  }

  /**
   * Returns the list of tallies for one proposed leader, with this voter's vote added (sign 1) or removed (sign -1).
   */
  #updateCount(count: Count | undefined, voter: number, ballot: Notification, sign: 1 | -1): Count {
    const { vote, electionEpoch, state } = ballot;
    if (count && !isFor(count, vote, electionEpoch)) {
      return { ...count, next: this.#updateCount(count.next, voter, ballot, sign) };
    }
    const none = this.#verifier.none;
    const looking = count ? count.looking : none;
    const decided = count ? count.decided : none;
    const next = count?.next;
    return state === "LOOKING"
      ? { vote, electionEpoch, looking: this.#verifier.add(looking, voter, sign), decided, next }
      : { vote, electionEpoch, looking, decided: this.#verifier.add(decided, voter, sign), next };
  }

  /**
   * Returns the total weight of the voters that cast exactly this vote: the same leader, zxid, peerEpoch and
   * electionEpoch (Vote.equals).
   */
  supportOfProposal(leader: number, vote: Vote, electionEpoch: number): Support {
    for (let count = this.#countsOf(leader); count; count = count.next) {
      if (isFor(count, vote, electionEpoch)) return sumSupport(count.looking, count.decided);
    }
    return this.#verifier.none;
  }

  /**
   * Returns the total weight of the voters that agree with a vote reported by a FOLLOWING or LEADING server. `equality`
   * says which fields must match for voters that have decided.
   */
  supportOfReport(leader: number, vote: Vote, electionEpoch: number, equality: VoteEquality): Support {
    let support = this.#verifier.none;
    for (let count = this.#countsOf(leader); count; count = count.next) {
      const same = isFor(count, vote, electionEpoch);
      if (same || reportsMatch(count.vote, vote, equality)) support = sumSupport(support, count.decided);
      if (same) support = sumSupport(support, count.looking);
    }
    return support;
  }

  /** Returns the sorted sids of the voters whose last notification supports this vote. Iterates over all voters. */
  supporters(vote: Vote, electionEpoch: number, equality: VoteEquality): number[] {
    const sids: number[] = [];
    for (let voter = 0; voter < this.#verifier.voters.length; voter++) {
      const ballot = this.get(voter);
      if (!ballot) continue;
      const same = ballot.electionEpoch === electionEpoch && sameVote(ballot.vote, vote);
      if (same || (ballot.state !== "LOOKING" && reportsMatch(ballot.vote, vote, equality))) sids.push(ballot.from);
    }
    return sids;
  }
}

/** One cached empty vote set per ensemble. Vote sets are immutable, so all servers can share it. */
const empties = new WeakMap<QuorumVerifier, VoteSet>();

function cell(voter: number): number {
  return 2 * (voter & (votersPerChunk - 1));
}

function isFor(count: Count, vote: Vote, electionEpoch: number): boolean {
  return count.electionEpoch === electionEpoch && sameVote(count.vote, vote);
}

/** Checks whether two different votes from decided servers still count together under `equality`. */
function reportsMatch(a: Vote, b: Vote, equality: VoteEquality): boolean {
  if (equality === "all" || a.leader !== b.leader) return false;
  return equality === "leader" || a.peerEpoch === b.peerEpoch;
}

function sameBallot(a: Notification, b: Notification): boolean {
  return a === b || (a.state === b.state && a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote));
}
