/**
 * Types for the result of `zk-elect explain`, which `--json` prints unchanged. An explanation consists of "facts". A
 * fact records one thing that happened, such as a vote change, and the trace lines that prove it.
 */

import type { WipedWinner } from "../messages/election-table.en.ts";
import type { GroupSupport, Support } from "../trace/cluster/quorum.ts";
import type { EpochBeginning, LocalizedText, StepAction, TraceServer, Vote } from "../trace/format/events.ts";
import type { TimeWithoutService } from "../trace/trackers/outages.ts";
import type { Stuck } from "../trace/trackers/stuck-servers.ts";
import type {
  CommittedFact,
  CrashedFact,
  DecidedFact,
  EstablishedFact,
  JoinedFact,
  LookingFact,
  ShortFact,
  StillLookingFact,
  TooFewFact,
  WaitedFact,
} from "./election-facts.ts";
import type { Comparison, OfServer, Proven } from "./facts.ts";
import type {
  AgreedFact,
  ElectionJoinedFact,
  InitialVoteFact,
  NotCountedFact,
  OlderElectionFact,
  QuorumReachedFact,
  ReportedFact,
  VoteChangedFact,
  VoteLostFact,
  WaitBrokenFact,
} from "./vote-facts.ts";
import type { Fate } from "./write-facts.ts";
import type { ZabFact } from "./zab-facts.ts";

export type * from "./election-facts.ts";
export type * from "./facts.ts";
export type * from "./vote-facts.ts";
export type * from "./write-facts.ts";
export type * from "./zab-facts.ts";

export type Fact =
  | LookingFact
  | StillLookingFact
  | CrashedFact
  | InitialVoteFact
  | VoteChangedFact
  | ElectionJoinedFact
  | VoteLostFact
  | AgreedFact
  | OlderElectionFact
  | NotCountedFact
  | ReportedFact
  | QuorumReachedFact
  | WaitBrokenFact
  | DecidedFact
  | JoinedFact
  | WaitedFact
  | EstablishedFact
  | CommittedFact
  | ShortFact
  | TooFewFact
  | ZabFact;

/** One section of an explanation: a scenario step and the election that it causes, or an election by itself. */
export interface Part {
  /** The position of this section in the explanation, starting at 1. */
  readonly number: number;
  /**
   * The scenario step that this section explains, such as a crash. Null if an election began without a step. Real logs
   * have no steps.
   */
  readonly step: { readonly index: number; readonly action: StepAction; readonly events: readonly number[] } | null;
  /** The start time of this section of the explanation, in ms since the trace's first event. */
  readonly start: number;
  readonly end: number;
  /** The timestamp of the first log line that this section explains. Present only in a trace from logs. */
  readonly at?: string;
  /** The length of one cycle in ms, if the events of this scenario step repeat forever. */
  readonly repeats?: number;
  /** True if clients send writes in this scenario step, and no leader accepts any of them. */
  readonly refused?: true;
  /** The servers with their roles during this election. Present only if the member list changes later. */
  readonly servers?: readonly TraceServer[];
  /** The servers that are DOWN at the end of this scenario step or election, in sid order. */
  readonly down: readonly number[];
  /** Why servers are still LOOKING at the end of this scenario step. Absent if none is, or if a "too-few" fact says why. */
  readonly stuck?: readonly Stuck[];
  /**
   * What happened in this scenario step or election: why servers became LOOKING, how they voted, and what they decided,
   * followed by the results.
   */
  readonly facts: readonly Fact[];
}

/** The servers that voted for the winner of an election, and which of them had the highest epoch and zxid. */
export interface Field {
  /**
   * The electable servers that ended up voting for the winner, in sid order. A server is left out if the trace does not
   * show its initial vote.
   */
  readonly sids: readonly number[];
  /**
   * The servers in `sids` whose initial votes had the highest peerEpoch. Those with the highest zxid among them are in
   * `highestZxid`.
   */
  readonly highestEpoch: readonly number[];
  readonly highestZxid: readonly number[];
  /** The servers in `highestEpoch` whose zxid is assumed, because the scenario does not give it. Absent if there are none. */
  readonly assumed?: readonly number[];
  /** True if all running servers that were eligible to lead ended up voting for the winner. */
  readonly everybody: boolean;
  /** The running servers that cannot be elected: observers, and servers with weight 0. */
  readonly unable: readonly number[];
  /** The servers in `sids` that voted, but were down when the winner was chosen. Absent if there are none. */
  readonly down?: readonly number[];
  /**
   * The electable servers outside `sids` whose state during the election the logs do not show. `everybody` ignores them.
   * Absent if there are none.
   */
  readonly mayBeUp?: readonly number[];
}

