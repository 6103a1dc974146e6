import type { StateReason } from "../../core/trace/format/events.ts";

export interface LogPoint {
  /** The time in ms since 1970 (UTC), corrected for differences between the servers' clocks. */
  readonly ms: number;
  /** The timestamp as written in the log. */
  readonly at: string;
  readonly file: string;
  /** The line number in the log file, starting at 1. */
  readonly line: number;
}

/** One election found in logs. */
export interface ElectionSummary {
  /** The election's 1-based number among all elections in the logs. */
  readonly number: number;
  readonly start: LogPoint;
  /** The log line that shows who won, from the leader's log if that is available. Null if no leader was elected. */
  readonly decided: LogPoint | null;
  /** When the last LOOKING server found a leader or stopped. Null if the election is still in progress. */
  readonly end: LogPoint | null;
  /** The servers that were LOOKING in this election and why, in the order in which they started LOOKING. */
  readonly looking: readonly {
    readonly sid: number;
    readonly reason: StateReason;
    /** The reason for starting the election, quoted from the server's log. */
    readonly detail?: string;
  }[];
  /** The highest electionEpoch of any server in this election. */
  readonly electionEpoch: number;
  readonly outcome:
    | {
        readonly kind: "elected";
        readonly leader: number;
        /** The servers that are known to have voted for the leader by the time it won. There may have been more. */
        readonly supporters: readonly number[];
        /** Other servers whose own logs show that they also won this election and were still leading. */
        readonly rivals?: readonly number[];
      }
    /** There was no election: a reconfiguration made `leader` the new leader. */
    | { readonly kind: "handed-over"; readonly leader: number }
    /** No new leader was elected: the servers in `sids` joined the existing one. */
    | { readonly kind: "joined"; readonly leader: number; readonly sids: readonly number[] }
    /** The servers in `sids` follow a leader that the logs do not identify. */
    | { readonly kind: "unknown"; readonly sids: readonly number[] }
    | { readonly kind: "none" };
  /** The log line at which a quorum had synchronized with the new leader, so that clients could be served again. */
  readonly established: LogPoint | null;
  /**
   * How long the ensemble could not accept writes, in ms: from the failure until a new leader was ready. Absent if
   * unknown.
   */
  readonly withoutServiceMs?: number;
}
