/** The errors of `zk-elect lab`, which runs scenarios on real servers. Their messages are in `locales/`. */

/** A reason why a scenario cannot be run on real servers. */
export type Refusal =
  | { readonly kind: "other-protocol"; readonly protocol: string }
  | { readonly kind: "too-many"; readonly of: "servers" | "steps" | "writes"; readonly max: number }
  | { readonly kind: "fixed-setting"; readonly value: string | number }
  | { readonly kind: "network" | "crash-point" | "other-step" }
  | { readonly kind: "election-epoch" | "large-epoch"; readonly sid: number }
  /** The initial leader's zxid is too high: real servers would need more than `max` writes to reach it. */
  | { readonly kind: "large-counter"; readonly max: number }
  /** A scenario step must last exactly `ms`, but the lab can only wait until the servers are stable. */
  | { readonly kind: "exact-time"; readonly ms: number }
  | { readonly kind: "never-settles" }
  /** Server `sid` should start as a follower of `leader`, but its zxid, epoch or log makes that impossible. */
  | { readonly kind: "not-a-follower"; readonly sid: number; readonly leader: number }
  | { readonly kind: "leader-without-quorum" }
  /** The lab would have to change the scenario's zxids, and that would change the result of an election. */
  | { readonly kind: "zxids-change-result" };

export type LabProblem = (
  | Refusal
  | { readonly kind: "no-java" | "no-zookeeper" | "windows" | "no-ports" }
  | { readonly kind: "no-jars" | "folder-not-empty"; readonly folder: string }
  /** A server exited by itself. `logLine` is the line of its log that best explains why. */
  | { readonly kind: "server-exited"; readonly sid: number; readonly logLine: string }
) & {
  /** The scenario field or command-line option that causes the problem, such as `servers` or `--keep`. */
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