/** The main result of an explanation: which server leads at the end of the trace and why, or that none does. */
export type Answer =
  | (Proven & {
      readonly kind: "elected";
      readonly leader: number;
      readonly electionEpoch: number;
      readonly t: number;
      readonly vote: Vote;
      /** The servers whose votes the leader had counted when it decided. Later votes are not included. */
      readonly supporters: readonly number[];
      /** How many votes the leader had when it decided, and how many a quorum needs. */
      readonly support: Support;
      /** All servers that voted for the leader. Present only if the leader decided before it had counted them all. */
      readonly voted?: { readonly sids: readonly number[]; readonly support: Support };
      /**
       * The servers that voted for the leader, but have since failed, paused, been cut off or left it. Absent if there
       * are none.
       */
      readonly formerVoters?: readonly number[];
      /**
       * The vote field that made the leader win. It is "only" if no other electable server voted for the leader, and
       * null if the trace lacks votes.
       */
      readonly by: "peerEpoch" | "zxid" | "sid" | "only" | null;
      readonly field: Field;
      /** Whether a quorum follows the leader. */
      readonly inOffice: boolean;
      /** True if voters have left the leader, and its other voters and its followers are too few for a quorum. */
      readonly lostQuorum?: true;
    })
  | (Proven & {
      /**
       * The leader was briefly LOOKING, for example after a restart. The other servers told it that they still follow
       * it, so it leads again.
       */
      readonly kind: "reported";
      readonly leader: number;
      readonly told: readonly number[];
    })
  | (Proven & {
      /** The server was already the leader when the trace began, and is still the leader at the end. */
      readonly kind: "in-office";
      readonly leader: number;
      /**
       * True if the trace was made from real logs. They begin after this leader was elected, so they do not show who
       * voted for it.
       */
      readonly ofLog?: boolean;
    })
  | (Proven & {
      /** The server leads, but the trace does not show how it became the leader. */
      readonly kind: "unseen";
      /** True if the server was not elected, but took over from the previous leader in a reconfiguration. */
      readonly tookOver?: true;
      readonly leader: number;
    })
  | (Proven & {
      readonly kind: "none";
      /** True if the logs do not show whether there is a leader, or which server it is. */
      readonly unseen?: boolean;
      /** True if the logs end just after a vote, and do not show how that election ended. */
      readonly open?: true;
      /** The servers that are LOOKING at the end. */
      readonly looking: readonly number[];
      /** A quorum of servers without logs that refuse connections at the end. They may be down. */
      readonly refusing?: readonly number[];
      /** The voting servers that are up at the end of the trace. */
      readonly up: readonly number[];
      /** The voting servers whose state the logs do not show. Absent if there are none. */
      readonly mayBeUp?: readonly number[];
      readonly support: Support;
      readonly groups?: readonly GroupSupport[];
      /** The vote with the most support among the LOOKING voters. An observer's vote does not count. */
      readonly best: { readonly vote: Vote; readonly supporters: readonly number[]; readonly support: Support } | null;
    });

/**
 * Why a server did not win the election. If several reasons apply, `member`, `down`, `observer` and `weight` take
 * precedence, in that order.
 */
export type Criterion =
  | "down"
  | "observer"
  /** The server could not win because it was not on any member list. Occurs only in real logs. */
  | "member"
  | "weight"
  | "peerEpoch"
  | "zxid"
  | "sid"
  /** The server's vote came after the leader had decided, or before the leader was LOOKING (see `leaderBegan`). */
  | "late"
  /** The server's vote did not get through, for example because of a partition, a pause or lost messages. */
  | "cut-off"
  /**
   * No leader was elected, and no other reason applies to this server. For example, the server has the best vote, but
   * its supporters fall short of a quorum.
   */
  | "short"
  /** The leader did not need an election. It led from the start of the trace, or took over in a reconfiguration. */
  | "no-election"
  /** The trace does not show why the server lost, for example because its vote is missing. */
  | "unknown";

