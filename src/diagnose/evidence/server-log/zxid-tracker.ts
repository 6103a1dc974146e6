/** Whether a server still has the data that it had before it was started again. */
import type { Entry, LoggedVote, LogRecord } from "../../../logs/model/record.ts";
import { counterOf, epochOf } from "../../../zxid.ts";
import type { Evidence } from "../../model/finding.ts";

/** A zxid that a server said it has, and the line in which it did. */
export interface LoggedZxid {
  readonly zxid: bigint;
  readonly evidence: Evidence;
}

/** Data that a server had before a restart, and what it had after it. */
export interface DataLoss {
  readonly had: LoggedZxid;
  readonly now: LoggedZxid;
  /** Whether a leader has since brought it up to date with less than it had. */
  isProven: boolean;
}

/** Data that a leader had it cut off, and that it holds all the same: the snapshot, and the line that cut back the log. */
export interface TruncationRemnant {
  readonly snapshot: LoggedZxid;
  readonly cut: LoggedZxid;
}

/** Data that a server gave up for those of a leader. */
export interface OverwrittenData {
  readonly had: LoggedZxid;
  readonly leader: number;
  /** What that leader had, and the line in which it takes it. */
  readonly taken: LoggedZxid;
  /** Whether its log was cut back for that. */
  readonly isCut: boolean;
}

/** A broken log may name any number of leaders; more than this are not kept. */
const maxLeaders = 1000;

/** What one server holds, by the zxids that its log names. */
export class ZxidTracker {
  loss: DataLoss | undefined;
  /** ZOOKEEPER-1549: TRUNC cuts back the log, and not a snapshot that is newer. */
  remnant: TruncationRemnant | undefined;
  /** For those of a leader that was elected without any. */
  overwritten: OverwrittenData | undefined;
  /** For those of one that had none of its last epoch: that is as it should be, unless a leader had served in that epoch. */
  replaced: OverwrittenData | undefined;
  /** What it held when it last said so. */
  held: LoggedZxid | undefined;
  /** The zxid with which each leader was last voted for, as it heard it. */
  readonly voted = new Map<number, bigint>();
  /** Whom it found leading while it looked, with the vote that elected that one. */
  #leading: LoggedVote | undefined;
  #before: LoggedZxid | undefined;
  #isRestarted = false;
  /** The newest snapshot that it took, and the point to which its log was cut back last. */
  #snapshot: LoggedZxid | undefined;
  #cut: LoggedZxid | undefined;
  #latestMs = Number.NEGATIVE_INFINITY;

  add({ entry, ms }: LogRecord, evidence: Evidence): void {
    // What an older log says, read behind a newer one, comes too late.
    if (ms < this.#latestMs) return;
    this.#latestMs = ms;
    switch (entry.kind) {
      case "start":
        this.#isRestarted = true;
        break;
      case "loaded":
        // Right behind the cut it is read anew.
        if (this.#cut && entry.zxid > this.#cut.zxid) this.#keeps({ zxid: entry.zxid, evidence });
        this.#cut = undefined;
        this.#holds({ zxid: entry.zxid, evidence });
        break;
      case "look":
        this.#leading = undefined;
        if (entry.zxid !== null) this.#holds({ zxid: entry.zxid, evidence });
        break;
      case "failure":
        if (entry.signature === "snapshot") this.#snapshot = { zxid: BigInt(entry.args["zxid"] ?? 0), evidence };
        break;
      case "sync":
        if (entry.mode === "TRUNC" && entry.zxid !== null) this.#cutsBack({ zxid: entry.zxid, evidence });
        this.#gives(entry, evidence);
        this.#synchronises(entry);
        break;
      case "quorum":
        // What it lacks nobody had who elected it.
        if (this.loss) this.loss.isProven = true;
        break;
      case "notification":
        this.#hears(entry);
        break;
    }
  }

  /** A leader that a quorum of empty servers elected before this one came knows nothing of what it holds. */
  #gives({ mode, zxid }: Extract<Entry, { kind: "sync" }>, evidence: Evidence): void {
    const [had, elected] = [this.held, this.#leading];
    if (mode === "DIFF" || !had || counterOf(had.zxid) === 0 || !elected || elected.leader === null) return;
    const given = { had, leader: elected.leader, taken: { zxid: elected.zxid, evidence }, isCut: mode === "TRUNC" };
    // What it was given in the leader's own epoch it has from that one.
    const isOlder = epochOf(had.zxid) <= elected.peerEpoch || (zxid !== null && epochOf(had.zxid) < epochOf(zxid));
    if (elected.zxid === 0n && isOlder) this.overwritten ??= given;
    else if (zxid !== null && epochOf(zxid) < epochOf(had.zxid)) this.replaced ??= given;
  }

  #cutsBack(cut: LoggedZxid): void {
    this.#cut = cut;
    if (this.#snapshot && this.#snapshot.zxid > cut.zxid) this.#keeps(this.#snapshot);
  }

  #keeps(snapshot: LoggedZxid): void {
    if (this.#cut) this.remnant ??= { snapshot, cut: this.#cut };
  }

  #holds(now: LoggedZxid): void {
    const had = this.#before;
    if (had && this.#isRestarted && now.zxid < had.zxid) this.loss ??= { had, now, isProven: false };
    this.held = now;
    this.#isRestarted = false;
    // Leader.startZkServer sets a zxid without a transaction, which is on no disk, so that it may be gone later.
    if (!this.loss && counterOf(now.zxid) !== 0) this.#before = now;
  }

  /** A leader may take away what it does not have; of what was lost before, the first one shows whether it is back. */
  #synchronises({ mode, zxid }: Extract<Entry, { kind: "sync" }>): void {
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

  #hears({ vote, state, myState }: Extract<Entry, { kind: "notification" }>): void {
    if (state === "LEADING" && myState === "LOOKING") this.#leading = vote;
    if (vote.leader === null || (this.voted.size >= maxLeaders && !this.voted.has(vote.leader))) return;
    this.voted.set(vote.leader, vote.zxid);
  }
}
