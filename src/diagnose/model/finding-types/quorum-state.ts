import type { Support } from "../../../trace/cluster/quorum.ts";

/** Shows whether the ensemble still has a quorum when the servers in `without` are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The ids of the voting servers that can still count towards a quorum despite the problem. */
  readonly left: readonly number[];
  readonly support: Support;
  /**
   * The missing servers that may still be running with a leader of their own. Empty if they are too few for a quorum.
   */
  readonly elsewhere: readonly number[];
  /**
   * Servers that are cut off from the others may have a leader of their own. This is that leader's id, or null if the
   * input shows no such leader.
   */
  readonly leader: number | null;
}
