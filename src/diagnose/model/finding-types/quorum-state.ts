import type { Support } from "../../../trace/cluster/count-votes-toward-quorum.ts";

/** Shows whether the ensemble still has a quorum when the servers in `without` are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The ids of the voting servers that can still count towards a quorum despite the problem. */
  readonly left: readonly number[];
  readonly support: Support;
  /**
   * The servers that are cut off from this quorum, but may be running with a leader of their own. Empty if nothing
   * suggests that.
   */
  readonly elsewhere: readonly number[];
  /**
   * Servers that are cut off from this quorum may have elected their own leader. This is its id, or null if none is
   * known.
   */
  readonly leader: number | null;
}
