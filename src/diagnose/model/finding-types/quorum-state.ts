import type { Support } from "../../../trace/cluster/count-votes-toward-quorum.ts";

/** Shows whether the ensemble still has a quorum when the servers in `without` are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The voting servers that are not in `without`. */
  readonly left: readonly number[];
  readonly support: Support;
  /** The missing servers, if they may have formed a separate quorum of their own. Otherwise empty. */
  readonly elsewhere: readonly number[];
  /** The leader of the servers in `elsewhere`, if known. */
  readonly leader: number | null;
}
