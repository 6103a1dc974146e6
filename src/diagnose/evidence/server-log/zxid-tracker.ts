/** Tracks the zxids of a server, to detect data that is lost at a restart or during synchronization. */
import type { Entry, LoggedVote, LogRecord } from "../../../logs/records.ts";
import { counterOf, epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";

export interface LoggedZxid {
  readonly zxid: bigint;
  readonly evidence: Evidence;
}

/** A loss of data: after a restart, the server's zxid is lower than before. */
export interface DataLoss {
  readonly beforeRestart: LoggedZxid;
  readonly afterRestart: LoggedZxid;
  /**
   * Whether the lost transactions are gone for good. That is the case if the restarted server became the leader, or
   * synchronized with a leader that also lacks them.
   */
  isPermanent: boolean;
}

/**
 * Transactions that a server deleted from its transaction log, but still has in a snapshot. `truncatedTo` is the last
 * zxid that the log kept.
 */
export interface TruncationRemnant {
  readonly snapshot: LoggedZxid;
  readonly truncatedTo: LoggedZxid;
}

/** Data that a server lost when it copied the data of a leader. */
export interface OverwrittenData {
  readonly lostZxid: LoggedZxid;
  readonly leader: number;
  /**
   * The zxid that the leader had when it was elected. `evidence` is the log line in which this server took over the
   * leader's data.
   */
  readonly leaderZxid: LoggedZxid;
  /** Whether the server truncated its transaction log. */
  readonly wasTruncated: boolean;
}

/** Maximum number of proposed leaders that are tracked, which limits the memory used for a damaged log. */
const maxCandidates = 1000;

/** Tracks which data one server holds, from the zxids in its log. */
export class ZxidTracker {
  loss: DataLoss | undefined;
  /**
   * Transactions that the leader told this server to delete (TRUNC), but that remain in a snapshot (ZOOKEEPER-1549).
   */
  remnant: TruncationRemnant | undefined;
  /** The data that this server lost by synchronizing with a leader whose database was empty. */
  lostToEmptyLeader: OverwrittenData | undefined;
  /** The data that this server lost by synchronizing with a leader from an older epoch. */
  lostToOlderLeader: OverwrittenData | undefined;
  /** The last zxid that the server logged as its own. */
  lastZxid: LoggedZxid | undefined;
  /** For each server that was proposed as leader, the zxid in the latest vote for it. */
  readonly candidateZxids = new Map<number, bigint>();
  /** The vote that the current leader sent to this server while this server was LOOKING. */
  #leaderVote: LoggedVote | undefined;
  #zxidBeforeRestart: LoggedZxid | undefined;
  #isRestarted = false;
  /** The server's newest snapshot. */
  #snapshot: LoggedZxid | undefined;
  #truncatedTo: LoggedZxid | undefined;
  #latestMs = Number.NEGATIVE_INFINITY;

  add({ entry, ms }: LogRecord, evidence: Evidence): void {
    // Ignore records that go back in time, as when an old log file is read after a newer one.
    if (ms < this.#latestMs) return;
    this.#latestMs = ms;
    switch (entry.kind) {
      case "start":
        this.#isRestarted = true;
        break;
      case "loaded":
        // The server has reloaded its data after it truncated its transaction log. If the loaded zxid is beyond the
        // truncation point, the deleted transactions came back from a snapshot.
        if (this.#truncatedTo && entry.zxid > this.#truncatedTo.zxid)
          this.#recordRemnant({ zxid: entry.zxid, evidence });
        this.#truncatedTo = undefined;
        this.#recordZxid({ zxid: entry.zxid, evidence });
        break;
      case "look":
        this.#leaderVote = undefined;
        if (entry.zxid !== null) this.#recordZxid({ zxid: entry.zxid, evidence });
        break;
      case "failure":
        if (entry.signature === "snapshot") this.#snapshot = { zxid: BigInt(entry.args["zxid"] ?? 0), evidence };
        break;
      case "sync":
        if (entry.mode === "TRUNC" && entry.zxid !== null) this.#recordTruncation({ zxid: entry.zxid, evidence });
        this.#detectOverwrite(entry, evidence);
        this.#recordSync(entry);
        break;
      case "quorum":
        // The server has become the leader, so its data loss is permanent: no other server will send it the lost
        // transactions.
        if (this.loss) this.loss.isPermanent = true;
        break;
      case "notification":
        this.#recordVote(entry);
        break;
    }
  }

  /** Detects that this server loses data by syncing with a leader whose database is empty or from an older epoch. */
  #detectOverwrite({ mode, zxid }: Extract<Entry, { kind: "sync" }>, evidence: Evidence): void {
    const [ownZxid, leaderVote] = [this.lastZxid, this.#leaderVote];
    if (mode === "DIFF" || !ownZxid || counterOf(ownZxid.zxid) === 0 || !leaderVote || leaderVote.leader === null)
      return;
    const overwritten = {
      lostZxid: ownZxid,
      leader: leaderVote.leader,
      leaderZxid: { zxid: leaderVote.zxid, evidence },
      wasTruncated: mode === "TRUNC",
    };
    // True if the server's data is older than the current leader's epoch. Data from the current epoch came from this
    // leader, so synchronizing with the leader cannot lose it.
    const isOlder =
      epochOf(ownZxid.zxid) <= leaderVote.peerEpoch || (zxid !== null && epochOf(ownZxid.zxid) < epochOf(zxid));
    if (leaderVote.zxid === 0n && isOlder) this.lostToEmptyLeader ??= overwritten;
    else if (zxid !== null && epochOf(zxid) < epochOf(ownZxid.zxid)) this.lostToOlderLeader ??= overwritten;
  }

  #recordTruncation(truncationPoint: LoggedZxid): void {
    this.#truncatedTo = truncationPoint;
    if (this.#snapshot && this.#snapshot.zxid > truncationPoint.zxid) this.#recordRemnant(this.#snapshot);
  }

  #recordRemnant(snapshot: LoggedZxid): void {
    if (this.#truncatedTo) this.remnant ??= { snapshot, truncatedTo: this.#truncatedTo };
  }

  #recordZxid(afterRestart: LoggedZxid): void {
    const beforeRestart = this.#zxidBeforeRestart;
    if (beforeRestart && this.#isRestarted && afterRestart.zxid < beforeRestart.zxid)
      this.loss ??= { beforeRestart, afterRestart, isPermanent: false };
    this.lastZxid = afterRestart;
    this.#isRestarted = false;
    // Remember this zxid, to check after the next restart whether the server lost data. Skip a zxid whose counter is 0:
    // it marks the start of an epoch, not a transaction (Leader.startZkServer).
    if (!this.loss && counterOf(afterRestart.zxid) !== 0) this.#zxidBeforeRestart = afterRestart;
  }

  /**
   * Checks whether a server gets back the data that it lost at a restart, when it synchronizes with a leader. If the
   * leader has the data, the loss is forgotten. Otherwise the loss is marked as permanent.
   */
  #recordSync({ mode, zxid }: Extract<Entry, { kind: "sync" }>): void {
    const { loss } = this;
    if (!loss) {
      if (mode !== "DIFF" && this.#zxidBeforeRestart && (zxid ?? 0n) < this.#zxidBeforeRestart.zxid)
        this.#zxidBeforeRestart = undefined;
    } else if (zxid !== null && !loss.isPermanent) {
      loss.isPermanent = zxid < loss.beforeRestart.zxid;
      if (loss.isPermanent) return;
      this.loss = undefined;
      this.#zxidBeforeRestart = undefined;
    }
  }

  #recordVote({ vote, state, myState }: Extract<Entry, { kind: "notification" }>): void {
    if (state === "LEADING" && myState === "LOOKING") this.#leaderVote = vote;
    if (vote.leader === null || (this.candidateZxids.size >= maxCandidates && !this.candidateZxids.has(vote.leader)))
      return;
    this.candidateZxids.set(vote.leader, vote.zxid);
  }
}
