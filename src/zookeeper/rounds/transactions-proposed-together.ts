import type { CommitEvent, PhaseEvent, ProposeEvent, ZxidRange } from "../../trace/format/events.ts";

/** A range of transactions that were proposed together and have had the same outcome so far. */
export interface Batch {
  readonly range: ZxidRange;
  /** Undefined if the transactions predate the trace, or it does not show their proposal. */
  readonly proposed: ProposeEvent | undefined;
  /** The servers that have them in their log now, in ascending order. */
  readonly servers: readonly number[];
  /** The servers that have them only in their data tree, because a TRUNC removed what a snapshot contains. */
  readonly inTree: readonly number[];
  /** One event for each server that discarded them while it synchronized. */
  readonly dropped: readonly PhaseEvent[];
  /** Either a quorum logged them, or a new leader started serving with them. */
  readonly committed: CommitEvent | PhaseEvent | undefined;
  /** A newer leader started serving without them. Even committed transactions can be lost this way. */
  readonly lost: PhaseEvent | undefined;
}

/** "open" means that a later leader could still commit the batch. */
export function batchOutcomeOf({ committed, lost, servers }: Batch): "committed" | "committed-lost" | "lost" | "open" {
  if (committed) return lost ? "committed-lost" : "committed";
  return lost || servers.length === 0 ? "lost" : "open";
}
