import type {
  CommitEvent,
  DecideEvent,
  EpochEvent,
  Header,
  LoggedEvent,
  PhaseEvent,
  ProposeEvent,
  ReceiveEvent,
  RefuseEvent,
  ResultEvent,
  ServerState,
  StateEvent,
  StepEvent,
  TallyEvent,
  TraceCluster,
  Vote,
  VoteEvent,
} from "../../trace/format/events.ts";
import type { Batch } from "./transactions-proposed-together.ts";
import type { LogPosition } from "./zxid-tracker.ts";

/** A received notification, and the receiver's vote that it was compared with. */
export interface ReceivedVote {
  readonly event: ReceiveEvent;
  /**
   * The receiver's own vote, with which the received vote was compared. A vote from a newer election is compared with
   * the receiver's initial vote, not its current one.
   */
  readonly against: Vote | null;
}

/** One row of a vote table: what one server did in one voting round. */
export interface Row {
  readonly sid: number;
  readonly round: number;
  /** The server's vote before the round, or null if it had none. */
  held: Vote | null;
  /** The server's vote after the round. */
  holds: Vote | null;
  /** The last vote that the server cast in this round, if any. */
  cast: VoteEvent | undefined;
  /**
   * A server can change its vote several times in one round. These are the votes before its final one. They may be
   * dropped to save memory in a large ensemble.
   */
  readonly castBefore: VoteEvent[];
  /**
   * The notifications that the server handled in this round. To save memory, a large ensemble may keep only the last
   * one that made the server change its vote or join a leader.
   */
  readonly heard: ReceivedVote[];
  /** The number of notifications from other servers that the server handled. Repeats may be left out. */
  heardCount: number;
  /** Which servers have the same vote as this server, according to its own count at the end of the round. */
  tally: TallyEvent | undefined;
  /**
   * One event for each time the server counted a quorum in this round. After changing its vote, a server can reach a
   * quorum again.
   */
  readonly reached: TallyEvent[];
}

/** One round of an election. Round n+1 contains the votes caused by the votes of round n. */
export interface Round {
  readonly round: number;
  /** What each server did in this round of the election, sorted by sid. */
  readonly rows: Row[];
  /** True if any server cast a vote in this round. False if the servers only counted the votes of earlier rounds. */
  readonly casts: boolean;
}

/** The shortest and longest time that one server waited for notifications before timing out, in ms. */
interface Waits {
  readonly sid: number;
  least: number;
  most: number;
}

/** The current vote of a LOOKING server, and the supporters that it has counted for that vote. */
export interface Proposal {
  readonly sid: number;
  readonly electionEpoch: number;
  readonly vote: Vote | null;
  readonly tally: TallyEvent | undefined;
}

/**
 * A stretch of a trace that is shown as one unit: a scenario step and the election that it causes, or just an election.
 */
export interface Section {
  readonly step: StepEvent | undefined;
  /** The cluster, with the members that it had during this election. */
  cluster: TraceCluster;
  readonly start: number;
  /** The timestamp of the first log line of this election, as written in the log. Only in traces made from logs. */
  at: string | undefined;
  end: number;
  /**
   * Set if this scenario step never settles, because the same events repeat forever. The value is the time between
   * repetitions, in ms.
   */
  repeats?: number;
  /** The events in which servers became LOOKING, in order. */
  readonly looking: StateEvent[];
  /** The servers that were already LOOKING when this scenario step or election began, with their votes. */
  readonly stillLooking: readonly Proposal[];
  readonly crashed: StateEvent[];
  rounds: Round[];
  readonly waits: Waits[];
  readonly decisions: DecideEvent[];
  readonly phases: PhaseEvent[];
  /**
   * The events in which a leader started serving clients. That leader may have been elected in an earlier scenario
   * step.
   */
  readonly serving: PhaseEvent[];
  readonly epochs: EpochEvent[];
  readonly refusals: RefuseEvent[];
  readonly written: (ProposeEvent | LoggedEvent)[];
  readonly commits: CommitEvent[];
  /** The transactions whose status changed during this scenario step or election, for example by being committed. */
  batches: readonly Batch[];
  /** Each server's last zxid and epochs at the end of this scenario step or election, by sid. */
  standings: ReadonlyMap<number, LogPosition>;
  /** Each server's state at the end of this scenario step or election, by sid. */
  states: ReadonlyMap<number, ServerState>;
  /** The servers that are still LOOKING at the end of this scenario step or election, with their votes. */
  proposals: readonly Proposal[];
}

/** A whole trace, grouped into sections (one per scenario step or election) and, within those, into rounds of votes. */
export interface RoundLog {
  readonly header: Header;
  readonly sections: Section[];
  /** The transactions and their final outcomes, except those already committed when the trace began. */
  readonly batches: readonly Batch[];
  readonly result: ResultEvent;
}

/**
 * Two crashes count as simultaneous if the logs show them at most this many ms apart. Other servers may notice one
 * crash later than the other.
 */
export const simultaneousCrashMs = 1000;
