import type { LogRecord } from "../../../logs/records.ts";
import type { PeerState, Vote } from "../../../trace/format/events.ts";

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
