import type { TimedRecord } from "../../logs/timeline/timed-record.ts";
import { type InferredLooking, InferredLookingTracker } from "./is-electing.ts";

/** Maximum number of log records to buffer while no election is in progress. */
const maxIdleBatchSize = 1000;
const maxElectionBatchSize = 50_000;

/** If two servers become LOOKING within this many ms, they are assumed to have lost the same leader. */
const sameLeaderLossMs = 1000;

/**
 * A log record that may reveal that another server is LOOKING, although that server's own log is missing. The evidence
 * is a vote that arrives after the receiver already has a leader. `inferredLooking` is set only on such votes.
 */
export interface AnnotatedRecord extends TimedRecord {
  readonly inferredLooking?: InferredLooking;
}

/** Receives log records, one election at a time. */
export interface SegmentSink {
  /** Receives the next batch of an election's log records, in chronological order. */
  addRecords(records: readonly AnnotatedRecord[]): void;
  /** Signals that the next log records belong to a new election. */
  endSegment(): void;
}

/** Splits the merged log records of all servers into one segment per election. */
export class Segmenter {
  readonly #sink: SegmentSink;
  #records: AnnotatedRecord[] = [];
  readonly #looking = new Set<number>();
  /** The servers that have logged their state since they last started. */
  readonly #hasLoggedState = new Set<number>();
  readonly #lookingTracker: InferredLookingTracker;
  /**
   * The time of the vote that seemed to begin the current election, in ms. Set only if the voter's own log is missing.
   */
  #inferredStartMs = Number.NEGATIVE_INFINITY;
  #leader: number | undefined;
  /** True if an election is about to start or in progress. */
  #isElectionOpen = false;

  /** @param logged the sids of the servers whose logs are available */
  constructor(to: SegmentSink, logged: ReadonlySet<number>) {
    this.#sink = to;
    this.#lookingTracker = new InferredLookingTracker(logged);
  }

  add(timed: TimedRecord): void {
    const inferredLooking = this.#lookingTracker.classifyRecord(timed);
    const opens = this.#startsElection(timed);
    if (!this.#isElectionOpen && (opens || inferredLooking === "first")) {
      // Avoid splitting one election in two. A vote from a server whose log is missing may have just marked the start
      // of an election. If this log line comes soon after that vote, treat both as one election.
      const isSame = timed.ms - this.#inferredStartMs <= sameLeaderLossMs;
      if (!isSame) {
        this.#flush();
        this.#sink.endSegment();
      }
      this.#inferredStartMs = opens ? Number.NEGATIVE_INFINITY : timed.ms;
      // If the only evidence is a vote from a server whose log is missing, do not assume that an election is in
      // progress. That server may just be joining the existing leader.
      this.#isElectionOpen = opens;
    }
    this.#trackLooking(timed);
    if (isReplayed(timed)) this.#records.push(inferredLooking ? { ...timed, inferredLooking } : timed);
    if (this.#records.length >= (this.#isElectionOpen ? maxElectionBatchSize : maxIdleBatchSize)) this.#flush();
  }

  /**
   * Passes on the buffered log records while no new lines are arriving, and returns true. During an election it keeps
   * them and returns false, because replaying an election needs to look ahead in its records.
   */
  pause(): boolean {
    if (!this.#isElectionOpen) this.#flush();
    return !this.#isElectionOpen;
  }

  finish(): void {
    this.#flush();
  }

  /** Checks whether a record starts an election or will cause one. */
  #startsElection({ record: { sid, entry }, died, processNumber }: TimedRecord): boolean {
    if (processNumber > 0) return false;
    if (entry.kind === "look" || entry.kind === "left") return true;
    if (entry.kind === "exit" && sid === this.#leader) return true;
    if (entry.kind === "notification") return entry.myState === "LOOKING" && !this.#hasLoggedState.has(sid);
    // The leader's death also starts an election. Ignore a death that is first noticed when another server starts up,
    // because then the whole ensemble was down.
    return entry.kind !== "start" && this.#leader !== undefined && died?.includes(this.#leader) === true;
  }

  #flush(): void {
    if (this.#records.length > 0) this.#sink.addRecords(this.#records);
    this.#records = [];
  }

  /** Tracks which servers are LOOKING. If two processes run with the same sid by mistake, only the first is tracked. */
  #trackLooking({ record: { sid, entry }, processNumber, died }: TimedRecord): void {
    const before = this.#looking.size;
    if (died) for (const gone of died) this.#looking.delete(gone);
    if (processNumber === 0) {
      if (entry.kind === "start") this.#hasLoggedState.delete(sid);
      else if (entry.kind === "look" || entry.kind === "state" || entry.kind === "phase") this.#hasLoggedState.add(sid);
      // During startup, a server can log a received vote before it logs "LOOKING". Count the server as LOOKING from
      // that earlier line.
      const isFirst = entry.kind === "notification" && entry.myState === "LOOKING" && this.#looking.size === 0;
      if (entry.kind === "look" || (isFirst && this.#isElectionOpen && !this.#hasLoggedState.has(sid)))
        this.#looking.add(sid);
      else if (entry.kind === "start" || entry.kind === "exit") this.#looking.delete(sid);
      else if ((entry.kind === "state" || entry.kind === "phase") && entry.state !== "LOOKING") {
        this.#looking.delete(sid);
        if (entry.state === "LEADING") this.#leader = sid;
      }
    }
    if (before > 0 && this.#looking.size === 0) this.#isElectionOpen = false;
  }
}

function isReplayed({ record: { entry }, died }: TimedRecord): boolean {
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
