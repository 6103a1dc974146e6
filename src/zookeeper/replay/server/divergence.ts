import type { LogRecord } from "../../../logs/model/record.ts";
import type { PeerState, Vote } from "../../../trace/format/events.ts";

/** An observable action of a server, either logged or expected. */
export type Act =
  | { readonly kind: "vote"; readonly vote: Vote; readonly electionEpoch: number }
  | { readonly kind: "decide"; readonly state: PeerState; readonly leader: number | null }
  | { readonly kind: "none" };

/** A point where a server's log disagrees with the election algorithm. */
export interface Divergence {
  readonly sid: number;
  /** The log record that disagrees. */
  readonly record: LogRecord;
  readonly expected: Act;
  readonly found: Act;
  /** True if the action cannot be checked, because the log lacks the received votes or the server's membership list. */
  readonly unknown: boolean;
}
