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
} from "../trace/format/events.ts";
import { findServersAhead, findStuckServers, type Stuck } from "../trace/trackers/stuck-servers.ts";
import type { Batch } from "../writes/batches.ts";
import type { LogPosition } from "../writes/history-tracker.ts";
import type { ProposalOutcomes, WriteOutcome } from "../writes/outcomes.ts";

export interface ReceivedVote {
  readonly event: ReceiveEvent;
  /** The receiver's vote that it was compared with. For a vote from a newer election, that is the initial vote. */
  readonly against: Vote | null;
}

/** One row of a vote table: what one server did in one voting round. */
export interface ServerRound {
  readonly sid: number;
  readonly round: number;
  /** The server's vote before the round, or null if it had none. */
  held: Vote | null;
  /** The server's vote after the round. */
  holds: Vote | null;
  /** The last vote that the server cast in this round. */
  cast: VoteEvent | undefined;
  /** Its earlier votes in this round. They may be dropped in a large ensemble. */
  readonly castBefore: VoteEvent[];
  /** A large ensemble may keep only the last notification that made the server change its vote or join a leader. */
  readonly heard: ReceivedVote[];
  /** The number of notifications from other servers that the server handled. Repeats may be left out. */
  heardCount: number;
  /** The server's own count at the end of the round. */
  tally: TallyEvent | undefined;
  /** Each time the server counted a quorum. After changing its vote, it can do so again. */
  readonly reached: TallyEvent[];
}

/** One round of an election. Round n+1 contains the votes caused by the votes of round n. */
export interface Round {
  readonly round: number;
  /** Sorted by sid. */
  readonly rows: ServerRound[];
  /** False if the servers only counted the votes of earlier rounds. */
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
  /** With the members that it had during this election. */
  cluster: TraceCluster;
  readonly start: number;
  /** The timestamp of the first log line, as written. Only in traces made from logs. */
  at: string | undefined;
  end: number;
  /** If the step never settles, the time between repetitions, in ms. */
  repeats?: number;
  readonly looking: StateEvent[];
  /** The servers that were already LOOKING when the section began. */
  readonly stillLooking: readonly Proposal[];
  readonly crashed: StateEvent[];
  rounds: Round[];
  readonly waits: Waits[];
  readonly decisions: DecideEvent[];
  readonly phases: PhaseEvent[];
  /** A leader that starts serving here may have been elected in an earlier section. */
  readonly serving: PhaseEvent[];
  readonly epochs: EpochEvent[];
  readonly refusals: RefuseEvent[];
  readonly written: (ProposeEvent | LoggedEvent)[];
  readonly commits: CommitEvent[];
  /** The transactions whose status changed in this section. */
  batches: readonly Batch[];
  /** At the end of the section, by sid. */
  standings: ReadonlyMap<number, LogPosition>;
  /** At the end of the section, by sid. */
  states: ReadonlyMap<number, ServerState>;
  /** The servers that are still LOOKING at the end of the section. */
  proposals: readonly Proposal[];
}

/** A whole trace, grouped into sections and rounds. */
export interface RoundLog {
  readonly header: Header;
  readonly sections: Section[];
  readonly proposed: ProposalOutcomes;
  /** Empty for real logs. */
  readonly outcomes: readonly WriteOutcome[];
  readonly result: ResultEvent;
}

/** Other servers may notice one of two simultaneous crashes this much later than the other. */
export const simultaneousCrashMs = 1000;

export function findStuckAfter(section: Section, sections: readonly Section[], header: Header): Stuck[] {
  if (section.proposals.length === 0) return [];
  const soFar = sections.slice(0, sections.indexOf(section) + 1);
  const actions = soFar.flatMap(({ step }) => (step ? [step.action] : []));
  return findStuckServers(header, actions, section.states, findServersAhead(soFar.flatMap(({ looking }) => looking)));
}
