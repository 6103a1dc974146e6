import { sortUnique } from "../../trace/cluster/sids.ts";
import type {
  CommitEvent,
  EpochEvent,
  Header,
  LoggedEvent,
  PhaseEvent,
  ProposeEvent,
  StateEvent,
  TraceEvent,
  VoteEvent,
  ZxidRange,
} from "../../trace/format/events.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import { epochOf, firstOfEpoch } from "../../zxid.ts";
import type { Batch } from "./batch.ts";
import { Batches } from "./batches.ts";
import { buildInitialDisks, findInitialCommitPoint, findInitialUncommitted } from "./initial-history.ts";
import { rangeOf, toValidRanges, ZxidSet } from "./zxid-set.ts";

/** What a server has come to. */
export interface LogPosition {
  /** The last zxid that it has; of a leader that serves, and of who takes its snapshot, the first of the epoch. */
  readonly lastZxid: bigint;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
}

/**
 * Transactions that were committed, and that a leader does not have when it begins to serve: disks are gone, or, of what
 * was there before the first event, its newer epoch has won.
 */
export interface CommittedLoss {
  readonly event: PhaseEvent;
  readonly range: ZxidRange;
  /** Who had them on a disk that was replaced by an empty one, in sid order; nobody where the epoch decided. */
  readonly wiped: readonly number[];
}

/**
 * Follows who has logged what, what is committed and what is dropped, through the events of a trace. What it holds
 * grows with the number of batches, not with that of the transactions or the servers.
 */
export class HistoryTracker {
  readonly #disks: Map<number, ZxidSet>;
  /** What servers have in their trees alone, since a TRUNC has cut it off their logs. */
  readonly #trees = new Map<number, ZxidSet>();
  readonly #standings: Map<number, LogPosition>;
  readonly #batches: Batches;
  /** Learners that have been told how they are brought up to date, and have not written it yet. */
  readonly #pending = new Map<number, PhaseEvent>();
  /** The leader of the latest epoch, as it began to serve. */
  #latest: PhaseEvent | undefined = undefined;
  /** Up to which zxid everything is committed, and who had that on a disk that is gone. */
  #committedUpTo: bigint;
  readonly #committedAtFirst: bigint;
  #wiped: number[] = [];
  readonly #losses: CommittedLoss[] = [];
  #shown: ReadonlyMap<number, LogPosition> | undefined = undefined;

