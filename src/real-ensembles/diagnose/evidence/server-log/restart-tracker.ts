import { epochOf, isEpochStart } from "../../../../core/zxid.ts";
import type { LoggedVote } from "../../../logs/records.ts";

/** How far a server had got. Its log shows this only now and then, so the real zxid may be higher. */
interface Position {
  /** Never the start of an epoch, which is no transaction. */
  readonly zxid: bigint;
  /** What its file currentEpoch holds. */
  readonly epoch: number;
  /**
   * Set if the file may hold more. A follower does not log its new epoch, which skips those of failed elections.
   * A leader saves its new epoch before it has a quorum (Leader.lead).
   */
  readonly mayHaveNewEpoch?: boolean;
  /** When it last synchronized with a leader, or got its own quorum. */
  readonly joinedMs: number;
  /** Set if it has since run outside the ensemble: standalone, or next to a leader that it could not join. */
  readonly apart?: "standalone" | "refused";
}

/** A start of a server, and the data that it found. */
export interface Restart {
  readonly startMs: number;
  readonly zxid: bigint;
  /** Undefined if the log begins here. */
  readonly before: Position | undefined;
  /** From its first vote. An observer casts none. */
  epoch?: number;
  /** When it next synchronized or got its quorum, which may be after further starts. */
  joinedMs?: number;
  /** Whether it then joined a leader that already had a quorum. */
  hasFoundLeader?: boolean;
}

/** A server of an ensemble without writes has the zxid 0 too, but keeps its epoch. */
export function isEmptyStart({ zxid, epoch }: Restart): boolean {
  return zxid === 0n && epoch === 0;
}

/** Limits the memory used for a crash loop. */
const maxRestarts = 1000;

export class RestartTracker {
  readonly list: Restart[] = [];
  #position: Position | undefined;
  #highestCandidateEpoch = 0;

  /** When the server last synchronized with a leader, or got its own quorum. */
  get joinedMs(): number {
    return this.#position?.joinedMs ?? Number.NEGATIVE_INFINITY;
  }

  restart(startMs: number, zxid: bigint): Restart {
    const before = this.#position;
    const restart = { startMs, zxid, before };
    if (this.list.push(restart) > 2 * maxRestarts) this.list.splice(0, maxRestarts);
    this.#position = { joinedMs: Number.NEGATIVE_INFINITY, ...before, zxid, epoch: epochOf(zxid) };
    this.#highestCandidateEpoch = 0;
    return restart;
  }

  reach(zxid: bigint): void {
    const known = this.#position ?? { zxid: 0n, epoch: 0, joinedMs: Number.NEGATIVE_INFINITY };
    const epoch = Math.max(known.epoch, epochOf(zxid));
    this.#position = { ...known, zxid: isEpochStart(zxid) ? known.zxid : zxid, epoch };
  }

  hearCandidate({ peerEpoch }: LoggedVote, isOwn: boolean): void {
    this.#highestCandidateEpoch = Math.max(this.#highestCandidateEpoch, peerEpoch);
    if (!isOwn || !this.#position) return;
    this.#position = { ...this.#position, epoch: peerEpoch, mayHaveNewEpoch: false };
    const latest = this.list.at(-1);
    if (latest && latest.joinedMs === undefined) latest.epoch ??= peerEpoch;
  }

  stayApart(apart: "standalone" | "refused"): void {
    if (this.#position && !this.#position.apart) this.#position = { ...this.#position, apart };
  }

  /** @param leaderVote undefined if the server took part in its leader's election */
  follow(ms: number, zxid: bigint | null, leaderVote: LoggedVote | undefined): void {
    // A leader's vote has its old epoch until it has a quorum (QuorumPeer.updateElectionVote).
    const epoch = leaderVote
      ? Math.max(leaderVote.peerEpoch, epochOf(leaderVote.zxid) + 1)
      : this.#highestCandidateEpoch + 1;
    if (zxid !== null) this.reach(zxid);
    this.#join(ms, Math.max(epoch, epochOf(zxid ?? 0n)), leaderVote !== undefined);
    this.doubtEpoch();
  }

  doubtEpoch(): void {
    if (this.#position) this.#position = { ...this.#position, mayHaveNewEpoch: true };
  }

  lead(ms: number, epoch: number): void {
    this.#join(ms, epoch, false);
  }

  #join(joinedMs: number, epoch: number, hasFoundLeader: boolean): void {
    this.#position = { zxid: this.#position?.zxid ?? 0n, epoch, joinedMs };
    this.#highestCandidateEpoch = 0;
    const firstWaiting = this.list.findLastIndex((one) => one.joinedMs !== undefined) + 1;
    for (const restart of this.list.slice(firstWaiting)) Object.assign(restart, { joinedMs, hasFoundLeader });
  }
}
