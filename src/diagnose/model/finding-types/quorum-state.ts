import type { Support } from "../../../trace/cluster/count-votes-toward-quorum.ts";

/** Shows whether the ensemble still has a quorum when the servers in `without` are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The voting servers that are not missing, and so can still count towards a quorum. */
  readonly left: readonly number[];
  readonly support: Support;
  /**
   * The missing servers that may be running separately, with their own quorum and leader. Empty if there is no sign of
   * that.
   */
  readonly elsewhere: readonly number[];
  /** The leader of a second quorum that the missing servers may have formed among themselves. Null if unknown. */
  readonly leader: number | null;
}
