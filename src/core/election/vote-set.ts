import { isNoSupport, type QuorumVerifier, type Support, sumSupport } from "./quorum.ts";
import type { Notification } from "./vote.ts";
import { sameVote, type Vote } from "./vote.ts";

/**
 * Which fields must be equal for two votes to match (Vote.equals):
 * - `all`: leader, zxid, peerEpoch and electionEpoch
 * - `peerEpoch`: leader and peerEpoch
 * - `leader`: only the leader
 *
 * The vote of a LOOKING server is always compared by `all`.
 */
export type VoteEquality = "all" | "peerEpoch" | "leader";

/**
 * The combined weight of all voters that cast the same vote. `looking` sums the voters that are still LOOKING, and
 * `decided` sums those that have chosen a leader.
 */
interface VoteTotal {
  readonly vote: Vote;
  readonly electionEpoch: number;
  readonly looking: Support;
  readonly decided: Support;
  /** Votes for the same candidate are counted separately if they differ in zxid or epoch. */
  readonly next: VoteTotal | undefined;
}

/**
 * An array with the data of up to 32 voters, in two slots each. The first slot holds the voter's last notification. The
 * second counts the votes that name this voter as leader.
 */
type Chunk = readonly (Notification | VoteTotal | undefined)[];

const chunkBits = 5;
const votersPerChunk = 1 << chunkBits;

/**
 * An immutable set of each voter's last notification, like `recvset` and `outofelection` in ZooKeeper's lookForLeader.
 *
 * Two things keep it fast with a thousand voters. The vote count of each candidate is updated on every change, so
 * nothing is recounted. And the voters are stored in arrays of 32, so an update copies only the arrays that it changes.
 */
export class VoteSet {
  readonly #verifier: QuorumVerifier;
  readonly #chunks: readonly Chunk[];

  private constructor(verifier: QuorumVerifier, chunks: readonly Chunk[]) {
    this.#verifier = verifier;
    this.#chunks = chunks;
  }

  static empty(verifier: QuorumVerifier): VoteSet {
    let empty = emptySets.get(verifier);
    if (!empty) {
      const voters = verifier.voters.length;
      const chunk: Chunk = new Array(2 * Math.min(voters, votersPerChunk)).fill(undefined);
      empty = new VoteSet(verifier, new Array(Math.ceil(voters / votersPerChunk)).fill(chunk));
      emptySets.set(verifier, empty);
    }
    return empty;
  }

  /** Returns the last notification from the voter with this index. */
  get(voterIndex: number): Notification | undefined {
    return this.#chunks[voterIndex >> chunkBits]?.[slotOf(voterIndex)] as Notification | undefined;
  }

