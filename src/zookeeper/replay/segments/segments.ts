import type { TimedRecord } from "../../../logs/timeline/timed.ts";
import { type InferredLooking, InferredLookingTracker } from "./inferred-looking.ts";

/** Longer stretches are handed on in pieces. */
const idlePiece = 1000;
const longestPiece = 50_000;

/** Servers that lose one leader notice it within so many ms. */
const togetherMs = 1000;

/** A record, and whether it shows that a server without a log looks for a leader that others have. */
export interface AnnotatedRecord extends TimedRecord {
  readonly heard?: InferredLooking;
}

/** Takes the stretches that logs are cut into. */
export interface SegmentSink {
  /** Records in the order of time: a stretch, or a piece of a long one. */
  piece(records: readonly AnnotatedRecord[]): void;
  /** What comes now is another stretch. */
  cut(): void;
}

/**
 * Cuts the records of all servers into stretches of one election each: from when a server looks for a leader, or loses
 * the one it had, while all others have theirs, to when that happens again.
 */
export class Segmenter {
  readonly #to: SegmentSink;
  #records: AnnotatedRecord[] = [];
  readonly #looking = new Set<number>();
  /** Whose log has told since its last start what it is. */
  readonly #known = new Set<number>();
  readonly #heard: InferredLookingTracker;
  /** When the stretch began, if it did with a server that was heard to look for a leader. */
  #heardMs = Number.NEGATIVE_INFINITY;
  #leader: number | undefined;
  /** Whether an election is coming or going on. */
  #isOpen = false;

  /** @param logged sids of the servers whose own logs are read */
  constructor(to: SegmentSink, logged: ReadonlySet<number>) {
    this.#to = to;
    this.#heard = new InferredLookingTracker(logged);
  }

  add(timed: TimedRecord): void {
    const heard = this.#heard.take(timed);
    const opens = this.#opens(timed);
    if (!this.#isOpen && (opens || heard === "first")) {
      // Who is heard to look just before others do has lost the same leader.
      const isSame = timed.ms - this.#heardMs <= togetherMs;
      if (!isSame) {
        this.#hand();
        this.#to.cut();
      }
      this.#heardMs = opens ? Number.NEGATIVE_INFINITY : timed.ms;
      // Who is heard to look for a leader that others have finds it: nobody waits for that.
      this.#isOpen = opens;
    }
    this.#follow(timed);
    if (matters(timed)) this.#records.push(heard ? { ...timed, heard } : timed);
    if (this.#records.length >= (this.#isOpen ? longestPiece : idlePiece)) this.#hand();
  }

  /** Hands over what there is, unless an election goes on; tells whether it did. */
  pause(): boolean {
    if (!this.#isOpen) this.#hand();
    return !this.#isOpen;
  }

  finish(): void {
    this.#hand();
  }

  /** Whether it begins an election, or leads to one. */
  #opens({ record: { sid, entry }, died, claimant }: TimedRecord): boolean {
    if (claimant > 0) return false;
    if (entry.kind === "look" || entry.kind === "left") return true;
    if (entry.kind === "notification") return entry.myState === "LOOKING" && !this.#known.has(sid);
    // Where all were stopped, the next election begins when one of them looks for a leader.
    return entry.kind !== "start" && this.#leader !== undefined && died?.includes(this.#leader) === true;
  }

  #hand(): void {
    if (this.#records.length > 0) this.#to.piece(this.#records);
    this.#records = [];
  }

  /** Keeps account of who is LOOKING; a process that only claims a sid is no part of it. */
  #follow({ record: { sid, entry }, claimant, died }: TimedRecord): void {
    const before = this.#looking.size;
    if (died) for (const gone of died) this.#looking.delete(gone);
    if (claimant === 0) {
      if (entry.kind === "start") this.#known.delete(sid);
      else if (entry.kind === "look" || entry.kind === "state" || entry.kind === "phase") this.#known.add(sid);
      // A server that starts hears the others a moment before it says that it looks for a leader.
      const isFirst = entry.kind === "notification" && entry.myState === "LOOKING" && this.#looking.size === 0;
      if (entry.kind === "look" || (isFirst && this.#isOpen && !this.#known.has(sid))) this.#looking.add(sid);
      else if (entry.kind === "start" || entry.kind === "exit") this.#looking.delete(sid);
      else if ((entry.kind === "state" || entry.kind === "phase") && entry.state !== "LOOKING") {
        this.#looking.delete(sid);
        if (entry.state === "LEADING") this.#leader = sid;
      }
    }
    if (before > 0 && this.#looking.size === 0) this.#isOpen = false;
  }
}

/** Whether a replay makes anything of the record. */
function matters({ record: { entry }, died }: TimedRecord): boolean {
  switch (entry.kind) {
    case "broken":
    case "unreachable":
      return died !== undefined;
    case "learner":
    case "member":
    case "interval":
    case "proposal":
    case "counted":
      return false;
    case "failure":
      return entry.signature === "learner-closed";
    default:
      return true;
  }
}
