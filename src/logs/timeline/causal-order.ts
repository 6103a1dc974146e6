import type { LoggedVote, LogRecord } from "../model/log-record-types.ts";

/** One server's log records that have not been merged into the timeline yet. `records[at]` is the next one. */
interface PendingRecords {
  readonly sid: number;
  readonly log: number;
  readonly records: readonly LogRecord[];
  readonly at: number;
  /** The records from this server's next log file, if its log was rolled. */
  readonly next?: PendingRecords | undefined;
}

/** How many of a server's upcoming log records are searched, for example for a vote that it cast. */
const maxAhead = 500;
/** How many of each server's own votes are remembered. */
const maxRememberedVotes = 64;

/** How far a server's elections have progressed. Used to order log records with equal timestamps. */
interface Progress {
  readonly isLooking: boolean;
  /** The timestamp of the server's last election start or end. `finishedElections` counts the elections that ended at that time. */
  readonly ms: number;
  readonly finishedElections: number;
}

/**
 * Orders log records by cause and effect, for logs with whole-second timestamps or none. The rules are:
 * - A vote is cast before it is received.
 * - All servers finish one election before the next election begins.
 */
export class CausalOrder {
  /** The votes that each server has cast so far according to its own log, keyed by sid. */
  readonly #cast = new Map<number, Set<string>>();
  readonly #progress = new Map<number, Progress>();
  /** Maps each sid to the number of elections that must end before that server starts LOOKING (see `#countEarlierElections`). */
  readonly #electionsBeforeLooking = new Map<number, number>();

  /**
   * Chooses the server whose next log record should be merged first.
   *
   * @param all for each server, its unmerged records and the time of its next record
   */
  first<T extends PendingRecords>(all: readonly (readonly [T, number])[]): [T, number] | undefined {
    let best: readonly [T, number] | undefined;
    let least = Number.POSITIVE_INFINITY;
    for (const each of all) {
      const rank = this.#rankOf(each[0], all);
      if (best && (rank > least || (rank === least && !isBefore(each, best)))) continue;
      best = each;
      least = rank;
    }
    return best && [...best];
  }

