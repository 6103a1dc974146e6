import type { CommitEvent, PhaseEvent, ProposeEvent, ZxidRange } from "../../trace/format/events.ts";

/** A range of transactions that were proposed together and have had the same outcome so far. */
export interface Batch {
  readonly range: ZxidRange;
  /**
   * The proposal event. Undefined if the transactions predate the trace, or if the trace does not show their proposal.
   */
  readonly proposed: ProposeEvent | undefined;
  /** The sids of the servers that currently have these transactions in their log, in ascending order. */
  readonly servers: readonly number[];
  /**
   * The sids of the servers that have these transactions in their data tree but not in their log. This happens if a
   * TRUNC removes transactions that a snapshot already contains.
   */
  readonly inTree: readonly number[];
  /** One event for each server that discarded this range of transactions while it synchronized with a leader. */
  readonly dropped: readonly PhaseEvent[];
  /**
   * The event that committed these transactions. Either a quorum logged them, or a new leader started serving with
   * them.
   */
  readonly committed: CommitEvent | PhaseEvent | undefined;
  /**
   * The event in which these transactions were lost: a newer leader started serving without them. Even committed
   * transactions can be lost this way.
   */
  readonly lost: PhaseEvent | undefined;
}

/** Returns what became of a batch of transactions. "open" means undecided: a later leader could still commit it. */
export function batchOutcomeOf({ committed, lost, servers }: Batch): "committed" | "committed-lost" | "lost" | "open" {
  if (committed) return lost ? "committed-lost" : "committed";
  return lost || servers.length === 0 ? "lost" : "open";
}
