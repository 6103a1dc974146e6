export type DataField = "epoch" | "zxid" | "acceptedEpoch" | "log" | "snapshot";

type Refusal =
  | { readonly kind: "other-protocol"; readonly protocol: string }
  | { readonly kind: "too-many"; readonly of: "servers" | "steps" | "writes"; readonly max: number }
  /** With own member lists, each write is a znode, and the servers have little memory. */
  | { readonly kind: "too-many-tracked"; readonly max: number }
  | { readonly kind: "fixed-setting"; readonly value: string | number }
  | { readonly kind: "network" | "crash-point" | "other-step" }
  | { readonly kind: "election-epoch" | "large-epoch"; readonly sid: number }
  /** Real servers would need more than `max` writes to reach the initial leader's zxid. */
  | { readonly kind: "large-counter"; readonly max: number }
  /** The step must last exactly `ms`, but on real servers it lasts until they are stable. */
  | { readonly kind: "exact-time"; readonly ms: number }
  | { readonly kind: "never-settles" }
  /** The `field` of server `sid` has a value that it cannot have while `leader` leads. */
  | { readonly kind: "not-a-follower"; readonly sid: number; readonly leader: number; readonly field: DataField }
  | { readonly kind: "leader-without-quorum" }
  /** Real servers cannot start with the scenario's exact zxids, and would elect differently. */
  | { readonly kind: "zxids-change-result"; readonly followerCatchesUp: boolean };

export type LabProblem = (
  | Refusal
  | { readonly kind: "windows" | "no-ports" }
  | { readonly kind: "no-java" | "no-zookeeper"; readonly installCommand: string | undefined }
  | { readonly kind: "no-jars" | "folder-not-empty"; readonly folder: string }
  /** A server exited by itself. `logLine` is the line of its log that best explains why. `logFile` is set if it is kept. */
  | {
      readonly kind: "server-exited";
      readonly sid: number;
      readonly logLine: string | undefined;
      readonly logFile?: string;
    }
  /** In every attempt, `winner` won the election that should have made `leader` the initial leader. */
  | { readonly kind: "other-initial-leader"; readonly leader: number; readonly winner: number }
  | { readonly kind: "old-release"; readonly folder: string; readonly release: string }
) & {
  readonly path?: string;
  /** Counted from 1, as in `simulate --step`. */
  readonly step?: number;
};

/** The scenario cannot be run on this machine. The command exits with code 2. */
export class LabError extends Error {
  readonly problems: readonly LabProblem[];

  constructor(...problems: readonly LabProblem[]) {
    super(JSON.stringify(problems));
    this.problems = problems;
  }
}

/** The servers took too long to reach an expected state. */
export class LabTimeout extends Error {}