  /** Takes note of a log record that has just been merged: a vote cast, or an election started or finished. */
  note(record: LogRecord): void {
    const { sid, entry, ms } = record;
    // A restarted server counts its electionEpoch from 0 again, so forget its old votes: new ones may look the same.
    if (entry.kind === "start") this.#cast.delete(sid);
    if (entry.kind === "notification" && entry.from === sid && entry.state === "LOOKING") {
      const cast = this.#cast.get(sid) ?? new Set();
      this.#cast.set(sid, cast.add(keyOf(entry.vote)));
      if (cast.size > maxRememberedVotes) cast.delete([...cast][0] as string);
    }
    const { isLooking, finishedElections } = this.#progressOf(record);
    if (entry.kind === "look" || entry.kind === "start") {
      this.#progress.set(sid, {
        isLooking: true,
        ms,
        finishedElections: Math.max(finishedElections, this.#electionsBeforeLooking.get(sid) ?? 0),
      });
    } else if (isLooking && isDecision(entry))
      this.#progress.set(sid, { isLooking: false, ms, finishedElections: finishedElections + 1 });
    this.#electionsBeforeLooking.delete(sid);
  }

  #progressOf({ sid, ms }: LogRecord): Progress {
    const { isLooking = false, finishedElections = 0, ms: then = ms } = this.#progress.get(sid) ?? {};
    return { isLooking, ms, finishedElections: then === ms ? finishedElections : 0 };
  }

  /**
   * Returns a sort key for a server's next log record; the lowest is merged first. Each election uses three consecutive
   * keys: for the votes, for choosing the leader, and for what follows.
   */
  #rankOf({ records, at }: PendingRecords, all: readonly (readonly [PendingRecords, number])[]): number {
    const record = records[at] as LogRecord;
    if (!this.#isCauseMerged(record, all)) return Number.MAX_SAFE_INTEGER;
    const { isLooking, finishedElections } = this.#progressOf(record);
    if (record.entry.kind === "look" || (!isLooking && record.entry.kind === "start")) {
      const after = Math.max(finishedElections, this.#countEarlierElections(record.sid, all));
      this.#electionsBeforeLooking.set(record.sid, after);
      return 3 * after;
    }
    if (isLooking) return 3 * finishedElections + (isDecision(record.entry) ? 1 : 0);
    return finishedElections === 0 || electionStartKinds.has(record.entry.kind)
      ? 3 * finishedElections
      : 3 * finishedElections - 1;
  }

  /**
   * Returns how many elections must end before server `sid` starts LOOKING. For example, if a peer chose its leader
   * before it received a vote from `sid`, that election came first.
   */
  #countEarlierElections(sid: number, all: readonly (readonly [PendingRecords, number])[]): number {
    let after = 0;
    for (const [other] of all) {
      if (other.sid === sid) continue;
      const next = aheadOf(other);
      const heard = next.findIndex(({ entry }) => {
        return entry.kind === "notification" && entry.from === sid && entry.state === "LOOKING";
      });
      const { entry } = next[heard] ?? {};
      if (entry?.kind !== "notification") continue;
      if (entry.myState === "LOOKING") return 0;
      const decides = next.slice(0, heard).some((record) => isDecision(record.entry));
      if (decides) after = Math.max(after, this.#progressOf(next[0] as LogRecord).finishedElections + 1);
    }
    return after;
  }

  /**
   * Checks whether the cause of a log record has already been merged:
   * - for a received vote, the sender's record of casting it
   * - for a broken connection, the last record of the process at the other end
   */
  #isCauseMerged({ sid, entry, ms }: LogRecord, all: readonly (readonly [PendingRecords, number])[]): boolean {
    if (entry.kind === "broken") return !all.some(([other]) => other.sid === entry.to && endsWithin(other, ms));
    if (entry.kind !== "notification" || entry.from === sid) return true;
    const sender = all.find(([stream]) => stream.sid === entry.from)?.[0];
    if (!sender) return true;
    const ballot = keyOf(entry.vote);
    if (entry.state === "LOOKING" && this.#cast.get(entry.from)?.has(ballot)) return true;
    if (entry.state !== "LOOKING" && this.#progress.get(entry.from)?.isLooking === false) return true;
    for (const next of aheadOf(sender)) {
      if (entry.state !== "LOOKING" && isDecision(next.entry)) return false;
      const own =
        next.entry.kind === "notification" && next.entry.from === entry.from && next.entry.state === "LOOKING";
      if (own && entry.state === "LOOKING" && keyOf((next.entry as typeof entry).vote) === ballot) return false;
    }
    return true;
  }
}

/** The kinds of log message that lead to a new election. */
const electionStartKinds = new Set(["left", "look", "start", "exit"]);

function isDecision(entry: LogRecord["entry"]): boolean {
  return (entry.kind === "state" || entry.kind === "phase") && entry.state !== "LOOKING";
}

/** Returns a server's upcoming records, continuing into its next log file. */
function aheadOf({ records, at, next }: PendingRecords): readonly LogRecord[] {
  const own = records.slice(at, at + maxAhead);
  return own.length < maxAhead && next ? [...own, ...next.records.slice(next.at, next.at + maxAhead)] : own;
}

/**
 * Checks whether a server's process is about to end: its remaining log records are all at or before `ms`. Records after
 * a restart are ignored. Returns false if no records remain.
 */
function endsWithin(coming: PendingRecords, ms: number): boolean {
  const ahead = aheadOf(coming);
  const start = ahead.findIndex(({ entry }) => entry.kind === "start");
  const own = start < 0 ? ahead : ahead.slice(0, start);
  return own.length > 0 && own.length < maxAhead && own.every((record) => record.ms <= ms);
}

function isBefore(
  [one, ms]: readonly [PendingRecords, number],
  [other, otherMs]: readonly [PendingRecords, number],
): boolean {
  if (one.log !== other.log) return ms < otherMs;
  return (one.records[one.at]?.line ?? 0) < (other.records[other.at]?.line ?? 0);
}

function keyOf({ leader, zxid, peerEpoch, electionEpoch }: LoggedVote): string {
  return `${electionEpoch} ${leader} ${zxid} ${peerEpoch}`;
}
