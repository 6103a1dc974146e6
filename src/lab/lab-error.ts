/** The reasons why the lab cannot start or finish, as data. `locales/` has their messages. */

/** A part of a scenario that real servers cannot be made to follow. */
export type Refusal =
  | { readonly kind: "other-protocol"; readonly protocol: string }
  | { readonly kind: "too-many"; readonly of: "servers" | "steps" | "writes"; readonly max: number }
  | { readonly kind: "fixed-setting"; readonly value: string | number }
  | { readonly kind: "network" | "crash-point" | "other-step" }
  | { readonly kind: "election-epoch" | "large-epoch"; readonly sid: number }
  /** The initial leader's zxid would take more than `max` writes to reach. */
  | { readonly kind: "large-counter"; readonly max: number }
  /** The step ends before the servers have settled, or the result depends on its exact length. */
  | { readonly kind: "exact-time"; readonly ms: number }
  | { readonly kind: "never-settles" }
  /** The server's data cannot be that of a server that follows the initial leader. */
  | { readonly kind: "not-a-follower"; readonly sid: number; readonly leader: number }
  | { readonly kind: "leader-without-quorum" }
  /** The zxids that real servers can be given lead to another result than the scenario's. */
  | { readonly kind: "zxids-change-result" };

export type LabProblem = (
  | Refusal
  | { readonly kind: "no-java" | "no-zookeeper" | "windows" | "no-ports" }
  | { readonly kind: "no-jars" | "folder-not-empty"; readonly folder: string }
  /** `logLine` is the most telling line of the server's log. */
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
