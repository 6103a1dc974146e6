/** The reasons why the lab cannot start or finish, as data. `locales/` has their messages. */

/** A reason why a scenario cannot be run on real servers. */
export type Refusal =
  | { readonly kind: "other-protocol"; readonly protocol: string }
  | { readonly kind: "too-many"; readonly of: "servers" | "steps" | "writes"; readonly max: number }
  | { readonly kind: "fixed-setting"; readonly value: string | number }
  | { readonly kind: "network" | "crash-point" | "other-step" }
  | { readonly kind: "election-epoch" | "large-epoch"; readonly sid: number }
  /** The initial leader's zxid would take more than `max` writes to reach. */
  | { readonly kind: "large-counter"; readonly max: number }
  /**
   * A step's fixed duration cannot be reproduced: the step ends before the servers have settled, or the result depends
   * on its exact duration.
   */
  | { readonly kind: "exact-time"; readonly ms: number }
  | { readonly kind: "never-settles" }
  /** Server `sid` has data that a follower of the initial leader could not have. */
  | { readonly kind: "not-a-follower"; readonly sid: number; readonly leader: number }
  | { readonly kind: "leader-without-quorum" }
  /** The lab would have to change the scenario's zxids, and that would change the result. */
  | { readonly kind: "zxids-change-result" };

export type LabProblem = (
  | Refusal
  | { readonly kind: "no-java" | "no-zookeeper" | "windows" | "no-ports" }
  | { readonly kind: "no-jars" | "folder-not-empty"; readonly folder: string }
  /** A server exited by itself. `logLine` is the line of its log that best explains why. */
  | { readonly kind: "server-exited"; readonly sid: number; readonly logLine: string }
) & {
  /** The top-level scenario field or the option that has the problem. */
  readonly path?: string;
  /** The step that has the problem, counted from 1 as in `simulate --step`. */
  readonly step?: number;
};

/** The lab cannot run this scenario on this machine (exit code 2). */
export class LabError extends Error {
  readonly problems: readonly LabProblem[];

  constructor(...problems: readonly LabProblem[]) {
    super(JSON.stringify(problems));
    this.problems = problems;
  }
}

/** The servers did not reach the state that the lab was waiting for. */
export class LabTimeout extends Error {}
