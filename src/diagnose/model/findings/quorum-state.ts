import type { Support } from "../../../trace/cluster/quorum.ts";

/** How the ensemble stands when these servers are missing. */
export interface QuorumState {
  readonly without: readonly number[];
  /** The participants that are left. */
  readonly left: readonly number[];
  readonly support: Support;
  /** Those of the missing that may be a quorum by themselves, for all that the logs show; else none. */
  readonly elsewhere: readonly number[];
  /** Who leads these, where that is shown. */
  readonly leader: number | null;
}
