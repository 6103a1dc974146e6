/** A voter that has lost data, or may have. Its vote can elect a server that lacks confirmed writes. */
export interface UnsafeVoter {
  readonly sid: number;
  /**
   * - `emptied`: it started without data
   * - `older`: it started with less data than it had
   * - `no-folder`: its myid file or its data folder is missing, as when a volume is not mounted
   * - `full-disk`: it may have acknowledged writes that it could not save
   */
  readonly why: "emptied" | "older" | "no-folder" | "full-disk";
}

/**
 * Why no order is known to keep every write.
 * - `elected`: an unsafe voter may already have helped to elect a leader, whose higher epoch wins every election
 * - `damaged`: a server with data cannot return
 * - `none-intact`: all voters are unsafe
 * - `unclear`: it matters which unsafe voter is added, because their data or their weights may differ
 */
export type ReasonToCompare = "elected" | "damaged" | "none-intact" | "unclear";

/** An order that keeps every write in the data directories. */
export interface DiskPlan {
  readonly first: readonly number[];
  readonly later: readonly number[];
}

/** How to start the servers, if a plain start could lose writes. */
export type StartOrder = { readonly unsafe: readonly UnsafeVoter[] } & (
  | {
      /** Stop the unsafe voters, and start all of `kept`. The remaining servers wait for a leader. */
      readonly kind: "kept-first";
      readonly kept: readonly number[];
      /** Present if `kept` cannot form a quorum. Add unsafe voters until exactly this many voters run. */
      readonly addUntil?: number;
    }
  /** Start no server until the data is saved and compared. */
  | { readonly kind: "compare"; readonly why: ReasonToCompare }
  /**
   * The data directories decide. `explain` prints the order, given the arguments `inputs`. `why` is present if the logs
   * alone show no safe order. `unsafe` is empty if only the directories show the risk.
   */
  | {
      readonly kind: "disks";
      readonly inputs: readonly string[];
      readonly why?: ReasonToCompare;
      /** Present if the directories leave no doubt. Stop `later`, start `first`, and start `later` once there is a leader. */
      readonly plan?: DiskPlan;
    }
  /** The fix of a finding saves the data, and says when to start the servers. */
  | { readonly kind: "repair" }
);
