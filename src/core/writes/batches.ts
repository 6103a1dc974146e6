import { countLeading } from "../binary-search.ts";
import type { CommitEvent, PhaseEvent, ProposeEvent, ZxidRange } from "../trace/format/events.ts";
import { epochOf } from "../zxid.ts";

/** A range of transactions that were proposed together and have had the same outcome so far. */
export interface Batch {
  readonly range: ZxidRange;
  /** Undefined if the transactions predate the trace, or it does not show their proposal. */
  readonly proposed: ProposeEvent | undefined;
  /** The servers that have them in their log now, in ascending order. */
  readonly servers: readonly number[];
  /** Either a quorum logged them, or a new leader started serving with them. */
  readonly committed: CommitEvent | PhaseEvent | undefined;
  /** A newer leader started serving without them. Even committed transactions can be lost this way. */
  readonly lost: PhaseEvent | undefined;
}

export type BatchOutcome = "committed" | "committed-lost" | "lost" | "open";

/** "open" means that a later leader could still commit the batch. */
export function batchOutcomeOf({ committed, lost, servers }: Batch): BatchOutcome {
  if (committed) return lost ? "committed-lost" : "committed";
  return lost || servers.length === 0 ? "lost" : "open";
}

/** The mutable form of `Batch`. */
interface Entry {
  first: bigint;
  last: bigint;
  readonly proposed: ProposeEvent | undefined;
  committed: CommitEvent | PhaseEvent | undefined;
  lost: PhaseEvent | undefined;
}

type Holders = (range: ZxidRange) => number[];
type LeaderHas = (range: ZxidRange, proposed: ProposeEvent | undefined) => boolean;
export type BatchFilter = (batch: Pick<Batch, "committed" | "lost">) => boolean;

/** Tracks whether each transaction is committed or lost. */
export class Batches {
  readonly #entries: Entry[] = [];
  /** Neither committed nor lost yet. This set stays small even in a long trace. */
  readonly #open = new Set<Entry>();
  #changed = new Set<Entry>();

  /** `before` has the ranges that may be uncommitted when the trace begins. */
  constructor(before: readonly ZxidRange[]) {
    for (const range of before) this.propose(range, undefined, undefined);
    this.#changed.clear();
  }

  /** In zxid order. `logged` finds the servers that have a batch in their log. */
  select(isWanted: BatchFilter, logged: Holders): Batch[] {
    return this.#entries.filter(isWanted).map((entry) => batchOf(entry, logged));
  }

  takeChanged(logged: Holders): Batch[] {
    const changed = [...this.#changed].sort((a, b) => (a.first < b.first ? -1 : 1));
    this.#changed = new Set();
    return changed.map((entry) => batchOf(entry, logged));
  }

  propose([first, last]: ZxidRange, proposed: ProposeEvent | undefined, lost: PhaseEvent | undefined): void {
    const entry = { first, last, proposed, committed: undefined, lost };
    // A quorum of empty disks uses an old epoch again. The new transactions then take the place of the lost ones.
    const reused = this.#within([first, last]);
    for (const old of reused) this.#open.delete(old);
    this.#entries.splice(this.#indexAfter(first - 1n), reused.length, entry);
    if (!lost) this.#open.add(entry);
    this.#changed.add(entry);
  }

  logged(range: ZxidRange): void {
    for (const entry of this.#within(range)) if (!entry.committed) this.#changed.add(entry);
  }

  /** A server has removed the transactions from its log. */
  dropped(range: ZxidRange): void {
    for (const entry of this.#within(range)) this.#changed.add(entry);
  }

  /** Returns false if none of the transactions is known to have been proposed. */
  commit(range: ZxidRange, event: CommitEvent): boolean {
    const entries = this.#within(range);
    for (const entry of entries) this.#settle(entry, event, undefined);
    return entries.length > 0;
  }

  /** A new leader starts serving. That commits what it has, and loses what it lacks of the epochs before `epoch`. */
  settle(event: PhaseEvent, epoch: number, has: LeaderHas): void {
    for (const entry of this.#open) {
      if (has([entry.first, entry.last], entry.proposed)) this.#settle(entry, event, undefined);
      else if (epochOf(entry.last) < epoch) this.#settle(entry, undefined, event);
    }
    this.#undo(event, epoch, has);
  }

  /** Even committed transactions are lost if the new leader lacks them. */
  #undo(event: PhaseEvent, epoch: number, has: LeaderHas): void {
    for (let at = this.#entries.length - 1; at >= 0; at--) {
      const entry = this.#entries[at];
      if (!entry?.committed || entry.lost || epochOf(entry.last) >= epoch) continue;
      if (has([entry.first, entry.last], entry.proposed)) return;
      entry.lost = event;
      this.#changed.add(entry);
    }
  }

  #settle(entry: Entry, committed: Entry["committed"], lost: Entry["lost"]): void {
    entry.committed ??= committed;
    entry.lost = entry.committed ? undefined : lost;
    this.#open.delete(entry);
    this.#changed.add(entry);
  }

  /** A batch that crosses either boundary is split there. */
  #within([first, last]: ZxidRange): Entry[] {
    this.#cut(first - 1n);
    this.#cut(last);
    const from = this.#indexAfter(first - 1n);
    const found: Entry[] = [];
    for (let at = from; at < this.#entries.length; at++) {
      const entry = this.#entries[at];
      if (!entry || entry.first > last) break;
      found.push(entry);
    }
    return found;
  }

  /** Cutting 1-5 at 3 gives 1-3 and 4-5. */
  #cut(zxid: bigint): void {
    const at = this.#indexAfter(zxid);
    const entry = this.#entries[at - 1];
    if (!entry || entry.last <= zxid) return;
    const rest = { ...entry, first: zxid + 1n };
    entry.last = zxid;
    this.#entries.splice(at, 0, rest);
    if (this.#open.has(entry)) this.#open.add(rest);
    if (this.#changed.has(entry)) this.#changed.add(rest);
  }

  #indexAfter(zxid: bigint): number {
    return countLeading(this.#entries, ({ first }) => first <= zxid);
  }
}

function batchOf({ first, last, proposed, committed, lost }: Entry, logged: Holders): Batch {
  const range: ZxidRange = [first, last];
  return { range, proposed, servers: logged(range), committed, lost };
}
