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
  /**
   * The scenario needs a step to last exactly `ms` milliseconds. On real servers, a step always lasts until the servers
   * are stable.
   */
  | { readonly kind: "exact-time"; readonly ms: number }
  | { readonly kind: "never-settles" }
  /** Server `sid` should start as a follower of `leader`, but its zxid, epoch or log makes that impossible. */
  | { readonly kind: "not-a-follower"; readonly sid: number; readonly leader: number }
  | { readonly kind: "leader-without-quorum" }
  /**
   * Real servers would elect differently from the simulation, because they cannot start with the scenario's exact
   * zxids.
   */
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

/** Thrown if a scenario cannot be run on real ZooKeeper servers on this machine. The command then exits with code 2. */
export class LabError extends Error {
  readonly problems: readonly LabProblem[];

  constructor(...problems: readonly LabProblem[]) {
    super(JSON.stringify(problems));
    this.problems = problems;
  }
}

/** Thrown if real ZooKeeper servers take too long to reach an expected state, such as the end of an election. */
export class LabTimeout extends Error {}
