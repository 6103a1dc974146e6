import type { Support } from "../../../core/trace/cluster/quorum.ts";

/** Shows whether the ensemble still has a quorum when the servers in `without` are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The ids of the voting servers that can still count towards a quorum despite the problem. */
  readonly left: readonly number[];
  readonly support: Support;
  /** How many more of the servers in `left` may fail, whichever they are. 0 if they are no quorum. */
  readonly mayFail: number;
  /** The voters that may no longer be members, if the logs leave that open. `support` still counts them. */
  readonly mayBeRemoved?: readonly number[];
  /**
   * Set with `mayBeRemoved` if the next failure ends the quorum: "always" whichever of those voters were removed, or
   * "if-unchanged" if none was.
   */
  readonly noSpare?: "always" | "if-unchanged";
  /**
   * The servers in `left` that nothing shows to be running. `support` still counts them, so it may be too high. Absent
   * if the logs show a leader and `support` is just a quorum.
   */
  readonly unseen?: readonly number[];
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