  #countsOf(leaderIndex: number): VoteTotal | undefined {
    return this.#chunks[leaderIndex >> chunkBits]?.[slotOf(leaderIndex) + 1] as VoteTotal | undefined;
  }

  /**
   * Returns a copy of this set with the sender's notification replaced. Returns this set if nothing changes.
   *
   * @param voterIndex the sender's index in the list of voters
   * @param leaderIndex the proposed leader's index in that list
   */
  put(voterIndex: number, leaderIndex: number, notification: Notification): VoteSet {
    const old = this.get(voterIndex);
    if (old && sameBallot(old, notification)) return this;
    const chunks = this.#chunks.slice();
    const next = new VoteSet(this.#verifier, chunks);
    this.#writableChunk(chunks, voterIndex)[slotOf(voterIndex)] = notification;
    if (old) {
      const oldLeaderIndex = this.#verifier.indexOf(old.vote.leader);
      if (oldLeaderIndex === undefined) throw new Error(`the stored vote of server ${old.from} names no voter`);
      this.#writableChunk(chunks, oldLeaderIndex)[slotOf(oldLeaderIndex) + 1] = this.#updateCount(
        next.#countsOf(oldLeaderIndex),
        voterIndex,
        old,
        -1,
      );
    }
    this.#writableChunk(chunks, leaderIndex)[slotOf(leaderIndex) + 1] = this.#updateCount(
      next.#countsOf(leaderIndex),
      voterIndex,
      notification,
      1,
    );
    return next;
  }

  /** Copy-on-write: the voter's chunk is copied if it is still shared with the old set. */
  #writableChunk(chunks: Chunk[], voterIndex: number): (Notification | VoteTotal | undefined)[] {
    const at = voterIndex >> chunkBits;
    const chunk = chunks[at] ?? [];
    if (chunk !== this.#chunks[at]) return chunk as (Notification | VoteTotal | undefined)[];
    const copy = chunk.slice();
    chunks[at] = copy;
    return copy;
  }

  /**
   * With `sign` -1, the vote is subtracted. A total without votes is dropped. Otherwise the list would grow with each
   * election that the other servers hold while this one stays LOOKING.
   */
  #updateCount(
    count: VoteTotal | undefined,
    voterIndex: number,
    ballot: Notification,
    sign: 1 | -1,
  ): VoteTotal | undefined {
    const { vote, electionEpoch, state } = ballot;
    if (count && !isTotalFor(count, vote, electionEpoch)) {
      return { ...count, next: this.#updateCount(count.next, voterIndex, ballot, sign) };
    }
    const none = this.#verifier.none;
    let looking = count ? count.looking : none;
    let decided = count ? count.decided : none;
    if (state === "LOOKING") looking = this.#verifier.add(looking, voterIndex, sign);
    else decided = this.#verifier.add(decided, voterIndex, sign);
    const next = count?.next;
    if (isNoSupport(looking) && isNoSupport(decided)) return next;
    return { vote, electionEpoch, looking, decided, next };
  }

  /**
   * Returns the total weight of the voters that cast exactly this vote: the same leader, zxid, peerEpoch and
   * electionEpoch (Vote.equals).
   */
  supportOfProposal(leaderIndex: number, vote: Vote, electionEpoch: number): Support {
    for (let count = this.#countsOf(leaderIndex); count; count = count.next) {
      if (isTotalFor(count, vote, electionEpoch)) return sumSupport(count.looking, count.decided);
    }
    return this.#verifier.none;
  }

  /**
   * Counts the support for a leader that a FOLLOWING or LEADING server has reported. Returns the total weight of the
   * voters whose vote matches `vote`.
   *
   * @param equality the fields that must match; the vote of a LOOKING voter must always match exactly
   */
  supportOfReport(leaderIndex: number, vote: Vote, electionEpoch: number, equality: VoteEquality): Support {
    let support = this.#verifier.none;
    for (let count = this.#countsOf(leaderIndex); count; count = count.next) {
      const same = isTotalFor(count, vote, electionEpoch);
      if (same || reportsMatch(count.vote, vote, equality)) support = sumSupport(support, count.decided);
      if (same) support = sumSupport(support, count.looking);
    }
    return support;
  }

  /** Returns the sorted sids of the voters whose last notification supports this vote. Iterates over all voters. */
  supporters(vote: Vote, electionEpoch: number, equality: VoteEquality): number[] {
    const sids: number[] = [];
    for (const voterIndex of this.#verifier.voters.keys()) {
      const ballot = this.get(voterIndex);
      if (!ballot) continue;
      const same = ballot.electionEpoch === electionEpoch && sameVote(ballot.vote, vote);
      if (same || (ballot.state !== "LOOKING" && reportsMatch(ballot.vote, vote, equality))) sids.push(ballot.from);
    }
    return sids;
  }
}

const emptySets = new WeakMap<QuorumVerifier, VoteSet>();

function slotOf(voterIndex: number): number {
  return 2 * (voterIndex & (votersPerChunk - 1));
}

function isTotalFor(count: VoteTotal, vote: Vote, electionEpoch: number): boolean {
  return count.electionEpoch === electionEpoch && sameVote(count.vote, vote);
}

/** Only the loose match, so this is false for "all". The callers test for an exact match themselves. */
function reportsMatch(a: Vote, b: Vote, equality: VoteEquality): boolean {
  if (equality === "all" || a.leader !== b.leader) return false;
  return equality === "leader" || a.peerEpoch === b.peerEpoch;
}

function sameBallot(a: Notification, b: Notification): boolean {
  return a === b || (a.state === b.state && a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote));
}
