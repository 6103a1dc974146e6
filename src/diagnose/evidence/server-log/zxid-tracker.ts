/** Tracks the zxids of a server, to detect data that is lost at a restart or during synchronization. */
import type { Entry, LoggedVote, LogRecord } from "../../../logs/model/record.ts";
import { counterOf, epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";

/** A zxid that a server logged, with its line. */
export interface LoggedZxid {
  readonly zxid: bigint;
  readonly evidence: Evidence;
}

/** Data lost in a restart: `had` is the server's zxid before the restart, and `now` is the lower zxid afterwards. */
export interface DataLoss {
  readonly had: LoggedZxid;
  readonly now: LoggedZxid;
  /**
   * Whether the loss is permanent. That is the case if the server then became the leader, or synchronized with a leader
   * that also lacks the data.
   */
  isProven: boolean;
}

/**
 * Transactions that a server removed from its log, but still has in a snapshot. `cut` is the zxid that its log was
 * truncated to.
 */
export interface TruncationRemnant {
  readonly snapshot: LoggedZxid;
  readonly cut: LoggedZxid;
}

/** Data that a server replaced with the data of a leader. */
export interface OverwrittenData {
  readonly had: LoggedZxid;
  readonly leader: number;
  /** The zxid of the leader, with the line in which the server synchronizes. */
  readonly taken: LoggedZxid;
  /** Whether the server truncated its transaction log. */
  readonly isCut: boolean;
}

/** Maximum number of candidates that are tracked, which limits the memory used for a damaged log. */
const maxLeaders = 1000;

/** Tracks which data one server holds, from the zxids in its log. */
export class ZxidTracker {
  loss: DataLoss | undefined;
  /**
   * Transactions that survived a truncation, because TRUNC shortens the log but leaves a newer snapshot
   * (ZOOKEEPER-1549).
   */
  remnant: TruncationRemnant | undefined;
  /** The data that this server lost by synchronizing with a leader whose database was empty. */
  overwritten: OverwrittenData | undefined;
  /**
   * The data that this server lost by synchronizing with a leader from an older epoch. This is normal if no leader ever
   * served in the newer epoch.
   */
  replaced: OverwrittenData | undefined;
  /** The last zxid that the server logged as its own. */
  held: LoggedZxid | undefined;
  /** The zxid in the last received vote for each candidate. */
  readonly voted = new Map<number, bigint>();
  /** The vote of the peer that reported itself as LEADING while this server was LOOKING. */
  #leading: LoggedVote | undefined;
  #before: LoggedZxid | undefined;
  #isRestarted = false;
  /** The server's newest snapshot. */
  #snapshot: LoggedZxid | undefined;
  #cut: LoggedZxid | undefined;
  #latestMs = Number.NEGATIVE_INFINITY;

  add({ entry, ms }: LogRecord, evidence: Evidence): void {
    // Skip an older log that is read after a newer one.
    if (ms < this.#latestMs) return;
    this.#latestMs = ms;
    switch (entry.kind) {
      case "start":
        this.#isRestarted = true;
        break;
      case "loaded":
        // A server reloads its data after truncating its log. If the loaded zxid is above the truncation point, the
        // truncated transactions survived.
        if (this.#cut && entry.zxid > this.#cut.zxid) this.#recordRemnant({ zxid: entry.zxid, evidence });
        this.#cut = undefined;
        this.#recordZxid({ zxid: entry.zxid, evidence });
        break;
      case "look":
        this.#leading = undefined;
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
        // The server became the leader with its older data, so the lost transactions will not come back.
        if (this.loss) this.loss.isProven = true;
        break;
      case "notification":
        this.#recordVote(entry);
        break;
    }
  }

  /**
   * Detects a synchronization that discards this server's data, because the leader has an empty database or an older
   * epoch.
   */
  #detectOverwrite({ mode, zxid }: Extract<Entry, { kind: "sync" }>, evidence: Evidence): void {
    const [had, elected] = [this.held, this.#leading];
    if (mode === "DIFF" || !had || counterOf(had.zxid) === 0 || !elected || elected.leader === null) return;
    const given = { had, leader: elected.leader, taken: { zxid: elected.zxid, evidence }, isCut: mode === "TRUNC" };
    // If the server's data is from the current leader's own epoch, the data came from that leader, so nothing is lost.
    const isOlder = epochOf(had.zxid) <= elected.peerEpoch || (zxid !== null && epochOf(had.zxid) < epochOf(zxid));
    if (elected.zxid === 0n && isOlder) this.overwritten ??= given;
    else if (zxid !== null && epochOf(zxid) < epochOf(had.zxid)) this.replaced ??= given;
  }

  #recordTruncation(cut: LoggedZxid): void {
    this.#cut = cut;
    if (this.#snapshot && this.#snapshot.zxid > cut.zxid) this.#recordRemnant(this.#snapshot);
  }

  #recordRemnant(snapshot: LoggedZxid): void {
    if (this.#cut) this.remnant ??= { snapshot, cut: this.#cut };
  }

  #recordZxid(now: LoggedZxid): void {
    const had = this.#before;
    if (had && this.#isRestarted && now.zxid < had.zxid) this.loss ??= { had, now, isProven: false };
    this.held = now;
    this.#isRestarted = false;
    // Ignore a zxid with counter 0. It only marks a new epoch (Leader.startZkServer), and has no transaction that could
    // be lost.
    if (!this.loss && counterOf(now.zxid) !== 0) this.#before = now;
  }

  /**
   * Updates `loss` after a synchronization: clears it if the leader restored the data, and otherwise confirms it. A
   * truncation requested by the leader does not count as a loss.
   */
  #recordSync({ mode, zxid }: Extract<Entry, { kind: "sync" }>): void {
    const { loss } = this;
    if (!loss) {
      if (mode !== "DIFF" && this.#before && (zxid ?? 0n) < this.#before.zxid) this.#before = undefined;
    } else if (zxid !== null && !loss.isProven) {
      loss.isProven = zxid < loss.had.zxid;
      if (loss.isProven) return;
      this.loss = undefined;
      this.#before = undefined;
    }
  }

  #recordVote({ vote, state, myState }: Extract<Entry, { kind: "notification" }>): void {
    if (state === "LEADING" && myState === "LOOKING") this.#leading = vote;
    if (vote.leader === null || (this.voted.size >= maxLeaders && !this.voted.has(vote.leader))) return;
    this.voted.set(vote.leader, vote.zxid);
  }
}
