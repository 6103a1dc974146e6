import type { LostWriteCounts } from "../../core/messages/election-table.en.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { Run } from "./results.ts";

/** What `compare` needs of a protocol. */
export interface MeasuredProtocol {
  readonly name: string;
  /** The election rule in a few words, for `compare`. */
  decides(language: Language, preset?: string): string;
  measured(cluster: Cluster): MeasuredRuns;
}

export interface MeasuredRuns {
  /**
   * `drawn` says whether the run used random numbers. A repeat run only feeds the statistics, so it may record less.
   */
  run(seed: number, isRepeatRun?: true): MeasuredRun;
}

interface MeasuredRun {
  readonly run: Run;
  readonly drawn: boolean;
  /** The numbers of the steps whose writes no leader took. */
  readonly refusedSteps: readonly number[];
  /** The numbers of the steps that crash or pause the leader. */
  readonly leaderStops: readonly number[];
  readonly lostWrites?: LostWriteCounts | undefined;
}
