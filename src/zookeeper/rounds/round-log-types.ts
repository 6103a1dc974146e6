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
import type { LogPosition } from "./history-tracker.ts";
import type { Batch } from "./transaction-batch.ts";

/** A received notification, and the receiver's vote that it was compared with. */
export interface ReceivedVote {
  readonly event: ReceiveEvent;
  /**
   * The receiver's vote at that moment. If the notification had a newer electionEpoch, this is the receiver's initial
   * vote.
   */
  readonly against: Vote | null;
}

/**
 * What one server did in one round. A server's rows are in time order, so a delayed notification from an earlier round
 * appears in the round that the receiver has reached.
 */
export interface Row {
  readonly sid: number;
  readonly round: number;
  /** The server's vote before the round, or null if it had none. */
  held: Vote | null;
  /** The server's vote after the round. */
  holds: Vote | null;
  /** The last vote that the server cast in this round, if any. */
  cast: VoteEvent | undefined;
  /** The server's earlier votes in this round, in order. Empty for a large ensemble. */
  readonly castBefore: VoteEvent[];
  /**
   * The notifications in the order in which the server handled them. For a large ensemble, only the last one that it
   * adopted or joined.
   */
  readonly heard: ReceivedVote[];
  /** The number of notifications from other servers that the server handled. */
  heardCount: number;
  /** The tally for the server's vote at the end of the round. */
  tally: TallyEvent | undefined;
  /** The tallies at which the server's vote gained a quorum. */
  readonly reached: TallyEvent[];
}

/** One round of an election. Round n+1 contains the votes caused by the votes of round n. */
export interface Round {
  readonly round: number;
  /** One row per server, sorted by sid. */
  readonly rows: Row[];
  /** True if any server cast a vote in this round. In the last round, votes are only counted. */
  readonly casts: boolean;
}

/** The range of the timeouts that expired while one server waited for notifications. */
interface Waits {
  readonly sid: number;
  /** The shortest timeout, in ms. `most` is the longest. */
  least: number;
  most: number;
}

/** The current vote and tally of a server that is LOOKING. */
export interface Proposal {
  readonly sid: number;
  readonly electionEpoch: number;
  readonly vote: Vote | null;
  readonly tally: TallyEvent | undefined;
}

/** A part of a trace that is shown as one unit: a step and the election that it causes, if any. */
export interface Section {
  readonly step: StepEvent | undefined;
  /** The cluster with the membership that applies to this section's election. */
  cluster: TraceCluster;
  readonly start: number;
  /** The timestamp of the section's first log line, as written in the log. Only in traces made from logs. */
  at: string | undefined;
  end: number;
  /** If the section never settles, the period in ms with which its events repeat. */
  repeats?: number;
  /** The events in which servers became LOOKING, in order. */
  readonly looking: StateEvent[];
  /** The servers that were already LOOKING when the section began. */
  readonly stillLooking: readonly Proposal[];
  readonly crashed: StateEvent[];
  rounds: Round[];
  readonly waits: Waits[];
  readonly decisions: DecideEvent[];
  readonly phases: PhaseEvent[];
  /**
   * The events in which a leader began to serve during this section. Its Zab phases may belong to an earlier section.
   */
  readonly serving: PhaseEvent[];
  readonly epochs: EpochEvent[];
  readonly refusals: RefuseEvent[];
  readonly written: (ProposeEvent | LoggedEvent)[];
  readonly commits: CommitEvent[];
  /**
   * The batches that were proposed, logged, committed, discarded or lost in this section, in their state at its end.
   */
  batches: readonly Batch[];
  /** Each server's last zxid and epochs at the end of the section. */
  standings: ReadonlyMap<number, LogPosition>;
  /** Each server's state at the end of the section. */
  states: ReadonlyMap<number, ServerState>;
  /** The servers that are still LOOKING at the end of the section. */
  proposals: readonly Proposal[];
}

/** A whole trace, grouped into sections and rounds. */
export interface RoundLog {
  readonly header: Header;
  readonly sections: Section[];
  /** The final state of all transactions that were not known to be committed when the trace began. */
  readonly batches: readonly Batch[];
  readonly result: ResultEvent;
}

/** In logs, crashes within this many ms count as simultaneous, because other servers notice them at different times. */
export const simultaneousCrashMs = 1000;
