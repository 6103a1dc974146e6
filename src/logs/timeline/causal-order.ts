import type { LoggedVote, LogRecord } from "../model/record.ts";

/** The next record of a server, and those after it. */
interface Coming {
  readonly sid: number;
  readonly log: number;
  readonly records: readonly LogRecord[];
  readonly at: number;
  /** The log that goes on where this one ends, as when logs are rolled. */
  readonly next?: Coming | undefined;
}

/** So many records ahead are looked at for the cause of one. */
const maxAhead = 500;
/** So many ballots of a server are kept. */
const maxBallots = 64;

/** How far a server is. */
interface Turn {
  readonly isLooking: boolean;
  /** What its clock shows, and how often it has found a leader since that. */
  readonly ms: number;
  readonly found: number;
}

/**
 * What comes first of records whose clocks tell no difference, since they show whole seconds or no time: a vote is cast before
 * it is heard, and servers that look for a leader at the same time are in one election, so that all that they do in it comes
 * before what one of them does afterwards.
 */
export class CausalOrder {
  /** By sid: the ballots that it has noted. */
  readonly #cast = new Map<number, Set<string>>();
  readonly #turns = new Map<number, Turn>();
  /** By sid: how often others have found a leader before it begins to look for one. */
  readonly #after = new Map<number, number>();

  /** The first of some servers' next records, each with its time. */
  first<T extends Coming>(all: readonly (readonly [T, number])[]): [T, number] | undefined {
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

  /** A record that has been told. */
  note(record: LogRecord): void {
    const { sid, entry, ms } = record;
    // Its logical clock begins at 0 again, so that its votes may look like those of before.
    if (entry.kind === "start") this.#cast.delete(sid);
    if (entry.kind === "notification" && entry.from === sid && entry.state === "LOOKING") {
      const cast = this.#cast.get(sid) ?? new Set();
      this.#cast.set(sid, cast.add(keyOf(entry.vote)));
      if (cast.size > maxBallots) cast.delete([...cast][0] as string);
    }
    const { isLooking, found } = this.#turnOf(record);
    if (entry.kind === "look" || entry.kind === "start") {
      this.#turns.set(sid, { isLooking: true, ms, found: Math.max(found, this.#after.get(sid) ?? 0) });
    } else if (isLooking && isDecision(entry)) this.#turns.set(sid, { isLooking: false, ms, found: found + 1 });
    this.#after.delete(sid);
  }

  #turnOf({ sid, ms }: LogRecord): Turn {
    const { isLooking = false, found = 0, ms: then = ms } = this.#turns.get(sid) ?? {};
    return { isLooking, ms, found: then === ms ? found : 0 };
  }

  /**
   * Who has found a leader more often since the clock moved is later; of the others, who looks comes before who finds, and that
   * before what follows.
   */
  #rankOf({ records, at }: Coming, all: readonly (readonly [Coming, number])[]): number {
    const record = records[at] as LogRecord;
    if (!this.#hasCause(record, all)) return Number.MAX_SAFE_INTEGER;
    const { isLooking, found } = this.#turnOf(record);
    if (record.entry.kind === "look" || (!isLooking && record.entry.kind === "start")) {
      const after = Math.max(found, this.#joinsAfter(record.sid, all));
      this.#after.set(record.sid, after);
      return 3 * after;
    }
    if (isLooking) return 3 * found + (isDecision(record.entry) ? 1 : 0);
    return found === 0 || begins.has(record.entry.kind) ? 3 * found : 3 * found - 1;
  }

  /**
   * Whoever is first heard by others when they have found a leader begins to look for one after that: how often they have found
   * one then; 0 where it takes part in their election.
   */
  #joinsAfter(sid: number, all: readonly (readonly [Coming, number])[]): number {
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
      if (decides) after = Math.max(after, this.#turnOf(next[0] as LogRecord).found + 1);
    }
    return after;
  }

  /**
   * Whether the vote that it hears is cast, as far as its sender's log shows, or the process has said its last whose connection
   * breaks.
   */
  #hasCause({ sid, entry, ms }: LogRecord, all: readonly (readonly [Coming, number])[]): boolean {
    if (entry.kind === "broken") return !all.some(([other]) => other.sid === entry.to && endsWithin(other, ms));
    if (entry.kind !== "notification" || entry.from === sid) return true;
    const sender = all.find(([stream]) => stream.sid === entry.from)?.[0];
    if (!sender) return true;
    const ballot = keyOf(entry.vote);
    if (entry.state === "LOOKING" && this.#cast.get(entry.from)?.has(ballot)) return true;
    if (entry.state !== "LOOKING" && this.#turns.get(entry.from)?.isLooking === false) return true;
    for (const next of aheadOf(sender)) {
      if (entry.state !== "LOOKING" && isDecision(next.entry)) return false;
      const own =
        next.entry.kind === "notification" && next.entry.from === entry.from && next.entry.state === "LOOKING";
      if (own && entry.state === "LOOKING" && keyOf((next.entry as typeof entry).vote) === ballot) return false;
    }
    return true;
  }
}

/** What leads to another election. */
const begins = new Set(["left", "look", "start", "exit"]);

function isDecision(entry: LogRecord["entry"]): boolean {
  return (entry.kind === "state" || entry.kind === "phase") && entry.state !== "LOOKING";
}

/** What a server says next. */
function aheadOf({ records, at, next }: Coming): readonly LogRecord[] {
  const own = records.slice(at, at + maxAhead);
  return own.length < maxAhead && next ? [...own, ...next.records.slice(next.at, next.at + maxAhead)] : own;
}

/** Whether a process has lines left, and none of them is of later than that. */
function endsWithin(coming: Coming, ms: number): boolean {
  const ahead = aheadOf(coming);
  const start = ahead.findIndex(({ entry }) => entry.kind === "start");
  const own = start < 0 ? ahead : ahead.slice(0, start);
  return own.length > 0 && own.length < maxAhead && own.every((record) => record.ms <= ms);
}

function isBefore([one, ms]: readonly [Coming, number], [other, otherMs]: readonly [Coming, number]): boolean {
  if (one.log !== other.log) return ms < otherMs;
  return (one.records[one.at]?.line ?? 0) < (other.records[other.at]?.line ?? 0);
}

function keyOf({ leader, zxid, peerEpoch, electionEpoch }: LoggedVote): string {
  return `${electionEpoch} ${leader} ${zxid} ${peerEpoch}`;
}
