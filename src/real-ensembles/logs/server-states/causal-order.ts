import type { LoggedVote, LogRecord } from "../records.ts";

/** One server's log records that have not been merged into the timeline yet. `records[at]` is the next one. */
interface PendingRecords {
  readonly sid: number;
  readonly records: readonly LogRecord[];
  readonly at: number;
}

const maxAhead = 500;
const maxRememberedVotes = 64;

/** Whether a server is LOOKING, and how many elections it has finished at the timestamp `ms`. */
interface Progress {
  readonly isLooking: boolean;
  readonly ms: number;
  readonly finishedElections: number;
}

/**
 * Orders records whose timestamps are missing or show only whole seconds, by two rules:
 * - A vote is cast before it is received.
 * - All servers finish one election before the next begins.
 */
export class CausalOrder {
  /** The latest votes that each server has cast, according to its own log. */
  readonly #cast = new Map<number, Set<string>>();
  readonly #progress = new Map<number, Progress>();
  /** For each server about to become LOOKING, how many elections had already finished in that second. */
  readonly #electionsBeforeLooking = new Map<number, number>();

  /** Chooses whose record is merged next. `all` has each server's pending records, and the time of the first. */
  first<T extends PendingRecords>(all: readonly (readonly [T, number])[]): [T, number] | undefined {
    let best: readonly [T, number] | undefined;
    let lowestRank = Number.POSITIVE_INFINITY;
    for (const each of all) {
      const rank = this.#rankOf(each[0], all);
      if (best && (rank > lowestRank || (rank === lowestRank && !isBefore(each, best)))) continue;
      best = each;
      lowestRank = rank;
    }
    return best && [...best];
  }

  /** Call it for each record that is added to the timeline. */
  note(record: LogRecord): void {
    const { sid, entry, ms } = record;
    // A restart resets the electionEpoch, so new votes can look exactly like old ones.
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

  /** Lower ranks go first: earlier elections, and within one the votes, then the decision, then what follows it. */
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

  /** Counts the elections that others finished in this second before the vote of `sid` reached them. */
  #countEarlierElections(sid: number, all: readonly (readonly [PendingRecords, number])[]): number {
    let after = 0;
    for (const [other] of all) {
      if (other.sid === sid) continue;
      const next = upcomingRecords(other);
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
   * A received vote waits until the sender's log shows it. A broken connection waits for the stopped peer's last
   * record.
   */
  #isCauseMerged({ sid, entry, ms }: LogRecord, all: readonly (readonly [PendingRecords, number])[]): boolean {
    if (entry.kind === "broken") return !all.some(([other]) => other.sid === entry.to && processEndsBy(other, ms));
    if (entry.kind !== "notification" || entry.from === sid) return true;
    const sender = all.find(([stream]) => stream.sid === entry.from)?.[0];
    if (!sender) return true;
    const ballot = keyOf(entry.vote);
    if (entry.state === "LOOKING" && this.#cast.get(entry.from)?.has(ballot)) return true;
    if (entry.state !== "LOOKING" && this.#progress.get(entry.from)?.isLooking === false) return true;
    for (const next of upcomingRecords(sender)) {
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

function upcomingRecords({ records, at }: PendingRecords): readonly LogRecord[] {
  return records.slice(at, at + maxAhead);
}

/** Records after a restart belong to a new process, and are ignored. */
function processEndsBy(coming: PendingRecords, ms: number): boolean {
  const ahead = upcomingRecords(coming);
  const start = ahead.findIndex(({ entry }) => entry.kind === "start");
  const own = start < 0 ? ahead : ahead.slice(0, start);
  return own.length > 0 && own.length < maxAhead && own.every((record) => record.ms <= ms);
}

function isBefore(
  [one, ms]: readonly [PendingRecords, number],
  [other, otherMs]: readonly [PendingRecords, number],
): boolean {
  const [record, otherRecord] = [one.records[one.at] as LogRecord, other.records[other.at] as LogRecord];
  return record.file === otherRecord.file ? record.line < otherRecord.line : ms < otherMs;
}

function keyOf({ leader, zxid, peerEpoch, electionEpoch }: LoggedVote): string {
  return `${electionEpoch} ${leader} ${zxid} ${peerEpoch}`;
}