  constructor({ cluster }: Header) {
    this.#disks = buildInitialDisks(cluster);
    this.#committedAtFirst = findInitialCommitPoint(cluster, this.#disks);
    this.#committedUpTo = this.#committedAtFirst;
    this.#batches = new Batches(findInitialUncommitted(cluster, this.#disks));
    this.#standings = new Map(
      cluster.servers.map(({ sid, zxid, epoch, acceptedEpoch = epoch }) => {
        return [sid, { lastZxid: zxid, acceptedEpoch, currentEpoch: epoch }];
      }),
    );
  }

  add(event: TraceEvent): void {
    switch (event.type) {
      case "step":
        for (const sid of parseSidList(event.action["wipe"])) this.#wipe(sid);
        break;
      case "state":
        this.#left(event);
        break;
      case "vote":
        this.#voted(event);
        break;
      case "epoch":
        this.#wroteEpoch(event);
        break;
      case "phase":
        this.#entered(event);
        break;
      case "propose":
        this.#proposed(event);
        break;
      case "logged":
        this.#logged(event);
        break;
      case "commit":
        this.#committed(event);
        break;
    }
  }

  /** What every server has come to, now. */
  get standings(): ReadonlyMap<number, LogPosition> {
    this.#shown ??= new Map(this.#standings);
    return this.#shown;
  }

  /** What was committed and is lost, in the order of the leaders that began without it. */
  get committedLosses(): readonly CommittedLoss[] {
    return this.#losses;
  }

  /** All batches as they are now, in zxid order. */
  batches(): Batch[] {
    return this.#batches.all(
      (range) => holders(this.#disks, range),
      (range) => holders(this.#trees, range),
    );
  }

  /** Those that have been proposed, logged, committed, dropped or lost since this was last asked, as they are now. */
  takeChanged(): Batch[] {
    return this.#batches.takeChanged(
      (range) => holders(this.#disks, range),
      (range) => holders(this.#trees, range),
    );
  }

  #disk(sid: number): ZxidSet {
    const disk = this.#disks.get(sid) ?? new ZxidSet();
    this.#disks.set(sid, disk);
    return disk;
  }

  #note(sid: number, change: Partial<LogPosition>): void {
    const before = this.#standings.get(sid) ?? { lastZxid: 0n, acceptedEpoch: 0, currentEpoch: 0 };
    this.#standings.set(sid, { ...before, ...change });
    this.#shown = undefined;
  }

  /** Its disk is replaced by an empty one. */
  #wipe(sid: number): void {
    const last = this.#committedUpTo;
    if (last > 0n && this.#disk(sid).has([last, last])) this.#wiped.push(sid);
    this.#disks.set(sid, new ZxidSet());
    this.#trees.delete(sid);
    this.#note(sid, { lastZxid: 0n, acceptedEpoch: 0, currentEpoch: 0 });
  }

  /** What it was about to write is not written. */
  #left({ sid, to, zxid }: StateEvent): void {
    if (to !== "LOOKING" && to !== "DOWN") return;
    // It crashed in between: some of that may be written, and some may not that its currentEpoch speaks of.
    if (zxid !== undefined) {
      this.#brought(sid);
      this.#disks.set(sid, this.#disk(sid).upTo(zxid));
      this.#note(sid, { lastZxid: zxid });
    }
    this.#pending.delete(sid);
  }

  /** Its vote for itself says what it has, whatever the events before have shown of that. */
  #voted({ sid, by, vote: { leader, zxid } }: VoteEvent): void {
    if (by !== "initial" || leader !== sid) return;
    this.#note(sid, { lastZxid: zxid });
    this.#disks.set(sid, this.#disk(sid).upTo(zxid));
  }

  #wroteEpoch({ sid, file, epoch }: EpochEvent): void {
    this.#note(sid, { [file]: epoch });
    // A learner writes its log before its currentEpoch (Learner.syncWithLeader, NEWLEADER).
    if (file === "currentEpoch") this.#brought(sid);
  }

  #entered(event: PhaseEvent): void {
    const { sid, phase, detail } = event;
    if (phase === "synchronization" && detail.leader !== sid) {
      this.#pending.set(sid, event);
      // Truncating is done at once.
      if (detail.mode === "TRUNC") this.#truncate(event, event.detail.zxid);
    } else if (phase === "broadcast") {
      const told = this.#pending.get(sid);
      if (told?.detail.mode === "TRUNC" && told.detail.zxid === undefined) this.#truncate(told, detail.zxid);
      this.#brought(sid);
      this.#serves(event);
    }
  }

  /** What its leader has sent it is on its disk now. */
  #brought(sid: number): void {
    const event = this.#pending.get(sid);
    if (!event) return;
    this.#pending.delete(sid);
    const { leader, mode, zxid, received } = event.detail;
    if (mode === "SNAP") {
      this.#drop(event);
      this.#trees.delete(sid);
      this.#keepInTree(event);
      const disk = this.#disk(leader);
      this.#disks.set(sid, zxid === undefined ? new ZxidSet(disk.ranges) : disk.upTo(zxid));
    }
    for (const range of toValidRanges(received)) {
      this.#disk(sid).add(range);
      this.#batches.logged(range);
    }
    if (zxid !== undefined) this.#note(sid, { lastZxid: zxid });
  }

  /** A log does not say what is discarded, but where the rest ends. */
  #truncate(event: PhaseEvent, zxid: bigint | undefined): void {
    const { discarded, inTree } = event.detail;
    this.#drop(event);
    this.#keepInTree(event);
    if (discarded || inTree || zxid === undefined) return;
    const disk = this.#disk(event.sid);
    for (const [first, last] of disk.ranges) {
      if (last > zxid) this.#batches.dropped([first > zxid ? first : zxid + 1n, last], event);
    }
    this.#disks.set(event.sid, disk.upTo(zxid));
  }

  #drop(event: PhaseEvent): void {
    const disk = this.#disk(event.sid);
    for (const range of toValidRanges(event.detail.discarded)) {
      disk.remove(range);
      this.#trees.get(event.sid)?.remove(range);
      this.#batches.dropped(range, event);
    }
  }

  #keepInTree({ sid, detail }: PhaseEvent): void {
    for (const range of toValidRanges(detail.inTree)) {
      const tree = this.#trees.get(sid) ?? new ZxidSet();
      this.#trees.set(sid, tree);
      tree.add(range);
      this.#disk(sid).remove(range);
      this.#batches.keptInTree(range);
    }
  }

  /** It serves in its epoch: as a leader, it has thereby committed all that it has. */
  #serves(event: PhaseEvent): void {
    const { sid, detail } = event;
    const { acceptedEpoch = 0, currentEpoch = 0 } = this.#standings.get(sid) ?? {};
    const { epoch = currentEpoch, zxid } = detail;
    this.#note(sid, {
      currentEpoch: epoch,
      acceptedEpoch: Math.max(acceptedEpoch, epoch),
      ...(zxid !== undefined && { lastZxid: zxid }),
    });
    if (detail.leader !== sid) return;
    const disk = this.#disk(sid);
    this.#begins(event, disk);
    this.#batches.settle(event, epoch, (range) => disk.has(range));
    if (epoch >= (this.#latest?.detail.epoch ?? 0)) this.#latest = event;
  }

  /** What the new leader has is committed now; what was, and it does not have, is lost. */
  #begins(event: PhaseEvent, disk: ZxidSet): void {
    const last = this.#committedUpTo;
    const own = disk.ranges.at(-1)?.[1] ?? 0n;
    if (last > own) {
      const first = epochOf(own) === epochOf(last) ? own + 1n : firstOfEpoch(last);
      const wiped = this.#wiped.filter((sid) => !this.#disk(sid).has([last, last]));
      if (wiped.length > 0) this.#losses.push({ event, range: [first, last], wiped: sortUnique(wiped) });
      // What the trace itself has committed is followed by batches.
      else if (last <= this.#committedAtFirst) this.#losses.push({ event, range: [first, last], wiped: [] });
    }
    this.#committedUpTo = own;
    this.#wiped = [];
  }

  #proposed(event: ProposeEvent): void {
    const range = rangeOf(event.zxid, event.count);
    if (range[0] > range[1]) return;
    this.#disk(event.sid).add(range);
    this.#note(event.sid, { lastZxid: event.zxid });
    const epoch = epochOf(event.zxid);
    // A leader that has been deposed, and does not know it yet.
    const lost = epoch < (this.#latest?.detail.epoch ?? 0) ? this.#latest : undefined;
    this.#batches.propose(range, event, lost);
  }

  #logged({ sid, zxid, count }: LoggedEvent): void {
    const range = rangeOf(zxid, count);
    if (range[0] > range[1]) return;
    this.#disk(sid).add(range);
    this.#note(sid, { lastZxid: zxid });
    this.#batches.logged(range);
  }

  #committed(event: CommitEvent): void {
    const range = rangeOf(event.zxid, event.count);
    if (event.zxid > this.#committedUpTo) this.#committedUpTo = event.zxid;
    if (range[0] > range[1]) return;
    const shown = this.#batches.commit(range, event);
    if (shown) return;
    // The trace does not tell of proposals: these servers have them.
    this.#batches.propose(range, undefined, undefined);
    this.#batches.commit(range, event);
    for (const sid of event.servers) {
      this.#disk(sid).add(range);
      this.#note(sid, { lastZxid: event.zxid });
    }
  }
}

function holders(sets: ReadonlyMap<number, ZxidSet>, range: ZxidRange): number[] {
  return sortUnique([...sets].flatMap(([sid, set]) => (set.has(range) ? [sid] : [])));
}
