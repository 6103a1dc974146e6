import type { ServerConfig } from "../../core/election/election-state.ts";
import type { QuorumVerifier } from "../../core/election/quorum.ts";
import type { PeerState, ServerState, TraceEvent, Vote } from "../../core/trace/format/events.ts";
import type { LogRecord } from "../logs/records.ts";
import type { Ballot, CastVoteRegistry } from "./cast-votes.ts";

/** Shared by the replicas of all servers. */
export interface ReplayContext {
  /** `MemberLists` sets these for the replicas. */
  readonly lists: {
    readonly verifier: QuorumVerifier;
    readonly areGuessed: boolean;
    readonly hasChanges: boolean;
    electorateOf(sid: number): Pick<ServerConfig, "verifier" | "canVote">;
  };
  readonly timing: ElectionTimeouts;
  /** The state of every server according to the trace so far. */
  readonly states: Map<number, ServerState>;
  readonly casts: CastVoteRegistry;
  /** The epoch that each leader has established, by the leader's sid. */
  readonly established: Map<number, number>;
  /** When another server last received a vote from each server whose own log has not shown its state yet. */
  readonly heardMs: Map<number, number>;
  decided(ballot: Ballot, t: number, record: LogRecord): void;
  /** Called when a server follows `leader` although its `supporters` are no quorum. */
  followedEarly(leader: number, supporters: readonly number[], t: number, record: LogRecord): void;
  /** The leader at time `ms` or shortly afterwards, ignoring server `sid`. */
  leaderBesides(sid: number, ms: number): number | undefined;
  /** Called when a server becomes the leader through a reconfiguration, without an election. */
  handedOver(sid: number, t: number, record: LogRecord): void;
  emit(event: TraceEvent, record: LogRecord): void;
  diverge(divergence: Divergence): void;
}

/** Timeouts in ms, named as in FastLeaderElection. */
export interface ElectionTimeouts {
  readonly minNotificationInterval: number;
  readonly maxNotificationInterval: number;
  readonly finalizeWait: number;
}

/** A server's vote or decision, either as its log shows it or as the election algorithm predicts it. */
export type Act =
  | { readonly kind: "vote"; readonly vote: Vote; readonly electionEpoch: number }
  | { readonly kind: "decide"; readonly state: PeerState; readonly leader: number | null }
  | { readonly kind: "none" };

/** A point where a server's log disagrees with the election algorithm. */
export interface Divergence {
  readonly sid: number;
  readonly record: LogRecord;
  readonly expected: Act;
  readonly found: Act;
  /**
   * True if this proves no error: the log lacks the election's votes, or a reconfiguration made the members uncertain.
   */
  readonly unknown: boolean;
}
