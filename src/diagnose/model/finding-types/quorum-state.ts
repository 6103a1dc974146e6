import type { Support } from "../../../trace/cluster/count-votes-toward-quorum.ts";

/** Shows whether the ensemble still has a quorum when the servers in `without` are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The voting servers that remain after the missing servers (`without`) are taken away. */
  readonly left: readonly number[];
  readonly support: Support;
  /** The missing servers, if they may be running with a quorum and a leader of their own. Otherwise empty. */
  readonly elsewhere: readonly number[];
  /** The leader of the separate quorum that the missing servers (`elsewhere`) may have formed. Null if unknown. */
  readonly leader: number | null;
}