/** Why one configured server did not win. */
export interface Loss extends OfServer {
  readonly criterion: Criterion;
  /** The server's initial vote; null if it did not vote, or if the trace does not show the vote. */
  readonly own: Vote | null;
  /** The winner's vote. If no server won, this is the vote with the most supporters. */
  readonly winner: Vote | null;
  /** How the server's initial vote compares with the winning vote; absent if either is unknown. */
  readonly comparison: Comparison | undefined;
  /** The time at which the server became LOOKING, in ms. Present only if `criterion` is "late". */
  readonly began?: number;
  readonly decided?: number;
  /**
   * When the winner became LOOKING, in ms. Present only if the losing server voted earlier than that. The winner was
   * not counting votes yet, so it missed that vote.
   */
  readonly leaderBegan?: number;
  /**
   * The latency of the link from this server to the leader, in ms. Present only if `criterion` is "late" and the
   * scenario sets a latency for that link.
   */
  readonly latency?: readonly [min: number, max: number];
  /**
   * Why the server's vote did not get through; `away` means that the server was not LOOKING. Present only if
   * `criterion` is "cut-off".
   */
  readonly how?: "partition" | "link" | "pause" | "loss" | "away";
  /** A more precise reason than `criterion` and `how`, if there is one. */
  readonly detail?: LossDetail;
  /** The running servers on this server's side of a partition, and their votes. Only if `detail` is "side". */
  readonly side?: { readonly sids: readonly number[]; readonly support: Support };
}

export type LossDetail =
  /** The server never started. */
  | "unstarted"
  /** The server logged no shutdown, but the other servers' logs show that it was down. */
  | "down"
  /** The server was down during the election, but is running at the end. */
  | "back"
  /** The server was not a member during the election, but is one at the end. */
  | "added"
  /** The server was an observer during the election, but is a voter at the end. */
  | "promoted"
  /** The server's vote reached the winner before the winner was LOOKING. */
  | "early"
  /** The server voted before the winner decided, but over a link that has its own `latency`. */
  | "slow"
  /** The server voted before the winner decided, but the winner did not count the vote. */
  | "uncounted"
  /** The server's side of a partition has no quorum. */
  | "side"
  /** The server is paused. */
  | "pause"
  /** According to the logs, the other servers heard nothing from the server. */
  | "silent"
  /** The server took no part, because it still considered itself the leader. */
  | "led"
  /** The server is one of several that are LEADING at the end. */
  | "leading"
  /** The logs show the server's vote only after the election, and not what the server did until then. */
  | "seen-late"
  /** The server is FOLLOWING at the end, and its initial vote could not be compared with the winner's. */
  | "follower"
  /** The server is still LOOKING at the end. */
  | "looking";

/** Something that cannot be explained, because the trace does not show it. */
export type Unknown =
  /** The trace is truncated after this line. */
  | { readonly kind: "cut"; readonly line: number }
  /** The trace has no events of these servers, because their logs are missing. */
  | { readonly kind: "silent"; readonly sids: readonly number[] }
  /** The trace does not show sent votes, so lost votes cannot be detected. */
  | { readonly kind: "no-sends" }
  /** The explanation omits individual vote notifications, because the ensemble has too many servers. */
  | { readonly kind: "condensed"; readonly servers: number };

/** The full explanation of a trace. */
export interface Explanation extends Partial<TimeWithoutService> {
  readonly title?: LocalizedText;
  readonly source: "simulation" | "log";
  /** The configured servers, in sid order. */
  readonly servers: readonly TraceServer[];
  /** The size of a quorum. If 3 of 5 votes are needed, `need` is 3 and `of` is 5. */
  readonly quorum: Omit<Support, "have">;
  /** The leader at the start of the trace; null if there was none. */
  readonly initialLeader: number | null;
  /**
   * The server that leads with a quorum at the end, as in the last line of the trace. Null if the trace shows none, or is
   * truncated. Real logs can be incomplete, and `answer` then says what they do show.
   */
  readonly leader: number | null;
  /**
   * For data directories without steps, this assumes that all servers start together and load their data equally fast.
   * Real servers do not, so choose a start order from `quorums`.
   */
  readonly answer: Answer;
  readonly parts: readonly Part[];
  /** Why each configured server except the leader did not win, in sid order. */
  readonly others: readonly Loss[];
  /** The outcome of each transaction that a leader change affected, or that is still uncommitted at the end. */
  readonly transactions: readonly Fate[];
  /** Present if what the servers exchange depends on where an epoch began, and their starting values do not prove that. */
  readonly assumedPast?: readonly EpochBeginning[];
  readonly unknown: readonly Unknown[];
  /** Present if a simulation elects a wiped server that real servers would not elect. Give the servers epoch 1. */
  readonly wipedWinner?: WipedWinner;
  /**
   * The leader that the scenario expects, and whether the result matches. Absent if the scenario has no expectation.
   */
  readonly expect?: { readonly leader: number | null; readonly met: boolean };
}
